package main

import (
	"go/ast"
	gobuild "go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// A sourceFile belongs to the copy. Its name is its path from the module's root.
type sourceFile struct {
	name string
	text string
	tree *ast.File
}

// A loader parses and type-checks the Raft package, and the solution's packages that it imports.
type loader struct {
	module    module
	work      workspace
	positions *token.FileSet
	info      *types.Info
	files     []*sourceFile
	// labgobFolder is set if go-labs uses the checkout's labgob.
	labgobFolder string
	// packagesByName holds nil for a package that is being loaded.
	packagesByName map[string]*types.Package
	compiled       types.Importer
	archivesByPath map[string]string
	// isForTests is true if the checkout's own tests and tester are part of the copy.
	isForTests bool
	placeFinder
	// requirements is nil until a package imports another module.
	requirements *requirements
	// ranksByValue has the order in which a package initializes its variables.
	ranksByValue   map[ast.Expr]int
	packagesByTree map[*ast.File]*types.Package
}

func newLoader(own module, work workspace) *loader {
	l := &loader{
		module:    own,
		work:      work,
		positions: token.NewFileSet(),
		info: &types.Info{
			Types:     map[ast.Expr]types.TypeAndValue{},
			Defs:      map[*ast.Ident]types.Object{},
			Uses:      map[*ast.Ident]types.Object{},
			Implicits: map[ast.Node]types.Object{},
			Instances: map[*ast.Ident]types.Instance{},
		},
		packagesByName: map[string]*types.Package{},
		archivesByPath: map[string]string{},
		ranksByValue:   map[ast.Expr]int{},
		packagesByTree: map[*ast.File]*types.Package{},
	}
	l.compile("./std/...", "./given/...")
	l.compiled = importer.ForCompiler(l.positions, "gc", func(name string) (io.ReadCloser, error) {
		if l.archivesByPath[name] == "" {
			l.compile(name)
		}
		return os.Open(l.archivesByPath[name])
	})
	return l
}

func (l *loader) compile(patterns ...string) {
	list := []string{"list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}"}
	for _, line := range strings.Split(l.work.runGo(append(list, patterns...)...), "\n") {
		importPath, archive, _ := strings.Cut(line, " ")
		l.archivesByPath[importPath] = archive
	}
}

func (l *loader) loadCompiled(importPath string) *types.Package {
	loaded, err := l.compiled.Import(importPath)
	check(err)
	return loaded
}

func (l *loader) refuseAt(place token.Pos, text string) {
	refuse("%s: %s", l.positions.Position(place), text)
}

// importTable gives the type checker the packages that have been loaded for it.
type importTable map[string]*types.Package

func (t importTable) Import(importPath string) (*types.Package, error) {
	return t[importPath], nil
}

func (l *loader) load(name string) *types.Package {
	if loaded, hasBegun := l.packagesByName[name]; hasBegun {
		if loaded == nil {
			refuse("%s: the package imports itself through others", name)
		}
		return loaded
	}
	l.packagesByName[name] = nil
	var trees []*ast.File
	imports := importTable{}
	for _, file := range l.readPackage(name) {
		l.files = append(l.files, file)
		trees = append(trees, file.tree)
		for _, spec := range file.tree.Imports {
			imports[importedPath(spec)] = l.loadImport(spec, strings.TrimSuffix(name, "/"+externalTests))
		}
	}
	config := types.Config{Importer: imports, GoVersion: l.module.language()}
	loaded := l.typeCheck(path.Join("solution", name), trees, config)
	l.packagesByName[name] = loaded
	return loaded
}

func (l *loader) typeCheck(packagePath string, trees []*ast.File, config types.Config) *types.Package {
	checked, err := config.Check(packagePath, l.positions, trees, l.info)
	check(err)
	l.recordInitOrder(checked, trees)
	return checked
}

func importedPath(spec *ast.ImportSpec) string {
	importPath, _ := strconv.Unquote(spec.Path.Value)
	return importPath
}

func (l *loader) loadImport(spec *ast.ImportSpec, importer string) *types.Package {
	importPath := importedPath(spec)
	base := path.Base(importPath)
	name, isOwn := l.module.resolve(importPath, importer)
	switch {
	case isSupportedPackage(importPath):
		return l.loadCompiled(importPath)
	case l.isForTests && importPath == "testing":
		return l.loadCompiled("flotilla/std/testing")
	case l.isForTests && isOwn:
		return l.load(name)
	case base == "labgob":
		return l.loadLabgob()
	case base == "labrpc", base == "raftapi" && !isOwn:
		return l.loadCompiled("flotilla/given/" + base)
	case isOwn:
		return l.load(name)
	case base == testerFolder:
		return l.load(base)
	}
	return l.loadForeign(spec)
}

func (l *loader) readPackage(name string) (files []*sourceFile) {
	if l.isForTests {
		return l.readWithTests(name)
	}
	if path.Base(name) == testerFolder {
		return l.readTester(name)
	}
	folder := filepath.Join(l.module.root, name)
	entries, err := os.ReadDir(folder)
	check(err)
	for _, entry := range entries {
		if path.Ext(entry.Name()) != ".go" || strings.HasSuffix(entry.Name(), "_test.go") {
			continue
		}
		// The parser names a broken file better than MatchFile does.
		if isBuilt, err := gobuild.Default.MatchFile(folder, entry.Name()); isBuilt || err != nil {
			files = append(files, l.read(path.Join(name, entry.Name())))
		}
	}
	files = slices.DeleteFunc(files, belongsToTester)
	files = append(files, l.borrow(files, l.testerFiles(name), nameSet{"Make": true})...)
	if len(files) == 0 {
		refuse("%s: the package has no Go files", name)
	}
	if slices.ContainsFunc(files, needsPersister) && !slices.ContainsFunc(files, hasPersister) {
		files = append(files, l.givenPersister(name, files[0].tree.Name.Name))
	}
	return files
}

func (l *loader) givenPersister(folder, packageName string) *sourceFile {
	text := strings.Replace(kitFile("given/tester1/persister.go"), "tester", packageName, 1)
	return l.parse(path.Join(folder, "given_persister.go"), text)
}

func (l *loader) read(name string) *sourceFile {
	text, err := os.ReadFile(filepath.Join(l.module.root, name))
	check(err)
	folder := path.Dir(name)
	l.work.copyEmbedded(string(text), filepath.Join(l.module.root, folder), "solution/"+folder)
	return l.parse(name, string(text))
}

func (l *loader) parse(name, text string) *sourceFile {
	tree, err := parser.ParseFile(l.positions, name, text, 0)
	check(err)
	return &sourceFile{name: name, text: text, tree: tree}
}

// belongsToTester goes by content, because a student may have a config.go or a server.go too.
func belongsToTester(file *sourceFile) bool {
	for _, name := range []string{"make_config", "makeTest", "rfsrv", "Rfproxy"} {
		if file.tree.Scope.Lookup(name) != nil {
			return true
		}
	}
	return importsTesting(file)
}

func hasPersister(file *sourceFile) bool {
	return file.tree.Scope.Lookup("Persister") != nil
}

func needsPersister(file *sourceFile) bool {
	return slices.ContainsFunc(file.tree.Unresolved, func(name *ast.Ident) bool {
		return name.Name == "Persister"
	})
}
