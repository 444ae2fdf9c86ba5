package sim

import (
	"strings"
	"testing"
	"time"
)

// playForASecond runs a body and its goroutines, and returns the failure's text, if any.
func playForASecond(seed uint64, body func()) string {
	m := NewMachine(seed)
	m.Activate()
	defer m.ShutDown()
	g := Start(body)
	m.Settle()
	for !g.HasEnded && m.RingNext(time.Second) {
	}
	m.CheckLocks()
	if m.Failure != nil {
		return m.Failure.Text
	}
	if !g.HasEnded {
		return "did not end"
	}
	return ""
}

// lockOrders queues a goroutine for each letter, of which "r" reads. The holder, "H", then unlocks
// and locks again several times. The result has each order in which they got the lock.
func lockOrders(t *testing.T, letters string, relocks int) map[string]bool {
	orders := map[string]bool{}
	for seed := range uint64(100) {
		var l Lock
		order := ""
		failure := playForASecond(seed, func() {
			l.Lock()
			for _, letter := range letters {
				Start(func() {
					if letter == 'r' {
						l.RLock()
						defer l.RUnlock()
					} else {
						l.Lock()
						defer l.Unlock()
					}
					order += string(letter)
					Sleep(2 * time.Millisecond)
				})
				Sleep(2 * time.Millisecond)
			}
			for range relocks {
				l.Unlock()
				l.Lock()
				order += "H"
				Sleep(2 * time.Millisecond)
			}
			l.Unlock()
			Sleep(100 * time.Millisecond)
		})
		if failure != "" {
			t.Fatal(failure)
		}
		orders[order] = true
	}
	return orders
}

func TestWaitersKeepTheirOrder(t *testing.T) {
	if orders := lockOrders(t, "abc", 0); len(orders) != 1 || !orders["abc"] {
		t.Error(orders)
	}
}

func TestARunningGoroutineGetsAheadOnlyOnce(t *testing.T) {
	if orders := lockOrders(t, "ab", 2); len(orders) != 2 || !orders["HabH"] || !orders["abHH"] {
		t.Error(orders)
	}
}

func TestWaitingReadersComeBeforeTheNextWriter(t *testing.T) {
	if orders := lockOrders(t, "arbr", 0); len(orders) != 1 || !orders["rrab"] {
		t.Error(orders)
	}
}

func TestANestedReadLockDeadlocksWithAWriter(t *testing.T) {
	failure := playForASecond(1, func() {
		var l Lock
		l.RLock()
		Start(l.Lock)
		Sleep(time.Millisecond)
		l.RLock()
	})
	if !strings.Contains(failure, "deadlocked") {
		t.Errorf("got %q", failure)
	}
}
