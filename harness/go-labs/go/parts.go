package main

import (
	"go/ast"
	"go/types"
	"strings"
)

// unwrittenParts returns the letters of the parts for which the solution has no code yet.
// It reads the code, because in a run a bug can look like a missing part.
func unwrittenParts(l *loader) string {
	isWritten := map[string]bool{}
	for _, file := range l.files {
		if hasPersister(file) && file.tree.Scope.Lookup("Raft") == nil {
			continue
		}
		ast.Inspect(file.tree, func(node ast.Node) bool {
			isWritten[partShownBy(l.info, node)] = true
			return true
		})
	}
	// The tests of each part need the parts before it.
	const letters = "abcd"
	for n, letter := range letters {
		if !isWritten[string(letter)] {
			return letters[n:]
		}
	}
	return ""
}

func partShownBy(info *types.Info, node ast.Node) string {
	switch n := node.(type) {
	case *ast.FuncDecl:
		if n.Recv == nil || n.Body == nil || len(n.Body.List) == 0 {
			return ""
		}
		if n.Name.Name == "Snapshot" && n.Type.Params.NumFields() == 2 {
			return "d"
		}
		isHandler := n.Name.IsExported() && n.Type.Params.NumFields() == 2 && n.Type.Results == nil
		if isHandler {
			return "a"
		}
	case *ast.SendStmt:
		if strings.HasSuffix(info.TypeOf(n.Value).String(), "ApplyMsg") {
			return "b"
		}
	case *ast.SelectorExpr:
		if _, isCall := info.Uses[n.Sel].(*types.Func); isCall && strings.HasPrefix(n.Sel.Name, "Save") {
			return "c"
		}
	}
	return ""
}
