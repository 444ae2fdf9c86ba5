package sim

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// Addresses differ between runs, so keys are sorted by when they were last put into a map.
// This table keeps no object alive. An address that is used again gets a new number.
var (
	numbersByAddress = map[uintptr]int{}
	addressCount     int
)

// Key numbers the addresses in a key that is being put into a map.
func Key[K any](key K) K {
	visitParts(reflect.ValueOf(key), func(part reflect.Value) {
		if isAddress(part) {
			addressCount++
			numbersByAddress[part.Pointer()] = addressCount
		}
	})
	return key
}

func isAddress(value reflect.Value) bool {
	return value.Kind() == reflect.Pointer || value.Kind() == reflect.Chan
}

func visitParts(value reflect.Value, visit func(reflect.Value)) {
	switch value.Kind() {
	case reflect.Interface:
		visitParts(value.Elem(), visit)
	case reflect.Struct:
		for n := range value.NumField() {
			visitParts(value.Field(n), visit)
		}
	case reflect.Array:
		for n := range value.Len() {
			visitParts(value.Index(n), visit)
		}
	default:
		visit(value)
	}
}

// sortingText is the same in every run, and differs between keys.
func sortingText(key any) string {
	switch plain := key.(type) {
	case int:
		return strconv.Itoa(plain)
	case string:
		return `"` + plain + `"`
	}
	var text []byte
	visitParts(reflect.ValueOf(key), func(part reflect.Value) {
		switch {
		case !part.IsValid():
			text = append(text, "nil "...)
		case isAddress(part):
			text = fmt.Appendf(text, "%020d ", numbersByAddress[part.Pointer()])
		default:
			text = fmt.Appendf(text, "%#v %v ", part, part.Type())
		}
	})
	return fmt.Sprintf("%s%T", text, key)
}

// sortedKeys returns an order that depends only on the keys.
func sortedKeys[K comparable, V any](entries map[K]V) []K {
	type sortable struct {
		key  K
		text string
	}
	sorted := make([]sortable, 0, len(entries))
	for key := range entries {
		sorted = append(sorted, sortable{key, sortingText(key)})
	}
	slices.SortFunc(sorted, func(a, b sortable) int { return strings.Compare(a.text, b.text) })
	keys := make([]K, len(sorted))
	for n := range sorted {
		keys[n] = sorted[n].key
	}
	return keys
}

// ShuffledKeys returns an order that depends only on the keys and the seed.
func ShuffledKeys[K comparable, V any](entries map[K]V) []K {
	keys := sortedKeys(entries)
	Active.mapRandom().Shuffle(len(keys), reflect.Swapper(keys))
	return keys
}

// VariedKeys shuffles only in a varied run, because a draw would change the stored runs.
func VariedKeys[K comparable, V any](entries map[K]V) []K {
	if IsVaried() {
		return ShuffledKeys(entries)
	}
	return sortedKeys(entries)
}
