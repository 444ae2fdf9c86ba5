// Package wire is the tester's network. It delays requests, and delivers some of them twice.
package wire

import (
	"math/rand"
	"sync"
	"time"
)

// A Wire leads to one handler.
type Wire struct {
	Handler    func(id int)
	Duplicates bool
}

// Call returns when every copy of the request has been handled.
func (w *Wire) Call(id int) {
	copies := 1
	if w.Duplicates && rand.Intn(2) == 0 {
		copies = 2
	}
	var handling sync.WaitGroup
	for range copies {
		handling.Add(1)
		go func() {
			defer handling.Done()
			time.Sleep(time.Duration(rand.Intn(20)) * time.Millisecond)
			w.Handler(id)
		}()
	}
	handling.Wait()
}
