package faults

import (
	"encoding/gob"
	"fmt"
	"io"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var loggerMutex sync.Mutex

func note(values ...any) {
	loggerMutex.Lock()
	defer loggerMutex.Unlock()
	fmt.Fprintln(io.Discard, time.Now(), values)
}

func race(isPrinting bool) {
	var group sync.WaitGroup
	var mutex sync.Mutex
	var shared sync.Map
	numbers := map[any]int{}
	for n := range 20 {
		group.Add(1)
		go func() {
			defer group.Done()
			if isPrinting {
				note(fmt.Sprintf("%p", new(string)))
				for _, number := range numbers {
					note(number, time.Now())
				}
			}
			time.Sleep(time.Millisecond)
			mutex.Lock()
			defer mutex.Unlock()
			numbers[new(string)] = n
			shared.Store(make(chan int), n)
		}()
	}
	group.Wait()
	for _, number := range numbers {
		fmt.Println(number)
	}
	shared.Range(func(_, number any) bool {
		fmt.Println(number)
		return true
	})
	id := fmt.Sprintf("%d%% %p", 1, new(string))
	fmt.Println(time.Now(), id)
}

func TestSilent(t *testing.T)   { race(false) }
func TestPrinting(t *testing.T) { race(true) }

func TestPrompt(t *testing.T) {
	for range 2000 {
		began := time.Now()
		done := make(chan bool)
		go func() { done <- true }()
		<-done
		if time.Since(began) > 10*time.Millisecond {
			t.Fatal("late")
		}
	}
}

func TestSpeed(t *testing.T) { TestPrompt(t) }

func TestPolling(t *testing.T) {
	var isDone atomic.Bool
	time.AfterFunc(time.Second, func() { isDone.Store(true) })
	for !isDone.Load() {
	}
}

func TestMemIsFreed(t *testing.T) {
	for range 500 {
		make(chan []byte, 1) <- make([]byte, 20_000)
	}
	go runtime.KeepAlive(make([]byte, 5_000_000))
	kept := make(chan []byte, 1)
	defer close(kept)
	kept <- make([]byte, 5_000_000)
	<-kept
	gob.NewEncoder(io.Discard).Encode(struct{ Data []byte }{make([]byte, 5_000_000)})
	var statistics runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&statistics)
	if statistics.HeapAlloc > 2_000_000 {
		t.Fatal(statistics.HeapAlloc)
	}
}

func sendHeartbeats(beats chan<- bool) {
	for {
		beats <- true
		time.Sleep(100 * time.Millisecond)
	}
}

func TestFirstHeartbeat(t *testing.T) {
	beats := make(chan bool, 10)
	go func() { sendHeartbeats(beats) }()
	time.Sleep(150 * time.Millisecond)
	if len(beats) == 0 {
		t.Fatal("the leader was silent")
	}
}
