package raft

import "testing"
import "time"

const testTimeout = time.Second

func TestNothing(t *testing.T) { missingTester(t) }
