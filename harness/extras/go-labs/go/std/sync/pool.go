package sync

import "flotilla/sim"

// A seed chooses one of these habits for all pools. Go's pools show each of them at times.
const (
	dropsAll = iota
	givesNewest
	givesOldest
	habitCount
)

// putsPerCollection stands for Go's garbage collector, which empties the pools now and then.
const putsPerCollection = 1000

type Pool struct{ New func() any }

// A poolKey has the process, because a package variable has the same address in all of them.
type poolKey struct {
	pool    *Pool
	process *sim.Process
}

var (
	itemsByPool = map[poolKey][]any{}
	putCount    int
)

// EmptyPools is called for each garbage collection.
func EmptyPools() {
	clear(itemsByPool)
}

// poolHabit keeps prints away from the pools, because a print must not change a run.
func poolHabit() int {
	if sim.IsPrinting() {
		return dropsAll
	}
	return sim.Trait("pools", habitCount)
}

func (p *Pool) Put(item any) {
	if item == nil || poolHabit() == dropsAll {
		return
	}
	putCount++
	if putCount%putsPerCollection == 0 {
		EmptyPools()
	}
	key := poolKey{p, sim.CurrentProcess}
	itemsByPool[key] = append(itemsByPool[key], item)
	// Another goroutine may take the item while this one still uses it.
	sim.Interleave()
}

func (p *Pool) Get() any {
	if item := p.take(); item != nil {
		return item
	}
	if p.New == nil {
		return nil
	}
	return p.New()
}

func (p *Pool) take() any {
	key := poolKey{p, sim.CurrentProcess}
	items := itemsByPool[key]
	if len(items) == 0 {
		return nil
	}
	switch poolHabit() {
	case givesNewest:
		last := len(items) - 1
		itemsByPool[key] = items[:last]
		return items[last]
	case givesOldest:
		itemsByPool[key] = items[1:]
		return items[0]
	}
	return nil
}
