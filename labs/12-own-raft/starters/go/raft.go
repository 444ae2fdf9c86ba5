// Lab 12: your Raft. Test it with: npx flotilla test 12a
package main

import "encoding/json"

// Raft is one life of one server. Keep all state in here: many servers share this process.
// Server, in flotilla.go, says what each method is for.
//
// Failures and pictures show the fields role, votedFor, commitIndex and log as soon as you have them.
type Raft struct {
	environment *Environment
}

// NewRaft starts a server, for the first time or after a crash.
func NewRaft(environment *Environment) Server {
	// TODO(lab 12): make a &Raft{environment: environment}, set its timer, and return it.
	panic(NotWrittenYet)
}

func (r *Raft) Receive(from string, message json.RawMessage) {
	panic(NotWrittenYet)
}

func (r *Raft) OnTimer() {
	panic(NotWrittenYet)
}

func (r *Raft) Start(command string) (index int, isLeader bool) {
	panic(NotWrittenYet)
}

func (r *Raft) Snapshot(index int, data string) {}

// GetState returns a map such as map[string]any{"term": 3, "isLeader": false}.
// Add "role", "votedFor", "commitIndex" or "log" if you keep one under another name.
func (r *Raft) GetState() map[string]any {
	panic(NotWrittenYet)
}

func main() {
	Serve(NewRaft)
}
