package sim

import "time"

// stallsMax limits the delays of one Stall, so that a correct server makes progress in the end.
const stallsMax = 20

// A Stall holds some of the goroutines that pass a place, however many inputs come meanwhile.
// The zero value holds none.
type Stall struct {
	Probability float64
	Duration    time.Duration
	// Channel is set for the stall of the service, which reads it.
	Channel any

	count int
	held  []*Goroutine
}

// Pass may hold the running goroutine until Release, or until the duration is over.
func (s *Stall) Pass() {
	if s.Probability == 0 || s.count == stallsMax || Active.forbidsStalls {
		return
	}
	if Active.Random.Float64() < s.Probability {
		s.count++
		Self().holdIn(&s.held, s.Duration, s.Channel)
	}
}

// Release wakes the held goroutines, and reports whether there were any.
func (s *Stall) Release() bool {
	wasHolding := len(s.held) > 0
	wakeAll(&s.held)
	return wasHolding
}
