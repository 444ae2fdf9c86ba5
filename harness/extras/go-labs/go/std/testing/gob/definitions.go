package gob

import "reflect"

// definitionsByBytes saves parsing the definitions with which each message of a type begins.
var definitionsByBytes = map[string]reflect.Value{}

// useKnownDefinitions decodes a stream's first value.
func (d *Decoder) useKnownDefinitions(decode func() error) error {
	leading, count := leadingDefinitions(d.from.Bytes())
	if known, isKnown := definitionsByBytes[string(leading)]; isKnown {
		copyEntries(d.definitions, known)
		d.from.Next(len(leading))
		return decode()
	}
	err := decode()
	// A value in an interface brings further definitions.
	if err == nil && d.definitions.Len() == count {
		known := reflect.MakeMap(d.definitions.Type())
		copyEntries(known, d.definitions)
		definitionsByBytes[string(leading)] = known
	}
	return err
}

func copyEntries(to, from reflect.Value) {
	for entry := from.MapRange(); entry.Next(); {
		to.SetMapIndex(entry.Key(), entry.Value())
	}
}

// leadingDefinitions returns the messages before a stream's first value, or none if it is cut off.
// A message has a length and then a type's number, whose lowest bit marks a definition.
func leadingDefinitions(stream []byte) (leading []byte, count int) {
	for rest := stream; ; count++ {
		length, body := cutNumber(rest)
		if length == 0 || length > uint64(len(body)) {
			return nil, 0
		}
		if typeNumber, _ := cutNumber(body); typeNumber%2 == 0 {
			return stream[:len(stream)-len(rest)], count
		}
		rest = body[length:]
	}
}

// cutNumber reads one byte below 128, or else a negated count and so many bytes.
func cutNumber(data []byte) (number uint64, rest []byte) {
	if len(data) == 0 {
		return 0, nil
	}
	if data[0] < 128 {
		return uint64(data[0]), data[1:]
	}
	end := min(1+int(-data[0]), len(data))
	for _, digit := range data[1:end] {
		number = number<<8 | uint64(digit)
	}
	return number, data[end:]
}
