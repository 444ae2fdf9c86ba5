package sim

// This file keeps the simulation's own memory out of a test that measures the heap.

import (
	"maps"
	"reflect"
	"runtime"
	"sync"
	"time"
)

// weakChannels holds the channels of paced machines. A state goes when its real channel does.
// Finalizers run outside the scheduler, so the table has a real mutex.
var weakChannels = struct {
	sync.Mutex
	statesByAddress map[uintptr]*channel
}{statesByAddress: map[uintptr]*channel{}}

func weakState(realChannel reflect.Value) *channel {
	weakChannels.Lock()
	defer weakChannels.Unlock()
	state := weakChannels.statesByAddress[realChannel.Pointer()]
	if state != nil {
		return state
	}
	state = startup.channels[realChannel.UnsafePointer()]
	if state == nil {
		state = &channel{capacity: realChannel.Cap()}
	}
	weakChannels.statesByAddress[realChannel.Pointer()] = state
	runtime.SetFinalizer((*byte)(realChannel.UnsafePointer()), forgetChannel)
	return state
}

func forgetChannel(realChannel *byte) {
	weakChannels.Lock()
	defer weakChannels.Unlock()
	delete(weakChannels.statesByAddress, reflect.ValueOf(realChannel).Pointer())
}

// CollectGarbage also frees the states of unused channels.
func CollectGarbage() {
	if Active.pace == nil {
		return
	}
	// Goroutines that are about to end would do so on another core meanwhile.
	Active.rest(time.Millisecond)
	// The second round ends only after all finalizers of the first have run.
	for range 2 {
		done := make(chan struct{})
		runtime.SetFinalizer(new(*byte), func(**byte) { close(done) })
		for isDone := false; !isDone; {
			runtime.GC()
			runtime.Gosched()
			select {
			case <-done:
				isDone = true
			default:
			}
		}
	}
	weakChannels.Lock()
	// A map does not shrink by itself.
	compact := map[uintptr]*channel{}
	maps.Copy(compact, weakChannels.statesByAddress)
	weakChannels.statesByAddress = compact
	weakChannels.Unlock()
	runtime.GC()
}
