package main

import (
	"go/types"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const emptyRaft = `package raft
	type ApplyMsg struct{}
	type Raft struct{ disk *Persister; out chan ApplyMsg }
	func Make(_, _ int, disk *Persister, out chan ApplyMsg) *Raft { disk.ReadRaftState(); return nil }
	func (*Raft) Vote(_, _ *int) { return }
`

// raftLoader type-checks small checkouts. They share one loader, because making one runs Go.
func raftLoader(t *testing.T) func(textsByName map[string]string) (*loader, *types.Package) {
	l := newLoader(module{}, workspace("."))
	l.work = workspace(t.TempDir())
	return func(textsByName map[string]string) (*loader, *types.Package) {
		root := t.TempDir()
		workspace(root).write("go.mod", "module labs\ngo 1.22")
		workspace(root).write("raft/raft.go", emptyRaft)
		for name, text := range textsByName {
			workspace(root).write(name, text)
		}
		l.module = findModule(filepath.Join(root, "raft"))
		l.files = nil
		clear(l.packagesByName)
		return l, l.load("raft")
	}
}

func TestAPartIsSkippedOnlyIfItCannotWork(t *testing.T) {
	load := raftLoader(t)
	const applies = "func (r *Raft) apply() { r.out <- ApplyMsg{} };"
	for _, c := range []struct{ unwritten, code string }{
		{"bcd", "func f(votes chan bool) { votes <- true }"},
		{"cd", applies},
		{"cd", "func f[T any](out chan<- T, value T) { out <- value }"},
		{"cd", "func f[C ~chan ApplyMsg](out C) { out <- ApplyMsg{} }"},
		{"cd", "type M = ApplyMsg; type C chan M; func f(out C) { out <- struct{}{} }"},
		{"d", applies + "func f(disk interface{ Save(_, _ []byte) }) { disk.Save(nil, nil) }"},
		{"d", applies + "func (p *Persister) keep() { p.Save(nil, nil) }; var f = (*Persister).keep"},
		{"d", applies + "var f = (*Persister).Save; func (*Raft) Snapshot(int, []byte) {}"},
		{"d", applies + "var f = (*Persister).Save; func (*Raft) Snapshot([]byte, int) { return }"},
		{"", applies + "var f = (*Persister).Save; func (*Raft) Snapshot(int, []byte) { return }"},
	} {
		got := unwrittenParts(load(map[string]string{"raft/more.go": "package raft;" + c.code}))
		if got != c.unwritten {
			t.Errorf("%s: got %q, wanted %q", c.code, got, c.unwritten)
		}
	}
}

func TestTheTestersWaysAreRead(t *testing.T) {
	load := raftLoader(t)
	for _, c := range []struct {
		config, labrpc string
		wanted         testerWays
	}{
		{"func start1() { go read(); Make() }", "", testerWays{true, false, "Warn"}},
		{"func start1() { Make(); go read() }", "type ClientEnd int", testerWays{false, false, "Convert"}},
		{"func ingestSnap() {}", "type ClientEnd int; var _ = r.argsType", testerWays{true, true, "Refuse"}},
	} {
		l, raft := load(map[string]string{
			"raft/config.go":   "package raft; func make_config() {};" + c.config,
			"labrpc/labrpc.go": "package labrpc;" + c.labrpc,
		})
		if got := l.findTesterWays(raft); got != c.wanted {
			t.Errorf("%s: got %+v", c.config, got)
		}
	}
}

func TestUnusualStylesBuildAndRun(t *testing.T) {
	folder, err := filepath.Abs("testdata/styles/raft1")
	check(err)
	program := filepath.Join(t.TempDir(), "raft.exe")
	build(folder, program, buildServer)
	command := exec.Command(program)
	command.Stdin = strings.NewReader(`{"type": "boot", "self": "S1", "servers": ["S1"]}`)
	output, _ := command.CombinedOutput()
	for _, wanted := range []string{
		"[own] 1s\n", "tag summary details\n", "sum 15\n", "polled 2020\n",
		"own labgob saw int, in Make (raft1/raft.go:",
	} {
		if !strings.Contains(string(output), wanted) {
			t.Errorf("%q is missing in %s", wanted, output)
		}
	}
}
