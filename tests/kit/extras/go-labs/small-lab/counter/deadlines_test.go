package counter

import (
	"sync"
	"testing"
	"time"
)

// relay is correct, and takes microseconds on an idle machine.
func relay(hops int) {
	if hops == 0 {
		return
	}
	done := make(chan bool)
	go func() {
		relay(hops - 1)
		done <- true
	}()
	<-done
}

func TestRelayInTime1D(t *testing.T) {
	began := time.Now()
	relay(4)
	if time.Since(began) > 40*time.Millisecond {
		t.Fatal("the relay was late")
	}
}

// A slow machine makes this client send its request again, which then counts twice.
func TestRetry1D(t *testing.T) {
	counter := &Counter{seen: map[int]bool{}}
	began := time.Now()
	counter.Add(1)
	relay(4)
	if time.Since(began) > 40*time.Millisecond {
		counter.Add(2)
	}
	if counter.total != 1 {
		t.Fatal("a request counted twice")
	}
}

// The waiter registers only after its request is on the way, so it can miss the answer.
func TestLostAnswer1D(t *testing.T) {
	var mutex sync.Mutex
	var waiter chan bool
	answered := make(chan bool, 1)
	time.AfterFunc(10*time.Millisecond, func() {
		mutex.Lock()
		defer mutex.Unlock()
		if waiter != nil {
			waiter <- true
		}
	})
	mutex.Lock()
	waiter = answered
	mutex.Unlock()
	select {
	case <-answered:
	case <-time.After(2 * time.Second):
		t.Fatal("no answer came")
	}
}

// After a slow start, this worker waits for a signal that nobody sends.
func TestStuckWorker1D(t *testing.T) {
	done := make(chan bool, 1)
	go func() {
		began := time.Now()
		relay(4)
		if time.Since(began) > 40*time.Millisecond {
			<-make(chan bool)
		}
		done <- true
	}()
	select {
	case <-done:
	case <-time.After(2 * time.Second):
		t.Fatal("the worker never ended")
	}
}

func TestRelayAnswers1D(t *testing.T) {
	done := make(chan bool)
	go func() {
		relay(4)
		done <- true
	}()
	select {
	case <-done:
	case <-time.After(40 * time.Millisecond):
		t.Fatal("the relay did not answer")
	}
}
