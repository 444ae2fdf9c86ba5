package main

// This file has the rewrites that keep prints and addresses from changing what a seed does.
// examples_test.go runs the examples in its comments.

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strings"
)

var printerName = regexp.MustCompile(`(?i)print|debug|dump|trace`)

func (r *rewriter) keepRepeatable(node ast.Node) {
	r.markPrints(listStatements(node))
	switch n := node.(type) {
	case *ast.AssignStmt:
		for _, target := range n.Lhs {
			r.markAssignedKey(target)
		}
	case *ast.CallExpr:
		r.markAddresses(n)
	case *ast.IncDecStmt:
		r.markAssignedKey(n.X)
	case *ast.CompositeLit:
		if _, isMap := r.shapeOf(n).(*types.Map); isMap {
			for _, element := range n.Elts {
				r.markKey(element.(*ast.KeyValueExpr).Key)
			}
		}
	}
	if wrapper, isMarked := r.wrappers[node]; isMarked {
		r.insert(node.Pos(), wrapper.before)
	}
}

// A wrapper surrounds a node and all of that node's own edits.
type wrapper struct{ before, after string }

func (r *rewriter) closeWrapper(node ast.Node) {
	if wrapper, isMarked := r.wrappers[node]; isMarked {
		r.closeWith(node.End(), wrapper.after)
	}
}

// markPrints hides a print from the scheduler.
//
//	before: DPrintf("%v", x)
//	after:  sim.BeginPrint(); DPrintf("%v", x); sim.EndPrint()
func (r *rewriter) markPrints(statements []ast.Stmt) {
	for _, statement := range statements {
		expression, isExpression := statement.(*ast.ExprStmt)
		if isExpression && r.isForTests && r.isPrint(expression.X) {
			r.wrappers[statement] = wrapper{r.sim("BeginPrint(); "), "; " + r.sim("EndPrint()")}
		}
	}
}

// isPrint goes by the function's name, or by a last parameter `...any`.
// A wrong guess is harmless: that call merely runs without being interrupted.
func (r *rewriter) isPrint(expression ast.Expr) bool {
	call, isCall := expression.(*ast.CallExpr)
	if !isCall || calleeName(call) == nil {
		return false
	}
	if printerName.MatchString(calleeName(call).Name) {
		return true
	}
	signature, isFunction := r.shapeOf(call.Fun).(*types.Signature)
	if !isFunction || !signature.Variadic() {
		return false
	}
	last := signature.Params().At(signature.Params().Len() - 1)
	values, isSlice := last.Type().(*types.Slice)
	return isSlice && types.IsInterface(values.Elem())
}

func (r *rewriter) markAssignedKey(target ast.Expr) {
	if element, isElement := ast.Unparen(target).(*ast.IndexExpr); isElement {
		if _, isMap := r.shapeOf(element.X).(*types.Map); isMap {
			r.markKey(element.Index)
		}
	}
}

// markKey lets the package sim number a key that may hold an address.
//
//	before: clerks[ck] = x
//	after:  clerks[sim.Key(ck)] = x
func (r *rewriter) markKey(key ast.Expr) {
	if literal, isLiteral := key.(*ast.CompositeLit); isLiteral && literal.Type == nil {
		// A literal without its type cannot be an argument.
		for _, element := range literal.Elts {
			if field, isNamed := element.(*ast.KeyValueExpr); isNamed {
				element = field.Value
			}
			r.markKey(element)
		}
		return
	}
	if !r.info.Types[key].IsNil() && mayHoldAddress(r.info.TypeOf(key)) {
		r.wrappers[key] = wrapper{r.sim("Key("), ")"}
	}
}

func mayHoldAddress(key types.Type) bool {
	switch shape := key.Underlying().(type) {
	case *types.Pointer, *types.Chan, *types.Interface:
		return true
	case *types.Array:
		return mayHoldAddress(shape.Elem())
	case *types.Struct:
		for n := range shape.NumFields() {
			if mayHoldAddress(shape.Field(n).Type()) {
				return true
			}
		}
	}
	return false
}

// formatVerb matches %p, %-8.2f and %%.
var formatVerb = regexp.MustCompile(`%[^a-zA-Z%]*[a-zA-Z%]`)

// markAddresses makes %p the same in every run, because some solutions use it as a client's ID.
//
//	before: _ = Sprintf("%d %p", x, ck)
//	after:  _ = Sprintf("%d %s", x, sim.Address(ck))
func (r *rewriter) markAddresses(call *ast.CallExpr) {
	signature, isFunction := r.info.TypeOf(call.Fun).(*types.Signature)
	if !r.isForTests || !isFunction || !signature.Variadic() || call.Ellipsis.IsValid() {
		return
	}
	// The format is the last parameter before the values.
	position := signature.Params().Len() - 2
	if position < 0 || position >= len(call.Args) {
		return
	}
	format, isLiteral := call.Args[position].(*ast.BasicLit)
	if !isLiteral || strings.Contains(format.Value, "\n") {
		return
	}
	for _, span := range formatVerb.FindAllStringIndex(format.Value, -1) {
		verb := format.Value[span[0]:span[1]]
		if verb != "%%" {
			position++
		}
		// After %*d or %[2]d, verbs and arguments no longer pair up.
		if strings.ContainsAny(verb, "*[") || position >= len(call.Args) {
			return
		}
		if strings.HasSuffix(verb, "p") {
			end := format.Pos() + token.Pos(span[1])
			r.replace(end-1, end, "s")
			r.wrappers[call.Args[position]] = wrapper{r.sim("Address("), ")"}
		}
	}
}
