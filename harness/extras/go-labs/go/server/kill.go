package server

import (
	"strings"
	"time"
)

// afterlife is the time for which a killed server is watched.
const afterlife = time.Second

// tryKill returns a warning if Kill hangs, or leads to a panic. A crash of the kit needs no Kill,
// so only the rehearsal calls it.
func (s *server) tryKill() string {
	mortal, hasKill := s.raft.(interface{ Kill() })
	if !hasKill || s.machine.Failure != nil {
		return ""
	}
	s.activate()
	hasReturned := false
	s.callNow(func() {
		mortal.Kill()
		hasReturned = true
	})
	end := s.machine.Now + afterlife
	for s.machine.RingNext(end) {
	}
	failure := s.machine.Failure
	if failure != nil && failure.IsKitBug {
		return ""
	}
	// The rehearsal must not take this for a failure of a live server.
	s.machine.Failure = nil
	if failure == nil || failure.IsStuck && hasReturned {
		return ""
	}
	const opening = "The labs' tester before 2026 calls Kill, after which a server "
	return opening + failure.Text + ", in " + strings.Join(failure.Stack, ", ")
}
