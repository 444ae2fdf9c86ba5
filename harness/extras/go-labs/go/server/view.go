package server

import (
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"flotilla/codec"
)

const commandBytesShown = 24

// logIndexMax is the kit's limit for the first index of a shown log.
const logIndexMax = 100_000

// A state is GetState's result, and the fields that have the names of Figure 2.
// Those are only shown. No verdict depends on them.
type state struct {
	Term              int             `json:"term"`
	IsLeader          bool            `json:"isLeader"`
	Role              string          `json:"role"`
	VotedFor          json.RawMessage `json:"votedFor,omitempty"`
	CommitIndex       *int            `json:"commitIndex,omitempty"`
	LastIncludedIndex int             `json:"lastIncludedIndex,omitempty"`
}

type entry struct {
	Term int `json:"term"`
	// Command is nil for an entry of the solution's own, such as a new leader's empty one.
	Command any `json:"command"`
}

// A logChange replaces the log from an index on.
type logChange struct {
	From    int     `json:"from"`
	Entries []entry `json:"entries"`
}

type view struct {
	state
	// candidacyTerm is the term in which the server has asked for votes, until it hears a leader.
	candidacyTerm int
	// hasAskedForVotes is about the current input, whose term is known only at its end.
	hasAskedForVotes bool
	hasShownVote     bool
	log              logChange
}

// placeholderCount is the length of a new server's log. Most solutions keep one unused entry.
var placeholderCount int

func (s *server) show() {
	raft := reflect.ValueOf(s.raft)
	shown := s.view.state
	shown.Role = s.role()
	shown.LastIncludedIndex = s.snapshotIndex()
	shown.VotedFor = s.showVote(raft)
	if commitIndex, exists := number(findField(raft, "commitindex")); exists {
		shown.CommitIndex = &commitIndex
	}
	s.answer.State = &shown
	if entries := s.ownLog(); entries.Kind() == reflect.Slice {
		if log, isReadable := readLog(entries, shown.LastIncludedIndex); isReadable {
			s.showLog(log)
		}
	}
}

// showVote returns nil if the solution's vote cannot be read. The kit then keeps what it last saw.
func (s *server) showVote(raft reflect.Value) json.RawMessage {
	vote, isNumber := number(findField(raft, "votedfor votefor"))
	s.view.hasShownVote = s.view.hasShownVote || isNumber
	if !s.view.hasShownVote {
		return nil
	}
	// A field that was a number before is a pointer, and nil stands for no vote.
	if !isNumber || vote < 0 || vote >= len(s.endpoints) {
		return []byte("null")
	}
	return strconv.AppendQuote(nil, s.endpoints[vote].name)
}

// role ends in a question mark where it is inferred from RPCs. GetState tells only who leads.
func (s *server) role() string {
	if s.view.IsLeader {
		return "leader"
	}
	if s.view.Term > 0 && s.view.Term == s.view.candidacyTerm {
		return "candidate?"
	}
	return "follower?"
}

// noteRequest sees a candidacy in a request for a vote, because GetState does not show one.
func (s *server) noteRequest(name string) {
	if strings.Contains(name, "Vote") && !strings.Contains(name, "Pre") {
		s.view.hasAskedForVotes = true
	}
}

// noteLeader records a new candidacy, and ends it when the server has won, or hears the winner.
func (s *server) noteLeader(in input) {
	if s.view.hasAskedForVotes {
		s.view.candidacyTerm = s.view.Term
		s.view.hasAskedForVotes = false
	}
	name, _ := in.Message["type"].(string)
	isFromLeader := in.Message["#call"] != nil && !strings.Contains(name, "Vote")
	term, hasTerm := in.Message["Term"].(float64)
	isOutdated := hasTerm && int(term) < s.view.Term
	if s.view.IsLeader || isFromLeader && !isOutdated {
		s.view.candidacyTerm = 0
	}
}

// ownLog looks for a slice, which may be wrapped in a struct.
func (s *server) ownLog() reflect.Value {
	const names = "log logs entries logentries"
	log := findField(reflect.ValueOf(s.raft), names)
	if log.Kind() == reflect.Struct {
		return findField(log, names)
	}
	return log
}

// snapshotIndex prefers the solution's own field, because a wrong solution may have saved another
// snapshot. A solution without a placeholder may count from 0, so its field is not used.
func (s *server) snapshotIndex() int {
	const names = "lastincludedindex lastincludeindex snapshotindex lastsnapshotindex"
	ownIndex, _ := number(findField(reflect.ValueOf(s.raft), names))
	if placeholderCount > 0 && ownIndex > 0 && ownIndex < logIndexMax {
		return ownIndex
	}
	saved, _ := codec.ParseSnapshot(s.disk.saved.Snapshot)
	return saved.Index
}

// readLog fails if the entries have no field for their term.
func readLog(entries reflect.Value, snapshotIndex int) (log logChange, isReadable bool) {
	entryType := entries.Type().Elem()
	if entryType.Kind() == reflect.Pointer {
		entryType = entryType.Elem()
	}
	if _, hasTerm := number(findField(reflect.Zero(entryType), "term")); !hasTerm {
		return log, false
	}
	log = logChange{From: snapshotIndex + 1, Entries: make([]entry, 0, entries.Len())}
	for n := placeholderCount; n < entries.Len(); n++ {
		term, _ := number(findField(entries.Index(n), "term"))
		shown := entry{Term: term}
		command := findField(entries.Index(n), "command cmd")
		if text, isFromKit := codec.Commands.Text(command); isFromKit {
			shown.Command = text[:min(len(text), commandBytesShown)]
		}
		log.Entries = append(log.Entries, shown)
	}
	return log, true
}

// showLog reports the entries from the first one that has changed.
func (s *server) showLog(log logChange) {
	before := s.view.log
	s.view.log = log
	dropped := log.From - before.From
	if dropped < 0 || dropped > len(before.Entries) {
		s.answer.Log = &log
		return
	}
	known := before.Entries[dropped:]
	if slices.Equal(known, log.Entries) {
		return
	}
	same := 0
	for same < min(len(known), len(log.Entries)) && known[same] == log.Entries[same] {
		same++
	}
	s.answer.Log = &logChange{From: log.From + same, Entries: log.Entries[same:]}
}

type fieldQuery struct {
	owner reflect.Type
	names string
}

var fieldPaths = map[fieldQuery][]int{}

// findField takes lower-case names with spaces between them. It returns the zero Value if the
// struct has none of them.
func findField(owner reflect.Value, names string) reflect.Value {
	owner = unwrap(owner)
	if owner.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	query := fieldQuery{owner.Type(), names}
	path, isKnown := fieldPaths[query]
	if !isKnown {
		field, _ := owner.Type().FieldByNameFunc(func(name string) bool {
			return slices.Contains(strings.Fields(names), strings.ToLower(name))
		})
		path = field.Index
		fieldPaths[query] = path
	}
	if path == nil {
		return reflect.Value{}
	}
	field, _ := owner.FieldByIndexErr(path)
	return unwrap(field)
}

func unwrap(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

// number cuts a value to 32 bits, so that the kit can always carry it.
func number(value reflect.Value) (result int, exists bool) {
	if value.CanInt() {
		return int(int32(value.Int())), true
	}
	if value.CanUint() {
		return int(int32(value.Uint())), true
	}
	return 0, false
}
