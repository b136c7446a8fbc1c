# shellcheck shell=dash disable=SC2154,SC2034,SC3028
# A program reads a file on tmpfs, while sqlite3 reads random rows of a database there.
# The sequential part is tar, gzip, sha256sum, cp or tac. cp writes to the same tmpfs, and tac reads backward.

rows=$((data * 256 * 13)) # 13 rows fill a page

make_data() {
  sqlite3 db "create table t (id integer primary key, v);
    insert into t select value, hex(sha3(value, 512)) || hex(sha3(-value, 512)) || printf('%044d', value)
    from generate_series(1, $rows)"
  sqlite3 :memory: "select hex(sha3(value)) from generate_series(1, $size * 16384)" >file
  truncate -s "${size}M" file
}

install_program() {
  choose sequential "$sequential" tar gzip sha256sum cp tac
  need sqlite3:sqlite3
  for each in sqlite3 dd "$sequential"; do copy_program "$each"; done
  install_data "sqlite-$data-$size" /usr/bin/sqlite3
}

start_server() { (inside /usr/bin/dd if="/data/sqlite-$data-$size/db" of=/dev/shm/db bs=128K status=none); }

write_data() {
  (inside /usr/bin/dd if="/data/sqlite-$data-$size/file" of=/dev/shm/file bs=128K status=none) || fail "cannot write the file"
}

# SQLite's random() takes no seed, so the keys come from the MINSTD generator. Its cache is scaled down with the data.
run_client() {
  RANDOM=$((seed * 100 + $1))
  state=$((RANDOM * 32768 + RANDOM + 1))
  sleep=''
  [ "$pause" = 0 ] || sleep=" + 0 * usleep(${pause}000)"
  while read -r count; do
    state=$((state * 16807 % 2147483647))
    echo "with recursive n(k) as (select $state union all select k * 48271 % 2147483647 from n limit $count)
      select iif(sum((select length(v) from t where id = 1 + k % $rows)$sleep) = 300 * $count, 'done', 'a row is missing') from n;"
  done | inside /usr/bin/sqlite3 -readonly -cmd 'pragma cache_size = 100' /dev/shm/db
}

run_sequential() {
  case $sequential in
    tar) set -- -C /dev/shm -cf /dev/zero file ;; # tar would read nothing for /dev/null
    gzip) set -- -1c /dev/shm/file ;;
    cp) set -- /dev/shm/file /dev/shm/copy ;;
    *) set -- /dev/shm/file ;;
  esac
  inside "/usr/bin/$sequential" "$@" >/dev/null &
  threads=$! thread_name=$sequential
  wait "$threads"
}
