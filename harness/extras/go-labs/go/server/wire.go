package server

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"reflect"
	"strings"

	"flotilla/codec"
	"flotilla/sim"
)

// A Stream is an encoder, and a decoder that reads its output.
type Stream struct {
	Encode func(value any) error
	Decode func(pointer any) error
}

// idleStreams are used again, because gob takes long to prepare a type for a new stream.
var idleStreams []Stream

// transfer passes a value through labgob, which loses, refuses and warns as it does in the labs.
func transfer(value, pointer any) error {
	if len(idleStreams) == 0 {
		idleStreams = append(idleStreams, lab.NewStream(new(bytes.Buffer)))
	}
	stream := idleStreams[0]
	idleStreams = idleStreams[1:]
	if err := stream.Encode(value); err != nil {
		return err
	}
	if err := stream.Decode(pointer); err != nil {
		return err
	}
	idleStreams = append(idleStreams, stream)
	return nil
}

// OneStep surrounds each function of the checkout's labgob. Otherwise its mutex would switch
// goroutines, and a checkout would run differently from its hand-in.
func OneStep() (finish func()) {
	g := sim.Self()
	wasUninterrupted := g.IsUninterrupted
	g.IsUninterrupted = true
	return func() { g.IsUninterrupted = wasUninterrupted }
}

var isNumbered = map[reflect.Type]bool{}

// numberTypes makes gob number the types of all RPCs and of a snapshot. It does so at a type's
// first use, so saved bytes would otherwise depend on the tests that ran before.
func numberTypes(raft reflect.Type) {
	if isNumbered[raft] {
		return
	}
	isNumbered[raft] = true
	codec.Snapshot{}.Bytes()
	for n := range raft.NumMethod() {
		method := raft.Method(n).Type
		for position := 1; position < method.NumIn(); position++ {
			emptyList := reflect.Zero(reflect.SliceOf(method.In(position)))
			// Methods that are not handlers may have types that gob refuses.
			_ = gob.NewEncoder(io.Discard).EncodeValue(emptyList)
		}
	}
}

func splitMethod(method string) (service, name string) {
	dot := strings.LastIndex(method, ".")
	return method[:max(dot, 0)], method[dot+1:]
}

// handlerType fails the server where labrpc would end the program.
func (s *server) handlerType(method string) reflect.Type {
	service, name := splitMethod(method)
	ownName := reflect.Indirect(reflect.ValueOf(s.raft)).Type().Name()
	if service != ownName {
		sim.Fail(fmt.Sprintf("called %q, but labrpc knows only the service %q", method, ownName))
	}
	return s.handler(name).Type()
}

func (s *server) handler(name string) reflect.Value {
	method := reflect.ValueOf(s.raft).MethodByName(name)
	if !method.IsValid() {
		sim.Fail(fmt.Sprintf("called %q, but Raft has no such RPC handler", name))
	}
	form := method.Type()
	if form.NumIn() != 2 || form.In(1).Kind() != reflect.Pointer || form.NumOut() != 0 {
		const rule = "a handler takes its arguments and a pointer to its reply, and returns nothing"
		sim.Fail(fmt.Sprintf("called %q, which labrpc ignores: %s", name, rule))
	}
	return method
}

// packArguments returns the arguments as the handler will get them.
func (s *server) packArguments(method string, arguments any) reflect.Value {
	if arguments == nil {
		sim.Fail(fmt.Sprintf("called %q with nil as its arguments", method))
	}
	sent := reflect.TypeOf(arguments)
	wanted := sent
	// The handlers are unknown until Make has returned.
	if s.raft != nil {
		wanted = s.handlerType(method).In(0)
	}
	if !sent.AssignableTo(wanted) {
		reactToOtherType(fmt.Sprintf("called %q with a %s, but it takes a %s", method, sent, wanted))
		sent = wanted
	}
	if wanted.Kind() == reflect.Interface {
		codec.Register(arguments)
	}
	received := reflect.New(sent)
	if err := transfer(arguments, received.Interface()); err != nil {
		sim.Fail(fmt.Sprintf("cannot send the arguments of %q: %v", method, err))
	}
	return received.Elem().Convert(wanted)
}

func reactToOtherType(problem string) {
	switch lab.OnOtherArgumentType {
	case Refuse:
		sim.Fail(problem)
	case Warn:
		Warnf("labrpc before 2026 would panic: a server %s", problem)
	}
}

func (s *server) unpackReply(method string, message object, reply any) {
	sent := reflect.New(s.handlerType(method).In(1).Elem())
	codec.Decode(payload(message), sent)
	if err := transfer(sent.Interface(), reply); err != nil {
		sim.Fail(fmt.Sprintf("cannot read the reply of %q: %v", method, err))
	}
}
