package sim

import (
	"testing"
	"time"
)

func TestTimePassesWhileAGoroutinePolls(t *testing.T) {
	looksByName := map[string]func(*Lock){
		"a mutex": func(l *Lock) {
			if l.isExclusive {
				l.Unlock()
				l.Lock()
			} else {
				l.Lock()
				l.Unlock()
			}
		},
		"an atomic": func(*Lock) { Atomic(0) },
		"a select": func(*Lock) {
			BeginSelect()
			EndSelect(true)
		},
	}
	for name, look := range looksByName {
		for loop, beginTurn := range map[string]func(){"plain": Spin, "counting": Turn} {
			for _, isLocked := range []bool{false, true} {
				failure := playForASecond(1, func() {
					var l Lock
					if isLocked {
						l.Lock()
					}
					for Active.Now < 500*time.Millisecond {
						beginTurn()
						look(&l)
					}
				})
				if failure != "" {
					t.Errorf("%s in a %s loop (locked: %t): %s", name, loop, isLocked, failure)
				}
			}
		}
	}
}

func TestTimePassesWhileLoopsWakeEachOther(t *testing.T) {
	failure := playForASecond(1, func() {
		pings := make(chan int)
		Start(func() {
			for {
				Receive(pings)
			}
		})
		for Active.Now < 500*time.Millisecond {
			Spin()
			Send(pings)(0)
		}
	})
	if failure != "" {
		t.Error(failure)
	}
}

func TestALoopThatKeepsItsMutexFails(t *testing.T) {
	failure := playForASecond(1, func() {
		new(Lock).Lock()
		for {
			Spin()
		}
	})
	if failure != "is in a loop that does not end" {
		t.Errorf("got %q", failure)
	}
}
