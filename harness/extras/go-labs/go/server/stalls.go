package server

// stallProbabilities are the choices for a life in a test that allows stalls.
var stallProbabilities = []float64{0.2, 0.5}

// allowStalls makes the service slow, and lets a leader's goroutines wait before their Lock.
// A stall lasts until the next heartbeat, so a leader can lose office during one at any time.
func (s *server) allowStalls() {
	m := s.machine
	s.stallProbability = stallProbabilities[m.Random.IntN(len(stallProbabilities))]
	m.ServiceStall.Probability = s.stallProbability
	m.ServiceStall.Duration = heartbeatInterval
	m.LockStall.Duration = heartbeatInterval
}

// updateLockStall lets the held goroutines go on as soon as their server has lost office.
func (s *server) updateLockStall() {
	stall := &s.machine.LockStall
	if s.view.IsLeader {
		stall.Probability = s.stallProbability
		return
	}
	stall.Probability = 0
	if stall.Release() {
		s.machine.Settle()
		s.callNow(s.observe)
	}
}
