// The loop of input and output for lab 12: version 1 of the protocol in programs.md.
//
// Given. You need not change this file. It holds no rule of Raft.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// Server is one life of one server. The loop makes one call at a time.
type Server interface {
	// Receive handles another server's message.
	Receive(from string, message json.RawMessage)
	// OnTimer is called when the time that was given to SetTimer is over.
	OnTimer()
	// Start adds a command to a leader's log, and returns its index. Others return false.
	Start(command string) (index int, isLeader bool)
	// Snapshot hands over the service's state after index. The log up to there may go.
	Snapshot(index int, data string)
	// GetState has "term" and "isLeader". Further fields are shown in traces and failures.
	GetState() map[string]any
}

// AnswerToHello takes your own timing, such as "electionTimeoutMs", before you call Serve.
var AnswerToHello = map[string]int{"protocol": 1}

// Environment is how a server acts. A crash may come between any two calls.
type Environment struct {
	Self                string
	Servers             []string // All servers of the cluster, this one included.
	HeartbeatIntervalMs int
	ElectionTimeoutMs   int
	Records             []json.RawMessage // The disk at this boot, oldest first.
	NowMs               int               // The only clock that a server may use.
	Random              *rand.Rand        // The only source of chance that it may use.
	effects             []json.RawMessage
}

// Send sends a copy of a message, whose JSON must have a string in the field "type".
func (e *Environment) Send(to string, message any) {
	e.add(fields{"type": "send", "to": to, "message": message})
}

// Append adds a record to the disk. A crash may lose it until the next Sync.
func (e *Environment) Append(record any) { e.add(fields{"type": "append", "record": record}) }

// Sync makes all appended records survive a crash.
func (e *Environment) Sync() { e.add(fields{"type": "sync"}) }

// Rewrite replaces all records in one step, which is also synced.
func (e *Environment) Rewrite(records ...any) {
	e.add(fields{"type": "rewrite", "records": append([]any{}, records...)})
}

// Apply gives the service a committed command. Skip the entries that are your own.
func (e *Environment) Apply(index int, command string) {
	e.add(fields{"type": "apply", "index": index, "command": command})
}

// Restore replaces the service's state by a snapshot.
func (e *Environment) Restore(index int, data string) {
	e.add(fields{"type": "restore", "index": index, "data": data})
}

// SetTimer sets the server's one timer, in place of the one before.
func (e *Environment) SetTimer(afterMs int) { e.add(fields{"type": "setTimer", "afterMs": afterMs}) }

// StopTimer stops that timer.
func (e *Environment) StopTimer() { e.add(fields{"type": "setTimer", "afterMs": nil}) }

type fields = map[string]any

func (e *Environment) add(effect fields) { e.effects = append(e.effects, encode(effect)) }

func encode(value any) json.RawMessage {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}

type input struct {
	Environment
	Type, From, Command, Data string
	ID, Now, Index            int
	Seed                      int64
	Message                   json.RawMessage
}

type life struct {
	environment *Environment
	server      Server
}

// Serve answers the kit until its input ends. From here on, fmt.Println writes into the trace.
func Serve(createServer func(*Environment) Server) {
	answers := os.Stdout
	os.Stdout = os.Stderr
	lives := map[int]life{}
	for lines := bufio.NewReader(os.Stdin); ; {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		if _, err := answers.Write(append(handle(line, lives, createServer), '\n')); err != nil {
			return
		}
	}
}

func handle(line []byte, lives map[int]life, create func(*Environment) Server) (answer []byte) {
	defer func() {
		if cause := recover(); cause != nil {
			answer = encode(fields{"error": fmt.Sprintf("panic: %v (%s)", cause, placeOfPanic())})
		}
	}()
	var given input
	if err := json.Unmarshal(line, &given); err != nil {
		panic(err)
	}
	switch given.Type {
	case "hello":
		return encode(AnswerToHello)
	case "end":
		delete(lives, given.ID)
		return encode(fields{})
	case "boot":
		environment := &given.Environment
		environment.NowMs, environment.Random = given.Now, rand.New(rand.NewSource(given.Seed))
		lives[given.ID] = life{environment, create(environment)}
	}
	return lives[given.ID].answer(given)
}

func (l life) answer(given input) []byte {
	l.environment.NowMs = given.Now
	answer := fields{}
	switch given.Type {
	case "receive":
		l.server.Receive(given.From, given.Message)
	case "timer":
		l.server.OnTimer()
	case "start":
		if index, isLeader := l.server.Start(given.Command); isLeader {
			answer["index"] = index
		}
	case "snapshot":
		l.server.Snapshot(given.Index, given.Data)
	}
	answer["effects"], answer["state"] = l.environment.effects, l.server.GetState()
	l.environment.effects = nil
	return encode(answer)
}

// placeOfPanic finds the innermost line of your own files.
func placeOfPanic() string {
	for depth := 0; ; depth++ {
		caller, file, line, ok := runtime.Caller(depth)
		if !ok {
			return "flotilla.go"
		}
		name := filepath.Base(file)
		if name != "flotilla.go" && strings.HasPrefix(runtime.FuncForPC(caller).Name(), "main.") {
			return fmt.Sprintf("%s:%d", name, line)
		}
	}
}
