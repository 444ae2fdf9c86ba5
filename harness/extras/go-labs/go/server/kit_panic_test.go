package server_test

import (
	"strings"
	"testing"

	"flotilla/server"
	"flotilla/sim"
	"flotilla/std/encoding/gob"
	"flotilla/std/math/rand"
	"flotilla/std/sync"
	"flotilla/std/time"
)

// breakKit makes the kit's own code panic, by a call that the rewriter never writes.
func breakKit() {
	sim.Close(7)
}

func failureAfter(action func(*Raft)) string {
	raft := Raft{afterStart: action}
	return raft.play(server.Lab{}, "start")
}

func TestMistakesThatGoPanicsAtAreTheSolutions(t *testing.T) {
	closed := func() chan int {
		channel := make(chan int)
		sim.Close(channel)
		return channel
	}
	for name, mistake := range map[string]func(*Raft){
		"own panic":        func(*Raft) { panic("own") },
		"own index":        func(r *Raft) { _ = make([]int, cap(r.applyCh))[0] },
		"send on closed":   func(*Raft) { sim.Send(closed())(1) },
		"second close":     func(*Raft) { sim.Close(closed()) },
		"close of nil":     func(*Raft) { sim.Close(chan int(nil)) },
		"go nil":           func(*Raft) { sim.Go((func())(nil))() },
		"go of Go's own":   func(*Raft) { sim.Go(strings.Repeat)("a", -1) },
		"start of nil":     func(*Raft) { sim.Start(nil) },
		"negative counter": func(*Raft) { new(sync.WaitGroup).Done() },
		"nil timer":        func(*Raft) { (*time.Timer)(nil).Stop() },
		"nil mutex":        func(*Raft) { sync.NewCond((*sync.Mutex)(nil)).Wait() },
		"no mutex":         func(*Raft) { new(sync.Cond).Wait() },
		"unhashable key":   func(*Raft) { new(sync.Map).Store([]int{}, 1) },
		"empty range":      func(*Raft) { rand.Intn(0) },
		"gob of nil":       func(*Raft) { gob.NewEncoder(nil).Encode((*Body)(nil)) },
		"nil endpoint":     func(*Raft) { (*server.Endpoint)(nil).Call("Raft.Echo", &Body{}, &Body{}) },
	} {
		if failure := failureAfter(mistake); !strings.HasPrefix(failure, "panicked: ") {
			t.Errorf("%s: got %q", name, failure)
		}
	}
}

func TestAPanicOfTheKitIsTheKits(t *testing.T) {
	for name, action := range map[string]func(*Raft){
		"plain": func(*Raft) { breakKit() },
		"thrown again": func(*Raft) {
			defer func() { panic(recover()) }()
			breakKit()
		},
		"followed by a failure": func(*Raft) {
			defer new(sync.Mutex).Unlock()
			breakKit()
		},
		"in the scheduler": func(*Raft) { sim.SetAlarm(1, breakKit) },
	} {
		raft := Raft{afterStart: action}
		failure := raft.play(server.Lab{}, "start", "timer")
		if !strings.HasPrefix(failure, "kit: the kit's Go code at sim/channel.go:") {
			t.Errorf("%s: got %q", name, failure)
		}
	}
}

func TestAPanicOfTheKitInTheRehearsalIsKept(t *testing.T) {
	for name, raft := range map[string]*Raft{
		"in Kill":          {inKill: func(*Raft) { breakKit() }},
		"in the scheduler": {inMake: func(*Raft) { sim.SetAlarm(1, breakKit) }},
	} {
		if failure := raft.play(server.Lab{}, "hello", "start"); !strings.HasPrefix(failure, "kit: ") {
			t.Errorf("%s: got %q", name, failure)
		}
	}
}
