package sim

import (
	"sync"
	"time"
	"unsafe"
)

// timeFields is the layout that time.Time has had since Go 1.9.
type timeFields struct {
	wall      uint64
	monotonic int64
	location  *time.Location
}

// monotonicEpoch has a monotonic reading of 0. Go gives such readings only to the real time.
var monotonicEpoch = sync.OnceValue(func() time.Time {
	now := time.Now()
	moved := now.Add(epoch.Sub(now))
	(*timeFields)(unsafe.Pointer(&moved)).monotonic = 0
	return moved
})

// withMonotonicReading returns a date that compares and prints like a result of time.Now.
// The reading is the time since the program began.
func withMonotonicReading(sinceEpoch, reading time.Duration) time.Time {
	date := monotonicEpoch().Add(sinceEpoch)
	(*timeFields)(unsafe.Pointer(&date)).monotonic = int64(reading)
	return date
}
