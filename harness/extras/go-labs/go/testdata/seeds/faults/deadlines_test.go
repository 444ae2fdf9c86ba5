package faults

// All these tests fail. One whose name begins with TestLate has only missed a deadline.

import (
	"context"
	"sync"
	"testing"
	"time"
)

var answer = 41

func TestLateSelect(t *testing.T) {
	select {
	case <-make(chan int):
	case <-time.After(time.Second):
		t.Fatal("no answer")
	}
}

func TestLateByTheClock(t *testing.T) {
	began := time.Now()
	time.Sleep(time.Second)
	if elapsed := time.Since(began); !t.Failed() && elapsed > time.Millisecond {
		t.Error("too slow")
	}
}

func agree(t *testing.T, retry bool) {
	for began := time.Now(); time.Since(began) < time.Second; {
		if answer == 42 {
			return
		}
		time.Sleep(20 * time.Millisecond)
	}
	if retry == false {
		tester{t}.Fatalf("no agreement")
	}
}

func (own tester) Fatalf(format string, values ...any) {
	own.t.FailNow()
}

func TestLatePolling(t *testing.T) {
	agree(t, false)
}

func TestWrongAfterPolling(t *testing.T) {
	for range 3 {
		if t.Skipped() {
			return
		}
		time.Sleep(time.Millisecond)
	}
	if answer != 42 {
		t.Fatal("timed out")
	}
}

func TestWrongAfterBreak(t *testing.T) {
	for range 3 {
		time.Sleep(time.Millisecond)
		if answer == 42 {
			return
		}
		if answer > 0 {
			break
		}
	}
	t.Fatal("timed out")
}

func TestWrongAtATimer(t *testing.T) {
	select {
	case <-make(chan int):
	case <-time.After(time.Second):
		if answer != 42 {
			t.Fatal("timed out")
		}
	}
}

func TestWrongOrLate(t *testing.T) {
	began := time.Now()
	if answer != 42 || time.Since(began) > time.Second {
		t.Fatal("timed out")
	}
}

func TestWrongInADeferredCheck(t *testing.T) {
	defer func() { t.Error("wrong value") }()
	agree(t, false)
}

func TestWrongByALaterPanic(t *testing.T) {
	defer func() { panic("in the cleanup") }()
	agree(t, false)
}

func TestWrongByADeadlock(t *testing.T) {
	go func() {
		var mutex sync.Mutex
		mutex.Lock()
		mutex.Lock()
	}()
	time.Sleep(3 * time.Second)
	agree(t, false)
}

func TestLateByAContext(t *testing.T) {
	limit, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	select {
	case <-make(chan int):
	case <-limit.Done():
		t.Fatal("no answer")
	}
}

func TestLateByADifference(t *testing.T) {
	began := time.Now()
	time.Sleep(time.Second)
	ended := time.Now()
	if seconds := ended.Sub(began).Seconds(); 0.5 < seconds {
		t.Fatal("took", seconds)
	}
}

func TestLateInALoop(t *testing.T) {
	for end := time.Now().Add(time.Second); answer != 42; time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("no answer by", end)
		}
	}
}

func TestWrongByACancelledContext(t *testing.T) {
	session, cancel := context.WithCancel(context.Background())
	cancel()
	select {
	case <-make(chan int):
	case <-session.Done():
		t.Fatal("the session was ended")
	}
}

func TestWrongByComingEarly(t *testing.T) {
	began := time.Now()
	if time.Since(began) < time.Second {
		t.Fatal("the lease was granted twice")
	}
}

func TestWrongByATimestamp(t *testing.T) {
	var expiry time.Time
	if expiry.Before(time.Now()) {
		t.Fatal("an expired lease was used")
	}
}

func TestWrongOnAChannelOfTimes(t *testing.T) {
	applied := make(chan time.Time, 1)
	applied <- time.Now()
	select {
	case <-applied:
		t.Fatal("applied twice")
	case <-time.After(time.Second):
	}
}

func TestWrongValueWhenPollingEnds(t *testing.T) {
	for range 3 {
		if answer == 42 {
			return
		}
		time.Sleep(time.Millisecond)
	}
	t.Fatal("the answer is", answer)
}

func TestWrongValueInALoop(t *testing.T) {
	for began := time.Now(); answer != 42; time.Sleep(time.Millisecond) {
		if time.Since(began) > time.Second {
			t.Fatal("the answer is", answer)
		}
	}
}
