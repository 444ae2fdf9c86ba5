// Package runtime replaces the members of the standard package that ask the scheduler.
package runtime

import "flotilla/sim"

func Gosched() {
	sim.Poll()
	sim.Yield()
}

func NumGoroutine() int { return sim.GoroutineCount() }
