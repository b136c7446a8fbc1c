# shellcheck shell=dash disable=SC2154,SC2034
# memcached's LRU crawler lists the items of one slab class, while clients read the items of another.

keys=$((data * 885))     # values of 1000 bytes are in class 12, which has 885 items in a MiB
crawled=$((size * 1110)) # values of 800 bytes are in class 11

install_program() {
  choose sequential "$sequential" crawl
  need memcached:memcached
  copy_program memcached
}

# The LRU maintainer is off. It touches items on a timer, so the work of a trial would not be fixed.
start_server() {
  inside_as_nobody /usr/bin/memcached -s /tmp/socket -o no_lru_maintainer -m $((2 * (data + size) + 8)) &
  client fill memcached 0 "$keys" 1000
}

run_client() { client get memcached "$keys" $((seed * 100 + $1)) "$pause"; }

write_data() { client fill memcached "$keys" "$crawled" 800 || fail "cannot fill memcached"; }

after_trial() { find_threads mc-itemcrawler; }

# The crawler skips an item whose lock a client holds.
run_sequential() {
  listed=$(client ask 'lru_crawler metadump 11' END)
  [ "$listed" -ge $((crawled * 99 / 100)) ] || fail "the crawler listed $listed of $crawled items"
}
