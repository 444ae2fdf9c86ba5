package main

import (
	"fmt"
	"go/ast"
	gobuild "go/build"
	"go/types"
	"go/version"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

const deadlockDetector = "github.com/sasha-s/go-deadlock"

var (
	constraintLine = regexp.MustCompile(`(?m)^//(go:build| \+build) .*`)
	embedLine      = regexp.MustCompile(`(?m)^\s*//go:embed (.*)`)
	// embedPattern matches one word of that line, which may be in quotes.
	embedPattern = regexp.MustCompile("\"[^\"]*\"|`[^`]*`|\\S+")
)

// loadForeign loads a package that is neither the solution's nor a stand-in of the labs.
// A package of another module is rewritten at once, into the workspace's folder "modules".
func (l *loader) loadForeign(spec *ast.ImportSpec) *types.Package {
	importPath := importedPath(spec)
	if isStandardPackage(importPath) {
		return l.loadCompiled(importPath)
	}
	if loaded, hasBegun := l.packagesByName[importPath]; hasBegun {
		if loaded == nil {
			l.refuseAt(spec.Pos(), "the package imports itself through others")
		}
		return loaded
	}
	l.packagesByName[importPath] = nil
	provider := l.findProvider(spec)
	files := l.readDependency(spec, provider)
	var trees []*ast.File
	imports := importTable{}
	for _, file := range files {
		trees = append(trees, file.tree)
		for _, inner := range file.tree.Imports {
			imports[importedPath(inner)] = l.loadForeign(inner)
		}
	}
	loaded := l.typeCheck(importPath, trees, types.Config{Importer: imports})
	l.packagesByName[importPath] = loaded
	l.work.require(provider)
	for _, file := range files {
		l.work.write("modules/"+file.name, rewrite(l, file))
	}
	return loaded
}

func (l *loader) findProvider(spec *ast.ImportSpec) requirement {
	if l.requirements == nil {
		l.requirements = findRequirements(l.module, l.work)
	}
	importPath := importedPath(spec)
	provider, exists := l.requirements.provider(importPath)
	if exists {
		return provider
	}
	host, _, _ := strings.Cut(importPath, "/")
	hasDomain := strings.Index(host, ".") > 0
	if !hasDomain || strings.HasPrefix(importPath, l.module.name+"/") {
		l.refuseAt(spec.Pos(), "there is no package "+spec.Path.Value)
	}
	const advice = `no go.mod requires the package %q: run "go get %[1]s" in %s`
	l.refuseAt(spec.Pos(), fmt.Sprintf(advice, importPath, l.module.root))
	return provider
}

func (l *loader) readDependency(spec *ast.ImportSpec, provider requirement) (files []*sourceFile) {
	importPath := importedPath(spec)
	if importPath == deadlockDetector {
		return append(files, l.parse(importPath+"/deadlock.go", kitFile("given/deadlock/deadlock.go")))
	}
	if !provider.has(".") {
		const advice = `the module %s %s is not on this computer: run "go mod download" in %s`
		line := fmt.Sprintf(advice, provider.name, provider.release.Version, l.module.root)
		l.refuseAt(spec.Pos(), line)
	}
	// These settings select a module's plain Go, instead of its assembly and system calls.
	portable := gobuild.Default
	// Loggers know this retired system as one that has no terminal.
	portable.GOOS = "nacl"
	portable.GOARCH = "portable"
	portable.CgoEnabled = false
	portable.BuildTags = []string{"noasm", "purego"}
	folder := filepath.Join(provider.root, strings.TrimPrefix(importPath, provider.name))
	found, err := portable.ImportDir(folder, 0)
	if err != nil {
		l.refuseAt(spec.Pos(), err.Error())
	}
	for _, name := range found.GoFiles {
		text, err := os.ReadFile(filepath.Join(folder, name))
		check(err)
		file := l.parse(path.Join(importPath, name), constraintLine.ReplaceAllString(string(text), ""))
		l.work.copyEmbedded(file.text, folder, "modules/"+importPath)
		files = append(files, file)
	}
	return files
}

// require adds a module to the workspace. It keeps its own version of the language.
func (w workspace) require(r requirement) {
	folder := "./modules/" + r.name
	language := strings.TrimPrefix(version.Lang(r.language()), "go")
	w.write(folder+"/go.mod", fmt.Sprintf("module %s\n\ngo %s\n", r.name, language))
	w.runGo("mod", "edit", "-require="+r.name+"@"+r.release.Version, "-replace="+r.name+"="+folder)
}

// copyEmbedded copies the files that a source names with go:embed.
func (w workspace) copyEmbedded(source, fromFolder, toFolder string) {
	files := os.DirFS(fromFolder)
	copyFile := func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path.Ext(name) == ".go" {
			return err
		}
		content, err := fs.ReadFile(files, name)
		w.write(path.Join(toFolder, name), string(content))
		return err
	}
	for _, line := range embedLine.FindAllStringSubmatch(source, -1) {
		for _, pattern := range embedPattern.FindAllString(line[1], -1) {
			// The compiler reports a bad pattern, with its line.
			matches, _ := fs.Glob(files, strings.TrimPrefix(strings.Trim(pattern, "\"`"), "all:"))
			for _, match := range matches {
				check(fs.WalkDir(files, match, copyFile))
			}
		}
	}
}
