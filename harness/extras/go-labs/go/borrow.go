package main

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
)

type nameSet map[string]bool

// A loan holds the declarations that a solution needs from the tester's files, such as a constant
// of the tests, or a logger that the student has put there. The rest of those files is left out,
// because it needs the labs' network.
type loan struct {
	isDeclared nameSet
	isWanted   nameSet
	// isSelected holds the names that follow a dot.
	isSelected nameSet
	isBorrowed nameSet
	isKept     map[ast.Node]bool
}

// borrow returns the needed parts of the spare files. Other packages use the wanted names.
func (l *loader) borrow(files, spare []*sourceFile, wanted nameSet) (parts []*sourceFile) {
	needs := loan{
		isDeclared: nameSet{"_": true},
		isWanted:   wanted,
		isSelected: nameSet{},
		isBorrowed: nameSet{},
		isKept:     map[ast.Node]bool{},
	}
	for _, file := range files {
		for name := range file.tree.Scope.Objects {
			needs.isDeclared[name] = true
		}
		needs.noteUses(file, file.tree)
	}
	for needs.grow(spare) {
		// A borrowed declaration may need further ones.
	}
	for _, file := range spare {
		if text, isNeeded := needs.cutDown(file); isNeeded {
			parts = append(parts, l.parse(strings.Replace(file.name, "_test.go", "_test_part.go", 1), text))
		}
	}
	return parts
}

// outerNames lists the names in a node that refer to the package, an import or a built-in.
func outerNames(file *sourceFile, root ast.Node) (names []string) {
	isUnresolved := map[*ast.Ident]bool{}
	for _, name := range file.tree.Unresolved {
		isUnresolved[name] = true
	}
	ast.Inspect(root, func(node ast.Node) bool {
		if name, isName := node.(*ast.Ident); isName {
			isTopLevel := name.Obj != nil && name.Obj == file.tree.Scope.Lookup(name.Name)
			if isUnresolved[name] || isTopLevel {
				names = append(names, name.Name)
			}
		}
		return true
	})
	return names
}

func visitSelectors(root ast.Node, visit func(*ast.SelectorExpr)) {
	ast.Inspect(root, func(node ast.Node) bool {
		if selector, isSelector := node.(*ast.SelectorExpr); isSelector {
			visit(selector)
		}
		return true
	})
}

func (n *loan) noteUses(file *sourceFile, root ast.Node) {
	for _, name := range outerNames(file, root) {
		n.isWanted[name] = true
	}
	visitSelectors(root, func(selector *ast.SelectorExpr) { n.isSelected[selector.Sel.Name] = true })
}

func (n *loan) grow(spare []*sourceFile) (hasGrown bool) {
	for _, file := range spare {
		for _, declaration := range file.tree.Decls {
			if n.isKept[declaration] || !n.isNeeded(file, declaration) {
				continue
			}
			hasGrown = true
			n.isKept[declaration] = true
			n.noteUses(file, declaration)
			for _, name := range declaredNames(file, declaration) {
				n.isBorrowed[name] = true
			}
		}
	}
	return hasGrown
}

func declaredNames(file *sourceFile, declaration ast.Decl) (names []string) {
	for name, object := range file.tree.Scope.Objects {
		if declaration.Pos() <= object.Pos() && object.Pos() < declaration.End() {
			names = append(names, name)
		}
	}
	return names
}

func (n *loan) isNeeded(file *sourceFile, declaration ast.Decl) bool {
	function, isFunction := declaration.(*ast.FuncDecl)
	if isFunction && function.Recv != nil {
		method := function.Name.Name
		isCalled := n.isSelected[method] || n.isWanted[method]
		return slices.ContainsFunc(outerNames(file, function.Recv), func(owner string) bool {
			return n.isBorrowed[owner] || n.isDeclared[owner] && isCalled
		})
	}
	if isFunction && function.Name.Name == "init" {
		return slices.ContainsFunc(outerNames(file, function), func(name string) bool {
			return n.isBorrowed[name]
		})
	}
	return slices.ContainsFunc(declaredNames(file, declaration), func(name string) bool {
		return n.isWanted[name] && !n.isDeclared[name]
	})
}

// cutDown blanks the other declarations and their imports, so every line keeps its number.
func (n *loan) cutDown(file *sourceFile) (result string, isNeeded bool) {
	text := []byte(file.text)
	blank := func(node ast.Node) {
		for at := node.Pos() - file.tree.FileStart; at < node.End()-file.tree.FileStart; at++ {
			if text[at] != '\n' {
				text[at] = ' '
			}
		}
	}
	var usedNames []string
	for _, declaration := range file.tree.Decls {
		if n.isKept[declaration] {
			isNeeded = true
			usedNames = append(usedNames, outerNames(file, declaration)...)
		}
	}
	for _, declaration := range file.tree.Decls {
		isUsed := n.isKept[declaration]
		if group, isGroup := declaration.(*ast.GenDecl); isGroup && group.Tok == token.IMPORT {
			for _, spec := range group.Specs {
				if slices.Contains(usedNames, importedName(spec.(*ast.ImportSpec))) {
					isUsed = true
				} else {
					blank(spec)
				}
			}
		}
		if !isUsed {
			blank(declaration)
		}
	}
	return string(text), isNeeded
}

// importedName goes by the path, because the package may be one that cannot be loaded.
func importedName(spec *ast.ImportSpec) string {
	if spec.Name != nil {
		return spec.Name.Name
	}
	name := path.Base(strings.TrimSuffix(importedPath(spec), "/v2"))
	if name == testerFolder {
		return "tester"
	}
	return name
}
