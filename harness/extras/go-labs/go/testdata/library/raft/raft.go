// Package raft takes the tour in go-labs.
package raft

import (
	"io"
	"log"

	"library/labrpc"
	"library/raftapi"
	"library/tester1"
	"library/tour"
)

type Raft struct{}

func (Raft) GetState() (int, bool)      { return 0, false }
func (Raft) Start(any) (int, int, bool) { return 0, 0, false }

func Make(_ []*labrpc.ClientEnd, _ int, _ *tester.Persister, _ chan raftapi.ApplyMsg) Raft {
	tour.Run()
	log.New(io.Discard, "", 0).Fatal("the tour is over")
	return Raft{}
}
