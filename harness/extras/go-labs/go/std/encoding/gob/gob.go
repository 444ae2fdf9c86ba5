// Package gob encodes equal values as equal bytes. The standard package does not, because it
// writes maps in a random order.
package gob

import (
	"bytes"
	"encoding/gob"
	"io"
	"reflect"

	"flotilla/codec"
)

type Encoder struct{ standard *gob.Encoder }

type Decoder struct{ standard *gob.Decoder }

func NewEncoder(to io.Writer) *Encoder   { return &Encoder{gob.NewEncoder(to)} }
func NewDecoder(from io.Reader) *Decoder { return &Decoder{gob.NewDecoder(from)} }

func (e *Encoder) Encode(value any) error {
	return e.EncodeValue(reflect.ValueOf(value))
}

func (e *Encoder) EncodeValue(value reflect.Value) error {
	if value.IsValid() && hasMap(value.Type()) {
		if err := gob.NewEncoder(io.Discard).EncodeValue(value); err != nil {
			return err
		}
		return e.standard.Encode(codec.Encode(value))
	}
	return e.standard.EncodeValue(value)
}

func (d *Decoder) Decode(pointer any) error {
	return d.DecodeValue(reflect.ValueOf(pointer))
}

func (d *Decoder) DecodeValue(into reflect.Value) error {
	isWritable := into.CanSet() || into.Kind() == reflect.Pointer
	if !isWritable || !hasMap(into.Type()) {
		return d.standard.DecodeValue(into)
	}
	var text []byte
	if err := d.standard.Decode(&text); err != nil {
		return err
	}
	sent := reflect.New(into.Type())
	if err := codec.DecodeText(text, sent); err != nil {
		return err
	}
	// The standard package decides what arrives.
	var wire bytes.Buffer
	if err := gob.NewEncoder(&wire).EncodeValue(sent); err != nil {
		return err
	}
	return gob.NewDecoder(&wire).DecodeValue(into)
}

func Register(value any) {
	gob.Register(value)
	announce(value)
}

func RegisterName(name string, value any) {
	gob.RegisterName(name, value)
	announce(value)
}

// announce uses a type once, because gob numbers types in the order of their first use.
func announce(value any) {
	codec.Register(value)
	emptyList := reflect.Zero(reflect.SliceOf(reflect.TypeOf(value)))
	_ = gob.NewEncoder(io.Discard).EncodeValue(emptyList)
}

var hasMapByType = map[reflect.Type]bool{}

func hasMap(t reflect.Type) bool {
	if result, isKnown := hasMapByType[t]; isKnown {
		return result
	}
	// A type may contain itself.
	hasMapByType[t] = false
	switch t.Kind() {
	case reflect.Map:
		hasMapByType[t] = true
	case reflect.Pointer, reflect.Slice, reflect.Array:
		hasMapByType[t] = hasMap(t.Elem())
	case reflect.Struct:
		for _, field := range codec.SentFields(t) {
			if hasMap(field.Type) {
				hasMapByType[t] = true
			}
		}
	}
	return hasMapByType[t]
}
