package main

// This file tells whether a condition or a select case of a test means that its time is over.
// Something that comes too early is a wrong result, and so is a time that the tested code supplies.

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// comparesWithClock accepts time.Since(start) > limit and time.Now().After(end). It refuses a
// condition that can also be true for another reason, or that also looks at something else,
// except whether the test has failed already.
func (f *deadlineFinder) comparesWithClock(condition ast.Expr) bool {
	parts := slices.DeleteFunc(splitAt(token.LAND, condition), f.isNotFailed)
	if len(parts) != 1 {
		return false
	}
	if comparison, isBinary := parts[0].(*ast.BinaryExpr); isBinary {
		switch comparison.Op {
		case token.GTR, token.GEQ:
			return f.isElapsedTime(comparison.X) || f.isRemainingTime(comparison.Y)
		case token.LSS, token.LEQ:
			return f.isElapsedTime(comparison.Y) || f.isRemainingTime(comparison.X)
		}
	}
	switch name, call := f.findCall(parts[0]); name {
	case "(time.Time).After":
		return f.comesFrom(findReceiver(call), "time.Now") && f.isEndTime(call.Args[0])
	case "(time.Time).Before":
		return f.comesFrom(call.Args[0], "time.Now") && f.isEndTime(findReceiver(call))
	}
	return false
}

func (f *deadlineFinder) isNotFailed(condition ast.Expr) bool {
	negation, isUnary := condition.(*ast.UnaryExpr)
	return isUnary && f.fullCalleeName(negation.X) == "(*flotilla/std/testing.T).Failed"
}

// isElapsedTime accepts any unit, and an average such as `elapsed / count`.
func (f *deadlineFinder) isElapsedTime(expression ast.Expr) bool {
	if quotient, isBinary := f.findDefinition(expression).(*ast.BinaryExpr); isBinary {
		return quotient.Op == token.QUO && f.isElapsedTime(quotient.X)
	}
	name, call := f.findCall(expression)
	switch {
	case name == "(time.Time).Sub":
		return f.comesFrom(findReceiver(call), "time.Now")
	case strings.HasPrefix(name, "(time.Duration)."):
		return f.isElapsedTime(findReceiver(call))
	}
	return name == "time.Since"
}

func (f *deadlineFinder) isRemainingTime(expression ast.Expr) bool {
	name, call := f.findCall(expression)
	return name == "time.Until" && f.isEndTime(call.Args[0])
}

func (f *deadlineFinder) isEndTime(expression ast.Expr) bool {
	return f.isParameter(expression) || f.comesFrom(expression, "(time.Time).Add")
}

// receivesTime accepts `<-time.After(limit)`, `<-timer.C`, and `<-ctx.Done()` with a time limit.
func (f *deadlineFinder) receivesTime(communication ast.Stmt) bool {
	statement, isExpression := communication.(*ast.ExprStmt)
	if !isExpression {
		return false
	}
	channel := f.findDefinition(ast.Unparen(statement.X).(*ast.UnaryExpr).X)
	if field, isField := channel.(*ast.SelectorExpr); isField {
		return strings.HasSuffix(types.TypeString(f.info.TypeOf(field.X), nil), "time.Timer")
	}
	name, call := f.findCall(channel)
	if strings.HasSuffix(name, "context.Context).Done") {
		origin, _ := f.findCall(findReceiver(call))
		return strings.HasSuffix(origin, "context.WithTimeout") ||
			strings.HasSuffix(origin, "context.WithDeadline")
	}
	return name == "time.After"
}

func (f *deadlineFinder) comesFrom(expression ast.Expr, function string) bool {
	name, _ := f.findCall(expression)
	return name == function
}

// findCall returns an empty name unless a call gives the expression its value.
func (f *deadlineFinder) findCall(expression ast.Expr) (name string, call *ast.CallExpr) {
	call, isCall := f.findDefinition(expression).(*ast.CallExpr)
	if !isCall {
		return "", nil
	}
	return f.fullCalleeName(call), call
}

// findDefinition follows a variable of the function, as in `elapsed := time.Since(start)`.
// It returns any other expression as it is.
func (f *deadlineFinder) findDefinition(expression ast.Expr) ast.Expr {
	definition := ast.Unparen(expression)
	name, _ := definition.(*ast.Ident)
	variable := f.info.Uses[name]
	if variable == nil {
		return definition
	}
	ast.Inspect(f.declaration, func(node ast.Node) bool {
		if assignment, isAssignment := node.(*ast.AssignStmt); isAssignment {
			defined, _ := assignment.Lhs[0].(*ast.Ident)
			if f.info.Defs[defined] == variable {
				definition = ast.Unparen(assignment.Rhs[0])
			}
		}
		return true
	})
	return definition
}

func findReceiver(methodCall *ast.CallExpr) ast.Expr {
	if method, isSelector := ast.Unparen(methodCall.Fun).(*ast.SelectorExpr); isSelector {
		return method.X
	}
	return nil
}
