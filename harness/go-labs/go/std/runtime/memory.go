package runtime

import (
	"flotilla/sim"
	"flotilla/std/sync"
)

func GC() {
	sync.EmptyPools()
	sim.CollectGarbage()
}
