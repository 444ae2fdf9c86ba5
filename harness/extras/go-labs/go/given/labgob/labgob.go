// Package labgob serves a solution that comes without the labs' package, as a hand-in does.
// It warns and fails in the same cases.
package labgob

import (
	"io"
	"reflect"

	"flotilla/server"
	"flotilla/sim"
	"flotilla/std/encoding/gob"
)

// targetDepth is the number of pointers and structs through which the labs look for old values.
const targetDepth = 2

type LabEncoder struct{ plain *gob.Encoder }

type LabDecoder struct{ plain *gob.Decoder }

var (
	isInspected      = map[reflect.Type]bool{}
	hasFoundOldValue bool
)

func init() {
	sim.Isolate(&isInspected, &hasFoundOldValue)
}

func NewEncoder(to io.Writer) *LabEncoder   { return &LabEncoder{gob.NewEncoder(to)} }
func NewDecoder(from io.Reader) *LabDecoder { return &LabDecoder{gob.NewDecoder(from)} }

func (e *LabEncoder) Encode(value any) error {
	inspectFields(reflect.TypeOf(value))
	return e.plain.Encode(value)
}

func (e *LabEncoder) EncodeValue(value reflect.Value) error {
	inspectFields(value.Type())
	return e.plain.EncodeValue(value)
}

func (d *LabDecoder) Decode(pointer any) error {
	inspectFields(reflect.TypeOf(pointer))
	inspectTarget(reflect.ValueOf(pointer), "a variable", targetDepth)
	return d.plain.Decode(pointer)
}

func Register(value any) {
	inspectFields(reflect.TypeOf(value))
	gob.Register(value)
}

func RegisterName(name string, value any) {
	inspectFields(reflect.TypeOf(value))
	gob.RegisterName(name, value)
}

func inspectFields(t reflect.Type) {
	if t == nil {
		panic("labgob cannot encode nil, or decode into it")
	}
	if isInspected[t] {
		return
	}
	isInspected[t] = true
	switch t.Kind() {
	case reflect.Map:
		inspectFields(t.Key())
		inspectFields(t.Elem())
	case reflect.Pointer, reflect.Array, reflect.Slice:
		inspectFields(t.Elem())
	case reflect.Struct:
		for n := range t.NumField() {
			field := t.Field(n)
			if !field.IsExported() {
				server.Warnf("labgob: gob drops the lower-case field %s of %s", field.Name, t.Name())
			}
			inspectFields(field.Type)
		}
	}
}

func inspectTarget(target reflect.Value, name string, depth int) {
	kind := target.Kind()
	isScalar := reflect.Bool <= kind && kind <= reflect.Float64 || kind == reflect.String
	switch {
	case kind == reflect.Pointer && depth > 0:
		inspectTarget(target.Elem(), name, depth-1)
	case kind == reflect.Struct && depth > 0:
		for n := range target.NumField() {
			inspectTarget(target.Field(n), "the field "+target.Type().Field(n).Name, depth-1)
		}
	case isScalar && !target.CanInterface():
		panic("labgob cannot decode into " + name + ", because its name is in lower case")
	case isScalar && !target.IsZero() && !hasFoundOldValue:
		hasFoundOldValue = true
		server.Warnf("labgob: %s has a value before Decode, and a zero may not replace it", name)
	}
}
