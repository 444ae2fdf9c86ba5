package sync

import (
	"sync"

	"flotilla/sim"
)

type Map struct{ entries sync.Map }

func (m *Map) Load(key any) (any, bool) {
	sim.Interleave()
	return m.entries.Load(key)
}

func (m *Map) Store(key, value any) {
	m.Swap(key, value)
}

func (m *Map) Swap(key, value any) (any, bool) {
	sim.Interleave()
	return m.entries.Swap(sim.Key(key), value)
}

func (m *Map) LoadOrStore(key, value any) (any, bool) {
	sim.Interleave()
	return m.entries.LoadOrStore(sim.Key(key), value)
}

func (m *Map) Delete(key any) {
	m.LoadAndDelete(key)
}

func (m *Map) LoadAndDelete(key any) (any, bool) {
	sim.Interleave()
	return m.entries.LoadAndDelete(key)
}

func (m *Map) CompareAndSwap(key, old, value any) bool {
	sim.Interleave()
	return m.entries.CompareAndSwap(key, old, value)
}

func (m *Map) CompareAndDelete(key, old any) bool {
	sim.Interleave()
	return m.entries.CompareAndDelete(key, old)
}

func (m *Map) Clear() {
	sim.Interleave()
	for key := range m.snapshot() {
		m.entries.Delete(key)
	}
}

func (m *Map) snapshot() map[any]any {
	entries := map[any]any{}
	m.entries.Range(func(key, value any) bool {
		entries[key] = value
		return true
	})
	return entries
}

// Range may see the changes that are made meanwhile, or not. Go promises neither.
func (m *Map) Range(visit func(key, value any) bool) {
	sim.Interleave()
	first := m.snapshot()
	if !m.visitAll(first, visit) {
		return
	}
	seesNewKeys := sim.Trait("new keys of a sync.Map", 2) == 1
	if !seesNewKeys {
		return
	}
	added := m.snapshot()
	for key := range first {
		delete(added, key)
	}
	m.visitAll(added, visit)
}

// visitAll reports false if the visitor has stopped it.
func (m *Map) visitAll(entries map[any]any, visit func(key, value any) bool) bool {
	for _, key := range sim.ShuffledKeys(entries) {
		value, exists := entries[key]
		if sim.IsVaried() {
			value, exists = m.Load(key)
		}
		if exists && !visit(key, value) {
			return false
		}
	}
	return true
}
