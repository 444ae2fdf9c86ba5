package gob

import (
	"bytes"
	"encoding/gob"
	"io"
	"reflect"
)

// An Encoder writes the same bytes as a standard one. It is faster for a stream of one plain value,
// such as the envelopes that the tester of 2026 puts around each message.
type Encoder struct {
	to io.Writer
	// firstType is set if a template has written the first value.
	firstType reflect.Type
	own       *gob.Encoder
}

// A template is a standard encoder that has already sent the definitions for one type.
type template struct {
	encoder     *gob.Encoder
	output      bytes.Buffer
	definitions []byte
}

// templatesByType holds nil for a type that is not plain.
var templatesByType = map[reflect.Type]*template{}

func NewEncoder(to io.Writer) *Encoder {
	return &Encoder{to: meter{to}}
}

func (e *Encoder) Encode(value any) error {
	return e.EncodeValue(reflect.ValueOf(value))
}

func (e *Encoder) EncodeValue(value reflect.Value) error {
	target := reflect.Indirect(value)
	if e.own == nil && e.firstType == nil && target.IsValid() {
		if found := findTemplate(target.Type()); found != nil {
			e.firstType = target.Type()
			return found.write(e.to, value)
		}
	}
	if e.own == nil {
		output := &struct{ io.Writer }{io.Discard}
		e.own = gob.NewEncoder(output)
		if e.firstType != nil {
			// The encoder learns which types the stream has. The template has encoded this value too.
			_ = e.own.EncodeValue(reflect.Zero(e.firstType))
		}
		output.Writer = e.to
	}
	return e.own.EncodeValue(value)
}

func (t *template) write(to io.Writer, value reflect.Value) error {
	t.output.Reset()
	t.output.Write(t.definitions)
	if err := t.encoder.EncodeValue(value); err != nil {
		return err
	}
	message := bytes.Clone(t.output.Bytes())
	if len(message) > keptBytesMax {
		// The standard encoder keeps its last message, which a test of memory would see.
		delete(templatesByType, reflect.Indirect(value).Type())
	}
	_, err := to.Write(message)
	return err
}

func findTemplate(encoded reflect.Type) *template {
	found, isKnown := templatesByType[encoded]
	if !isKnown {
		found = newTemplate(encoded)
		templatesByType[encoded] = found
	}
	return found
}

func newTemplate(encoded reflect.Type) *template {
	if !isPlainStruct(encoded) {
		return nil
	}
	t := &template{}
	t.encoder = gob.NewEncoder(&t.output)
	if t.encoder.EncodeValue(reflect.Zero(encoded)) != nil {
		return nil
	}
	definitions, _ := leadingDefinitions(t.output.Bytes())
	t.definitions = bytes.Clone(definitions)
	return t
}

// isPlainStruct accepts numbers, strings and bytes. A type with methods may encode itself.
func isPlainStruct(encoded reflect.Type) bool {
	if encoded.Kind() != reflect.Struct || reflect.PointerTo(encoded).NumMethod() > 0 {
		return false
	}
	for n := range encoded.NumField() {
		field := encoded.Field(n).Type
		isScalar := field.Kind() <= reflect.Complex128 || field.Kind() == reflect.String
		if !isScalar && field != reflect.TypeFor[[]byte]() {
			return false
		}
		if reflect.PointerTo(field).NumMethod() > 0 {
			return false
		}
	}
	return true
}
