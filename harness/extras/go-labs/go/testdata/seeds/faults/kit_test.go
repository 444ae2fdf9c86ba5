// These tests damage the kit's timers, so that its own code panics.
package faults

import (
	"reflect"
	"testing"
	"time"
	"unsafe"
)

func overwrite[T any](timer *time.Timer, field string, value T) {
	alarm := reflect.ValueOf(timer).Elem().FieldByName("alarm").Elem()
	*(*T)(unsafe.Pointer(alarm.FieldByName(field).UnsafeAddr())) = value
}

func TestKitPanicsInTheScheduler(t *testing.T) {
	t.Error("an earlier failure")
	overwrite[func()](time.NewTimer(time.Second), "ring", nil)
	time.Sleep(time.Minute)
}

func TestKitPanicsInTheTest(t *testing.T) {
	timer := time.NewTimer(time.Second)
	overwrite(timer, "position", -1)
	timer.Stop()
}
