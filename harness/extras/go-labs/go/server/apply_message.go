package server

import (
	"reflect"

	"flotilla/sim"
)

// An ApplyMsg has the fields that the labs' tester reads. A solution's own may have others.
type ApplyMsg struct {
	CommandValid bool
	Command      any
	CommandIndex int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

// An oldMessage is the ApplyMsg of COS 418, and of MIT until 2017. Their tester ignores snapshots.
type oldMessage struct {
	Index       int
	Command     any
	UseSnapshot bool
}

func toApplyMsg(sent any) ApplyMsg {
	own := reflect.Indirect(reflect.ValueOf(sent))
	if !own.IsValid() {
		sim.Fail("sent nil on applyCh")
	}
	if !lab.HasOldMessages {
		return copyFields[ApplyMsg](own)
	}
	old := copyFields[oldMessage](own)
	return ApplyMsg{CommandValid: !old.UseSnapshot, Command: old.Command, CommandIndex: old.Index}
}

// copyFields goes by the fields' names, and leaves a field empty if the source lacks it.
func copyFields[T any](source reflect.Value) (result T) {
	target := reflect.ValueOf(&result).Elem()
	for n := range target.NumField() {
		field := source.FieldByName(target.Type().Field(n).Name)
		if field.IsValid() && field.CanConvert(target.Field(n).Type()) {
			target.Field(n).Set(field.Convert(target.Field(n).Type()))
		}
	}
	return result
}
