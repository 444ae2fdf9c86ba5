package server_test

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"flotilla/codec"
	"flotilla/given/labgob"
	tester "flotilla/given/tester1"
	"flotilla/server"
	"flotilla/sim"
)

type Body struct {
	Term    int
	Pointer *int
	List    []*int
	Command any
}

type lowerCase struct{ Term, granted int }

// A Raft runs the test's code in Make, after Start, and in Kill.
type Raft struct {
	self                       *server.Endpoint
	applyCh                    chan<- server.ApplyMsg
	inMake, afterStart, inKill func(*Raft)
}

func (r *Raft) run(action func(*Raft)) {
	if action != nil {
		action(r)
	}
}

func (r *Raft) Start(any) (int, int, bool) {
	sim.Start(func() { r.run(r.afterStart) })
	return 0, 0, false
}

func (r *Raft) Kill()                          { r.run(r.inKill) }
func (*Raft) GetState() (int, bool)            { return 0, false }
func (*Raft) Echo(request, reply *Body)        { *reply = *request }
func (*Raft) EchoAny(request any, reply *Body) { *reply = *request.(*Body) }
func (*Raft) Returns(_, _ *Body) error         { return nil }

func (r *Raft) play(lab server.Lab, inputs ...string) string {
	lab.Make = func(ends []*server.Endpoint, _ int, _ *tester.Persister, out chan<- server.ApplyMsg) *Raft {
		r.self = ends[0]
		r.applyCh = out
		r.run(r.inMake)
		return r
	}
	lab.MakePersister = func() server.Persister { return tester.MakePersister() }
	lab.NewStream = func(wire io.ReadWriter) server.Stream {
		return server.Stream{Encode: labgob.NewEncoder(wire).Encode, Decode: labgob.NewDecoder(wire).Decode}
	}
	return server.Play(lab, inputs...)
}

// expectText takes "" to mean that there must be no text.
func expectText(t *testing.T, text, wanted string) {
	t.Helper()
	if !strings.Contains(text, wanted) || wanted == "" && text != "" {
		t.Errorf("got %q, wanted %q", text, wanted)
	}
}

// call returns the failure, or else the reply.
func call(reaction server.Reaction, method string, arguments, reply any) string {
	raft := Raft{afterStart: func(r *Raft) { r.self.Call(method, arguments, reply) }}
	if failure := raft.play(server.Lab{OnOtherArgumentType: reaction}, "start"); failure != "" {
		return failure
	}
	return fmt.Sprintf("%+v", reply)
}

func TestWarningsAreCollected(t *testing.T) {
	file := filepath.Join(t.TempDir(), "warnings")
	if err := os.WriteFile(file, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	defer func(before []string) { os.Args = before }(os.Args)
	os.Args = []string{"raft", "-warnings=" + file}
	expectText(t, call(server.Warn, "Raft.Echo", lowerCase{Term: 2}, &Body{Term: 1}), "Term:2")
	warnings, _ := os.ReadFile(file)
	expectText(t, string(warnings), "labrpc before 2026 would panic")
	expectText(t, string(warnings), "lower-case field granted")
	expectText(t, string(warnings), "the field Term has a value before Decode")
}

func TestCallsEndAsInLabrpc(t *testing.T) {
	for _, c := range []struct {
		method           string
		arguments, reply any
		wanted           string
	}{
		{"Raft.Echo", &Body{Term: 1, Pointer: new(int)}, &Body{}, "Term:1 Pointer:<nil>"},
		{"Raft.Echo", &Body{Command: 1}, &Body{Term: 7}, "Term:7 Pointer:<nil> List:[] Command:1"},
		{"Raft.Echo", &Body{Term: 1}, &struct{ Term int8 }{}, "{Term:1}"},
		{"Raft.EchoAny", &Body{Term: 1}, &Body{}, "Term:1"},
		{"raft.Echo", &Body{}, &Body{}, `only the service "Raft"`},
		{"Echo", &Body{}, &Body{}, `only the service "Raft"`},
		{"Raft.echo", &Body{}, &Body{}, "no such RPC handler"},
		{"Raft.Returns", &Body{}, &Body{}, "returns nothing"},
		{"Raft.Echo", nil, &Body{}, "with nil"},
		{"Raft.Echo", (*Body)(nil), &Body{}, "nil pointer"},
		{"Raft.Echo", Body{}, &Body{}, "but it takes a *server_test.Body"},
		{"Raft.Echo", &Body{List: []*int{nil}}, &Body{}, "nil element"},
		{"Raft.Echo", &Body{Command: lowerCase{}}, &Body{}, "not registered"},
		{"Raft.Echo", &Body{}, Body{}, "cannot read the reply"},
		{"Raft.Echo", &Body{}, nil, "cannot encode nil"},
		{"Raft.Echo", &Body{}, &struct{ Term string }{}, "wrong type"},
		{"Raft.Echo", &Body{}, &struct{ Other int }{}, "no fields matched"},
		{"Raft.Echo", &Body{}, &lowerCase{}, "the field granted"},
	} {
		expectText(t, call(server.Refuse, c.method, c.arguments, c.reply), c.wanted)
	}
	expectText(t, call(server.Convert, "Raft.Echo", Body{Term: 1}, &Body{}), "Term:1")
}

func TestOnlyAnOldTesterReadsDuringMake(t *testing.T) {
	raft := Raft{inMake: func(r *Raft) { sim.Send(r.applyCh)(server.ApplyMsg{}) }}
	expectText(t, raft.play(server.Lab{ReadsDuringMake: true}), "")
	expectText(t, raft.play(server.Lab{}), "only after Make has returned")
}

func TestTheServiceChecksSnapshots(t *testing.T) {
	third := codec.Snapshot{Index: 3}.Bytes()
	for wanted, message := range map[string]server.ApplyMsg{
		"":                     {SnapshotValid: true, SnapshotIndex: 3, Snapshot: third},
		"with SnapshotIndex 4": {SnapshotValid: true, SnapshotIndex: 4, Snapshot: third},
		"other bytes":          {SnapshotValid: true, SnapshotIndex: 3, Snapshot: third[1:]},
		"empty snapshot":       {SnapshotValid: true},
		"applied index 0":      {CommandValid: true},
	} {
		raft := Raft{afterStart: func(r *Raft) { sim.Send(r.applyCh)(message) }}
		expectText(t, raft.play(server.Lab{ChecksSnapshots: true}, "start", "snapshot"), wanted)
		expectText(t, raft.play(server.Lab{}, "start", "snapshot"), "")
		if message.SnapshotIndex == 0 {
			expectText(t, raft.play(server.Lab{ChecksSnapshots: true}, "start"), "")
		}
	}
}

func TestKillMustNotHangOrPanic(t *testing.T) {
	for wanted, inKill := range map[string]func(*Raft){
		"":                func(r *Raft) { sim.Close(r.applyCh) },
		"deadlocked":      func(*Raft) { sim.Receive(make(chan int)) },
		"panicked: later": func(*Raft) { sim.Start(func() { panic("later") }) },
	} {
		raft := Raft{inKill: inKill}
		expectText(t, raft.play(server.Lab{}), wanted)
	}
}
