# shellcheck shell=dash disable=SC2154,SC2034
# PostgreSQL reads a table in its shared buffers, while pgbench runs the query of its script "select-only".
# The sequential part is scan (an aggregate) or copy (the statement that pg_dump uses).

for bin in /usr/lib/postgresql/*/bin; do :; done
scale=$(((data + 15) / 16)) # a unit of pgbench's scale takes 15 MiB
export PGHOST=/tmp PGUSER=nobody PGDATABASE=postgres

# PostgreSQL refuses to run as root.
unprivileged() {
  if [ "$(id -u)" = 0 ]; then setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; else "$@"; fi
}

# The single-user mode needs no server on the host.
make_data() {
  [ "$(id -u)" != 0 ] || { chmod go+x "$work" && chown 65534 .; }
  TZ=GMT unprivileged "$bin/initdb" -U nobody -A trust --no-locale --no-sync --wal-segsize 1 . >/dev/null
  printf '%s\n' "listen_addresses = ''" "shared_buffers = $((2 * (16 * scale + size)))MB" 'max_connections = 40' 'autovacuum = off' \
    'max_wal_size = 2MB' 'min_wal_size = 2MB' 'fsync = off' 'jit = off' 'max_parallel_workers_per_gather = 0' >postgresql.conf
  unprivileged "$bin/postgres" --single -D . -c exit_on_error=on -c log_checkpoints=off postgres >/dev/null <<END
create table pgbench_accounts as select i aid, 1 bid, 0 abalance, ''::char(84) filler from generate_series(1, $scale * 100000) i
alter table pgbench_accounts add primary key (aid)
create table report as select i id, i % 100 amount, repeat('x', 210) note from generate_series(1, $size * 4096) i
create table small as select * from report limit 1
create extension pg_prewarm
vacuum freeze analyze
checkpoint
END
  rm -rf base/1 base/4 # the templates
}

install_program() {
  choose sequential "$sequential" scan copy
  need "$bin/postgres:postgresql"
  for each in bin/postgres bin/psql bin/pgbench lib/pg_prewarm.so; do copy "${bin%/bin}/$each"; done
  copy "/usr/share/postgresql/$(basename "${bin%/bin}")/timezonesets"
  mkdir -p "$root/usr/share/zoneinfo"
  install_data "postgres-$scale-$size" "$bin/postgres"
}

# sql STATEMENTS uses one session throughout. psql exits after an error.
sql() { printf '%s;\n\\echo finished\n' "$1" >&3 && await finished <&4; }

start_server() {
  directory=/data/postgres-$scale-$size
  chown -R 65534 "$directory" && chmod 700 "$directory"
  mkfifo /tmp/log /tmp/to /tmp/from
  inside_as_nobody "$bin/postgres" -D "$directory" -k /tmp >/tmp/log 2>&1 &
  server=$!
  exec 7</tmp/log
  await 'ready to accept' <&7
  "$bin/psql" -XqtA -v ON_ERROR_STOP=1 -o /dev/null </tmp/to >/tmp/from 2>&1 &
  exec 3>/tmp/to 4</tmp/from
  sql "select pg_backend_pid() \\g /tmp/backend
    select pg_prewarm('pgbench_accounts'), pg_prewarm('pgbench_accounts_pkey')"
  read -r threads </tmp/backend
  thread_name=postgres
  print_script >/tmp/script
}

# The first two orders make the layout. They fetch 25 rows with each query, which takes the host much less time.
print_script() {
  cat <<END
\\if :left = 0
  \\setshell left echo done >&5; read count; echo \$count
  \\set order :order + 1
\\endif
\\set aid random(1, $scale * 100000)
\\if :order > 2
  \\set left :left - 1
  SELECT abalance FROM pgbench_accounts WHERE aid = :aid;
\\else
  \\set rows least(:left, 25)
  \\set left :left - :rows
  SELECT sum((SELECT abalance FROM pgbench_accounts WHERE aid = 1 + abs(hashint4(:aid * 25 + i) % ($scale * 100000))))
    FROM generate_series(1, 25) i WHERE i <= :rows;
\\endif
END
  [ "$pause" = 0 ] || printf '\\sleep %d ms\n' "$pause"
}

run_client() {
  read -r count
  "$bin/pgbench" -n -M prepared -f /tmp/script -D order=1 -D "left=$count" -t 1000000000 --random-seed $((seed * 100 + $1)) \
    >"/tmp/pgbench$1" 2>&1
  grep error "/tmp/pgbench$1"
}

write_data() { sql "select pg_prewarm('report')"; }

read_table() {
  case $sequential in
    scan) sql "select sum(amount) from $1" ;;
    copy) sql "copy $1 to stdout" ;;
  esac
}

# This brings the sessions' own memory and the catalogs back. A prepared query is planned six times.
before_trial() { look_up 7 && read_table small && sql 'explain select sum(amount) from report'; }

run_sequential() { read_table report; }

stop_server() { kill -INT "$server" && wait "$server"; }
