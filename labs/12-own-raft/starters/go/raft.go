// Lab 12: your Raft. Test it with: npm test -- 12 --program "go run ."
package main

import "encoding/json"

// Raft is one life of one server. Keep all state in here: many servers share this process.
// Server, in flotilla.go, says what each method is for.
type Raft struct {
	environment *Environment
}

// NewRaft starts a server, for the first time or after a crash.
func NewRaft(environment *Environment) Server {
	return &Raft{environment: environment}
}

func (r *Raft) Receive(from string, message json.RawMessage) {}

func (r *Raft) OnTimer() {}

func (r *Raft) Start(command string) (index int, isLeader bool) {
	return 0, false
}

func (r *Raft) Snapshot(index int, data string) {}

func (r *Raft) GetState() map[string]any {
	return map[string]any{"term": 0, "isLeader": false}
}

func main() {
	Serve(NewRaft)
}
