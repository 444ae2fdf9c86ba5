package codec

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
)

// DecodeText reads the result of Encode. It returns an error if the text is of another type.
func DecodeText(text []byte, into reflect.Value) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("gob: cannot decode into %s: %v", into.Type(), cause)
		}
	}()
	var parsed any
	if err := json.Unmarshal(text, &parsed); err != nil {
		return err
	}
	Decode(parsed, into)
	return nil
}

// Decode reads the result of Encode after encoding/json has parsed it.
func Decode(parsed any, into reflect.Value) {
	if parsed == nil {
		return
	}
	if hasOwnEncoder(into.Type()) {
		decodeOwn(parsed, into)
		return
	}
	switch into.Kind() {
	case reflect.Pointer:
		if into.IsNil() {
			into.Set(reflect.New(into.Type().Elem()))
		}
		Decode(parsed, into.Elem())
	case reflect.Interface:
		if typed, hasType := parsed.([]any); hasType {
			into.Set(DecodeNew(typed[1], typesByName[typed[0].(string)]))
		} else {
			text := DecodeNew(parsed, typesByName["string"]).String()
			into.Set(reflect.ValueOf(Commands.Command(text)))
		}
	case reflect.Struct:
		decodeStruct(parsed, into)
	case reflect.Slice, reflect.Array:
		decodeList(parsed, into)
	case reflect.Map:
		decodeMap(parsed.([]any), into)
	default:
		decodeScalar(parsed, into)
	}
}

// DecodeNew decodes into a new variable.
func DecodeNew(parsed any, t reflect.Type) reflect.Value {
	value := reflect.New(t).Elem()
	Decode(parsed, value)
	return value
}

func decodeScalar(parsed any, into reflect.Value) {
	digits, isText := parsed.(string)
	binary, isBinary := parsed.(map[string]any)
	switch {
	case isBinary:
		parsed = string(decodeBytes(binary["bytes"].(string)))
	case isText && into.CanComplex():
		parsed, _ = strconv.ParseComplex(digits, 128)
	case isText && into.CanInt() && strings.HasPrefix(digits, commandMark):
		parsed = Commands.Command(strings.TrimPrefix(digits, commandMark))
	case isText && into.CanInt():
		parsed, _ = strconv.ParseInt(digits, 10, 64)
	case isText && into.CanUint():
		parsed, _ = strconv.ParseUint(digits, 10, 64)
	case isText && into.CanFloat():
		parsed, _ = strconv.ParseFloat(digits, 64)
	}
	if value := reflect.ValueOf(parsed); !value.IsZero() {
		into.Set(value.Convert(into.Type()))
	}
}

func decodeStruct(parsed any, into reflect.Value) {
	for _, field := range SentFields(into.Type()) {
		Decode(parsed.(map[string]any)[field.Name], into.FieldByIndex(field.Index))
	}
}

func decodeList(parsed any, into reflect.Value) {
	if text, isBytes := parsed.(string); isBytes {
		into.SetBytes(decodeBytes(text))
		return
	}
	if _, isSnapshot := parsed.(map[string]any); isSnapshot {
		var snapshot Snapshot
		Decode(parsed, reflect.ValueOf(&snapshot))
		into.SetBytes(snapshot.Bytes())
		return
	}
	items := parsed.([]any)
	if into.Kind() == reflect.Slice && len(items) > 0 {
		into.Set(reflect.MakeSlice(into.Type(), len(items), len(items)))
	}
	for n, item := range items {
		Decode(item, into.Index(n))
	}
}

func decodeMap(pairs []any, into reflect.Value) {
	if into.IsNil() {
		into.Set(reflect.MakeMap(into.Type()))
	}
	for _, pair := range pairs {
		key := DecodeNew(pair.([]any)[0], into.Type().Key())
		value := DecodeNew(pair.([]any)[1], into.Type().Elem())
		into.SetMapIndex(key, value)
	}
}

func decodeBytes(text string) (data []byte) {
	for _, character := range text {
		data = append(data, byte(character))
	}
	return data
}
