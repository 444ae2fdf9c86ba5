package main

import (
	"fmt"
	"go/types"
	"path/filepath"
	"strings"
	"testing"
)

// oldRaft has the layout of COS 418. Each row of the tables below edits it.
const oldRaft = `package raft
import "labs/labrpc"
type ApplyMsg struct { Index int; Command interface{}; UseSnapshot bool }
type Persister struct{}
func MakePersister() *Persister { return nil }
func (*Persister) SaveRaftState([]byte) {}
func (*Persister) SaveSnapshot([]byte) {}
func (*Persister) ReadRaftState() []byte { return nil }
func (*Persister) ReadSnapshot() []byte { return nil }
type Raft struct{}
func (*Raft) GetState() (int, bool) { panic(0) }
func (*Raft) Start(command interface{}) (int, int, bool) { panic(0) }
func Make(_ []*labrpc.ClientEnd, me int, _ *Persister, _ chan ApplyMsg) *Raft { panic(0) }
`

const (
	newFields = "CommandValid bool; CommandIndex int"
	oldTester = "package raft; func make_config() { _ = m.UseSnapshot }"
	intTester = "package raft; func make_config() {}; type config struct { logs []map[int]int }"
)

// edited takes pairs of an old text and a new one.
func edited(t *testing.T, edits []string) string {
	for n := 0; n < len(edits); n += 2 {
		if !strings.Contains(oldRaft, edits[n]) {
			t.Fatalf("there is no %q to edit", edits[n])
		}
	}
	return strings.NewReplacer(edits...).Replace(oldRaft)
}

func TestKnownLayoutsAreRecognized(t *testing.T) {
	load := raftLoader(t)
	const start = "(int, int, bool) {"
	const assertsInt = start + " _ = command.(int);"
	for _, c := range []struct {
		name, tester, wanted string
		edits                []string
	}{
		{"COS 418", "", "old gob", nil},
		{"ints", "", "old gob ints", []string{start, assertsInt}},
		{"ints in a switch", "", "old gob ints", []string{start, start + "switch command.(type) { case int: };"}},
		{"no snapshots at all", "", "old gob", []string{"SaveSnapshot", "A", "ReadSnapshot", "B"}},
		{"messages by pointer", "", "old gob", []string{"chan ApplyMsg", "chan<- *ApplyMsg"}},
		{"both forms, old tester", oldTester, "old gob", []string{"Index int", "Index int;" + newFields}},
		{"both forms", "", "labgob", []string{"Index int", "Index int;" + newFields}},
		{"2018", intTester, "labgob", []string{"Index int", newFields}},
		{"2018 with ints", intTester, "labgob ints", []string{"Index int", newFields, start, assertsInt}},
		{"2020", oldTester, "labgob", []string{
			"Index int", newFields, start, assertsInt, "SaveRaftState([]byte)", "SaveStateAndSnapshot(_, _ []byte)",
		}},
		{"2023", "", "snapshots labgob", []string{
			"Index int", newFields, "UseSnapshot", "SnapshotValid", "SaveRaftState([]byte)", "Save(_, _ []byte)",
		}},
	} {
		files := map[string]string{"raft/raft.go": edited(t, c.edits)}
		if c.tester != "" {
			files["raft/config.go"] = c.tester
		}
		if got := describeLayout(load(files)); got != c.wanted {
			t.Errorf("%s: got %q, wanted %q", c.name, got, c.wanted)
		}
	}
}

func describeLayout(l *loader, raft *types.Package) string {
	found := l.checkShape(raft)
	var words []string
	if found.hasOldMessages {
		words = append(words, "old")
	}
	if found.hasSnapshots {
		words = append(words, "snapshots")
	}
	words = append(words, filepath.Base(l.loadWireFormat(found)))
	if l.needsInts(found) {
		words = append(words, "ints")
	}
	return strings.Join(words, " ")
}

func TestUnknownShapesAreRefused(t *testing.T) {
	load := raftLoader(t)
	for _, c := range []struct {
		from, to string
		line     int
		wanted   string
	}{
		{"func Make(", "func New(", 0, "has no function Make"},
		{"me int,", "me, count int,", 13, "the four parameters"},
		{"func Make(", "func Make[T any](", 13, "the four parameters"},
		{"[]*labrpc", "map[int]*labrpc", 13, "first parameter"},
		{"me int", "me int64", 13, "second parameter"},
		{"_ *Persister", "_ string", 13, "no method ReadRaftState"},
		{"_ *Persister", "_ Persister", 4, "no method ReadRaftState"},
		{"_ chan ApplyMsg", "_ func(ApplyMsg)", 13, "fourth parameter"},
		{"_ chan ApplyMsg", "_ <-chan ApplyMsg", 13, "fourth parameter"},
		{") *Raft {", ") (*Raft, error) {", 13, "must return the Raft"},
		{") *Raft {", ") Raft {", 10, "no method GetState"},
		{"GetState() (int, bool)", "GetState() (int64, bool)", 10, "no method GetState"},
		{"Start(", "Propose(", 10, "no method Start"},
		{"command interface{}", "command string", 10, "no method Start"},
		{"MakePersister()", "MakePersister(file string)", 4, "no function MakePersister"},
		{"MakePersister()", "NewPersister()", 4, "no function MakePersister"},
		{"SaveRaftState([]byte)", "SaveRaftState(string)", 4, "no method Save("},
		{"ReadSnapshot", "LoadSnapshot", 4, "no method ReadSnapshot"},
		{"Command interface{}", "Data []byte", 3, "no field Command"},
		{"chan ApplyMsg", "chan int", 13, "no field Command"},
		{"Index int", "Index string", 3, "no field CommandIndex int or Index int"},
		{"Index int", "CommandIndex int", 3, "no field CommandValid"},
	} {
		l, raft := load(map[string]string{"raft/raft.go": edited(t, []string{c.from, c.to})})
		got := refusalOf(func() { l.checkShape(raft) })
		hasPlace := c.line == 0 || strings.HasPrefix(got, fmt.Sprintf("raft/raft.go:%d:", c.line))
		if !hasPlace || !strings.Contains(got, c.wanted) {
			t.Errorf("%s: got %q, wanted %q in line %d", c.to, got, c.wanted, c.line)
		}
	}
}

func refusalOf(action func()) (line string) {
	defer func() {
		cause, _ := recover().(refusal)
		line = string(cause)
	}()
	action()
	return ""
}

func TestImportsAreFoundInEachLayout(t *testing.T) {
	for _, c := range []struct {
		importPath string
		files      map[string]string
	}{
		{"labrpc", nil},
		{"../labrpc", nil},
		{"example.com/me/labs/labrpc", nil},
		{"example.com/me/labs/src/labrpc", nil},
		{"src/labrpc", map[string]string{"go.mod": "module src"}},
		{"labrpc", map[string]string{"go.work": "use ./raft", "raft/go.mod": "module raft"}},
	} {
		root := workspace(t.TempDir())
		root.write("labrpc/labrpc.go", "package labrpc")
		root.write("raft/raft.go", fmt.Sprintf("package raft; import %q", c.importPath))
		for name, text := range c.files {
			root.write(name, text)
		}
		own := findModule(filepath.Join(string(root), "raft"))
		if name, isOwn := own.resolve(c.importPath, own.raftPackage); name != "labrpc" || !isOwn {
			t.Errorf("%s with %v: got %q, %t", c.importPath, c.files, name, isOwn)
		}
	}
}
