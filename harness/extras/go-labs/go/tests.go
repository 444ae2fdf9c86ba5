package main

import (
	"fmt"
	"go/ast"
	gobuild "go/build"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

// externalTests is the folder that the copy gives to a package such as raft_test.
const externalTests = "external_test"

const testProgram = `package main

import (
	"flotilla/std/testing"
	%s
)

func main() {
	var m testing.M
	%s
	testing.RunProgram(&m)
}
`

// testName matches Test, TestAgree and Test3A, but not Tester.
var testName = regexp.MustCompile(`^Test($|\P{Ll})`)

// testStandIns take the place of the stand-ins that are made for lab 12's trace.
var testStandIns = map[string]string{
	"encoding/gob": "std/testing/gob",
}

// buildTests compiles a package with its own tests and tester. See std/testing for the program.
func buildTests(l *loader, program string) {
	l.isForTests = true
	tested := l.module.raftPackage
	var imports, statements []string
	for n, name := range []string{tested, path.Join(tested, externalTests)} {
		if len(l.readWithTests(name)) == 0 {
			continue
		}
		loaded := l.load(name)
		if loaded.Name() == "main" {
			refuse("%s: the tests of a main package are not supported", name)
		}
		alias := fmt.Sprint("tests", n)
		found := l.registerTests(name, alias)
		if len(found) == 0 {
			alias = "_"
		}
		imports = append(imports, fmt.Sprintf("%s %q", alias, loaded.Path()))
		statements = append(statements, found...)
	}
	if len(statements) == 0 {
		refuse("%s: the package has no tests", tested)
	}
	l.buildPrograms()
	for _, file := range l.files {
		l.work.writeTestable("solution/"+file.name, rewrite(l, file))
	}
	moduleName := fmt.Sprintf("package gob\n\nfunc init() { moduleName = %q }\n", l.originalRoot())
	l.work.write("std/testing/gob/module.go", moduleName)
	l.work.write("main.go", fmt.Sprintf(testProgram,
		strings.Join(imports, "\n"), strings.Join(statements, "\n")))
	l.work.runGo("build", "-ldflags=-s -w", "-o", program, ".")
}

// originalRoot is the import path of the checkout's root. In a GOPATH, only its imports show it.
func (l *loader) originalRoot() string {
	if l.module.name != "" {
		return l.module.name
	}
	for _, file := range l.files {
		for _, spec := range file.tree.Imports {
			root, isFound := strings.CutSuffix(importedPath(spec), "/labrpc")
			if isFound && !strings.HasPrefix(root, ".") {
				return root
			}
		}
	}
	return ""
}

// writeTestable renames a test file, so that go build takes it. Stacks still show the old name.
func (w workspace) writeTestable(name, text string) {
	if isTestFile(name) {
		original := strings.Replace(name, "/"+externalTests+"/", "/", 1)
		text = withOriginalName(original, text)
		name = strings.TrimSuffix(name, ".go") + "_.go"
	}
	w.write(name, text)
}

// withOriginalName sets the file's name in stacks. Go allows a byte order mark only at the start.
func withOriginalName(name, text string) string {
	const byteOrderMark = "\uFEFF"
	return "//line " + name + ":1\n" + strings.TrimPrefix(text, byteOrderMark)
}

func isTestFile(name string) bool {
	return strings.HasSuffix(name, "_test.go")
}

// readWithTests reads a whole package. Only the tested package has its test files.
func (l *loader) readWithTests(name string) (files []*sourceFile) {
	source := name
	wantsExternal := name == path.Join(l.module.raftPackage, externalTests)
	if wantsExternal {
		source = l.module.raftPackage
	}
	folder := filepath.Join(l.module.root, source)
	entries, err := os.ReadDir(folder)
	check(err)
	for _, entry := range entries {
		base := entry.Name()
		if path.Ext(base) != ".go" {
			continue
		}
		if isTestFile(base) && source != l.module.raftPackage {
			continue
		}
		if isBuilt, err := gobuild.Default.MatchFile(folder, base); !isBuilt && err == nil {
			continue
		}
		file := l.read(path.Join(source, base))
		isExternal := isTestFile(base) && strings.HasSuffix(file.tree.Name.Name, "_test")
		if isExternal == wantsExternal {
			file.name = path.Join(name, base)
			files = append(files, file)
		}
	}
	return files
}

// registerTests returns a statement of the main function for each test of a package.
func (l *loader) registerTests(packageName, alias string) (statements []string) {
	for _, file := range l.files {
		if path.Dir(file.name) != packageName || !isTestFile(file.name) {
			continue
		}
		for _, declaration := range file.tree.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if isFunction && function.Recv == nil && testName.MatchString(function.Name.Name) {
				statements = append(statements, l.registerTest(function.Name, alias))
			}
		}
	}
	return statements
}

func (l *loader) registerTest(name *ast.Ident, alias string) string {
	signature := l.info.Defs[name].Type().(*types.Signature)
	parameter := ""
	if signature.Params().Len() == 1 && signature.Results().Len() == 0 {
		parameter = path.Base(signature.Params().At(0).Type().String())
	}
	if name.Name == "TestMain" && parameter == "testing.M" {
		return "m.Main = " + alias + ".TestMain"
	}
	if parameter != "testing.T" {
		l.refuseAt(name.Pos(), "a test must be declared as func "+name.Name+"(t *testing.T)")
	}
	return fmt.Sprintf("m.Add(%q, %s.%s)", name.Name, alias, name.Name)
}

// standInFolder returns the kit's package that replaces members of a standard one.
func (l *loader) standInFolder(importPath string) string {
	if folder, exists := testStandIns[importPath]; exists && l.isForTests {
		return folder
	}
	return "std/" + importPath
}
