package gob

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"testing"
)

type envelope struct {
	Tag  int
	Data []byte
}

type parcel struct{ Content any }

func TestStreamsAreThoseOfTheStandardPackage(t *testing.T) {
	gob.Register(envelope{})
	long := &envelope{1, make([]byte, 200)}
	values := []any{7, envelope{}, long, parcel{}, parcel{envelope{Tag: 2}}}
	for _, first := range values {
		for _, second := range values {
			var got, wanted bytes.Buffer
			ours := NewEncoder(&got)
			standard := gob.NewEncoder(&wanted)
			for _, value := range []any{first, second} {
				ours.Encode(value)
				standard.Encode(value)
			}
			if got.String() != wanted.String() {
				t.Errorf("%v, %v: wrote %q instead of %q", first, second, &got, &wanted)
			}
			for length := wanted.Len(); length >= 0; length-- {
				expectSameDecoding(t, wanted.Bytes()[:length], first, second)
			}
		}
	}
}

func expectSameDecoding(t *testing.T, stream []byte, values ...any) {
	ours := NewDecoder(bytes.NewBuffer(stream))
	standard := gob.NewDecoder(bytes.NewBuffer(stream))
	for _, value := range values {
		got := reflect.New(reflect.TypeOf(value)).Interface()
		wanted := reflect.New(reflect.TypeOf(value)).Interface()
		gotError := fmt.Sprint(ours.Decode(got))
		wantedError := fmt.Sprint(standard.Decode(wanted))
		if gotError != wantedError || !reflect.DeepEqual(got, wanted) {
			t.Fatalf("%q: read %v (%s) instead of %v (%s)", stream, got, gotError, wanted, wantedError)
		}
	}
}
