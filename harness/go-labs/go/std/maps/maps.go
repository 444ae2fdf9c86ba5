// Package maps replaces the iterators, whose order would not repeat.
package maps

import "flotilla/sim"

func All[K comparable, V any](entries map[K]V) func(func(K, V) bool) {
	return func(yield func(K, V) bool) {
		for next, key, value := sim.RangeMap(entries); next(&key, &value); {
			if !yield(key, value) {
				return
			}
		}
	}
}

func Keys[K comparable, V any](entries map[K]V) func(func(K) bool) {
	return func(yield func(K) bool) {
		All(entries)(func(key K, _ V) bool { return yield(key) })
	}
}

func Values[K comparable, V any](entries map[K]V) func(func(V) bool) {
	return func(yield func(V) bool) {
		All(entries)(func(_ K, value V) bool { return yield(value) })
	}
}
