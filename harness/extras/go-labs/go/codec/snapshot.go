package codec

import (
	"bytes"
	"encoding/gob"
)

// gobIntMark follows the length at the start of an encoded int.
var gobIntMark = []byte{4, 0}

// A Snapshot is the service's state. A trace shows these fields in place of its bytes.
type Snapshot struct {
	Index int
	State string
}

// Bytes has the form of the labs' tester, an index and a list, because some solutions read it.
func (s Snapshot) Bytes() []byte {
	var data bytes.Buffer
	encoder := gob.NewEncoder(&data)
	for _, value := range []any{s.Index, []any{s.State}} {
		if err := encoder.Encode(value); err != nil {
			panic(err)
		}
	}
	return data.Bytes()
}

// ParseSnapshot accepts only the result of Bytes.
func ParseSnapshot(data []byte) (snapshot Snapshot, isValid bool) {
	if len(data) == 0 || !bytes.HasPrefix(data[1:], gobIntMark) {
		return Snapshot{}, false
	}
	var states []any
	unread := bytes.NewReader(data)
	decoder := gob.NewDecoder(unread)
	if decoder.Decode(&snapshot.Index) != nil || decoder.Decode(&states) != nil {
		return Snapshot{}, false
	}
	if len(states) != 1 || unread.Len() > 0 {
		return Snapshot{}, false
	}
	snapshot.State, isValid = states[0].(string)
	return snapshot, isValid
}
