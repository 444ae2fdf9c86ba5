package runtime

import "flotilla/sim"

// coreCounts are those of common computers. A run that varies nothing gets the first.
var coreCounts = []int{4, 2, 8, 12, 16, 1, 10, 64}

// limitsByProcess holds the last argument of GOMAXPROCS. It does not change the schedule.
var limitsByProcess = map[*sim.Process]int{}

// NumCPU depends on the seed, and not on the real computer.
func NumCPU() int {
	return coreCounts[sim.Trait("cores", len(coreCounts))]
}

func GOMAXPROCS(limit int) int {
	previous, isSet := limitsByProcess[sim.CurrentProcess]
	if !isSet {
		previous = NumCPU()
	}
	if limit > 0 && sim.IsVaried() {
		limitsByProcess[sim.CurrentProcess] = limit
	}
	return previous
}

func SetDefaultGOMAXPROCS() {
	delete(limitsByProcess, sim.CurrentProcess)
}
