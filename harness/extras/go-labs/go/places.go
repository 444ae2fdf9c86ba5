package main

// This file has the rewrites that show go-test which code of the student seldom runs, and where
// else another goroutine may get ahead. examples_test.go runs the examples in its comments.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	// givenFolder matches the packages that come with the labs, and hold no code of the student.
	givenFolder = regexp.MustCompile(
		`(^|/)(labrpc|labgob|tester1|kvtest1|models1?|porcupine|linearizability)(/|$)`)
	unlockingMethod = regexp.MustCompile(`^\(\*?sync\..*Unlock$`)
	clockReaders    = []string{"time.Now", "time.Since", "time.Until"}
)

// A placeFinder numbers the places of a whole program.
type placeFinder struct {
	placeCount       int
	bodiesByFunction map[*types.Func]*ast.BlockStmt
	actsByFunction   map[*types.Func]bool
}

// isGivenWithLabs is false for all files of a module that has no labrpc.
func (l *loader) isGivenWithLabs(file *sourceFile) bool {
	isLab := slices.ContainsFunc(l.files, func(other *sourceFile) bool {
		return path.Base(path.Dir(other.name)) == "labrpc"
	})
	isTester := isTestFile(file.name) || belongsToTester(file) || path.Base(file.name) == "persister.go"
	return isLab && (isTester || givenFolder.MatchString(path.Dir(file.name)))
}

func (r *rewriter) nameInStacks() string {
	return strings.Replace(r.file.name, "/"+externalTests+"/", "/", 1)
}

func (r *rewriter) declareTesterFile() {
	name := r.nameInStacks()
	addOnce(&r.declarations, fmt.Sprintf("func init() { %s(%q) }", r.sim("AddTesterFile"), name))
}

func (r *rewriter) markPlaces(node ast.Node) {
	r.markBlock(listStatements(node))
	if call, isCall := node.(*ast.CallExpr); isCall {
		r.markClockReading(call)
	}
}

// markBlock counts the visits of each statement that acts. Other statements are not counted, so
// that a new print changes no run.
//
//	before: if done { ch <- x }
//	after:  if done { sim.Reach(1, "example (raft/example.go:2)"); sim.Send(ch)(x) }
//
//	before: if done { DPrintf("done") }
//	after:  if done { sim.BeginPrint(); DPrintf("done"); sim.EndPrint() }
func (r *rewriter) markBlock(statements []ast.Stmt) {
	for _, statement := range statements {
		if !r.actsDirectly(statement) {
			continue
		}
		r.placeCount++
		line := r.positions.Position(statement.Pos()).Line
		name := fmt.Sprintf("%s (%s:%d)", r.function, r.file.name, line)
		r.insert(statement.Pos(), r.sim(fmt.Sprintf("Reach(%d, %q); ", r.placeCount, name)))
		r.markUnlock(statement)
		r.markLoopStart(statement)
	}
}

// markUnlock lets others get ahead before the next statement, which may still read a shared field.
//
//	before: mu.Unlock()
//	after:  sim.Reach(1, "example (raft/example.go:2)"); mu.Unlock(); sim.Interleave()
func (r *rewriter) markUnlock(statement ast.Stmt) {
	expression, isExpression := statement.(*ast.ExprStmt)
	if isExpression && unlockingMethod.MatchString(r.fullCalleeName(expression.X)) {
		r.wrappers[statement] = wrapper{"", "; " + r.sim("Interleave()")}
	}
}

// markClockReading lets time pass before the code looks at the clock.
//
//	before: _ = time.Now()
//	after:  _ = sim.Interleaved(_std_time.Now)()
func (r *rewriter) markClockReading(call *ast.CallExpr) {
	if slices.Contains(clockReaders, r.fullCalleeName(call)) {
		r.wrappers[call.Fun] = wrapper{r.sim("Interleaved("), ")"}
	}
}

func (r *rewriter) fullCalleeName(expression ast.Node) string {
	if function := r.calledFunction(expression); function != nil {
		return function.FullName()
	}
	return ""
}

// calledFunction returns nil unless the node calls a declared function or method.
func (r *rewriter) calledFunction(node ast.Node) *types.Func {
	if call, isCall := node.(*ast.CallExpr); isCall {
		if function, isFunction := r.info.Uses[calleeName(call)].(*types.Func); isFunction {
			return function.Origin()
		}
	}
	return nil
}

// actsDirectly leaves out the blocks within a statement, because they have places of their own.
func (r *rewriter) actsDirectly(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.CaseClause, *ast.CommClause:
		return false
	}
	return r.acts(statement, false)
}

// acts reports whether code changes a field or an element, or deals with other goroutines.
func (r *rewriter) acts(root ast.Node, entersBlocks bool) (isFound bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.BlockStmt:
			return entersBlocks
		case *ast.ExprStmt:
			return !r.isPrint(n.X)
		case *ast.GoStmt, *ast.SendStmt, *ast.SelectStmt:
			isFound = true
		case *ast.UnaryExpr:
			isFound = isFound || n.Op == token.ARROW
		case *ast.AssignStmt:
			isFound = isFound || slices.ContainsFunc(n.Lhs, isField)
		case *ast.IncDecStmt:
			isFound = isFound || isField(n.X)
		case *ast.CallExpr:
			isFound = isFound || r.callActs(n)
		}
		return !isFound
	})
	return isFound
}

// isField is true for rf.term and rf.next[peer], and false for the local variables of a print.
func isField(target ast.Expr) bool {
	switch t := ast.Unparen(target).(type) {
	case *ast.IndexExpr:
		return isField(t.X)
	case *ast.SelectorExpr, *ast.StarExpr:
		return true
	}
	return false
}

func (r *rewriter) callActs(call *ast.CallExpr) bool {
	if builtIn, isBuiltIn := r.info.Uses[calleeName(call)].(*types.Builtin); isBuiltIn {
		return builtIn.Name() == "close" || builtIn.Name() == "delete" && isField(call.Args[0])
	}
	function := r.calledFunction(call)
	if function == nil || function.Pkg() == nil {
		return false
	}
	switch function.Pkg().Path() {
	case "sync", "sync/atomic", "context":
		return true
	case "time":
		return slices.Contains([]string{"Sleep", "AfterFunc", "Reset", "Stop"}, function.Name())
	}
	return r.functionActs(function)
}

func (r *rewriter) functionActs(function *types.Func) bool {
	body := r.findBody(function)
	if answer, isKnown := r.actsByFunction[function]; isKnown {
		return answer
	}
	// This answer serves a recursive call.
	r.actsByFunction[function] = false
	r.actsByFunction[function] = body != nil && r.acts(body, true)
	return r.actsByFunction[function]
}

// findBody returns nil for a function that the checkout does not declare.
func (l *loader) findBody(function *types.Func) *ast.BlockStmt {
	if l.bodiesByFunction == nil {
		l.findBodies()
	}
	return l.bodiesByFunction[function]
}

func (l *loader) findBodies() {
	l.bodiesByFunction = map[*types.Func]*ast.BlockStmt{}
	l.actsByFunction = map[*types.Func]bool{}
	for _, file := range l.files {
		for _, declaration := range file.tree.Decls {
			if declared, isFunction := declaration.(*ast.FuncDecl); isFunction {
				if function, isDefined := l.info.Defs[declared.Name].(*types.Func); isDefined {
					l.bodiesByFunction[function] = declared.Body
				}
			}
		}
	}
}
