# shellcheck shell=dash disable=SC2154,SC2034
# Redis saves its keys with BGSAVE, while clients read them. A save covers all keys, so the setting "data" has no effect.

keys=$((size * 1024))

install_program() {
  choose sequential "$sequential" bgsave
  need redis-server:redis-server
  copy_program redis-server
}

start_server() {
  mkfifo /tmp/log
  inside /usr/bin/redis-server --port 0 --unixsocket /tmp/socket --dir /tmp --save '' >/tmp/log &
  exec 7</tmp/log
  await 'eady to accept' <&7
  client fill redis 0 "$keys" 1000
}

run_client() { client get redis "$keys" $((seed * 100 + $1)) "$pause"; }

write_data() { :; }

# A line of the log begins with the process that wrote it.
run_sequential() {
  client ask bgsave started >/dev/null && await 'DB saved on disk' <&7 && threads=${line%%:*} thread_name=redis-server
}
