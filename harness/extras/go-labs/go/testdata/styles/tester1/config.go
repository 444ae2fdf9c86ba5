// Package tester has a student's logger beside code that the kit cannot build.
package tester

import (
	"fmt"

	"example.invalid/checker"
)

var history checker.History

type logger struct{ prefix string }

var Own logger

func init() { Own.prefix = "[own]" }
func init() { history.Clear() }

func (l logger) Print(value any) { fmt.Println(l.prefix, value) }
