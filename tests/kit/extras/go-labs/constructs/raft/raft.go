// Package raft has the layout of 2020. It prints what Go's constructs do after the rewrite.
package raft

import (
	"bytes"
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"log"
	"math/big"
	"math/rand"
	"sync"
	"sync/atomic"
	clock "time"

	"../helper"
	"../labgob"
	"../labrpc"
)

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type Raft struct{ sync.Mutex }

func (*Raft) GetState() (int, bool)              { return 0, false }
func (*Raft) Start(interface{}) (int, int, bool) { return -1, -1, false }

var generator = rand.New(rand.NewSource(clock.Now().UnixNano()))

func Make(_ []*labrpc.ClientEnd, _ int, persister *Persister, _ chan ApplyMsg) *Raft {
	helper.Boots++
	log.Printf("boots %d", helper.Boots)
	channels()
	goroutines()
	timers()
	encoding(persister)
	chance()
	return &Raft{}
}

func channels() {
	buffered := make(chan any, 2)
	var never chan int
filling:
	for {
		select {
		case buffered <- <-helper.After(clock.Millisecond, len(buffered)):
		case <-never:
		default:
			break filling
		}
	}
	close(buffered)
	var values []any
	for value := range buffered {
		values = append(values, value)
	}
	var last, isOpen = <-buffered
	fmt.Println("channels", values, last, isOpen)
}

func goroutines() {
	var sum atomic.Int32
	var group sync.WaitGroup
	var once sync.Once
	var variables []*int32
	for _, value := range map[string]int32{"a": 1, "b": 2} {
		variables = append(variables, &value)
		group.Add(1)
		go func(values ...int32) {
			defer group.Done()
			once.Do(func() { sum.Add(10) })
			sum.Add(values[0])
		}(value)
	}
	group.Wait()
	clock.AfterFunc(clock.Millisecond, func() { sum.Add(100) })
	for sum.Load() < 100 {
	}
	fmt.Println("goroutines", sum.Load(), variables[0] == variables[1])
}

func timers() {
	start := clock.Now()
	timer := clock.NewTimer(clock.Millisecond)
	parent, cancel := context.WithTimeout(context.Background(), clock.Second)
	defer cancel()
	child, stop := context.WithCancel(context.WithValue(parent, start, 1))
	defer stop()
	select {
	case <-helper.After(clock.Hour, 0):
	case <-child.Done():
	}
	waited := clock.Since(start).Round(clock.Millisecond)
	fmt.Println("timers", waited, child.Err(), timer.Stop(), len(timer.C))
}

type noOp struct{ ID int64 }

func encoding(persister *Persister) {
	labgob.Register(noOp{})
	var buffer bytes.Buffer
	labgob.NewEncoder(&buffer).Encode(map[int]any{1: "x", 2: noOp{1<<62 + 1}, 3: []byte{255}, 4: 0})
	persister.SaveRaftState(buffer.Bytes())
	var decoded map[int]any
	labgob.NewDecoder(&buffer).Decode(&decoded)
	fmt.Println("encoding", decoded)
}

func chance() {
	order := ""
	for letter := range map[string]bool{"a": true, "b": true, "c": true, "d": true, "e": true} {
		order += letter
	}
	secret, _ := cryptorand.Int(cryptorand.Reader, big.NewInt(1<<40))
	fmt.Println("chance", order, rand.Int(), generator.Int(), secret)
}
