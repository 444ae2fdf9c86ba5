// Package reflect shows reflected channels to the scheduler, and gives maps an order that repeats.
package reflect

import (
	"reflect"
	"unsafe"

	"flotilla/sim"
)

// ValueMethods replaces some methods of reflect.Value: `v.Recv()` becomes `ValueMethods(v).Recv()`.
type ValueMethods reflect.Value

func (m ValueMethods) Len() int {
	value := reflect.Value(m)
	if value.Kind() == reflect.Chan {
		return sim.InterleavedLen(readable(value).Interface())
	}
	return value.Len()
}

func (m ValueMethods) Close() {
	value := reflect.Value(m)
	if value.Type().ChanDir() == reflect.RecvDir {
		panic("reflect: close of receive-only channel")
	}
	sim.InterleavedClose(value.Interface())
}

func (m ValueMethods) Send(sent reflect.Value) {
	Select([]reflect.SelectCase{m.sendCase(sent)})
}

func (m ValueMethods) TrySend(sent reflect.Value) bool {
	chosen, _, _ := Select([]reflect.SelectCase{m.sendCase(sent), defaultCase})
	return chosen == 0
}

func (m ValueMethods) Recv() (reflect.Value, bool) {
	_, received, isOpen := Select([]reflect.SelectCase{m.receiveCase()})
	return received, isOpen
}

func (m ValueMethods) TryRecv() (reflect.Value, bool) {
	_, received, isOpen := Select([]reflect.SelectCase{m.receiveCase(), defaultCase})
	return received, isOpen
}

var defaultCase = reflect.SelectCase{Dir: reflect.SelectDefault}

func (m ValueMethods) sendCase(sent reflect.Value) reflect.SelectCase {
	return reflect.SelectCase{Dir: reflect.SelectSend, Chan: reflect.Value(m), Send: sent}
}

func (m ValueMethods) receiveCase() reflect.SelectCase {
	return reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.Value(m)}
}

// readable returns the same channel or map, even from an unexported field.
func readable(value reflect.Value) reflect.Value {
	pointer := value.UnsafePointer()
	return reflect.NewAt(value.Type(), unsafe.Pointer(&pointer)).Elem()
}

func Select(cases []reflect.SelectCase) (chosen int, received reflect.Value, isOpen bool) {
	var operations []sim.UntypedCase
	var positions []int
	defaultPosition := -1
	for position, c := range cases {
		if c.Dir == reflect.SelectDefault {
			if defaultPosition >= 0 {
				panic("reflect.Select: multiple default cases")
			}
			defaultPosition = position
		} else if c.Chan.IsValid() {
			operations = append(operations, untypedCase(c))
			positions = append(positions, position)
		}
	}
	taken, value, isOpen := sim.SelectUntyped(operations, defaultPosition >= 0)
	if taken < 0 {
		return defaultPosition, reflect.Value{}, false
	}
	chosen = positions[taken]
	if cases[chosen].Dir == reflect.SelectRecv {
		received = asType(cases[chosen].Chan.Type().Elem(), value)
	}
	return chosen, received, isOpen
}

func untypedCase(c reflect.SelectCase) sim.UntypedCase {
	direction := c.Chan.Type().ChanDir()
	switch c.Dir {
	case reflect.SelectRecv:
		if direction == reflect.SendDir {
			panic("reflect: recv on send-only channel")
		}
		return sim.UntypedCase{Channel: c.Chan.Interface()}
	case reflect.SelectSend:
		if direction == reflect.RecvDir {
			panic("reflect: send on recv-only channel")
		}
		sent := reflect.New(c.Chan.Type().Elem()).Elem()
		sent.Set(c.Send)
		return sim.UntypedCase{Channel: c.Chan.Interface(), IsSend: true, Value: sent.Interface()}
	}
	panic("reflect.Select: invalid Dir")
}
