// Package raft is written in styles that are rare, but compile in the labs.
package raft

import (
	"fmt"
	"runtime"
	. "time"

	"styles/labgob"
	"styles/labrpc"
	"styles/raftapi"
	"styles/tester1"
)

type outbox chan<- raftapi.ApplyMsg

type Raft struct{}

func (Raft) GetState() (int, bool)      { return 0, false }
func (Raft) Start(any) (int, int, bool) { return 0, 0, false }

func Make(_ []*labrpc.ClientEnd, _ int, _ *tester.Persister, _ outbox) Raft {
	tester.Own.Print(testTimeout)
	tester.AnnotatePoint("tag", "summary", "details")
	labgob.Register(0)
	startGenerics()
	poll()
	return Raft{}
}

func send[T any](to chan<- T, values ...T) { to <- values[0] }

func startGenerics() {
	numbers := make(chan int8)
	number := int8(2)
	go send(numbers, 1)
	go send(
		numbers,
		number,
	)
	number = 0
	go send[int8](numbers, []int8{4}...)
	go send(func() (chan int8, int8) { return numbers, 8 }())
	go send(numbers, <-numbers)
	go delete(map[int]int{}, 1)
	fmt.Println("sum", <-numbers+<-numbers+<-numbers+<-numbers)
}

func poll() {
	alarm := After(Second)
again:
	if len(alarm) == 0 {
		goto again
	}
	alarm = After(Second)
	for turns := 0; len(alarm) == 0; turns++ {
		runtime.Gosched()
	}
	fmt.Println("polled", Now().Year())
}
