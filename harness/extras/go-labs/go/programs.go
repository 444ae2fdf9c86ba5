package main

// This file builds in the programs that a tester starts, as that of 2026 does with its servers.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// programsFolder has one file for each program. The copy gives each its own package.
const programsFolder = "main"

var programName = regexp.MustCompile(`^[\w-]+$`)

const programRegistration = `package program

import _sim "flotilla/sim"

func init() { _sim.ProgramsByName[%q] = &_sim.Program{Packages: %#v, Main: main} }
`

const systemSetup = `package main

import "flotilla/std/os"

%s

func init() { os.EnterPackage(%q, %q) }
`

// buildPrograms must be called after the tests have been loaded.
func (l *loader) buildPrograms() {
	var imports []string
	for _, name := range l.startedPrograms() {
		file := l.read(path.Join(programsFolder, name+".go"))
		if file.tree.Scope.Lookup("main") != nil {
			imports = append(imports, fmt.Sprintf("import _ %q", l.buildProgram(name, file)))
		}
	}
	importLines := strings.Join(imports, "\n")
	setup := fmt.Sprintf(systemSetup, importLines, l.module.root, l.module.raftPackage)
	l.work.write("system.go", setup)
}

// startedPrograms goes by the strings in the code, because the folder also has programs of other
// labs, which may not compile.
func (l *loader) startedPrograms() (names []string) {
	startsPrograms := false
	for _, file := range l.files {
		ast.Inspect(file.tree, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.ImportSpec:
				startsPrograms = startsPrograms || importedPath(n) == "os/exec"
				return false
			case *ast.BasicLit:
				text, _ := strconv.Unquote(n.Value)
				if n.Kind == token.STRING && programName.MatchString(path.Base(text)) {
					addOnce(&names, path.Base(text))
				}
			}
			return true
		})
	}
	if !startsPrograms {
		return nil
	}
	return slices.DeleteFunc(names, func(name string) bool {
		return !l.module.has(path.Join(programsFolder, name+".go"))
	})
}

// buildProgram renames the package, because Go cannot import one that is called main.
func (l *loader) buildProgram(name string, original *sourceFile) (packagePath string) {
	start := l.positions.Position(original.tree.Name.Pos()).Offset
	end := l.positions.Position(original.tree.Name.End()).Offset
	file := l.parse(original.name, original.text[:start]+"program"+original.text[end:])
	imports := importTable{}
	for _, spec := range file.tree.Imports {
		imports[importedPath(spec)] = l.loadImport(spec, programsFolder)
	}
	packagePath = path.Join("solution", programsFolder, name)
	config := types.Config{Importer: imports, GoVersion: l.module.language()}
	loaded := l.typeCheck(packagePath, []*ast.File{file.tree}, config)
	l.work.write(packagePath+"/main.go", withOriginalName("solution/"+file.name, rewrite(l, file)))
	registration := fmt.Sprintf(programRegistration, name, appendInImportOrder(nil, loaded))
	l.work.write(packagePath+"/registration.go", registration)
	return packagePath
}

func appendInImportOrder(paths []string, loaded *types.Package) []string {
	if isStandardPackage(loaded.Path()) || slices.Contains(paths, loaded.Path()) {
		return paths
	}
	for _, imported := range loaded.Imports() {
		paths = appendInImportOrder(paths, imported)
	}
	return append(paths, loaded.Path())
}
