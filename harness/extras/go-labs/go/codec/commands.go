package codec

import (
	"hash/fnv"
	"reflect"
)

// The numbers of commands lie above every term and index, and below every time in microseconds.
const (
	commandNumberMin   = 100_000_000_000_000
	commandNumberCount = 900_000_000_000_000
)

// commandMark begins a command's text in a field whose type is int.
const commandMark = "#"

// A CommandTable translates the kit's commands, which are strings, for a solution that needs ints.
// Messages and traces still have the strings. A nil table translates nothing.
type CommandTable struct {
	texts         []string
	textsByNumber map[int64]string
}

// Commands belongs to the server that runs now.
var Commands *CommandTable

// NewCommandTable takes the Texts of an earlier life, because the saved log has their numbers.
func NewCommandTable(texts []string) *CommandTable {
	table := &CommandTable{textsByNumber: map[int64]string{}}
	for _, text := range texts {
		table.Command(text)
	}
	return table
}

// Command returns the value that the solution gets. A text has the same number on every server.
func (t *CommandTable) Command(text string) any {
	if t == nil {
		return text
	}
	digest := fnv.New64a()
	digest.Write([]byte(text))
	number := commandNumberMin + int64(digest.Sum64()%commandNumberCount)
	if _, isKnown := t.textsByNumber[number]; !isKnown {
		t.textsByNumber[number] = text
		t.texts = append(t.texts, text)
	}
	return int(number)
}

// Text undoes Command. It fails for a value of the solution's own, such as a new leader's no-op.
func (t *CommandTable) Text(command reflect.Value) (text string, isFromKit bool) {
	if t == nil && command.IsValid() && command.Type() == typesByName["string"] {
		return command.String(), true
	}
	if t != nil && command.CanInt() {
		text, isFromKit = t.textsByNumber[command.Int()]
	}
	return text, isFromKit
}

// Texts lists the commands that the server has seen.
func (t *CommandTable) Texts() []string {
	if t == nil {
		return nil
	}
	return t.texts
}
