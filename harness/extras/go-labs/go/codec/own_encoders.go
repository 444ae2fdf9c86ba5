package codec

import (
	"encoding"
	"encoding/gob"
	"reflect"

	"flotilla/sim"
)

var hasOwnEncoderByType = map[reflect.Type]bool{}

// hasOwnEncoder ignores MarshalText, as gob does.
func hasOwnEncoder(t reflect.Type) bool {
	result, isKnown := hasOwnEncoderByType[t]
	if !isKnown {
		switch reflect.New(t).Interface().(type) {
		case gob.GobEncoder, encoding.BinaryMarshaler:
			result = true
		}
		hasOwnEncoderByType[t] = result
	}
	return result
}

// encodeOwn does not call the encoder of a zero value, because gob may not call it either.
func encodeOwn(value reflect.Value) []byte {
	if value.IsZero() {
		return []byte("0")
	}
	pointer := reflect.New(value.Type())
	pointer.Elem().Set(value)
	var data []byte
	var err error
	switch encoder := pointer.Interface().(type) {
	case gob.GobEncoder:
		data, err = encoder.GobEncode()
	case encoding.BinaryMarshaler:
		data, err = encoder.MarshalBinary()
	}
	if err != nil {
		sim.Panic(err)
	}
	return encodeBytes(data)
}

func decodeOwn(parsed any, into reflect.Value) {
	text, isEncoded := parsed.(string)
	if !isEncoded {
		return
	}
	var err error
	switch decoder := into.Addr().Interface().(type) {
	case gob.GobDecoder:
		err = decoder.GobDecode(decodeBytes(text))
	case encoding.BinaryUnmarshaler:
		err = decoder.UnmarshalBinary(decodeBytes(text))
	default:
		sim.Panic("gob: " + into.Type().String() + " has its own encoder, but no decoder")
	}
	if err != nil {
		sim.Panic(err)
	}
}
