package main

import (
	"go/version"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

const (
	// currentLabsVersion holds for files without a go.mod, such as a hand-in.
	currentLabsVersion = "go1.22"
	// oldestLanguage has the generics that the copy needs, and still the old loop variables.
	oldestLanguage = "go1.21"
)

var (
	moduleLine  = regexp.MustCompile(`(?m)^\W*module\s+"?([^\s"]+)`)
	versionLine = regexp.MustCompile(`(?m)^\s*go\s+(1\.\d+)`)
	// labrpcImport finds the prefix in "github.com/someone/labs/labrpc".
	labrpcImport = regexp.MustCompile(`"(\w[^"\s]*/)labrpc"`)
)

// A module is the solution's tree of packages. Packages are named by their paths from its root.
type module struct {
	root        string
	name        string
	version     string
	raftPackage string
	// gopathPrefix is the root's own import path, if the checkout lies deeper in a GOPATH.
	gopathPrefix string
}

func findModule(raftFolder string) module {
	for root := raftFolder; root != filepath.Dir(root); root = filepath.Dir(root) {
		text, err := os.ReadFile(filepath.Join(root, "go.mod"))
		if err != nil {
			continue
		}
		relative, err := filepath.Rel(root, raftFolder)
		check(err)
		m := module{root: root, version: oldestLanguage, raftPackage: filepath.ToSlash(relative)}
		if match := moduleLine.FindSubmatch(text); match != nil {
			m.name = string(match[1])
		}
		if match := versionLine.FindSubmatch(text); match != nil {
			m.version = "go" + string(match[1])
		}
		if siblings := sideBySide(raftFolder, m.version); m.name == siblings.raftPackage && siblings.has("go.work") {
			// Each package is a module of a workspace, and is imported by its folder's name.
			return siblings
		}
		return m
	}
	// The labs until 2020 have no go.mod.
	if old := sideBySide(raftFolder, oldestLanguage); old.has("labrpc") {
		old.gopathPrefix = findGopathPrefix(raftFolder)
		return old
	}
	return module{root: raftFolder, version: currentLabsVersion, raftPackage: "."}
}

// sideBySide makes a module of a package and the folders beside it.
func sideBySide(folder, version string) module {
	return module{root: filepath.Dir(folder), version: version, raftPackage: filepath.Base(folder)}
}

func findGopathPrefix(folder string) string {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if path.Ext(entry.Name()) != ".go" {
			continue
		}
		// The loader reports a file that cannot be read.
		text, _ := os.ReadFile(filepath.Join(folder, entry.Name()))
		if match := labrpcImport.FindSubmatch(text); match != nil {
			return string(match[1])
		}
	}
	return ""
}

func (m module) has(name string) bool {
	_, err := os.Stat(filepath.Join(m.root, name))
	return err == nil && filepath.IsLocal(name)
}

// language is the version of Go in which the copy is compiled.
func (m module) language() string {
	if version.Compare(m.version, oldestLanguage) < 0 {
		return oldestLanguage
	}
	if version.Compare(m.version, installedVersion()) > 0 {
		return installedVersion()
	}
	return m.version
}

// keepsStaleTicks reports whether the module gets the timers of Go 1.22. Go 1.27 has dropped them.
func (m module) keepsStaleTicks() bool {
	isOldModule := version.Compare(m.version, "go1.23") < 0
	return isOldModule && version.Compare(installedVersion(), "go1.27") < 0
}

// resolve finds the package that an import names, if it belongs to the solution.
func (m module) resolve(importPath, importer string) (name string, isOwn bool) {
	if strings.HasPrefix(importPath, ".") {
		name = path.Join(importer, importPath)
		return name, m.has(name)
	}
	// Without a go.mod, the whole checkout may lie in a GOPATH.
	if _, below, isBelow := strings.Cut(importPath, "/src/"); isBelow && m.name == "" {
		return below, m.has(below)
	}
	if below, isBelow := strings.CutPrefix(importPath, m.gopathPrefix); isBelow && m.name == "" {
		return below, m.has(below)
	}
	name, hasPrefix := strings.CutPrefix(importPath, m.name+"/")
	return name, (hasPrefix || m.name == "") && m.has(name)
}
