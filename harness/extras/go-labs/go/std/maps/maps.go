// Package maps replaces the functions that show an order, which would not repeat.
package maps

import "flotilla/sim"

func All[M ~map[K]V, K comparable, V any](entries M) func(func(K, V) bool) {
	return func(yield func(K, V) bool) {
		for next, key, value := sim.RangeMap(entries); next(&key, &value); {
			if !yield(key, value) {
				return
			}
		}
	}
}

func Keys[M ~map[K]V, K comparable, V any](entries M) func(func(K) bool) {
	return func(yield func(K) bool) {
		All(entries)(func(key K, _ V) bool { return yield(key) })
	}
}

func Values[M ~map[K]V, K comparable, V any](entries M) func(func(V) bool) {
	return func(yield func(V) bool) {
		All(entries)(func(_ K, value V) bool { return yield(value) })
	}
}

func DeleteFunc[M ~map[K]V, K comparable, V any](entries M, shouldDelete func(K, V) bool) {
	for _, key := range sim.VariedKeys(entries) {
		if value, exists := entries[key]; exists && shouldDelete(key, value) {
			delete(entries, key)
		}
	}
}
