# shellcheck shell=dash disable=SC2154,SC2034
# memcached's LRU crawler lists the items of one slab class, while clients read the items of another.

keys=$((data * 885))     # values of 1000 bytes are in class 12, which has 885 items in a MiB
crawled=$((size * 1110)) # values of 800 bytes are in class 11

install_program() {
  choose sequential "$sequential" crawl
  need memcached:memcached
  copy_program memcached
}

start_server() {
  inside_as_nobody /usr/bin/memcached -s /tmp/socket -m $((2 * (data + size) + 8)) &
  client fill memcached 0 "$keys" 1000 && settle
}

# The LRU maintainer touches new items again when it moves them to the cold list.
settle() { sleep 1; }

run_client() { client get memcached "$keys" $((seed * 100 + $1)); }

write_data() {
  client fill memcached "$keys" "$crawled" 800 || fail "cannot fill memcached"
  [ "$limit" != none ] || settle
}

before_trial() { find_threads mc-itemcrawler; }

run_sequential() { [ "$(client ask 'lru_crawler metadump 11' END)" -gt "$crawled" ]; }
