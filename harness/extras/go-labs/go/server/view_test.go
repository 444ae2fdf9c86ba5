package server

import (
	"reflect"
	"testing"
)

func TestVoteInPointerIsShownAsNoneOnceItIsNil(t *testing.T) {
	raft := &struct{ votedFor *int }{votedFor: new(int)}
	s := &server{endpoints: []*Endpoint{{name: "S1"}}}
	if shown := string(s.showVote(reflect.ValueOf(raft))); shown != `"S1"` {
		t.Errorf("the vote is shown as %q", shown)
	}
	raft.votedFor = nil
	if shown := string(s.showVote(reflect.ValueOf(raft))); shown != "null" {
		t.Errorf("no vote is shown as %q", shown)
	}
}

func TestVoteOfUnknownFormIsNotShown(t *testing.T) {
	raft := &struct{ votedFor string }{"S1"}
	if shown := (&server{}).showVote(reflect.ValueOf(raft)); shown != nil {
		t.Errorf("the vote is shown as %q", shown)
	}
}
