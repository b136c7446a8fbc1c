# shellcheck shell=dash disable=SC2154,SC2034
# Go's garbage collector marks the records of heap.go, while other threads of that program read random values.

make_data() { GOCACHE=$work/go CGO_ENABLED=0 go build -trimpath -ldflags=-s -o heap "$here/programs/heap.go"; }

install_program() {
  choose sequential "$sequential" collect
  need go:golang-go
  install_data go "$(command -v go)" "$here/programs/heap.go"
}

tell() { echo "$1" >&3 && await finished <&4; }

start_server() {
  mkfifo /tmp/to /tmp/from
  inside /data/go/heap </tmp/to >/tmp/from &
  exec 3>/tmp/to 4</tmp/from
  tell "values $data"
}

# A thread of the server takes the client's orders.
run_client() { echo "client $1 $((seed * 100 + $1)) $pause" >&3 && sleep 100000; }

write_data() { tell "records $size"; }

# Any thread that is not a client's may do the collector's work.
after_trial() { find_threads heap; }

run_sequential() { tell collect; }
