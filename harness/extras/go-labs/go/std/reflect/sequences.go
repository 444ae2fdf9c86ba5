//go:build go1.23

package reflect

import (
	"iter"
	"reflect"
)

func (m ValueMethods) Seq() iter.Seq[reflect.Value] {
	switch reflect.Value(m).Kind() {
	case reflect.Chan:
		return m.yieldReceived
	case reflect.Map:
		return func(yield func(reflect.Value) bool) {
			m.yieldEntries(func(key, _ reflect.Value) bool { return yield(key) })
		}
	}
	return reflect.Value(m).Seq()
}

func (m ValueMethods) Seq2() iter.Seq2[reflect.Value, reflect.Value] {
	if reflect.Value(m).Kind() == reflect.Map {
		return m.yieldEntries
	}
	return reflect.Value(m).Seq2()
}

func (m ValueMethods) yieldReceived(yield func(reflect.Value) bool) {
	for {
		received, isOpen := m.Recv()
		if !isOpen || !yield(received) {
			return
		}
	}
}

func (m ValueMethods) yieldEntries(yield func(key, value reflect.Value) bool) {
	for entries := m.MapRange(); entries.Next(); {
		if !yield(entries.Key(), entries.Value()) {
			return
		}
	}
}
