// Package server makes a solution of the Go labs speak lab 12's protocol.
// It plays the labs' tester: the network, the disk, and the service that reads applyCh.
// The protocol is described in labs/12-own-raft/programs.md.
package server

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"reflect"
	"runtime"
	"runtime/debug"

	"flotilla/sim"
)

const stackBytesMax = 32 << 20

// Raft has the methods that solutions of all years have.
type Raft interface {
	GetState() (term int, isLeader bool)
	Start(command any) (index, term int, isLeader bool)
}

type input struct {
	Type    string
	ID      int
	Now     int64
	Self    string
	Servers []string
	Seed    uint64
	Records []record
	From    string
	Message object
	Command string
	Index   int
	Data    string
	// MayBeLate is set in the tests that do not depend on when a server acts.
	MayBeLate bool
	// MayStall is set in the tests that interrupt unfinished work.
	MayStall bool
	// Delays is set in the runs that explain a failure.
	Delays *delayRequest
}

type answer struct {
	Effects []effect     `json:"effects,omitempty"`
	State   *state       `json:"state,omitempty"`
	Log     *logChange   `json:"log,omitempty"`
	Index   *int         `json:"index,omitempty"`
	Error   *sim.Failure `json:"error,omitempty"`
	Delays  *delayReport `json:"delays,omitempty"`
}

type effect struct {
	Type    string          `json:"type"`
	To      string          `json:"to,omitempty"`
	Message json.RawMessage `json:"message,omitempty"`
	Records []record        `json:"records,omitempty"`
	Index   *int            `json:"index,omitempty"`
	Command json.RawMessage `json:"command,omitempty"`
	Data    *string         `json:"data,omitempty"`
	AfterMs int64           `json:"afterMs,omitempty"`
}

type object = map[string]any

// A maker calls the solution's Make for a server.
type maker func(*server) Raft

// Serve answers the kit's inputs until there are no more.
func Serve(checkout Lab) {
	lab = checkout
	// Only one goroutine runs at a time, and a switch within one thread is cheapest.
	runtime.GOMAXPROCS(1)
	debug.SetMaxStack(stackBytesMax)
	answerInputs(startRaft)
}

func startRaft(s *server) Raft {
	persister := lab.MakePersister()
	s.mount(persister)
	makeRaft := reflect.ValueOf(lab.Make)
	messageType := makeRaft.Type().In(3).Elem()
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, messageType), 0)
	s.restoreSavedSnapshot()
	if lab.ReadsDuringMake {
		s.startService(applyCh.Interface())
	}
	made := makeRaft.Call([]reflect.Value{
		reflect.ValueOf(s.endpoints), reflect.ValueOf(s.me), reflect.ValueOf(persister), applyCh,
	})[0]
	if made.Kind() == reflect.Interface && made.IsNil() {
		sim.Fail("returned nil from Make")
	}
	raft := made.Interface().(Raft)
	if !lab.ReadsDuringMake {
		s.startService(applyCh.Interface())
	}
	numberTypes(reflect.TypeOf(raft))
	return raft
}

func answerInputs(makeRaft maker) {
	inputs := json.NewDecoder(os.Stdin)
	answers := json.NewEncoder(sim.Answers)
	servers := serverTable{makeRaft: makeRaft, byID: map[int]*server{}}
	for {
		var in input
		if err := inputs.Decode(&in); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		if err := answers.Encode(servers.answer(in)); err != nil {
			log.Fatal(err)
		}
	}
}

type serverTable struct {
	makeRaft maker
	byID     map[int]*server
}

func (t serverTable) answer(in input) (result any) {
	defer func() {
		if cause := recover(); cause != nil {
			result = answer{Error: sim.KitFailure(cause)}
		}
	}()
	if rehearsalBug != nil {
		return answer{Error: rehearsalBug}
	}
	switch in.Type {
	case "hello":
		return rehearse(t.makeRaft)
	case "boot":
		t.byID[in.ID] = newServer(in, t.makeRaft)
	case "end":
		t.byID[in.ID].shutDown()
		delete(t.byID, in.ID)
		return answer{}
	}
	return t.byID[in.ID].handle(in)
}
