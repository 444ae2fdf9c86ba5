// Package counter is the student's work. It must count each request once, and has a rare bug.
package counter

import (
	"log"
	"os"
	"sync"
	"time"
)

// A Counter counts requests.
type Counter struct {
	mu    sync.Mutex
	seen  map[int]bool
	total int
}

func debug(id int) {
	if os.Getenv("COUNTER_DEBUG") != "" {
		log.Printf("debug: request %d", id)
	}
}

// Add checks for a duplicate, and then gives up the lock before it records the request.
func (c *Counter) Add(id int) {
	debug(id)
	c.mu.Lock()
	isDuplicate := c.seen[id]
	c.mu.Unlock()
	if isDuplicate {
		return
	}
	time.Sleep(time.Millisecond)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.seen[id] = true
	c.total++
}

// Reset locks twice.
func (c *Counter) Reset() {
	c.mu.Lock()
	c.mu.Lock() // again
}

// Report sends from a goroutine, so a later report may arrive first.
func (c *Counter) Report(journal chan<- int) {
	total := c.total
	go func() { journal <- total }() // overtaken
}
