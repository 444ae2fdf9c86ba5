// Package raft is a solution in the style of the Go labs: goroutines, a mutex and remote calls.
package raft

import (
	"bytes"
	"log"
	"math/rand"
	"slices"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

const (
	heartbeatInterval = 100 * time.Millisecond
	electionTimeout   = 400 * time.Millisecond
	nobody            = -1
)

type role int

const (
	follower role = iota
	candidate
	leader
)

type Entry struct {
	Term    int
	Command any
}

type Raft struct {
	mu        sync.Mutex
	committed *sync.Cond
	servers   []*labrpc.ClientEnd
	me        int
	persister *tester.Persister
	role      role
	deadline  time.Time

	currentTerm int
	votedFor    int
	// log[0] stands for the last entry of the snapshot.
	log               []Entry
	lastIncludedIndex int
	snapshot          []byte

	commitIndex int
	lastApplied int
	nextIndex   []int
	matchIndex  []int
}

func Make(
	servers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg,
) raftapi.Raft {
	rf := &Raft{servers: servers, me: me, persister: persister, votedFor: nobody, log: []Entry{{}}}
	rf.committed = sync.NewCond(&rf.mu)
	rf.load()
	rf.resetDeadline()
	go rf.watchDeadline()
	go rf.applyCommitted(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader
}

func (rf *Raft) Start(command any) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return 0, 0, false
	}
	rf.log = append(rf.log, Entry{rf.currentTerm, command})
	rf.persist()
	rf.replicateToAll()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.lastIncludedIndex {
		rf.compact(index, rf.termAt(index), snapshot)
	}
}

func (rf *Raft) lastIndex() int           { return rf.lastIncludedIndex + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int     { return rf.log[index-rf.lastIncludedIndex].Term }
func (rf *Raft) after(index int) []Entry  { return rf.log[index-rf.lastIncludedIndex+1:] }
func (rf *Raft) is(r role, term int) bool { return rf.role == r && rf.currentTerm == term }

func (rf *Raft) has(index, term int) bool {
	return index < rf.lastIncludedIndex || index <= rf.lastIndex() && rf.termAt(index) == term
}

func (rf *Raft) compact(index, term int, snapshot []byte) {
	kept := []Entry{{Term: term}}
	if rf.has(index, term) {
		kept = append(kept, rf.after(index)...)
	}
	rf.log = kept
	rf.lastIncludedIndex = index
	rf.snapshot = snapshot
	rf.persist()
}

func (rf *Raft) persistentFields() []any {
	return []any{&rf.currentTerm, &rf.votedFor, &rf.lastIncludedIndex, &rf.log}
}

func (rf *Raft) persist() {
	var state bytes.Buffer
	encoder := labgob.NewEncoder(&state)
	for _, field := range rf.persistentFields() {
		if err := encoder.Encode(field); err != nil {
			log.Fatal(err)
		}
	}
	rf.persister.Save(state.Bytes(), rf.snapshot)
}

func (rf *Raft) load() {
	if rf.persister.RaftStateSize() == 0 {
		return
	}
	decoder := labgob.NewDecoder(bytes.NewReader(rf.persister.ReadRaftState()))
	for _, field := range rf.persistentFields() {
		if err := decoder.Decode(field); err != nil {
			log.Fatal(err)
		}
	}
	rf.snapshot = rf.persister.ReadSnapshot()
	rf.commitIndex = rf.lastIncludedIndex
	rf.lastApplied = rf.lastIncludedIndex
}

func (rf *Raft) resetDeadline() {
	rf.deadline = time.Now().Add(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
}

func (rf *Raft) learnTerm(term int) {
	if term > rf.currentTerm {
		rf.currentTerm = term
		rf.votedFor = nobody
		rf.role = follower
		rf.persist()
	}
}

func (rf *Raft) watchDeadline() {
	for {
		rf.mu.Lock()
		if time.Now().After(rf.deadline) {
			rf.resetDeadline()
			if rf.role != leader {
				rf.stand()
			}
		}
		left := time.Until(rf.deadline)
		rf.mu.Unlock()
		time.Sleep(left)
	}
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

// stand counts votes only when a reply comes. Like most solutions, it cannot lead alone.
func (rf *Raft) stand() {
	rf.currentTerm++
	rf.votedFor = rf.me
	rf.role = candidate
	rf.persist()
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}
	votes := 1
	for server := range rf.servers {
		if server != rf.me {
			go rf.askForVote(server, &args, &votes)
		}
	}
}

func (rf *Raft) askForVote(server int, args *RequestVoteArgs, votes *int) {
	var reply RequestVoteReply
	if !rf.servers[server].Call("Raft.RequestVote", args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.learnTerm(reply.Term)
	if reply.VoteGranted && rf.is(candidate, args.Term) {
		*votes++
		if *votes > len(rf.servers)/2 {
			rf.becomeLeader()
		}
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.learnTerm(args.Term)
	reply.Term = rf.currentTerm
	lastTerm := rf.termAt(rf.lastIndex())
	isUpToDate := args.LastLogTerm > lastTerm ||
		args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()
	isFree := rf.votedFor == nobody || rf.votedFor == args.CandidateId
	if args.Term == rf.currentTerm && isFree && isUpToDate {
		rf.votedFor = args.CandidateId
		rf.persist()
		rf.resetDeadline()
		reply.VoteGranted = true
	}
}

func (rf *Raft) becomeLeader() {
	rf.role = leader
	rf.nextIndex = make([]int, len(rf.servers))
	rf.matchIndex = make([]int, len(rf.servers))
	for server := range rf.servers {
		rf.nextIndex[server] = rf.lastIndex() + 1
	}
	go rf.sendHeartbeats(rf.currentTerm)
}

func (rf *Raft) sendHeartbeats(term int) {
	ticker := time.NewTicker(heartbeatInterval)
	defer ticker.Stop()
	for {
		rf.mu.Lock()
		if !rf.is(leader, term) {
			rf.mu.Unlock()
			return
		}
		rf.replicateToAll()
		rf.mu.Unlock()
		<-ticker.C
	}
}

type AppendEntriesArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []Entry
}

type InstallSnapshotArgs struct {
	Term, LastIncludedIndex, LastIncludedTerm int
	Data                                      []byte
}

type FollowerReply struct {
	Term          int
	Success       bool
	ConflictIndex int
}

func (rf *Raft) replicateToAll() {
	for server := range rf.servers {
		if server != rf.me {
			rf.replicate(server)
		}
	}
}

func (rf *Raft) replicate(server int) {
	term := rf.currentTerm
	previous := rf.nextIndex[server] - 1
	if previous < rf.lastIncludedIndex {
		args := InstallSnapshotArgs{term, rf.lastIncludedIndex, rf.log[0].Term, rf.snapshot}
		go rf.callFollower(server, "Raft.InstallSnapshot", &args, term, rf.lastIncludedIndex)
		return
	}
	entries := slices.Clone(rf.after(previous))
	args := AppendEntriesArgs{term, previous, rf.termAt(previous), rf.commitIndex, entries}
	go rf.callFollower(server, "Raft.AppendEntries", &args, term, rf.lastIndex())
}

func (rf *Raft) callFollower(server int, method string, args any, term, lastSent int) {
	var reply FollowerReply
	if !rf.servers[server].Call(method, args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.learnTerm(reply.Term)
	if !rf.is(leader, term) {
		return
	}
	if reply.Success {
		rf.matchIndex[server] = max(rf.matchIndex[server], lastSent)
		rf.nextIndex[server] = rf.matchIndex[server] + 1
		rf.advanceCommitIndex()
	} else if next := max(reply.ConflictIndex, rf.matchIndex[server]+1); next < rf.nextIndex[server] {
		rf.nextIndex[server] = next
		rf.replicate(server)
	}
}

func (rf *Raft) advanceCommitIndex() {
	matched := slices.Clone(rf.matchIndex)
	matched[rf.me] = rf.lastIndex()
	slices.Sort(matched)
	index := matched[(len(matched)-1)/2]
	if index > rf.commitIndex && rf.termAt(index) == rf.currentTerm {
		rf.commit(index)
	}
}

func (rf *Raft) commit(index int) {
	rf.commitIndex = max(rf.commitIndex, index)
	rf.committed.Signal()
}

func (rf *Raft) acceptLeader(term int, reply *FollowerReply) bool {
	rf.learnTerm(term)
	reply.Term = rf.currentTerm
	if term < rf.currentTerm {
		return false
	}
	rf.role = follower
	rf.resetDeadline()
	return true
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *FollowerReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.acceptLeader(args.Term, reply) {
		return
	}
	if !rf.has(args.PrevLogIndex, args.PrevLogTerm) {
		reply.ConflictIndex = rf.commitIndex + 1
		return
	}
	for n, entry := range args.Entries {
		index := args.PrevLogIndex + 1 + n
		if !rf.has(index, entry.Term) {
			rf.log = append(rf.log[:index-rf.lastIncludedIndex], args.Entries[n:]...)
			rf.persist()
			break
		}
	}
	rf.commit(min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries)))
	reply.Success = true
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *FollowerReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply.Success = rf.acceptLeader(args.Term, reply)
	if reply.Success && args.LastIncludedIndex > rf.commitIndex {
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
		rf.commit(args.LastIncludedIndex)
	}
}

func (rf *Raft) applyCommitted(applyCh chan raftapi.ApplyMsg) {
	rf.mu.Lock()
	for {
		for rf.lastApplied >= rf.commitIndex {
			rf.committed.Wait()
		}
		message := rf.nextToApply()
		rf.mu.Unlock()
		applyCh <- message
		rf.mu.Lock()
	}
}

func (rf *Raft) nextToApply() raftapi.ApplyMsg {
	if rf.lastApplied < rf.lastIncludedIndex {
		rf.lastApplied = rf.lastIncludedIndex
		return raftapi.ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.lastApplied}
	}
	command := rf.after(rf.lastApplied)[0].Command
	rf.lastApplied++
	return raftapi.ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied}
}
