// Package raft does nothing. The grader builds and starts it, to try its Go.
package raft

import (
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type idle struct{}

func (idle) GetState() (int, bool)      { return 0, false }
func (idle) Start(any) (int, int, bool) { return 0, 0, false }

func Make([]*labrpc.ClientEnd, int, *tester.Persister, chan raftapi.ApplyMsg) raftapi.Raft {
	return idle{}
}
