package runtime

import (
	"flotilla/sim"
	"flotilla/std/sync"
)

func GC() {
	sync.EmptyPools()
	sim.CollectGarbage()
}

// SetFinalizer never runs the finalizer, which Go does not promise either.
func SetFinalizer(object, finalizer any) {}
