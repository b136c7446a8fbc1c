// The server of go.sh. It holds values without pointers, which clients read, and records, which the collector marks.
// Each line of its input is "values MIB", "records MIB", "client NUMBER SEED PAUSE-MS" or "collect".
package main

import (
	"bufio"
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"runtime/debug"
	"time"
)

// A record takes 256 bytes.
type record struct {
	value *[1024]byte
	note  [248]byte
}

var (
	values  []*[1024]byte
	records []*record
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// The main thread must not become a client's, because its name is that of the process.
func init() { runtime.LockOSThread() }

func client(number, seed, pause int) {
	runtime.LockOSThread()
	check(os.WriteFile("/proc/thread-self/comm", []byte("lookups"), 0))
	orders, err := os.Open(fmt.Sprint("/tmp/orders", number))
	check(err)
	finished, err := os.OpenFile("/tmp/finished", os.O_WRONLY, 0)
	check(err)
	random := rand.New(rand.NewSource(int64(seed)))
	for count := 0; ; {
		if _, err := fmt.Fscanln(orders, &count); err != nil {
			return
		}
		for ; count > 0; count-- {
			if key := random.Intn(len(values)); values[key][0] != byte(key) {
				panic("a value is wrong")
			}
			time.Sleep(time.Duration(pause) * time.Millisecond)
		}
		fmt.Fprintln(finished, "done")
	}
}

func main() {
	debug.SetGCPercent(-1) // so that a trial has exactly one collection
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var command string
		var number, seed, pause int
		fmt.Sscan(lines.Text(), &command, &number, &seed, &pause)
		switch command {
		case "values":
			for key := 0; key < number*1024; key++ {
				values = append(values, &[1024]byte{byte(key)})
			}
			runtime.GC() // starts the collector's workers
		case "records":
			for key := 0; key < number*4096; key++ {
				records = append(records, &record{value: values[key%len(values)]})
			}
		case "client":
			go client(number, seed, pause)
			continue
		case "collect":
			runtime.GC()
		}
		fmt.Println("finished")
	}
}
