package codec

import (
	"reflect"
	"testing"
)

func TestIntCommandsTravelAsTheirTexts(t *testing.T) {
	type request struct {
		Term, Typed        int
		Command, NoOp, Own any
	}
	defer func() { Commands = nil }()
	Commands = NewCommandTable(nil)
	sent := request{3, Commands.Command("101").(int), Commands.Command("c7"), 0, "own"}
	text := Encode(reflect.ValueOf(sent))
	const wanted = `{"Term":3,"Typed":"#101","Command":"c7","NoOp":["int",0],"Own":["string","own"]}`
	if string(text) != wanted {
		t.Errorf("got %s", text)
	}

	Commands = NewCommandTable(nil)
	var received request
	if err := DecodeText(text, reflect.ValueOf(&received)); err != nil || received != sent {
		t.Errorf("got %v, %v", received, err)
	}

	afterRestart := NewCommandTable(Commands.Texts())
	if command, _ := afterRestart.Text(reflect.ValueOf(received.Command)); command != "c7" {
		t.Errorf("got %q after a restart", command)
	}
}
