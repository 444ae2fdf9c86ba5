package sim

// This file lets a test that has given up wait longer, in an experiment of go-test.
// An answer that is only late then arrives. After a deadlock or a lost wake-up, none does.

import "slices"

func noteMissedCases(cases []*selectCase, chosen *selectCase) {
	if p := Active.pace; p != nil && p.patience > 0 && len(cases) > 1 {
		isChosen := func(c *selectCase) bool { return c == chosen }
		p.missedCases[Self()] = slices.DeleteFunc(slices.Clone(cases), isChosen)
	}
}

// WaitsInVain returns false at once unless the experiment has patience. It reports whether the
// select that has just timed out gets no answer even then. At any other deadline it only lets the
// time pass, so that a stuck mutex shows.
func WaitsInVain(isInSelect bool) bool {
	p := Active.pace
	if p == nil || p.patience == 0 {
		return false
	}
	if !isInSelect {
		Sleep(p.patience)
		return false
	}
	cases := p.missedCases[Self()]
	if slices.ContainsFunc(cases, (*selectCase).attempt) {
		return false
	}
	timeout := &selectCase{channel: &channel{capacity: 1}}
	SetAlarm(p.patience, func() { timeout.channel.offer(nil) })
	return waitForAny(append(cases, timeout)) == timeout
}
