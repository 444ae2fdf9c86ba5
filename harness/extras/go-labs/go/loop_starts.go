package main

// This file finds the go statements that start a lasting loop, such as that of the heartbeats.
// A server does not survive a long delay of such a goroutine, however correct it is.

import (
	"go/ast"
	"go/types"
)

// markLoopStart comes after the statement's place.
//
//	before: go func() { for !done {} }()
//	after:  sim.Reach(1, "example (raft/example.go:2)"); sim.StartsLoop();
//	        sim.Go(func() { for !done { sim.Spin(); } })()
func (r *rewriter) markLoopStart(statement ast.Stmt) {
	start, isStart := statement.(*ast.GoStmt)
	if isStart && r.hasLastingLoop(start.Call, map[*types.Func]bool{}) {
		r.insert(start.Pos(), r.sim("StartsLoop(); "))
	}
}

// hasLastingLoop follows calls, but not the goroutines that the code starts in turn.
func (r *rewriter) hasLastingLoop(root ast.Node, isVisited map[*types.Func]bool) (isFound bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.GoStmt:
			return false
		case *ast.ForStmt:
			isFound = isFound || n.Post == nil || n.Cond == nil
		case *ast.RangeStmt:
			_, isChannel := r.shapeOf(n.X).(*types.Chan)
			isFound = isFound || isChannel
		case *ast.CallExpr:
			function := r.calledFunction(n)
			if body := r.findBody(function); body != nil && !isVisited[function] && !r.isPrint(n) {
				isVisited[function] = true
				isFound = isFound || r.hasLastingLoop(body, isVisited)
			}
		}
		return !isFound
	})
	return isFound
}
