package gob

import (
	"bytes"
	"encoding/gob"
	"io"
	"reflect"
)

// A Decoder borrows a standard one for each value. The labs make a decoder per message, and a new
// standard one spends most of its time on compiling types. What it has compiled fits every stream
// that this process wrote, because gob gives a type one number per process.
type Decoder struct {
	from *bytes.Buffer
	// definitions holds the types that the stream has defined so far.
	definitions reflect.Value
	// own reads the streams for which borrowing is not known to be safe.
	own *gob.Decoder
}

type warmDecoder struct {
	*gob.Decoder
	source struct{ *bytes.Buffer }
	// definitions is a private field of the standard decoder.
	definitions reflect.Value
}

var idleDecoders []*warmDecoder

var definitionsField, hasDefinitionsField = reflect.TypeFor[gob.Decoder]().FieldByName("wireType")

func NewDecoder(from io.Reader) *Decoder {
	buffer, isBuffer := from.(*bytes.Buffer)
	// A decoder that starts in the middle of a stream must miss the definitions before it.
	isAtStart := isBuffer && buffer.Cap() == cap(buffer.Bytes())
	if !isAtStart || !hasDefinitionsField || definitionsField.Type.Kind() != reflect.Map {
		return &Decoder{own: gob.NewDecoder(from)}
	}
	return &Decoder{from: buffer, definitions: reflect.MakeMap(definitionsField.Type)}
}

func (d *Decoder) Decode(pointer any) error {
	return d.use(func(standard *gob.Decoder) error { return standard.Decode(pointer) })
}

func (d *Decoder) DecodeValue(value reflect.Value) error {
	return d.use(func(standard *gob.Decoder) error { return standard.DecodeValue(value) })
}

func (d *Decoder) use(decode func(*gob.Decoder) error) error {
	if d.own != nil {
		return decode(d.own)
	}
	if d.definitions.Len() == 0 {
		return d.useKnownDefinitions(func() error { return d.borrow(decode) })
	}
	return d.borrow(decode)
}

func (d *Decoder) borrow(decode func(*gob.Decoder) error) error {
	isSmall := d.from.Len() < keptBytesMax
	warm := borrowDecoder()
	warm.source.Buffer = d.from
	warm.definitions.Set(d.definitions)
	err := decode(warm.Decoder)
	warm.source.Buffer = nil
	if err == nil && isSmall {
		idleDecoders = append(idleDecoders, warm)
	}
	return err
}

// keptBytesMax keeps an idle decoder's last message from showing in the tests of memory.
const keptBytesMax = 64 << 10

func borrowDecoder() *warmDecoder {
	if last := len(idleDecoders) - 1; last >= 0 {
		warm := idleDecoders[last]
		idleDecoders[last] = nil
		idleDecoders = idleDecoders[:last]
		return warm
	}
	warm := &warmDecoder{}
	warm.Decoder = gob.NewDecoder(&warm.source)
	field := reflect.ValueOf(warm.Decoder).Elem().FieldByIndex(definitionsField.Index)
	warm.definitions = reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
	return warm
}
