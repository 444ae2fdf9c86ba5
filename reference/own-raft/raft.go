// Raft: one whole server, from elections to snapshots (Figures 2 and 13).
//
// The design is that of raft.ts, whose comments say more.
package main

import (
	"encoding/json"
	"sort"
)

// An unanswered request counts as lost after this many heartbeats.
const resendAfterHeartbeats = 4

// Entry has no command if it is a new leader's first (§8).
type Entry struct {
	Term    int     `json:"term"`
	Command *string `json:"command"`
}

type Snapshot struct {
	LastIncludedIndex int    `json:"lastIncludedIndex"`
	LastIncludedTerm  int    `json:"lastIncludedTerm"`
	Data              string `json:"data"`
}

// Message has the fields of all six types. Each type uses a few.
type Message struct {
	Type          string    `json:"type"`
	Term          int       `json:"term"`
	LastLogIndex  int       `json:"lastLogIndex,omitempty"`
	LastLogTerm   int       `json:"lastLogTerm,omitempty"`
	VoteGranted   bool      `json:"voteGranted,omitempty"`
	PrevLogIndex  int       `json:"prevLogIndex,omitempty"`
	PrevLogTerm   int       `json:"prevLogTerm,omitempty"`
	Entries       []Entry   `json:"entries,omitempty"`
	LeaderCommit  int       `json:"leaderCommit,omitempty"`
	Snapshot      *Snapshot `json:"snapshot,omitempty"`
	MatchIndex    int       `json:"matchIndex,omitempty"`
	ConflictIndex int       `json:"conflictIndex,omitempty"`
}

// Record holds all changes of one input, so a crash keeps all of them or none.
type Record struct {
	CurrentTerm int       `json:"currentTerm"`
	VotedFor    string    `json:"votedFor"`
	Snapshot    *Snapshot `json:"snapshot,omitempty"`
	From        int       `json:"from"`
	Entries     []Entry   `json:"entries"`
}

// durableState is the persistent state of Figure 2. It notes what has changed, and save writes that.
type durableState struct {
	currentTerm       int
	votedFor          string
	snapshot          Snapshot
	entries           []Entry
	unsavedFrom       int // 0 if the disk is up to date.
	isSnapshotUnsaved bool
}

func (d *durableState) load(records []json.RawMessage) {
	for _, text := range records {
		record := decode[Record](text)
		d.setVote(record.CurrentTerm, record.VotedFor)
		if record.Snapshot != nil {
			d.snapshot = *record.Snapshot
		}
		d.replaceFrom(record.From, record.Entries)
	}
	d.unsavedFrom = 0
}

func (d *durableState) lastIndex() int { return d.snapshot.LastIncludedIndex + len(d.entries) }

func (d *durableState) positionOf(index int) int { return index - d.snapshot.LastIncludedIndex - 1 }

func (d *durableState) entriesFrom(index int) []Entry { return d.entries[d.positionOf(index):] }

// termAt is -1 beyond the log's end, and before the snapshot's last entry.
func (d *durableState) termAt(index int) int {
	switch position := d.positionOf(index); {
	case position == -1:
		return d.snapshot.LastIncludedTerm
	case position < 0 || position >= len(d.entries):
		return -1
	default:
		return d.entries[position].Term
	}
}

func (d *durableState) setVote(term int, votedFor string) {
	d.currentTerm, d.votedFor = term, votedFor
	d.markUnsaved(d.lastIndex() + 1)
}

func (d *durableState) replaceFrom(index int, entries []Entry) {
	d.entries = append(d.entries[:d.positionOf(index)], entries...)
	d.markUnsaved(index)
}

func (d *durableState) markUnsaved(index int) {
	if d.unsavedFrom == 0 || index < d.unsavedFrom {
		d.unsavedFrom = index
	}
}

// compact keeps the entries after the snapshot if the log agrees with it (Figure 13).
func (d *durableState) compact(snapshot Snapshot) {
	var kept []Entry
	if d.termAt(snapshot.LastIncludedIndex) == snapshot.LastIncludedTerm {
		kept = append(kept, d.entriesFrom(snapshot.LastIncludedIndex+1)...)
	}
	d.entries, d.snapshot, d.isSnapshotUnsaved = kept, snapshot, true
}

func (d *durableState) save(disk *Environment) {
	if d.isSnapshotUnsaved {
		from := d.snapshot.LastIncludedIndex + 1
		disk.Rewrite(Record{d.currentTerm, d.votedFor, &d.snapshot, from, d.entries})
	} else if from := d.unsavedFrom; from != 0 {
		disk.Append(Record{d.currentTerm, d.votedFor, nil, from, d.entriesFrom(from)})
		disk.Sync()
	}
	d.unsavedFrom, d.isSnapshotUnsaved = 0, false
}

// progress is a leader's knowledge of one follower.
type progress struct {
	nextIndex, matchIndex int
	// The last index of the one request with data that is under way, or 0, and its age.
	unansweredIndex, unansweredFor int
}

type envelope struct {
	to      string
	message Message
}

type Raft struct {
	durableState
	environment              *Environment
	others                   []string
	majority                 int
	role                     string
	votes                    map[string]bool
	followers                map[string]*progress // Never ranged over: its order is random.
	commitIndex, lastApplied int
	outbox                   []envelope
}

func NewRaft(environment *Environment) Server {
	r := &Raft{environment: environment, majority: len(environment.Servers)/2 + 1, role: "follower"}
	for _, server := range environment.Servers {
		if server != environment.Self {
			r.others = append(r.others, server)
		}
	}
	r.load(environment.Records)
	r.commitIndex = r.snapshot.LastIncludedIndex
	r.resetElectionTimer()
	r.finishInput()
	return r
}

// The four inputs. Each changes the state, and then calls finishInput.

func (r *Raft) Receive(from string, text json.RawMessage) {
	message := decode[Message](text)
	if message.Term > r.currentTerm {
		r.enterTerm(message.Term)
	}
	switch {
	case message.Term == r.currentTerm:
		r.dispatch(from, message)
	case message.Type == "RequestVote":
		r.send(from, Message{Type: "Vote"})
	case message.Type == "AppendEntries" || message.Type == "InstallSnapshot":
		r.send(from, Message{Type: "Refused", PrevLogIndex: -1})
	}
	r.finishInput()
}

func (r *Raft) OnTimer() {
	if r.role == "leader" {
		r.sendHeartbeats()
	} else {
		r.becomeCandidate()
	}
	r.finishInput()
}

func (r *Raft) Start(command string) (int, bool) {
	if r.role != "leader" {
		return 0, false
	}
	r.appendAndReplicate(&command)
	r.finishInput()
	return r.lastIndex(), true
}

func (r *Raft) Snapshot(index int, data string) {
	if index > r.snapshot.LastIncludedIndex {
		r.compact(Snapshot{index, r.termAt(index), data})
		r.finishInput()
	}
}

func (r *Raft) GetState() map[string]any {
	return map[string]any{
		"term": r.currentTerm, "isLeader": r.role == "leader", "role": r.role, "votedFor": r.votedFor,
		"commitIndex": r.commitIndex, "log": r.entries, "lastIndex": r.lastIndex(),
	}
}

// finishInput saves, then sends, then applies. So a crash never takes back what anybody was told.
func (r *Raft) finishInput() {
	r.save(r.environment)
	for _, one := range r.outbox {
		r.environment.Send(one.to, one.message)
	}
	r.outbox = nil
	if r.lastApplied < r.snapshot.LastIncludedIndex {
		r.lastApplied = r.snapshot.LastIncludedIndex
		r.environment.Restore(r.lastApplied, r.snapshot.Data)
	}
	for r.lastApplied < r.commitIndex {
		r.lastApplied++
		if command := r.entriesFrom(r.lastApplied)[0].Command; command != nil {
			r.environment.Apply(r.lastApplied, *command)
		}
	}
}

// dispatch takes a message of the current term.
func (r *Raft) dispatch(from string, message Message) {
	switch message.Type {
	case "RequestVote":
		r.onRequestVote(from, message)
	case "Vote":
		if message.VoteGranted {
			r.countVote(from)
		}
	case "AppendEntries":
		r.onAppendEntries(from, message)
	case "InstallSnapshot":
		r.onInstallSnapshot(from, *message.Snapshot)
	case "Stored":
		r.onStored(from, message.MatchIndex)
	case "Refused":
		r.onRefused(from, message)
	}
}

func (r *Raft) send(to string, message Message) {
	message.Term = r.currentTerm
	r.outbox = append(r.outbox, envelope{to, message})
}

// Elections (§5.2, §5.4.1)

func (r *Raft) resetElectionTimer() {
	least := r.environment.ElectionTimeoutMs
	r.environment.SetTimer(least + r.environment.Random.Intn(least))
}

func (r *Raft) enterTerm(term int) {
	if r.role == "leader" {
		r.resetElectionTimer()
	}
	r.setVote(term, "")
	r.role, r.followers = "follower", nil
}

func (r *Raft) becomeCandidate() {
	r.setVote(r.currentTerm+1, r.environment.Self)
	r.role, r.votes = "candidate", map[string]bool{}
	r.resetElectionTimer()
	last := r.lastIndex()
	for _, voter := range r.others {
		r.send(voter, Message{Type: "RequestVote", LastLogIndex: last, LastLogTerm: r.termAt(last)})
	}
	r.countVote(r.environment.Self)
}

func (r *Raft) onRequestVote(candidate string, request Message) {
	lastTerm := r.termAt(r.lastIndex())
	isUpToDate := request.LastLogTerm > lastTerm ||
		request.LastLogTerm == lastTerm && request.LastLogIndex >= r.lastIndex()
	granted := isUpToDate && (r.votedFor == "" || r.votedFor == candidate)
	if granted {
		r.setVote(r.currentTerm, candidate)
		r.resetElectionTimer()
	}
	r.send(candidate, Message{Type: "Vote", VoteGranted: granted})
}

func (r *Raft) countVote(voter string) {
	if r.role != "candidate" {
		return
	}
	if r.votes[voter] = true; len(r.votes) < r.majority {
		return
	}
	r.role, r.followers = "leader", map[string]*progress{}
	for _, follower := range r.others {
		r.followers[follower] = &progress{nextIndex: r.lastIndex() + 1}
	}
	r.environment.SetTimer(r.environment.HeartbeatIntervalMs)
	r.appendAndReplicate(nil)
}

// The leader's side of replication (§5.3, §7)

func (r *Raft) appendAndReplicate(command *string) {
	r.replaceFrom(r.lastIndex()+1, []Entry{{r.currentTerm, command}})
	for _, follower := range r.others {
		r.sendNews(follower)
	}
	r.advanceCommitIndex()
}

func (r *Raft) sendHeartbeats() {
	r.environment.SetTimer(r.environment.HeartbeatIntervalMs)
	for _, follower := range r.others {
		known := r.followers[follower]
		if known.unansweredFor++; known.unansweredFor >= resendAfterHeartbeats {
			known.unansweredIndex = 0
		}
		if !r.sendNews(follower) {
			r.sendEntries(follower, larger(known.nextIndex-1, r.snapshot.LastIncludedIndex), nil)
		}
	}
}

// sendNews sends all that the follower lacks, unless a request is under way.
func (r *Raft) sendNews(follower string) (hasSent bool) {
	known := r.followers[follower]
	if known.unansweredIndex != 0 || known.nextIndex > r.lastIndex() {
		return false
	}
	if known.nextIndex <= r.snapshot.LastIncludedIndex {
		r.send(follower, Message{Type: "InstallSnapshot", Snapshot: &r.snapshot})
		known.unansweredIndex = r.snapshot.LastIncludedIndex
	} else {
		r.sendEntries(follower, known.nextIndex-1, r.entriesFrom(known.nextIndex))
		known.unansweredIndex = r.lastIndex()
	}
	known.unansweredFor = 0
	return true
}

func (r *Raft) sendEntries(follower string, previous int, entries []Entry) {
	r.send(follower, Message{
		Type: "AppendEntries", PrevLogIndex: previous, PrevLogTerm: r.termAt(previous),
		Entries: entries, LeaderCommit: r.commitIndex,
	})
}

func (r *Raft) onStored(follower string, matchIndex int) {
	known := r.followers[follower]
	if known == nil || matchIndex <= known.matchIndex {
		return
	}
	known.matchIndex, known.nextIndex = matchIndex, larger(known.nextIndex, matchIndex+1)
	if matchIndex >= known.unansweredIndex {
		known.unansweredIndex = 0
	}
	r.advanceCommitIndex()
	r.sendNews(follower)
}

func (r *Raft) onRefused(follower string, answer Message) {
	known := r.followers[follower]
	if known == nil || answer.PrevLogIndex != known.nextIndex-1 {
		return
	}
	known.nextIndex, known.unansweredIndex = larger(answer.ConflictIndex, known.matchIndex+1), 0
	r.sendNews(follower)
}

// advanceCommitIndex counts the copies only of an entry of the current term (Figure 8).
func (r *Raft) advanceCommitIndex() {
	held := []int{r.lastIndex()}
	for _, follower := range r.others {
		held = append(held, r.followers[follower].matchIndex)
	}
	sort.Ints(held)
	index := held[len(held)-r.majority]
	if index > r.commitIndex && r.termAt(index) == r.currentTerm {
		r.commitIndex = index
	}
}

// The follower's side of replication (§5.3, §7)

func (r *Raft) followLeader() {
	r.role = "follower"
	r.resetElectionTimer()
}

func (r *Raft) onAppendEntries(leader string, request Message) {
	r.followLeader()
	previous := request.PrevLogIndex
	// Committed entries equal the leader's. Some of them may be in the snapshot by now.
	if previous > r.commitIndex && r.termAt(previous) != request.PrevLogTerm {
		conflict := r.firstIndexOfTermAt(previous)
		r.send(leader, Message{Type: "Refused", PrevLogIndex: previous, ConflictIndex: conflict})
		return
	}
	// A late request must not cut off newer entries, so only a conflict removes any.
	for offset, entry := range request.Entries {
		if index := previous + 1 + offset; index > r.commitIndex && r.termAt(index) != entry.Term {
			r.replaceFrom(index, request.Entries[offset:])
			break
		}
	}
	matchIndex := previous + len(request.Entries)
	r.commitIndex = larger(r.commitIndex, smaller(request.LeaderCommit, matchIndex))
	r.send(leader, Message{Type: "Stored", MatchIndex: matchIndex})
}

func (r *Raft) firstIndexOfTermAt(index int) int {
	if index > r.lastIndex() {
		return r.lastIndex() + 1
	}
	for term := r.termAt(index); index-1 > r.commitIndex && r.termAt(index-1) == term; {
		index--
	}
	return index
}

func (r *Raft) onInstallSnapshot(leader string, snapshot Snapshot) {
	r.followLeader()
	if snapshot.LastIncludedIndex > r.commitIndex {
		r.compact(snapshot)
		r.commitIndex = snapshot.LastIncludedIndex
	}
	r.send(leader, Message{Type: "Stored", MatchIndex: snapshot.LastIncludedIndex})
}

func decode[T any](text json.RawMessage) (value T) {
	if err := json.Unmarshal(text, &value); err != nil {
		panic(err)
	}
	return value
}

func larger(a, b int) int {
	if a > b {
		return a
	}
	return b
}

func smaller(a, b int) int { return a + b - larger(a, b) }

func main() {
	Serve(NewRaft)
}
