package main

// This file finds the lines at which a test gives up because its time is over. Only a failure at
// such a line can be put down to a slow machine. Any other line may be checking a result.
// The shape of the code decides, and not the message.
// testdata/seeds/faults/deadlines_test.go has examples.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
)

// failingName matches the methods of testing.T that fail a test, and a tester's own Fatalf.
var failingName = regexp.MustCompile(`^([Ff]atalf?|Errorf?|Fail|FailNow)$`)

var timeTypes = []string{"time.Time", "time.Duration"}

// A deadlineFinder searches one function.
type deadlineFinder struct {
	*rewriter
	declaration *ast.FuncDecl
	calls       []*ast.CallExpr
	// timerCases has the starts of the statements that a select runs when its time is over.
	timerCases []token.Pos
	// polled are the variables on which it depends whether a loop that sleeps goes on.
	polled []types.Object
}

// declareDeadlines adds no statement to the function, so it changes no run.
func (r *rewriter) declareDeadlines(declaration *ast.FuncDecl) {
	if !r.isForTests {
		return
	}
	finder := &deadlineFinder{rewriter: r, declaration: declaration}
	ast.Inspect(declaration, finder.visitNode)
	for _, call := range slices.DeleteFunc(finder.calls, finder.showsPolledValue) {
		place := fmt.Sprint(r.nameInStacks(), ":", r.positions.Position(call.Lparen).Line)
		isInSelect := slices.Contains(finder.timerCases, call.Pos())
		statement := fmt.Sprintf("%s(%q, %t)", r.sim("AddDeadline"), place, isInSelect)
		addOnce(&r.declarations, "func init() { "+statement+" }")
	}
}

func (f *deadlineFinder) visitNode(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.ForStmt, *ast.RangeStmt:
		f.notePolledVariables(n)
	case *ast.IfStmt:
		if f.comparesWithClock(n.Cond) {
			f.addFailingCalls(n.Body.List)
		}
	case *ast.SelectStmt:
		for _, statement := range n.Body.List {
			clause := statement.(*ast.CommClause)
			if len(n.Body.List) > 1 && f.receivesTime(clause.Comm) {
				f.addTimerCase(clause)
			}
		}
	}
	statements := listStatements(node)
	for position, statement := range statements {
		if condition, isPolling := f.readPollingLoop(statement); isPolling {
			f.addCallsAfterLoop(statements[position+1:], condition)
		}
	}
	return true
}

func (f *deadlineFinder) addTimerCase(clause *ast.CommClause) {
	f.addFailingCalls(clause.Body)
	for _, statement := range clause.Body {
		f.timerCases = append(f.timerCases, statement.Pos())
	}
}

// addFailingCalls leaves out the calls in inner blocks, because they depend on something else.
func (f *deadlineFinder) addFailingCalls(statements []ast.Stmt) {
	for _, statement := range statements {
		expression, isExpression := statement.(*ast.ExprStmt)
		if !isExpression {
			continue
		}
		call, isCall := expression.X.(*ast.CallExpr)
		if isCall && calleeName(call) != nil && failingName.MatchString(calleeName(call).Name) {
			f.calls = append(f.calls, call)
		}
	}
}

func (f *deadlineFinder) notePolledVariables(loop ast.Node) {
	if !containsNode(loop, f.isSleep) {
		return
	}
	ast.Inspect(loop, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.ForStmt:
			f.polled = append(f.polled, f.listVariables(n.Cond)...)
		case *ast.IfStmt:
			if !f.comparesWithClock(n.Cond) {
				f.polled = append(f.polled, f.listVariables(n.Cond)...)
			}
		}
		return true
	})
}

// listVariables leaves out times and durations, which are no results.
func (f *deadlineFinder) listVariables(expression ast.Expr) (variables []types.Object) {
	if expression == nil {
		return nil
	}
	ast.Inspect(expression, func(node ast.Node) bool {
		name, _ := node.(*ast.Ident)
		variable, isVariable := f.info.Uses[name].(*types.Var)
		if isVariable && !slices.Contains(timeTypes, variable.Type().String()) {
			variables = append(variables, variable)
		}
		return true
	})
	return variables
}

// showsPolledValue finds a message such as "got 2, want 1". Its value may be wrong, and not late.
// A parameter only tells what the test has waited for.
func (f *deadlineFinder) showsPolledValue(call *ast.CallExpr) bool {
	for _, argument := range call.Args {
		if f.isParameter(argument) {
			continue
		}
		for _, variable := range f.listVariables(argument) {
			if slices.Contains(f.polled, variable) {
				return true
			}
		}
	}
	return false
}

func (f *deadlineFinder) isSleep(node ast.Node) bool {
	return f.fullCalleeName(node) == "time.Sleep"
}

// addCallsAfterLoop stops at the first statement that could look at a result.
func (f *deadlineFinder) addCallsAfterLoop(statements []ast.Stmt, loopCondition ast.Expr) {
	for _, statement := range statements {
		switch s := statement.(type) {
		case *ast.ExprStmt, *ast.AssignStmt:
			f.addFailingCalls([]ast.Stmt{s})
		case *ast.IfStmt:
			if s.Init != nil || !f.ignoresResults(s.Cond, loopCondition) {
				return
			}
			f.addFailingCalls(s.Body.List)
		default:
			return
		}
	}
}

// ignoresResults accepts a part of the loop's own condition, and a boolean parameter such as retry.
func (f *deadlineFinder) ignoresResults(condition, loopCondition ast.Expr) bool {
	for _, part := range splitAt(token.LAND, loopCondition) {
		if types.ExprString(part) == types.ExprString(condition) {
			return true
		}
	}
	switch c := ast.Unparen(condition).(type) {
	case *ast.UnaryExpr:
		return c.Op == token.NOT && f.isBooleanParameter(c.X)
	case *ast.BinaryExpr:
		return f.isBooleanParameter(c.X) && f.info.Types[c.Y].Value != nil
	}
	return f.isBooleanParameter(condition)
}

func (f *deadlineFinder) isBooleanParameter(expression ast.Expr) bool {
	return f.isParameter(expression) && types.Identical(f.info.TypeOf(expression), types.Typ[types.Bool])
}

func (f *deadlineFinder) isParameter(expression ast.Expr) bool {
	name, _ := expression.(*ast.Ident)
	variable := f.info.Uses[name]
	if variable == nil {
		return false
	}
	parameters := f.declaration.Type.Params
	return parameters.Pos() <= variable.Pos() && variable.Pos() < parameters.End()
}

// readPollingLoop looks for a loop that sleeps between its attempts, and returns once one succeeds.
// The code after it runs only if none did. The condition is nil for a range loop.
func (f *deadlineFinder) readPollingLoop(statement ast.Stmt) (condition ast.Expr, isPolling bool) {
	var body *ast.BlockStmt
	switch loop := statement.(type) {
	case *ast.ForStmt:
		body, condition = loop.Body, loop.Cond
	case *ast.RangeStmt:
		body = loop.Body
	default:
		return nil, false
	}
	sleeps := containsNode(body, f.isSleep)
	returns := containsNode(body, func(node ast.Node) bool {
		_, isReturn := node.(*ast.ReturnStmt)
		return isReturn
	})
	return condition, sleeps && returns && !breaksOut(body)
}

// breaksOut reports whether a loop with this body can be left early, other than by a return.
func breaksOut(body *ast.BlockStmt) (isFound bool) {
	ast.Inspect(body, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			isFound = isFound || containsNode(n, jumpsToLabel)
			return false
		case *ast.BranchStmt:
			isFound = isFound || n.Tok == token.BREAK || jumpsToLabel(n)
		}
		return true
	})
	return isFound
}

func jumpsToLabel(node ast.Node) bool {
	branch, isBranch := node.(*ast.BranchStmt)
	return isBranch && branch.Label != nil
}

func splitAt(operator token.Token, expression ast.Expr) []ast.Expr {
	if expression == nil {
		return nil
	}
	if both, isBinary := ast.Unparen(expression).(*ast.BinaryExpr); isBinary && both.Op == operator {
		return append(splitAt(operator, both.X), splitAt(operator, both.Y)...)
	}
	return []ast.Expr{ast.Unparen(expression)}
}

// containsNode does not look into function literals.
func containsNode(root ast.Node, isSought func(ast.Node) bool) (isFound bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		_, isLiteral := node.(*ast.FuncLit)
		isFound = isFound || node != nil && isSought(node)
		return !isFound && !isLiteral
	})
	return isFound
}
