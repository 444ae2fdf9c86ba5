package sim

import "slices"

// A Program is a main package that has been built into the test program.
type Program struct {
	// Packages has its own path and all that it imports, each after its imports.
	Packages []string
	Main     func()
}

// ProgramsByName has the names that `go build` would give the executables.
var ProgramsByName = map[string]*Program{}

type initializer struct {
	rank int
	run  func()
}

var initializersByPackage = map[string][]initializer{}

// AddInitializer registers one step of a package's initialization. Lower ranks run first.
func AddInitializer(packagePath string, rank int, run func()) {
	steps := append(initializersByPackage[packagePath], initializer{rank, run})
	slices.SortStableFunc(steps, func(a, b initializer) int { return a.rank - b.rank })
	initializersByPackage[packagePath] = steps
}

// Zero initializes a variable that is declared without a value.
func Zero[T any](variable *T) {
	*variable = *new(T)
}

func (p *Program) run() {
	for _, packagePath := range p.Packages {
		for _, step := range initializersByPackage[packagePath] {
			step.run()
		}
	}
	p.Main()
}
