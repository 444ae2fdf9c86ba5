package main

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

var lockingMethod = regexp.MustCompile(`^\(\*?sync\..*(Lock|Wait)$`)

var channelMeasures = map[string]string{"len": "InterleavedLen", "cap": "Cap"}

// An edit replaces the text between two positions.
type edit struct {
	from, to token.Pos
	text     string
}

// A rewriter edits one file in place, so that every line keeps its number.
// The package sim explains each form that it writes.
type rewriter struct {
	*loader
	file  *sourceFile
	edits []edit
	// marksPlaces is true for the student's code in go-test.
	marksPlaces bool
	// function is the name of the declaration that is being visited.
	function string
	// closers holds, for each open node, the edits that follow those of its children.
	closers      [][]edit
	isSelectCase map[ast.Node]bool
	followsDot   map[*ast.Ident]bool
	// cutNodes have been rewritten already, for use in another place.
	cutNodes []ast.Node
	wrappers map[ast.Node]wrapper
	// imports are added to the file's first line, and declarations to its end.
	imports      []string
	declarations []string
}

func rewrite(l *loader, file *sourceFile) string {
	r := &rewriter{loader: l, file: file, isSelectCase: map[ast.Node]bool{}}
	r.wrappers = map[ast.Node]wrapper{}
	r.followsDot = map[*ast.Ident]bool{}
	r.marksPlaces = l.isForTests && !l.isGivenWithLabs(file)
	r.walk(file.tree)
	if l.isForTests && !r.marksPlaces {
		r.declareTesterFile()
	}
	// The package sim redirects standard output, so it must be initialized first.
	addOnce(&r.imports, `; import _ "flotilla/sim"`)
	if l.isForTests {
		addOnce(&r.imports, `; import _ "flotilla/std/testing"`)
	}
	r.insert(file.tree.Name.End(), strings.Join(r.imports, ""))
	text := r.editedText(file.tree.FileStart, file.tree.FileEnd)
	return withInitializers(l, file, text+"\n"+strings.Join(r.declarations, "\n")+"\n")
}

func (r *rewriter) walk(root ast.Node) {
	ast.Inspect(root, func(node ast.Node) bool {
		if slices.Contains(r.cutNodes, node) {
			return false
		}
		if node == nil {
			r.edits = append(r.edits, r.closers[len(r.closers)-1]...)
			r.closers = r.closers[:len(r.closers)-1]
		} else {
			r.closers = append(r.closers, nil)
			r.keepRepeatable(node)
			if r.marksPlaces {
				r.markPlaces(node)
			}
			r.visit(node)
			r.closeWrapper(node)
		}
		return true
	})
}

// cutOut returns the rewritten text of a node. The caller must replace the original.
func (r *rewriter) cutOut(node ast.Node) string {
	otherEdits := r.edits
	r.edits = nil
	r.walk(node)
	text := r.editedText(node.Pos(), node.End())
	r.edits = otherEdits
	r.cutNodes = append(r.cutNodes, node)
	return text
}

func (r *rewriter) editedText(from, to token.Pos) string {
	slices.SortStableFunc(r.edits, func(a, b edit) int {
		if a.from == b.from {
			return int(a.to - b.to)
		}
		return int(a.from - b.from)
	})
	var result strings.Builder
	done := from
	for _, e := range r.edits {
		if e.from < done {
			r.refuseAt(e.from, "this expression is not supported in this place")
		}
		result.WriteString(r.source(done, e.from))
		result.WriteString(e.text)
		result.WriteString(strings.Repeat("\n", strings.Count(r.source(e.from, e.to), "\n")))
		done = e.to
	}
	return result.String() + r.source(done, to)
}

func (r *rewriter) source(from, to token.Pos) string {
	start := r.file.tree.FileStart
	return r.file.text[from-start : to-start]
}

func (r *rewriter) replace(from, to token.Pos, text string) {
	r.edits = append(r.edits, edit{from, to, text})
}

func (r *rewriter) insert(at token.Pos, text string) {
	r.replace(at, at, text)
}

func (r *rewriter) closeWith(at token.Pos, text string) {
	last := len(r.closers) - 1
	r.closers[last] = append(r.closers[last], edit{at, at, text})
}

func (r *rewriter) wrap(node ast.Node, before, after string) {
	r.insert(node.Pos(), before)
	r.closeWith(node.End(), after)
}

// qualifier imports one of the kit's packages, and returns the prefix for its members.
func (r *rewriter) qualifier(kitPackage string) string {
	name := "_" + strings.ReplaceAll(kitPackage, "/", "_")
	addOnce(&r.imports, fmt.Sprintf("; import %s %q", name, "flotilla/"+kitPackage))
	return name + "."
}

func (r *rewriter) sim(text string) string {
	return r.qualifier("sim") + text
}

func addOnce(list *[]string, text string) {
	if !slices.Contains(*list, text) {
		*list = append(*list, text)
	}
}

func (r *rewriter) visit(node ast.Node) {
	if path.Dir(r.file.name) == r.labgobFolder {
		r.rewriteLabgob(node)
	}
	switch n := node.(type) {
	case *ast.ImportSpec:
		r.rewriteImport(n)
	case *ast.SelectorExpr:
		r.followsDot[n.Sel] = true
		r.rewriteMember(n)
	case *ast.Ident:
		r.rewriteDotImported(n)
	case *ast.ValueSpec:
		r.isolateVariables(n)
	case *ast.FuncDecl:
		r.function = n.Name.Name
		r.explainFailNow(n)
		r.declareDeadlines(n)
		r.reportSaves(n)
	case *ast.CallExpr:
		r.rewriteCall(n)
	case *ast.GoStmt:
		r.rewriteGo(n)
	case *ast.SelectStmt:
		r.rewriteSelect(n)
	case *ast.SendStmt:
		r.rewriteSend(n)
	case *ast.UnaryExpr:
		r.rewriteReceive(n)
	case *ast.RangeStmt:
		r.rewriteRange(n)
	case *ast.ForStmt:
		r.countTurns(n)
		r.paceClient(n)
	case *ast.BranchStmt:
		r.countJumps(n)
	}
}

// rewriteImport names the package that the loader has chosen.
//
//	before: import "6.5840/raftapi"
//	after:  import "solution/raftapi"
func (r *rewriter) rewriteImport(spec *ast.ImportSpec) {
	name := r.info.PkgNameOf(spec)
	importPath := name.Imported().Path()
	r.replace(spec.Path.Pos(), spec.Path.End(), strconv.Quote(importPath))
}

// rewriteMember turns time.Sleep into its stand-in, and leaves time.Second as it is.
//
//	before: time.Sleep(time.Second)
//	after:  _std_time.Sleep(time.Second)
func (r *rewriter) rewriteMember(selector *ast.SelectorExpr) {
	prefix, _ := selector.X.(*ast.Ident)
	if _, isPackage := r.info.Uses[prefix].(*types.PkgName); !isPackage {
		r.rewriteMethod(selector)
		return
	}
	member := r.info.Uses[selector.Sel]
	standIn, isReplaced := r.findStandIn(member)
	if !isReplaced {
		r.guardUnsupported(selector)
		return
	}
	r.replace(selector.Pos(), selector.Sel.Pos(), r.qualifier(standIn))
	// Go refuses an import that is no longer used.
	addOnce(&r.declarations, anyUse(prefix.Name+".", member.Pkg()))
}

// rewriteDotImported does the same after `import . "time"`.
//
//	before: Sleep(Second)
//	after:  _std_time.Sleep(Second)
func (r *rewriter) rewriteDotImported(name *ast.Ident) {
	member := r.info.Uses[name]
	if r.followsDot[name] || member == nil || member.Pkg() == nil {
		return
	}
	if member.Parent() != member.Pkg().Scope() || !hasStandIn(member.Pkg().Path()) {
		return
	}
	if standIn, isReplaced := r.findStandIn(member); isReplaced {
		r.replace(name.Pos(), name.End(), r.qualifier(standIn)+name.Name)
		addOnce(&r.declarations, anyUse("", member.Pkg()))
	} else if function, isFunction := member.(*types.Func); isFunction && !isSupportedFunction(function) {
		r.refuseAt(name.Pos(), function.FullName()+" is not supported")
	}
}

// findStandIn returns the kit's package that replaces a member of a standard one.
func (r *rewriter) findStandIn(member types.Object) (folder string, exists bool) {
	importPath := member.Pkg().Path()
	if !hasStandIn(importPath) {
		return "", false
	}
	folder = r.standInFolder(importPath)
	replacement := r.loadCompiled("flotilla/" + folder).Scope().Lookup(member.Name())
	return folder, replacement != nil
}

// anyUse returns a declaration that uses a package and does nothing.
func anyUse(prefix string, used *types.Package) string {
	for _, name := range used.Scope().Names() {
		function, isFunction := used.Scope().Lookup(name).(*types.Func)
		if isFunction && function.Exported() && function.Type().(*types.Signature).TypeParams() == nil {
			return "var _ = " + prefix + name
		}
	}
	// Only the package maps has nothing but generic functions.
	return "var _ = " + prefix + "Clone[map[int]int]"
}

// isolateVariables gives each machine its own package variables.
//
//	before: var count int
//	after:  var count int; func init() { sim.Isolate(&count) }
func (r *rewriter) isolateVariables(spec *ast.ValueSpec) {
	for _, name := range spec.Names {
		variable, isVariable := r.info.Defs[name].(*types.Var)
		if isVariable && name.Name != "_" && variable.Parent() == variable.Pkg().Scope() {
			addOnce(&r.declarations, "func init() { "+r.sim("Isolate(&"+name.Name+") }"))
		}
	}
}

// reportSaves makes a method of the Persister one step, which ends on the kit's disk.
//
//	before: func (p *Persister) Save() { ... }
//	after:  func (p *Persister) Save() { defer server.UseDisk()(); ... }
func (r *rewriter) reportSaves(method *ast.FuncDecl) {
	if r.isForTests || !isPersisterMethod(method) {
		return
	}
	r.insert(method.Body.Lbrace+1, "defer "+r.qualifier("server")+"UseDisk()();")
}

// rewriteLabgob makes each exported function one step, and collects the warnings.
//
//	before: func Register(v any) { fmt.Printf("...") }
//	after:  func Register(v any) { defer server.OneStep()(); server.Warnf("...") }
func (r *rewriter) rewriteLabgob(node ast.Node) {
	switch n := node.(type) {
	case *ast.FuncDecl:
		if n.Name.IsExported() {
			r.insert(n.Body.Lbrace+1, "defer "+r.qualifier("server")+"OneStep()();")
		}
	case *ast.SelectorExpr:
		if types.ExprString(n) == "fmt.Printf" {
			r.replace(n.Pos(), n.End(), r.qualifier("server")+"Warnf")
			addOnce(&r.declarations, "var _ = fmt.Printf")
		}
	}
}

// rewriteCall shows channels, atomics and the places of locks to the scheduler.
//
//	before: close(ch); len(ch)
//	after:  sim.InterleavedClose(ch); sim.InterleavedLen(ch)
//
//	before: dead.Load()
//	after:  sim.Atomic(dead.Load)()
//
//	before: mu.Lock()
//	after:  sim.At("ticker (raft.go:7)", mu.Lock)()
func (r *rewriter) rewriteCall(call *ast.CallExpr) {
	switch callee := r.info.Uses[calleeName(call)].(type) {
	case *types.Builtin:
		if callee.Name() == "close" {
			r.replace(call.Fun.Pos(), call.Fun.End(), r.sim("InterleavedClose"))
		}
		standIn, isMeasure := channelMeasures[callee.Name()]
		if !isMeasure {
			return
		}
		if _, isChannel := r.shapeOf(call.Args[0]).(*types.Chan); isChannel {
			r.replace(call.Fun.Pos(), call.Fun.End(), r.sim(standIn))
		}
	case *types.Func:
		if callee.Pkg() != nil && callee.Pkg().Path() == "sync/atomic" {
			r.wrap(call.Fun, r.sim("Atomic("), ")")
		}
		if lockingMethod.MatchString(callee.FullName()) {
			line := r.positions.Position(call.Pos()).Line
			place := fmt.Sprintf("%s (%s:%d)", r.function, r.file.name, line)
			r.wrap(call.Fun, r.sim("At(")+strconv.Quote(place)+", ", ")")
		}
	}
}

// listStatements returns nil unless the node is a block, or a case of a switch or a select.
func listStatements(node ast.Node) []ast.Stmt {
	switch n := node.(type) {
	case *ast.BlockStmt:
		return n.List
	case *ast.CaseClause:
		return n.Body
	case *ast.CommClause:
		return n.Body
	}
	return nil
}

func calleeName(call *ast.CallExpr) *ast.Ident {
	callee := ast.Unparen(call.Fun)
	if selector, isSelector := callee.(*ast.SelectorExpr); isSelector {
		return selector.Sel
	}
	name, _ := callee.(*ast.Ident)
	return name
}

// shapeOf returns the underlying type. For a type parameter it looks into the constraint.
func (r *rewriter) shapeOf(value ast.Expr) types.Type {
	shape := r.info.TypeOf(value).Underlying()
	for {
		constraint, isConstraint := shape.(*types.Interface)
		if !isConstraint || constraint.NumEmbeddeds() == 0 {
			return shape
		}
		shape = constraint.EmbeddedType(0).Underlying()
		if union, isUnion := shape.(*types.Union); isUnion {
			shape = union.Term(0).Type().Underlying()
		}
	}
}
