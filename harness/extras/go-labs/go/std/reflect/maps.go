package reflect

import (
	"reflect"

	"flotilla/sim"
)

func (m ValueMethods) MapKeys() []reflect.Value {
	value := reflect.Value(m)
	if value.Kind() != reflect.Map {
		// The standard method has the right panic.
		return value.MapKeys()
	}
	present := map[any]bool{}
	for _, key := range readable(value).MapKeys() {
		present[key.Interface()] = true
	}
	keys := []reflect.Value{}
	for _, plain := range sim.VariedKeys(present) {
		keys = append(keys, asType(value.Type().Key(), plain))
	}
	return keys
}

// asType also gives an interface its type, and takes nil for the zero value.
func asType(wanted reflect.Type, plain any) reflect.Value {
	value := reflect.New(wanted).Elem()
	if plain != nil {
		value.Set(reflect.ValueOf(plain))
	}
	return value
}

type MapIter struct {
	entries  reflect.Value
	hasBegun bool
	unseen   []reflect.Value
	key      reflect.Value
	value    reflect.Value
}

func (m ValueMethods) MapRange() *MapIter {
	return &MapIter{entries: reflect.Value(m)}
}

func (m ValueMethods) SetIterKey(from *MapIter)   { reflect.Value(m).Set(from.Key()) }
func (m ValueMethods) SetIterValue(from *MapIter) { reflect.Value(m).Set(from.Value()) }

func (i *MapIter) Key() reflect.Value          { return i.key }
func (i *MapIter) Value() reflect.Value        { return i.value }
func (i *MapIter) Reset(entries reflect.Value) { *i = MapIter{entries: entries} }

// Next skips the keys that have been deleted meanwhile.
func (i *MapIter) Next() bool {
	if !i.hasBegun {
		i.hasBegun = true
		i.unseen = ValueMethods(i.entries).MapKeys()
	}
	for len(i.unseen) > 0 {
		i.key = i.unseen[0]
		i.unseen = i.unseen[1:]
		i.value = i.entries.MapIndex(i.key)
		if i.value.IsValid() {
			return true
		}
	}
	return false
}
