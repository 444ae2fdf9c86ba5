package main

// This file has the rewrites for a checkout's tests and tester.

import (
	"go/ast"
	"go/types"
	"slices"
)

// paceClient finds a test's loop that runs until it is told to stop. Such a client does as much
// as the computer allows, so the test cannot expect any number of turns.
//
//	before: for !done.Load() { ... }
//	after:  for !done.Load() { sim.PaceClient(); ... }
func (r *rewriter) paceClient(loop *ast.ForStmt) {
	if r.isForTests && importsTesting(r.file) && r.runsUntilStopped(loop) {
		r.insert(loop.Body.Lbrace+1, r.sim("PaceClient();"))
	}
}

func (r *rewriter) runsUntilStopped(loop *ast.ForStmt) bool {
	isEndless := loop.Cond == nil || r.info.Types[loop.Cond].Value != nil
	if isEndless {
		return beginsWithPoll(loop.Body)
	}
	return r.readsAtomic(loop.Cond)
}

func importsTesting(file *sourceFile) bool {
	return slices.ContainsFunc(file.tree.Imports, func(spec *ast.ImportSpec) bool {
		return importedPath(spec) == "testing"
	})
}

func (r *rewriter) readsAtomic(condition ast.Expr) (isFound bool) {
	ast.Inspect(condition, func(node ast.Node) bool {
		name, _ := node.(*ast.Ident)
		function, isFunction := r.info.Uses[name].(*types.Func)
		if isFunction && function.Pkg() != nil && function.Pkg().Path() == "sync/atomic" {
			isFound = true
		}
		return true
	})
	return isFound
}

// beginsWithPoll looks for a select statement with a default.
func beginsWithPoll(body *ast.BlockStmt) bool {
	if len(body.List) == 0 {
		return false
	}
	first, isSelect := body.List[0].(*ast.SelectStmt)
	return isSelect && slices.ContainsFunc(first.Body.List, func(clause ast.Stmt) bool {
		return clause.(*ast.CommClause).Comm == nil
	})
}

// explainFailNow gets the message of a tester's own Fatalf, which only prints it, into the result.
//
//	before: func fatalf(format string, args ...any) { ...; t.FailNow() }
//	after:  func fatalf(format string, args ...any) { ...; t.FailNowBecause(format, args...) }
func (r *rewriter) explainFailNow(declaration *ast.FuncDecl) {
	signature := r.info.Defs[declaration.Name].Type().(*types.Signature)
	parameters := signature.Params()
	if declaration.Body == nil || !signature.Variadic() || parameters.Len() < 2 {
		return
	}
	format := parameters.At(parameters.Len() - 2)
	values := parameters.At(parameters.Len() - 1)
	anySlice := types.NewSlice(types.NewInterfaceType(nil, nil))
	if !isUsableAs(format, types.Typ[types.String]) || !isUsableAs(values, anySlice) {
		return
	}
	for _, statement := range declaration.Body.List {
		if call := r.callOfFailNow(statement); call != nil {
			r.insert(calleeName(call).End(), "Because")
			r.insert(call.Rparen, format.Name()+", "+values.Name()+"...")
		}
	}
}

func isUsableAs(parameter *types.Var, wanted types.Type) bool {
	hasName := parameter.Name() != "" && parameter.Name() != "_"
	return hasName && types.Identical(parameter.Type(), wanted)
}

func (r *rewriter) callOfFailNow(statement ast.Stmt) *ast.CallExpr {
	expression, isExpression := statement.(*ast.ExprStmt)
	if !isExpression {
		return nil
	}
	call, isCall := expression.X.(*ast.CallExpr)
	if !isCall || len(call.Args) > 0 {
		return nil
	}
	method, isMethod := r.info.Uses[calleeName(call)].(*types.Func)
	if !isMethod || method.FullName() != "(*flotilla/std/testing.T).FailNow" {
		return nil
	}
	return call
}
