package main

// This file has the rewrites of goroutines, channels and loops. examples_test.go runs the examples
// in its comments. The real output says _sim for sim, and never adds a line.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// rewriteGo hands the new goroutine to the scheduler.
//
//	before: go f(x)
//	after:  sim.Go(f)(x)
func (r *rewriter) rewriteGo(statement *ast.GoStmt) {
	call := statement.Call
	if !r.isFunctionValue(call.Fun) {
		r.rewriteGoWithClosure(statement)
		return
	}
	r.replace(statement.Pos(), call.Pos(), r.sim("Go("))
	r.closeWith(call.Fun.End(), ")")
}

// isFunctionValue is false for a built-in, and for a function that may have inferred types.
func (r *rewriter) isFunctionValue(function ast.Expr) bool {
	switch f := ast.Unparen(function).(type) {
	case *ast.IndexExpr:
		return r.isFunctionValue(f.X)
	case *ast.IndexListExpr:
		return r.isFunctionValue(f.X)
	case *ast.SelectorExpr:
		return r.isFunctionValue(f.Sel)
	case *ast.Ident:
		_, isGeneric := r.info.Instances[f]
		_, isBuiltIn := r.info.Uses[f].(*types.Builtin)
		// A call of close becomes one of sim.InterleavedClose, which is a value.
		return !isGeneric && (!isBuiltIn || f.Name == "close")
	}
	return true
}

// rewriteGoWithClosure leaves the call whole, so that Go can infer its types. The arguments are
// still evaluated at once, except those that get their type from the call.
//
//	before: go send(ch, 1)
//	after:  { _0 := ch; sim.Go(func() { send(_0, 1) })() }
func (r *rewriter) rewriteGoWithClosure(statement *ast.GoStmt) {
	call := statement.Call
	var arguments []string
	rewrittenUntil := statement.Pos()
	separator := "{ "
	for _, argument := range call.Args {
		if r.takesTypeFromCall(argument) {
			arguments = append(arguments, r.cutOut(argument))
			continue
		}
		var variables []string
		for n := range r.valueCount(argument) {
			variables = append(variables, fmt.Sprint("_", len(arguments)+n))
		}
		arguments = append(arguments, variables...)
		r.replace(rewrittenUntil, argument.Pos(), separator+strings.Join(variables, ", ")+" := ")
		rewrittenUntil = argument.End()
		separator = "; "
	}
	list := strings.Join(arguments, ", ")
	if call.Ellipsis.IsValid() {
		list += "..."
	}
	start := fmt.Sprintf("Go(func() { %s(%s) })() }", r.cutOut(call.Fun), list)
	r.replace(rewrittenUntil, call.End(), separator+r.sim(start))
}

// takesTypeFromCall is true for a constant, nil and a generic function.
func (r *rewriter) takesTypeFromCall(argument ast.Expr) bool {
	value := r.info.Types[argument]
	isConstant := value.Value != nil
	return isConstant || value.IsNil() || !r.isFunctionValue(argument)
}

// valueCount is 1, except for a call that has several results.
func (r *rewriter) valueCount(argument ast.Expr) int {
	if results, isTuple := r.info.TypeOf(argument).(*types.Tuple); isTuple {
		return results.Len()
	}
	return 1
}

// rewriteSelect lets the scheduler choose the case. Go evaluates the channels of all cases in order.
// So BeginSelect opens a list, each case adds itself, and EndSelect makes one of them ready.
//
//	before: select { case <-ch: f(1); default: f(2) }
//	after:  select {
//	        case <-sim.BeginSelect(): select {};
//	        case <-sim.ReceiveCase(ch): f(1);
//	        default: f(2);
//	        case <-sim.EndSelect(true): select {}
//	        }
//
// The added cases get nil channels, so they are never taken. Their bodies block forever, because
// Go would otherwise ask for a return after a select that ends a function.
func (r *rewriter) rewriteSelect(statement *ast.SelectStmt) {
	hasDefault := false
	for _, clause := range statement.Body.List {
		switch operation := clause.(*ast.CommClause).Comm.(type) {
		case *ast.SendStmt:
			r.isSelectCase[operation] = true
		case *ast.ExprStmt:
			r.isSelectCase[ast.Unparen(operation.X)] = true
		case *ast.AssignStmt:
			r.isSelectCase[ast.Unparen(operation.Rhs[0])] = true
		default:
			hasDefault = true
		}
	}
	begin := r.sim("BeginSelect()")
	end := r.sim(fmt.Sprintf("EndSelect(%t)", hasDefault))
	r.insert(statement.Body.Lbrace+1, "case <-"+begin+": select {};")
	r.closeWith(statement.Body.Rbrace, "; case <-"+end+": select {}")
}

// rewriteSend sends on the simulated channel.
//
//	before: ch <- x
//	after:  sim.Send(ch)(x)
//
//	before: select { case ch <- x: }
//	after:  select {
//	        case <-sim.BeginSelect(): select {};
//	        case <-sim.SendCase(ch)(x): ;
//	        case <-sim.EndSelect(false): select {}
//	        }
func (r *rewriter) rewriteSend(send *ast.SendStmt) {
	if r.isSelectCase[send] {
		r.wrap(send, "<-"+r.sim("SendCase("), ")")
	} else {
		r.wrap(send, r.sim("Send("), ")")
	}
	r.replace(send.Chan.End(), send.Value.Pos(), ")(")
}

// rewriteReceive keeps the arrow, so that `x, ok := <-ch` still compiles.
//
//	before: <-ch
//	after:  <-sim.Receive(ch)
//
// In a select, it writes ReceiveCase instead. See rewriteSelect.
func (r *rewriter) rewriteReceive(operation *ast.UnaryExpr) {
	if r.isSelectCase[operation] {
		r.wrap(operation.X, r.sim("ReceiveCase("), ")")
	} else if operation.Op == token.ARROW {
		r.wrap(operation.X, r.sim("Receive("), ")")
	}
}

// countTurns lets the scheduler notice a loop that polls or never ends.
//
//	before: for !done { f(x) }
//	after:  for !done { sim.Spin(); f(x) }
//
//	before: for i := 0; i < n; i++ { f(x) }
//	after:  for i := 0; i < n; i++ { sim.Turn(); f(x) }
func (r *rewriter) countTurns(loop *ast.ForStmt) {
	if loop.Post == nil {
		r.insert(loop.Body.Lbrace+1, r.sim("Spin();"))
	} else {
		r.insert(loop.Body.Lbrace+1, r.sim("Turn();"))
	}
}

// countJumps treats a goto that leads back as a loop.
//
//	before: again: f(x); goto again
//	after:  again: f(x); sim.Spin(); goto again
func (r *rewriter) countJumps(jump *ast.BranchStmt) {
	if jump.Tok == token.GOTO && r.info.Uses[jump.Label].Pos() < jump.Pos() {
		r.insert(jump.Pos(), r.sim("Spin();"))
	}
}

// rewriteRange visits a map in a seeded order, and reads a simulated channel.
//
//	before: for k, v := range m { f(k + v) }
//	after:  for _next, k, v := sim.RangeMap(m); _next(&k, &v); { f(k + v) }
//
//	before: for x := range ch { f(x) }
//	after:  for _next, x, _ := sim.RangeChannel(ch); _next(&x, nil); { f(x) }
//
//	before: for x = range m { f(x) }
//	after:  for _next, _, _ := sim.RangeMap(m); _next(&x, nil); { f(x) }
func (r *rewriter) rewriteRange(loop *ast.RangeStmt) {
	var iterator string
	switch r.shapeOf(loop.X).(type) {
	case *types.Chan:
		iterator = r.sim("RangeChannel(")
	case *types.Map:
		iterator = r.sim("RangeMap(")
	default:
		return
	}
	key, keyPointer := r.loopVariable(loop, loop.Key)
	value, valuePointer := r.loopVariable(loop, loop.Value)
	r.replace(loop.Pos(), loop.X.Pos(), fmt.Sprintf("for _next, %s, %s := %s", key, value, iterator))
	r.closeWith(loop.X.End(), fmt.Sprintf("); _next(%s, %s);", keyPointer, valuePointer))
}

// loopVariable returns the name to declare, and the pointer through which each turn assigns.
func (r *rewriter) loopVariable(loop *ast.RangeStmt, variable ast.Expr) (name, pointer string) {
	if variable == nil || types.ExprString(variable) == "_" {
		return "_", "nil"
	}
	text := r.source(variable.Pos(), variable.End())
	if loop.Tok == token.ASSIGN {
		return "_", "&" + text
	}
	return text, "&" + text
}
