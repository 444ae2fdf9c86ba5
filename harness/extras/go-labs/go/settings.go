package main

// This file fills in std/settings from the solution's go.mod.

import (
	"fmt"
	"go/version"
	"os"
	"path/filepath"
	"regexp"
)

const settingsFile = `package settings

func init() {
	KeepsStaleTicks = %t
	ObeysSeed = %t
	MayBeUnseeded = %t
}
`

func (w workspace) writeSettings(m module) {
	text := fmt.Sprintf(settingsFile, m.keepsStaleTicks(), m.obeysSeed(), m.mayBeUnseeded())
	w.write("std/settings/module.go", text)
}

func (m module) obeysSeed() bool {
	if version.Compare(installedVersion(), "go1.24") < 0 {
		return true
	}
	if value := m.debugSetting("randseednop"); value != "" {
		return value == "0"
	}
	return version.Compare(m.version, "go1.24") < 0
}

func (m module) mayBeUnseeded() bool {
	if value := m.debugSetting("randautoseed"); value != "" {
		return value == "0"
	}
	isOlderThanModules := m.name == "" && m.version == oldestLanguage
	return isOlderThanModules || version.Compare(m.version, "go1.20") < 0
}

// debugSetting returns the value that a godebug directive of go.mod gives to a key, if any.
func (m module) debugSetting(key string) string {
	// A checkout without a go.mod has no directives.
	text, _ := os.ReadFile(filepath.Join(m.root, "go.mod"))
	directive := regexp.MustCompile(`(?m)^\s*(?:godebug\s+)?` + key + `=(\w+)`)
	if match := directive.FindSubmatch(text); match != nil {
		return string(match[1])
	}
	return ""
}
