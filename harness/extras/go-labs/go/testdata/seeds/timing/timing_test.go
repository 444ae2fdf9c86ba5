// Each test has a mistake that real Go shows now and then. The flag -fixed removes it.
package timing

import (
	"flag"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var isFixed = flag.Bool("fixed", false, "")

// An outbox has helpers for its mutex, so all of its code locks in the same line.
type outbox struct {
	mutex sync.Mutex
	count int
	out   chan int
}

func (o *outbox) lock()   { o.mutex.Lock() }
func (o *outbox) unlock() { o.mutex.Unlock() }

func (o *outbox) add() {
	o.lock()
	defer o.unlock()
	o.count++
	o.out <- o.count
}

// interrupt calls rare three times, each 8 ms before one of 900 calls of add.
func interrupt(t *testing.T, rare func(*outbox)) {
	o := &outbox{out: make(chan int, 1000)}
	for n := range 900 {
		if n%300 == 200 {
			go rare(o)
		}
		time.Sleep(8 * time.Millisecond)
		o.add()
	}
	for wanted := 1; len(o.out) > 0; wanted++ {
		if got := <-o.out; got != wanted {
			t.Fatalf("got %d for %d", got, wanted)
		}
	}
}

func TestSendAfterUnlock(t *testing.T) {
	interrupt(t, func(o *outbox) {
		if *isFixed {
			o.add()
			return
		}
		o.lock()
		o.count++
		number := o.count
		o.unlock()
		o.out <- number
	})
}

func TestWriteBackThroughHelpers(t *testing.T) {
	interrupt(t, func(o *outbox) {
		o.lock()
		count := o.count
		if !*isFixed {
			o.unlock()
			o.lock()
		}
		o.count = count
		o.unlock()
	})
}

func TestFieldAfterUnlock(t *testing.T) {
	interrupt(t, func(o *outbox) {
		o.mutex.Lock()
		before := o.count
		after := o.count
		o.mutex.Unlock()
		if !*isFixed {
			after = o.count
		}
		if after != before {
			t.Error("the count has changed")
		}
	})
}

func TestLateReceiver(t *testing.T) {
	capacity := 0
	if *isFixed {
		capacity = 1
	}
	reply := make(chan bool, capacity)
	time.AfterFunc(time.Millisecond, func() {
		select {
		case reply <- true:
		default:
		}
	})
	select {
	case <-reply:
	case <-time.After(time.Minute):
		t.Fatal("the reply was lost")
	}
}

func TestChildBeforeItsParent(t *testing.T) {
	var server struct{ peers []int }
	counts := make(chan int)
	if *isFixed {
		server.peers = []int{1}
	}
	go func() { counts <- len(server.peers) }()
	server.peers = []int{1}
	if <-counts == 0 {
		t.Fatal("the goroutine saw no peers")
	}
}

// runTwice starts the second run half a millisecond after the first.
func runTwice(body func()) {
	go body()
	time.AfterFunc(500*time.Microsecond, body)
	time.Sleep(time.Minute)
}

func TestCloseTwice(t *testing.T) {
	done := make(chan bool)
	var isClosed atomic.Bool
	runTwice(func() {
		if isClosed.Load() || *isFixed && isClosed.Swap(true) {
			return
		}
		close(done)
		isClosed.Store(true)
	})
}

func TestLateHolder(t *testing.T) {
	var mutex sync.Mutex
	var calls atomic.Int32
	runTwice(func() {
		if *isFixed {
			mutex.Lock()
		} else if !mutex.TryLock() {
			return
		}
		calls.Add(1)
		mutex.Unlock()
	})
	if calls.Load() != 2 {
		t.Fatal("a call was dropped")
	}
}

func TestLongDelay(t *testing.T) {
	saved := make(chan bool, 1)
	go func() { saved <- true }()
	time.Sleep(100 * time.Millisecond)
	if !*isFixed && len(saved) == 0 {
		t.Fatal("the goroutine has not run")
	}
}

func TestClockAsID(t *testing.T) {
	first := time.Now().UnixNano()
	second := time.Now().UnixNano()
	if *isFixed {
		second++
	}
	if first == second {
		t.Fatal("two clients have one ID")
	}
}

func TestKeyAddedInALoop(t *testing.T) {
	retries := map[int]bool{1: true}
	turns := 0
	for key := range retries {
		if key == 1 || !*isFixed {
			turns++
		}
		retries[2] = true
	}
	if turns != 1 {
		t.Fatal("the loop met a new key")
	}
}

func TestRareStepOfAPoller(t *testing.T) {
	var isDue, isSent atomic.Bool
	var turns atomic.Int32
	go func() {
		for !isDue.Load() {
			turns.Add(1)
		}
		isSent.Store(true)
	}()
	for turns.Load() < 5000 {
		time.Sleep(50 * time.Millisecond)
	}
	isDue.Store(true)
	time.Sleep(10 * time.Millisecond)
	if !*isFixed && !isSent.Load() {
		t.Fatal("the poller is late")
	}
}

func TestEqualTimes(t *testing.T) {
	sent := time.Now()
	received := time.Unix(0, sent.UnixNano())
	if !sent.Equal(received) || !*isFixed && sent != received {
		t.Fatal("the times differ")
	}
}

func TestLockstep(t *testing.T) {
	var wakeUps [2]time.Time
	var group sync.WaitGroup
	for server := range 2 {
		period := 20 * time.Millisecond
		if *isFixed {
			period += time.Duration(server) * 100 * time.Millisecond
		}
		group.Add(1)
		go func() {
			defer group.Done()
			for range 2000 {
				time.Sleep(period)
			}
			wakeUps[server] = time.Now()
		}()
	}
	group.Wait()
	if wakeUps[0].Sub(wakeUps[1]).Abs() < 50*time.Microsecond {
		t.Fatal("two servers time out together for ever")
	}
}
