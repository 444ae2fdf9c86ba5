// Package codec writes the solution's values as JSON, so that traces can show them.
//
// It keeps all that gob can send: exported fields, the registered type of a value in an interface,
// and the bytes of a type's own encoder. Callers also pass each value through the real gob, which
// decides what is lost or refused.
package codec

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"unicode/utf8"

	"flotilla/sim"
)

// exactDigitsMax is the length up to which the kit reads a whole number exactly.
const exactDigitsMax = 15

var (
	typesByName  = map[string]reflect.Type{}
	fieldsByType = map[reflect.Type][]reflect.StructField{}
)

func init() {
	for _, basic := range []any{
		false, "", 0, int8(0), int16(0), int32(0), int64(0), float32(0), float64(0),
		uint(0), uint8(0), uint16(0), uint32(0), uint64(0), uintptr(0), complex64(0), 0i,
	} {
		Register(basic)
		Register(reflect.Zero(reflect.SliceOf(reflect.TypeOf(basic))).Interface())
	}
}

// Register allows values of this type in interfaces.
func Register(value any) {
	t := reflect.TypeOf(value)
	typesByName[nameOf(t)] = t
}

func nameOf(t reflect.Type) string {
	if t.Kind() == reflect.Pointer {
		return nameOf(t.Elem())
	}
	return t.String()
}

// SentFields lists the fields of a struct that gob would send.
func SentFields(t reflect.Type) []reflect.StructField {
	fields, isKnown := fieldsByType[t]
	if isKnown {
		return fields
	}
	for n := range t.NumField() {
		field := t.Field(n)
		kind := field.Type.Kind()
		if field.IsExported() && kind != reflect.Chan && kind != reflect.Func {
			fields = append(fields, field)
		}
	}
	fieldsByType[t] = fields
	return fields
}

// Encode panics on a type that is not registered, as labrpc does.
func Encode(value reflect.Value) []byte {
	switch {
	case !value.IsValid():
		return []byte("null")
	case hasOwnEncoder(value.Type()):
		return encodeOwn(value)
	case value.CanComplex():
		return quote(fmt.Sprint(value.Complex()))
	case value.CanInt():
		if text, isCommand := Commands.Text(value); isCommand {
			return quote(commandMark + text)
		}
		return encodeDigits(strconv.FormatInt(value.Int(), 10))
	case value.CanUint():
		return encodeDigits(strconv.FormatUint(value.Uint(), 10))
	case value.CanFloat():
		return quote(fmt.Sprint(value.Float()))
	}
	switch value.Kind() {
	case reflect.Bool:
		return strconv.AppendBool(nil, value.Bool())
	case reflect.String:
		if !utf8.ValidString(value.String()) {
			return fmt.Appendf(nil, `{"bytes":%s}`, encodeBytes([]byte(value.String())))
		}
		return quote(value.String())
	case reflect.Pointer:
		return Encode(value.Elem())
	case reflect.Interface:
		return encodeInterface(value.Elem())
	case reflect.Struct:
		return encodeStruct(value)
	case reflect.Slice, reflect.Array:
		return encodeList(value)
	case reflect.Map:
		return encodeMap(value)
	}
	sim.Panic("gob cannot encode a " + value.Type().String())
	return nil
}

func encodeDigits(digits string) []byte {
	if len(digits) > exactDigitsMax {
		return quote(digits)
	}
	return []byte(digits)
}

func encodeInterface(value reflect.Value) []byte {
	if !value.IsValid() {
		return Encode(value)
	}
	if text, isCommand := Commands.Text(value); isCommand && value.Type() == reflect.TypeOf(Commands.Command(text)) {
		return Encode(reflect.ValueOf(text))
	}
	name := nameOf(value.Type())
	if typesByName[name] == nil {
		sim.Panic("gob: type not registered for interface: " + name)
	}
	return list(quote(name), Encode(value))
}

func encodeStruct(value reflect.Value) []byte {
	text := []byte{'{'}
	for n, field := range SentFields(value.Type()) {
		if n > 0 {
			text = append(text, ',')
		}
		text = append(text, `"`+field.Name+`":`...)
		text = append(text, Encode(value.FieldByIndex(field.Index))...)
	}
	return append(text, '}')
}

func encodeList(value reflect.Value) []byte {
	if value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8 {
		if snapshot, isSnapshot := ParseSnapshot(value.Bytes()); isSnapshot {
			return Encode(reflect.ValueOf(snapshot))
		}
		return encodeBytes(value.Bytes())
	}
	items := make([][]byte, value.Len())
	for n := range items {
		items[n] = Encode(value.Index(n))
	}
	return list(items...)
}

func encodeMap(value reflect.Value) []byte {
	if value.IsNil() {
		return []byte("null")
	}
	var pairs [][]byte
	for _, key := range value.MapKeys() {
		pairs = append(pairs, list(Encode(key), Encode(value.MapIndex(key))))
	}
	slices.SortFunc(pairs, bytes.Compare)
	return list(pairs...)
}

// encodeBytes writes a character for each byte, so a snapshot's text stays readable.
func encodeBytes(data []byte) []byte {
	characters := make([]rune, len(data))
	for n, b := range data {
		characters[n] = rune(b)
	}
	return quote(string(characters))
}

func list(items ...[]byte) []byte {
	return slices.Concat([]byte("["), bytes.Join(items, []byte(",")), []byte("]"))
}

func quote(text string) []byte {
	quoted, _ := json.Marshal(text)
	return quoted
}
