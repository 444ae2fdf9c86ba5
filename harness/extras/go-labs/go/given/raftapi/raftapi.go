// Package raftapi serves a solution that comes without the labs' package, as a hand-in does.
package raftapi

import "flotilla/server"

// Raft asks only for the methods that the kit calls.
type Raft = server.Raft

type ApplyMsg = server.ApplyMsg
