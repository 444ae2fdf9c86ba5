package sim

import (
	"maps"
	"sync"
	"time"
)

const (
	// turnsMax limits the turns of all loops between two waits of a goroutine.
	turnsMax = 20_000_000
	// A loop is busy after so many turns without a wait, a mutex or a counter.
	// It then gets a few turns after each input and each busyRest.
	busyTurns        = 2000
	busyTurnsPerRest = 10
	busyRest         = 5 * time.Millisecond
	// Other code may be doing real work, so it is busy only after so many polls or laps.
	busyPolls = 20_000
)

const endOfLoop = "the end of a loop"

// loopCounts start again at each wait, except one for a mutex.
type loopCounts struct {
	all  int
	idle int
	// hasLockedTurn is true if a turn began under a mutex. It counts once the mutex is free.
	hasLockedTurn bool
	polls         int
	lockedPolls   int
}

// A lapCount counts turns at one instant. It finds loops that keep waking each other.
type lapCount struct {
	at    time.Duration
	count int
}

// Turn begins the body of each loop that has a counter.
func Turn() {
	if Active.pace != nil {
		Active.countTurn()
		return
	}
	g := Self()
	g.loops.all++
	if g.loops.all > turnsMax {
		Active.failStuck("is in a loop that does not end", currentFrames())
		pause()
	}
}

// Spin begins the body of each other loop, which may be waiting for another goroutine.
func Spin() {
	Turn()
	if Active.pace != nil {
		if Self().lockCount == 0 {
			Active.countStep()
		}
		return
	}
	g := Self()
	if g.lockCount > 0 {
		g.loops.hasLockedTurn = true
		return
	}
	g.countIdleTurn()
}

// Poll comes before each look at shared state: a Lock, an atomic, a select with a default, Gosched.
// It lets time pass for a goroutine that does nothing else, whatever the form of its loop.
func Poll() {
	if Active.pace != nil {
		Active.countStep()
		return
	}
	g := Self()
	if g.lockCount > 0 {
		g.countOrRest(&g.loops.lockedPolls, busyPolls)
		return
	}
	g.loops.lockedPolls = 0
	if g.loops.hasLockedTurn {
		g.countIdleTurn()
	} else {
		g.countOrRest(&g.loops.polls, busyPolls)
	}
}

func (g *Goroutine) countIdleTurn() {
	g.loops.hasLockedTurn = false
	g.countOrRest(&g.loops.idle, busyTurns)
	if g.laps.at != Active.Now {
		g.laps.count = 0
	}
	g.countOrRest(&g.laps.count, busyPolls)
	g.laps.at = Active.Now
}

func (g *Goroutine) countOrRest(count *int, limit int) {
	*count++
	if *count <= limit || g.IsUninterrupted || Active == startup {
		return
	}
	*count = limit - busyTurnsPerRest
	g.loops.all = 0
	g.loops.polls = min(g.loops.polls, *count)
	g.waitsFor = endOfLoop
	g.restIn(&Active.spinning, busyRest)
}

// RangeMap visits a map in a seeded order. `for k, v := range m` becomes
// `for next, k, v := RangeMap(m); next(&k, &v);`, so the variables keep their scope.
func RangeMap[K comparable, V any](entries map[K]V) (next func(*K, *V) bool, _ K, _ V) {
	firstKeys := ShuffledKeys(entries)
	keys := firstKeys
	visitsAdded := visitsAddedKeys()
	next = func(key *K, value *V) bool {
		for len(keys) > 0 || visitsAdded {
			if len(keys) == 0 {
				keys = addedKeys(entries, firstKeys)
				visitsAdded = false
				continue
			}
			candidate := keys[0]
			keys = keys[1:]
			if found, exists := entries[candidate]; exists {
				assign(key, candidate)
				assign(value, found)
				return true
			}
		}
		return false
	}
	return
}

// visitsAddedKeys decides what Go leaves open: whether a loop meets the keys that came meanwhile.
var visitsAddedKeys = sync.OnceValue(func() bool { return Trait("loops meet added keys", 3) == 2 })

func addedKeys[K comparable, V any](entries map[K]V, firstKeys []K) []K {
	added := maps.Clone(entries)
	for _, key := range firstKeys {
		delete(added, key)
	}
	return ShuffledKeys(added)
}

// RangeChannel is used like RangeMap. Its second variable is always blank.
func RangeChannel[T any](from <-chan T) (next func(*T, *bool) bool, _ T, _ bool) {
	next = func(value *T, _ *bool) bool {
		received, isOpen := <-Receive(from)
		if isOpen {
			assign(value, received)
		}
		return isOpen
	}
	return
}

func shuffle[T any](items []T) {
	Active.Random.Shuffle(len(items), func(a, b int) {
		items[a], items[b] = items[b], items[a]
	})
}

func assign[T any](variable *T, value T) {
	if variable != nil {
		*variable = value
	}
}
