// The loop of input and output for lab 12: version 1 of the protocol in programs.md.
//
// Given. You need not change this file. It holds no rule of Raft.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	kitdebug "runtime/debug" // Your own files may have something called debug.
	"strings"
	kitatomic "sync/atomic"
	kittime "time"
)

// Server is one life of one server. The loop makes one call at a time.
type Server interface {
	// Receive handles another server's message.
	Receive(from string, message json.RawMessage)
	// OnTimer is called when the time that was given to SetTimer is over.
	OnTimer()
	// Start adds a command to a leader's log, and returns its index. Others return false.
	Start(command string) (index int, isLeader bool)
	// Snapshot hands over the service's state after index. The log up to there may go.
	Snapshot(index int, data string)
	// GetState has "term" and "isLeader". Further fields are shown in traces and failures.
	GetState() map[string]any
}

// NotWrittenYet is the value to panic with in a function that you have not written yet.
const NotWrittenYet = "not written yet"

// AnswerToHello takes your own timing, such as "electionTimeoutMs", before you call Serve.
var AnswerToHello = map[string]int{"protocol": 1}

// Environment is how a server acts. A crash may come between any two calls.
type Environment struct {
	Self                string
	Servers             []string // All servers of the cluster, this one included.
	HeartbeatIntervalMs int
	ElectionTimeoutMs   int
	Records             []json.RawMessage // The disk at this boot, oldest first.
	NowMs               int               // The only clock that a server may use.
	Random              *rand.Rand        // The only source of chance that it may use.
	effects             []json.RawMessage
	shownLog            kitLogReport
}

// Send sends a copy of a message, whose JSON must have a string in the field "type".
func (e *Environment) Send(to string, message any) {
	e.add(fields{"type": "send", "to": to, "message": message})
}

// Append adds a record to the disk. A crash may lose it until the next Sync.
func (e *Environment) Append(record any) { e.add(fields{"type": "append", "record": record}) }

// Sync makes all appended records survive a crash.
func (e *Environment) Sync() { e.add(fields{"type": "sync"}) }

// Rewrite replaces all records in one step, which is also synced.
func (e *Environment) Rewrite(records ...any) {
	e.add(fields{"type": "rewrite", "records": append([]any{}, records...)})
}

// Apply gives the service a committed command. Skip the entries that are your own.
func (e *Environment) Apply(index int, command string) {
	e.add(fields{"type": "apply", "index": index, "command": command})
}

// Restore replaces the service's state by a snapshot.
func (e *Environment) Restore(index int, data string) {
	e.add(fields{"type": "restore", "index": index, "data": data})
	if index > e.shownLog.guessedBase {
		e.shownLog.guessedBase = index
	}
}

// SetTimer sets the server's one timer, in place of the one before.
func (e *Environment) SetTimer(afterMs int) { e.add(fields{"type": "setTimer", "afterMs": afterMs}) }

// StopTimer stops that timer.
func (e *Environment) StopTimer() { e.add(fields{"type": "setTimer", "afterMs": nil}) }

// The rest of this file talks to the kit. You need not read it.

type fields = map[string]any

func (e *Environment) add(effect fields) { e.effects = append(e.effects, encode(effect)) }

func encode(value any) json.RawMessage {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}

type input struct {
	Environment
	Type, From, Command, Data string
	ID, Now, Index            int
	Seed                      int64
	Message                   json.RawMessage
}

type life struct {
	environment *Environment
	server      Server
}

// Serve answers the kit until its input ends. From here on, fmt.Println writes into the trace.
func Serve(createServer func(*Environment) Server) {
	// Endless recursion then ends soon, and not after a gigabyte.
	kitdebug.SetMaxStack(64 << 20)
	go kitWatchLoops()
	lives := map[int]life{}
	for lines := bufio.NewReader(os.Stdin); ; {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		kitatomic.AddInt32(&kitProgress, 1)
		answer := handle(line, lives, createServer)
		kitatomic.AddInt32(&kitProgress, 1)
		if _, err := kitAnswers.Write(append(answer, '\n')); err != nil {
			return
		}
	}
}

// kitAnswers is the real standard output. Your prints go to standard error.
var kitAnswers = func() (answers *os.File) {
	answers, os.Stdout = os.Stdout, os.Stderr
	return answers
}()

// kitProgress counts the beginnings and ends of inputs, so it is odd while one is handled.
var kitProgress int32

// kitWatchLoops prints where an input is stuck. The kit shows that place if no answer ever comes.
func kitWatchLoops() {
	var reported int32
	for {
		progress := kitatomic.LoadInt32(&kitProgress)
		kittime.Sleep(3 * kittime.Second)
		if progress%2 == 0 || progress == reported || progress != kitatomic.LoadInt32(&kitProgress) {
			continue
		}
		reported = progress
		dump := make([]byte, 1<<20)
		_, stack, _ := strings.Cut(string(dump[:runtime.Stack(dump, true)]), "\ngoroutine 1 ")
		stack, _, _ = strings.Cut(stack, "\n\n")
		const text = "fatal error: this input is stuck. Is there a loop or a wait that does not end?"
		fmt.Fprintf(os.Stderr, "\n%s\ngoroutine 1 %s\n", text, stack)
	}
}

func handle(line []byte, lives map[int]life, create func(*Environment) Server) (answer []byte) {
	defer func() {
		if cause := recover(); cause != nil {
			answer = encode(fields{"error": kitDescribePanic(cause)})
		}
	}()
	var given input
	if err := json.Unmarshal(line, &given); err != nil {
		panic(err)
	}
	switch given.Type {
	case "hello":
		return encode(AnswerToHello)
	case "end":
		delete(lives, given.ID)
		return encode(fields{})
	case "boot":
		environment := &given.Environment
		environment.NowMs, environment.Random = given.Now, rand.New(rand.NewSource(given.Seed))
		lives[given.ID] = life{environment, create(environment)}
	}
	return lives[given.ID].answer(given)
}

func (l life) answer(given input) []byte {
	l.environment.NowMs = given.Now
	answer := fields{}
	switch given.Type {
	case "receive":
		l.server.Receive(given.From, given.Message)
	case "timer":
		l.server.OnTimer()
	case "start":
		if index, isLeader := l.server.Start(given.Command); isLeader {
			answer["index"] = index
		}
	case "snapshot":
		l.server.Snapshot(given.Index, given.Data)
	}
	state, log := kitWholeState(l.server)
	if change := l.environment.shownLog.change(log, state, given.Type == "snapshot"); change != nil {
		answer["log"] = change
	}
	answer["effects"], answer["state"] = l.environment.effects, state
	l.environment.effects = nil
	return encode(answer)
}

// kitDescribePanic names a panic and the lines of your files that led to it, innermost first.
func kitDescribePanic(cause any) fields {
	counters := make([]uintptr, 200)
	frames := runtime.CallersFrames(counters[:runtime.Callers(0, counters)])
	tidy := strings.NewReplacer("(", "", "*", "", ")", "", "[...]", "")
	stack, isListed := []string{}, map[string]bool{}
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		file, name := filepath.Base(frame.File), strings.TrimPrefix(frame.Function, "main.")
		isOwn := name != frame.Function && name != "main" && file != "flotilla.go"
		place := fmt.Sprintf("%s (%s:%d)", tidy.Replace(name), file, frame.Line)
		if isOwn && strings.HasSuffix(file, ".go") && !isListed[place] {
			stack, isListed[place] = append(stack, place), true
		}
	}
	text := fmt.Sprintf("panicked: %v", cause)
	return fields{"text": text, "stack": stack, "isNotWritten": cause == NotWrittenYet}
}

// kitWholeState adds the server's fields with the paper's names to the answer of GetState.
// It returns the log apart from the rest.
func kitWholeState(server Server) (state fields, log reflect.Value) {
	state, own := fields{}, reflect.ValueOf(server)
	for _, name := range []string{"state", "role"} {
		switch role := strings.ToLower(kitText(kitField(own, name))); role {
		case "follower", "candidate", "leader":
			state["role"] = role
		}
	}
	if vote := kitField(own, "votedFor"); vote.IsValid() {
		if vote.Kind() == reflect.String || vote.Type() == reflect.TypeOf(new(string)) {
			state["votedFor"] = kitText(vote)
		}
	}
	for _, name := range []string{"commitIndex", "lastIncludedIndex"} {
		if count, isCount := kitCount(kitField(own, name)); isCount {
			state[name] = count
		}
	}
	log = kitField(own, "log")
	for name, value := range server.GetState() {
		if given := reflect.ValueOf(value); name == "log" && given.Kind() == reflect.Slice {
			log = given
		} else {
			state[name] = value
		}
	}
	if state["votedFor"] == "" {
		state["votedFor"] = nil
	}
	return state, log
}

// kitFieldPaths remembers where a type has a field, because the search is slow.
var kitFieldPaths = map[[2]any][]int{}

// kitField finds a field of a struct by its name, in any case. It returns the zero Value otherwise.
func kitField(value reflect.Value, name string) reflect.Value {
	value = kitTarget(value)
	if value.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	key := [2]any{value.Type(), name}
	path, isKnown := kitFieldPaths[key]
	if !isKnown {
		found, _ := value.Type().FieldByNameFunc(func(own string) bool { return strings.EqualFold(own, name) })
		path, kitFieldPaths[key] = found.Index, found.Index
	}
	if path == nil {
		return reflect.Value{}
	}
	field, _ := value.FieldByIndexErr(path)
	return field
}

func kitTarget(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

func kitCount(value reflect.Value) (count int, isCount bool) {
	if value = kitTarget(value); value.CanInt() {
		count = int(value.Int())
	} else if value.CanUint() {
		count = int(value.Uint())
	} else {
		return 0, false
	}
	return count, count >= 0 && int64(count) < 1<<53
}

// kitText reads a string, or a number whose type has a String method.
func kitText(value reflect.Value) (text string) {
	if value = kitTarget(value); value.Kind() == reflect.String {
		return value.String()
	}
	count, isCount := kitCount(value)
	if !isCount {
		return ""
	}
	// A String method that panics must not fail a test.
	defer func() { _ = recover() }()
	if named, hasName := reflect.ValueOf(count).Convert(value.Type()).Interface().(fmt.Stringer); hasName {
		return named.String()
	}
	return ""
}

type kitEntry struct {
	Term    int    `json:"term"`
	Command string `json:"command,omitempty"`
}

// kitReadEntry reads a struct with a term. The beginning of its command tells it from others.
func kitReadEntry(entry reflect.Value) (shown kitEntry, isEntry bool) {
	shown.Term, isEntry = kitCount(kitField(entry, "term"))
	for _, name := range []string{"command", "cmd", "data"} {
		if command := kitTarget(kitField(entry, name)); command.Kind() == reflect.String {
			if shown.Command = command.String(); len(shown.Command) > 40 {
				shown.Command = fmt.Sprintf("%.40s", shown.Command)
			}
			break
		}
	}
	return shown, isEntry
}

// kitPlaceholderCount is 1 if logs begin with an unused entry. After a snapshot, that does not show.
var kitPlaceholderCount int

// kitLogReport tells the kit of one server's log, from the first entry that has changed.
type kitLogReport struct {
	entries     []kitEntry // These were reported last. The first of them follows the index in base.
	base        int
	guessedBase int // Snapshots have replaced the log up to here, as far as the server's calls show.
	hasReported bool
}

// change returns nil if the log is the same as before, or cannot be read.
func (r *kitLogReport) change(log reflect.Value, state fields, isSnapshot bool) fields {
	if log.Kind() != reflect.Slice {
		return nil
	}
	if log.Len() > 0 && !r.hasReported {
		first, isEntry := kitReadEntry(log.Index(0))
		if isEntry && first.Term == 0 || !kitTarget(log.Index(0)).IsValid() {
			kitPlaceholderCount = 1
		}
	}
	if log.Len() >= kitPlaceholderCount {
		log = log.Slice(kitPlaceholderCount, log.Len())
	}
	if isSnapshot && log.Len() < len(r.entries) {
		r.guessedBase += len(r.entries) - log.Len()
	}
	base := r.findBase(state, log.Len())
	var before []kitEntry
	if dropped := base - r.base; dropped >= 0 && dropped <= len(r.entries) {
		before = r.entries[dropped:]
	}
	same := kitCountSame(before, log)
	news := []kitEntry{}
	for position := same; position < log.Len(); position++ {
		entry, isEntry := kitReadEntry(log.Index(position))
		if !isEntry {
			return nil
		}
		news = append(news, entry)
	}
	endsAsBefore := r.hasReported && r.base+len(r.entries) == base+log.Len()
	r.entries, r.base, r.hasReported = append(before[:same], news...), base, true
	if _, isGiven := state["lastIncludedIndex"]; base > 0 && !isGiven {
		state["lastIncludedIndex"] = base
	}
	if endsAsBefore && len(news) == 0 {
		return nil
	}
	return fields{"from": base + same + 1, "entries": news}
}

func (r *kitLogReport) findBase(state fields, entryCount int) int {
	if last, isCount := kitCount(reflect.ValueOf(state["lastIndex"])); isCount && last >= entryCount {
		return last - entryCount
	}
	if index, isCount := kitCount(reflect.ValueOf(state["lastIncludedIndex"])); isCount {
		return index
	}
	return r.guessedBase
}

// kitCountSame searches from the end, and stops after a run of equal entries, so long logs stay fast.
func kitCountSame(before []kitEntry, log reflect.Value) int {
	const runLength = 16
	same := len(before)
	if log.Len() < same {
		same = log.Len()
	}
	for position := same - 1; position >= 0 && same-position <= runLength; position-- {
		if entry, _ := kitReadEntry(log.Index(position)); entry != before[position] {
			same = position
		}
	}
	return same
}
