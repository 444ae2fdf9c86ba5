package sim

// A Counter lets goroutines wait until some tasks have ended. It never yields, so the kit can use
// it for its own bookkeeping.
type Counter struct {
	Pending int
	queue   Queue
}

// Add wakes the waiting goroutines if no task is left.
func (c *Counter) Add(delta int) {
	c.Pending += delta
	if c.Pending == 0 {
		c.queue.WakeAll()
	}
}

// Done ends one task.
func (c *Counter) Done() {
	c.Add(-1)
}

// Wait blocks until no task is left.
func (c *Counter) Wait() {
	c.WaitFor("a sync.WaitGroup")
}

// WaitFor is Wait with a reason, which completes "it waits for".
func (c *Counter) WaitFor(reason string) {
	if c.Pending > 0 {
		c.queue.Wait(reason)
	}
}
