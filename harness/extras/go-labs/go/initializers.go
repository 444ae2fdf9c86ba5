package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"math"
	"slices"
	"strings"
)

// Variables without a value come first, and init functions last.
const (
	zeroRank = -1
	initRank = math.MaxInt32
)

// recordInitOrder must follow each type check, because the next one overwrites the order.
func (l *loader) recordInitOrder(checked *types.Package, trees []*ast.File) {
	for rank, initializer := range l.info.InitOrder {
		l.ranksByValue[initializer.Rhs] = rank
	}
	for _, tree := range trees {
		l.packagesByTree[tree] = checked
	}
}

// An initCopier repeats a file's initialization as functions, which each new process calls.
// Copies of the values would not do, because the processes would share what those point to.
//
//	before: var cache = newCache()
//	added:  func init() { sim.AddInitializer("solution/kv", 0, func() { cache = newCache() }) }
type initCopier struct {
	*loader
	file *sourceFile
	// rewritten is the file's new text, and lines has its positions.
	rewritten string
	lines     *token.FileSet
	added     strings.Builder
}

// withInitializers extends a file that has been rewritten.
func withInitializers(l *loader, file *sourceFile, rewritten string) string {
	if !l.isForTests || isTestFile(file.name) {
		return rewritten
	}
	c := &initCopier{loader: l, file: file, rewritten: rewritten, lines: token.NewFileSet()}
	tree, err := parser.ParseFile(c.lines, file.name, rewritten, parser.ParseComments)
	check(err)
	// The rewriter adds imports at the top, and other declarations at the end.
	copies := withoutImports(tree)
	for n, original := range withoutImports(file.tree) {
		switch copied := copies[n].(type) {
		case *ast.FuncDecl:
			if copied.Recv == nil && copied.Name.Name == "init" {
				c.add(initRank, c.text(copied.Body))
			}
		case *ast.GenDecl:
			if copied.Tok == token.VAR && !isEmbedded(copied.Doc) {
				for k, spec := range original.(*ast.GenDecl).Specs {
					c.addVariables(spec.(*ast.ValueSpec), copied.Specs[k].(*ast.ValueSpec))
				}
			}
		}
	}
	if c.added.Len() == 0 {
		return rewritten
	}
	headEnd := c.offset(tree.Name.End())
	head := rewritten[:headEnd] + `; import _init "flotilla/sim"`
	return head + rewritten[headEnd:] + c.added.String()
}

func withoutImports(tree *ast.File) []ast.Decl {
	return slices.DeleteFunc(slices.Clone(tree.Decls), func(declaration ast.Decl) bool {
		group, isGroup := declaration.(*ast.GenDecl)
		return isGroup && group.Tok == token.IMPORT
	})
}

func isEmbedded(comments *ast.CommentGroup) bool {
	return comments != nil && slices.ContainsFunc(comments.List, func(comment *ast.Comment) bool {
		return embedLine.MatchString(comment.Text)
	})
}

func (c *initCopier) addVariables(original, copied *ast.ValueSpec) {
	var targets []string
	for _, name := range copied.Names {
		switch {
		case name.Name != "_":
			targets = append(targets, name.Name)
		case copied.Type != nil:
			// A blank cannot take nil, or a constant that needs its type.
			targets = append(targets, "*new("+c.text(copied.Type)+")")
		default:
			targets = append(targets, "_")
		}
	}
	if len(copied.Values) == 0 && !isEmbedded(copied.Doc) {
		for _, target := range targets {
			c.add(zeroRank, "_init.Zero(&"+target+")")
		}
	}
	if len(copied.Values) == 1 {
		targets = []string{strings.Join(targets, ", ")}
	}
	for n, value := range copied.Values {
		c.add(c.ranksByValue[original.Values[n]], targets[n]+" = "+c.text(value))
	}
}

func (c *initCopier) add(rank int, statement string) {
	const form = "func init() { _init.AddInitializer(%q, %d, func() { %s }) }\n"
	fmt.Fprintf(&c.added, form, c.packagesByTree[c.file.tree].Path(), rank, statement)
}

// text begins with a directive, so that a panic in the copy names the original's line.
func (c *initCopier) text(node ast.Node) string {
	directive := fmt.Sprintf("/*line :%d:1*/", c.lines.Position(node.Pos()).Line)
	return directive + c.rewritten[c.offset(node.Pos()):c.offset(node.End())]
}

func (c *initCopier) offset(place token.Pos) int {
	return c.lines.Position(place).Offset
}
