// A comment with the name of a test marks the line that its result must name.
package faults

import (
	"encoding/gob"
	"fmt"
	"io"
	"log"
	"os"
	"sync"
	"testing"
	"time"
)

func TestPanic(t *testing.T) {
	var entries []int
	go func() { entries[1]++ }() // TestPanic
	time.Sleep(time.Second)
}

func TestLockedTwice(t *testing.T) {
	var mutex sync.Mutex
	time.NewTicker(time.Second)
	mutex.Lock()
	mutex.Lock() // TestLockedTwice
}

func TestAsleep(t *testing.T) {
	<-make(chan int) // TestAsleep
}

func TestHang(t *testing.T) {
	for range 3 {
		go func() { <-make(chan int) }()
	}
	for {
		time.Sleep(time.Second) // TestHang
	}
}

func TestGrowingWork(t *testing.T) {
	encoder := gob.NewEncoder(io.Discard)
	var entries []byte
	// The loop is finite, so that this test passes if there is no limit on work.
	for range 10_000 {
		entries = append(entries, make([]byte, 100)...)
		encoder.Encode(entries)
		time.Sleep(time.Millisecond) // TestGrowingWork
	}
}

func TestLogger(t *testing.T) {
	log.New(os.Stderr, "", 0).Fatal("no way") // TestLogger
}

type tester struct{ t *testing.T }

func (own tester) giveUp(format string, values ...any) {
	fmt.Printf(format, values...)
	own.t.FailNow()
}

func TestOwnFatal(t *testing.T) {
	tester{t}.giveUp("%d leaders", 2) // TestOwnFatal
}

func waitForHolder(hold func()) {
	var mutex sync.Mutex
	go func() {
		mutex.Lock()
		defer mutex.Unlock()
		hold()
	}()
	time.NewTicker(100 * time.Millisecond)
	time.Sleep(time.Second)
	mutex.Lock()
}

func TestLockedOut(t *testing.T)  { waitForHolder(func() { <-make(chan int) }) }
func TestSlowHolder(t *testing.T) { waitForHolder(func() { time.Sleep(2 * time.Minute) }) }
