package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

// documentedRewrite matches an example in a comment. Its result may go on in indented lines.
var documentedRewrite = regexp.MustCompile(`//\tbefore: (.*)\n//\tafter: (.*(?:\n//\t .*)*)`)

var reachCall = regexp.MustCompile(`sim\.Reach\(\d+, ".*?"\);`)

// exampleFile declares the names that the examples use. An example fills the second line.
const exampleFile = `package raft; import ("sync"; "time"); func example() {
	%s
}
var ch chan int
var ck *int
var clerks map[*int]int
var done bool
var m map[int]int
var mu sync.Mutex
var n, x int
var _ time.Time
func f(int) {}
func send[T any](chan T, T) {}
func DPrintf(string, ...any) {}
func Sprintf(string, ...any) string { return "" }
`

func TestTheExamplesInCommentsAreTrue(t *testing.T) {
	load := raftLoader(t)
	for _, example := range readExamples(t, "statements.go", "repeatable.go", "places.go", "loop_starts.go") {
		before := example[1]
		after := strings.ReplaceAll(example[2], "//", "")
		l, _ := load(map[string]string{"raft/example.go": fmt.Sprintf(exampleFile, before)})
		// Prints and addresses are rewritten only for go-test.
		forTests := *l
		forTests.isForTests = true
		lines := strings.Split(rewrite(&forTests, l.files[0]), "\n")
		got := strings.ReplaceAll(lines[1], "_sim.", "sim.")
		// Each example shows one rewrite, and only those of places.go show the places.
		if !strings.Contains(after, "sim.Reach") && !strings.Contains(before, "DPrintf") {
			got = reachCall.ReplaceAllString(got, "")
		}
		if withoutSpaces(got) != withoutSpaces(after) {
			t.Errorf("%s\nbecomes %s\nbut the comment says %s", before, got, after)
		}
	}
}

func readExamples(t *testing.T, names ...string) (examples [][]string) {
	for _, name := range names {
		source, err := os.ReadFile(name)
		check(err)
		found := documentedRewrite.FindAllStringSubmatch(string(source), -1)
		if len(found) == 0 || len(found) != strings.Count(string(source), "before:") {
			t.Fatalf("%s has no examples, or one that cannot be read", name)
		}
		examples = append(examples, found...)
	}
	return examples
}

func withoutSpaces(code string) string {
	return strings.Join(strings.Fields(code), "")
}
