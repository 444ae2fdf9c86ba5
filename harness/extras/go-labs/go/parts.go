package main

import (
	"go/ast"
	"go/types"
	"path"
	"slices"
	"strings"
)

var persisterReaders = []string{"ReadRaftState", "ReadSnapshot", "RaftStateSize", "SnapshotSize"}

// A partFinder looks for code that could belong to a part. In doubt, the part counts as written.
type partFinder struct {
	info      *types.Info
	persister types.Type
	message   types.Type
}

// unwrittenParts returns the letters of the parts for which the solution has no code yet.
// It reads the code, because in a run a bug can look like a missing part.
func unwrittenParts(l *loader, raft *types.Package) string {
	parameters := raft.Scope().Lookup("Make").Type().(*types.Signature).Params()
	applyCh := parameters.At(3).Type().Underlying().(*types.Chan)
	finder := partFinder{info: l.info, persister: parameters.At(2).Type(), message: applyCh.Elem()}
	isWritten := map[rune]bool{}
	for _, file := range l.files {
		if path.Dir(file.name) == l.labgobFolder {
			continue
		}
		ast.Inspect(file.tree, func(node ast.Node) bool {
			if function, isFunction := node.(*ast.FuncDecl); isFunction && isPersisterMethod(function) {
				return false
			}
			for _, letter := range finder.partsShownBy(node) {
				isWritten[letter] = true
			}
			return true
		})
	}
	// The tests of each part need the parts before it.
	const letters = "abcd"
	for n, letter := range letters {
		if !isWritten[letter] {
			return letters[n:]
		}
	}
	return ""
}

func isPersisterMethod(function *ast.FuncDecl) bool {
	return function.Recv != nil && types.ExprString(function.Recv.List[0].Type) == "*Persister"
}

func (f partFinder) partsShownBy(node ast.Node) string {
	switch n := node.(type) {
	case *ast.FuncDecl:
		if n.Recv == nil || n.Body == nil || len(n.Body.List) == 0 || n.Type.Params.NumFields() != 2 {
			return ""
		}
		if n.Name.Name != "Snapshot" {
			return "a"
		}
		if hasSignature(f.info.Defs[n.Name], tuple(intType, bytesType), tuple()) {
			return "d"
		}
	case *ast.SendStmt:
		if f.mayBeApplyCh(f.info.TypeOf(n.Chan)) {
			return "b"
		}
	case *ast.SelectorExpr:
		member := f.info.Uses[n.Sel]
		if member.Pkg() != nil && member.Pkg().Path() == "reflect" {
			return "bc"
		}
		if f.maySave(member) {
			return "c"
		}
	}
	return ""
}

func (f partFinder) mayBeApplyCh(t types.Type) bool {
	channel, isChannel := t.Underlying().(*types.Chan)
	// Any other type that allows a send is a type parameter.
	if !isChannel {
		return true
	}
	return types.Identical(channel.Elem(), f.message) || mayBeGeneric(channel.Elem())
}

func mayBeGeneric(t types.Type) bool {
	if pointer, isPointer := t.(*types.Pointer); isPointer {
		return mayBeGeneric(pointer.Elem())
	}
	_, isParameter := types.Unalias(t).(*types.TypeParam)
	return isParameter || strings.HasSuffix(t.String(), "]")
}

// maySave goes by a method's name, because the Persister may be behind an interface.
func (f partFinder) maySave(member types.Object) bool {
	own, _, _ := types.LookupFieldOrMethod(f.persister, true, member.Pkg(), member.Name())
	_, isMethod := own.(*types.Func)
	return (isMethod || own == member) && !slices.Contains(persisterReaders, member.Name())
}
