package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	capitalLetter = regexp.MustCompile(`[A-Z]`)
	digits        = regexp.MustCompile(`\d+`)
	// vendoredLine finds a module's path, version and language in vendor/modules.txt:
	//
	//	# example.com/logger v1.2.0
	//	## explicit; go 1.21
	vendoredLine = regexp.MustCompile(`(?m)^# (\S+) (v\S+)(?:.*\n## .*\bgo (1\.\d+))?`)
)

// A release is one version of a module. A folder that replaces a module has no version.
type release struct {
	Path    string
	Version string
}

// A moduleFile is a go.mod, as `go mod edit -json` prints it.
type moduleFile struct {
	Go      string
	Require []release
	Replace []struct{ Old, New release }
}

// A requirement is a module of somebody else. Its folder may be missing.
type requirement struct {
	module
	release release
}

// requirements finds the modules that a solution may import. It does not ask `go list`,
// because that also needs the modules that nothing imports, and a complete go.sum.
type requirements struct {
	own     module
	ownFile moduleFile
	work    workspace
	cache   string
	byPath  map[string]requirement
}

func findRequirements(own module, work workspace) *requirements {
	r := &requirements{own: own, work: work, byPath: map[string]requirement{}}
	if list, err := os.ReadFile(filepath.Join(own.root, "vendor", "modules.txt")); err == nil {
		for _, match := range vendoredLine.FindAllStringSubmatch(string(list), -1) {
			wanted := release{Path: match[1], Version: match[2]}
			r.record(wanted, filepath.Join(own.root, "vendor", wanted.Path), match[3])
		}
	}
	r.cache = strings.TrimSpace(work.runGo("env", "GOMODCACHE"))
	r.ownFile = r.readModuleFile(own.root)
	r.addAll(r.ownFile.Require)
	return r
}

func (r *requirements) readModuleFile(folder string) (parsed moduleFile) {
	file := filepath.Join(folder, "go.mod")
	if _, err := os.Stat(file); err == nil {
		check(json.Unmarshal([]byte(r.work.runGo("mod", "edit", "-json", file)), &parsed))
	}
	return parsed
}

// addAll keeps the highest version that any module asks for, as Go does.
func (r *requirements) addAll(releases []release) {
	for _, wanted := range releases {
		known, isKnown := r.byPath[wanted.Path]
		if isKnown && sortableVersion(known.release) >= sortableVersion(wanted) {
			continue
		}
		folder := r.locate(wanted)
		file := r.readModuleFile(folder)
		r.record(wanted, folder, file.Go)
		r.addAll(file.Require)
	}
}

func (r *requirements) record(wanted release, folder, language string) {
	found := module{root: folder, name: wanted.Path, version: "go" + language}
	r.byPath[wanted.Path] = requirement{module: found, release: wanted}
}

// sortableVersion pads the numbers. The last character puts v1.2.0 after v1.2.0-rc1.
func sortableVersion(r release) string {
	pad := func(number string) string { return fmt.Sprintf("%020s", number) }
	return digits.ReplaceAllStringFunc(r.Version, pad) + "~"
}

func (r *requirements) locate(wanted release) string {
	source := wanted
	for _, rule := range r.ownFile.Replace {
		if rule.Old == wanted || rule.Old == (release{Path: wanted.Path}) {
			source = rule.New
		}
	}
	if filepath.IsAbs(source.Path) {
		return source.Path
	}
	if source.Version == "" {
		return filepath.Join(r.own.root, source.Path)
	}
	// Go's cache writes Azure as !azure.
	escaped := capitalLetter.ReplaceAllString(source.Path+"@"+source.Version, "!$0")
	return filepath.Join(r.cache, strings.ToLower(escaped))
}

// provider returns the module with the longest path that an import begins with.
func (r *requirements) provider(importPath string) (found requirement, exists bool) {
	for modulePath, candidate := range r.byPath {
		if strings.HasPrefix(importPath+"/", modulePath+"/") && len(modulePath) > len(found.name) {
			found = candidate
		}
	}
	return found, found.name != ""
}
