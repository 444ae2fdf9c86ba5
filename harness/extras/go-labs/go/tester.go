package main

import (
	"go/ast"
	gobuild "go/build"
	"go/parser"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// testerFolder has the tester's package since 2025.
const testerFolder = "tester1"

// peek parses a folder's Go files, tests included. It leaves out the files that are broken.
func (l *loader) peek(folder string) (files []*sourceFile) {
	if !l.module.has(folder) {
		return nil
	}
	place := filepath.Join(l.module.root, folder)
	entries, _ := os.ReadDir(place)
	for _, entry := range entries {
		name := path.Join(folder, entry.Name())
		if isBuilt, _ := gobuild.Default.MatchFile(place, entry.Name()); !isBuilt {
			continue
		}
		text, err := os.ReadFile(filepath.Join(l.module.root, name))
		check(err)
		tree, err := parser.ParseFile(l.positions, name, text, 0)
		if err == nil && !strings.HasSuffix(tree.Name.Name, "_test") {
			files = append(files, &sourceFile{name: name, text: string(text), tree: tree})
		}
	}
	return files
}

func (l *loader) testerFiles(folder string) []*sourceFile {
	return slices.DeleteFunc(l.peek(folder), func(file *sourceFile) bool {
		return !isTestFile(file.name) && !belongsToTester(file)
	})
}

// readTester makes the tester's package from our annotations, the checkout's Persister, and
// anything else of the checkout's package that the solution uses.
func (l *loader) readTester(name string) []*sourceFile {
	annotations := l.parse(name+"/given_annotations.go", kitFile("given/tester1/annotations.go"))
	spare := l.peek(name)
	files := []*sourceFile{annotations}
	if !slices.ContainsFunc(spare, hasPersister) {
		files = append(files, l.givenPersister(name, "tester"))
	}
	wanted := nameSet{"MakePersister": true}
	l.findTesterUses(l.module.raftPackage, wanted, nameSet{})
	return append(files, l.borrow(files, spare, wanted)...)
}

func (l *loader) findTesterUses(folder string, wanted, isVisited nameSet) {
	if isVisited[folder] || path.Base(folder) == "labrpc" {
		return
	}
	isVisited[folder] = true
	for _, file := range l.readPackage(folder) {
		for _, spec := range file.tree.Imports {
			name, isOwn := l.module.resolve(importedPath(spec), folder)
			if path.Base(name) == testerFolder {
				noteMembers(file, importedName(spec), wanted)
			} else if isOwn && !isSupportedPackage(importedPath(spec)) {
				l.findTesterUses(name, wanted, isVisited)
			}
		}
	}
}

func noteMembers(file *sourceFile, prefix string, members nameSet) {
	if prefix == "." {
		for _, name := range file.tree.Unresolved {
			members[name.Name] = true
		}
	}
	visitSelectors(file.tree, func(selector *ast.SelectorExpr) {
		if types.ExprString(selector.X) == prefix {
			members[selector.Sel.Name] = true
		}
	})
}

// loadLabgob prefers the checkout's package, which is beside the Raft package.
func (l *loader) loadLabgob() *types.Package {
	name := path.Join(l.module.raftPackage, "../labgob")
	if len(l.peek(name)) == 0 {
		return l.loadCompiled("flotilla/given/labgob")
	}
	l.labgobFolder = name
	return l.load(name)
}

// loadWireFormat returns the path of the package that encodes RPCs. The labs with the old ApplyMsg
// have no labgob, so its warnings and panics must not reach their solutions.
func (l *loader) loadWireFormat(found shape) string {
	if found.hasOldMessages && !l.module.has(path.Join(l.module.raftPackage, "../labgob")) {
		return "flotilla/std/encoding/gob"
	}
	return l.loadLabgob().Path()
}

// testerSelects reports whether the checkout's tester uses a field or method of this name.
func (l *loader) testerSelects(name string) (isSelected bool) {
	for _, file := range l.testerFiles(l.module.raftPackage) {
		visitSelectors(file.tree, func(selector *ast.SelectorExpr) {
			isSelected = isSelected || selector.Sel.Name == name
		})
	}
	return isSelected
}

// needsInts reports whether the solution may rely on a tester whose commands are all ints, as
// those of COS 418 and of MIT until 2018 are. Others get strings, which are easier to read in prints.
func (l *loader) needsInts(found shape) bool {
	return (found.hasOldMessages || l.testerKeepsInts()) && l.assertsInt()
}

// testerKeepsInts looks for the field in which those testers keep the applied commands.
func (l *loader) testerKeepsInts() (isFound bool) {
	for _, file := range l.testerFiles(l.module.raftPackage) {
		ast.Inspect(file.tree, func(node ast.Node) bool {
			if field, isField := node.(*ast.Field); isField && len(field.Names) == 1 {
				isLogs := field.Names[0].Name == "logs"
				isFound = isFound || isLogs && types.ExprString(field.Type) == "[]map[int]int"
			}
			return true
		})
	}
	return isFound
}

// assertsInt looks for x.(int), and for "case int" in a type switch.
func (l *loader) assertsInt() (isFound bool) {
	isInt := func(expression ast.Expr) bool {
		known := l.info.Types[expression]
		return known.IsType() && types.Identical(known.Type, intType)
	}
	for _, file := range l.files {
		ast.Inspect(file.tree, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.TypeAssertExpr:
				isFound = isFound || isInt(n.Type)
			case *ast.CaseClause:
				isFound = isFound || slices.ContainsFunc(n.List, isInt)
			}
			return true
		})
	}
	return isFound
}

// testerWays become the fields of server.Lab that have the same names.
type testerWays struct {
	ReadsDuringMake     bool
	ChecksSnapshots     bool
	OnOtherArgumentType string
}

// findTesterWays reads the checkout's tester. Without one, only a solution from 2025 or later shows
// its year, and any other gets the kindest ways.
func (l *loader) findTesterWays(disk *types.Package) testerWays {
	isRecent := path.Base(disk.Path()) == testerFolder
	ways := testerWays{
		ReadsDuringMake:     !isRecent,
		ChecksSnapshots:     isRecent,
		OnOtherArgumentType: "Warn",
	}
	for _, file := range l.testerFiles(l.module.raftPackage) {
		for _, declaration := range file.tree.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if !isFunction {
				continue
			}
			switch function.Name.Name {
			case "ingestSnap":
				ways.ChecksSnapshots = true
			case "start1", "newRfsrv":
				ways.ReadsDuringMake = startsGoroutineBeforeMake(function)
			}
		}
	}
	for _, file := range l.peek(path.Join(l.module.raftPackage, "../labrpc")) {
		if file.tree.Scope.Lookup("ClientEnd") == nil {
			continue
		}
		ways.OnOtherArgumentType = "Convert"
		visitSelectors(file.tree, func(selector *ast.SelectorExpr) {
			if selector.Sel.Name == "argsType" {
				ways.OnOtherArgumentType = "Refuse"
			}
		})
	}
	return ways
}

func startsGoroutineBeforeMake(function *ast.FuncDecl) (result bool) {
	hasStarted := false
	ast.Inspect(function, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.GoStmt:
			hasStarted = true
		case *ast.Ident:
			if n.Name == "Make" {
				result = hasStarted
			}
		}
		return true
	})
	return result
}
