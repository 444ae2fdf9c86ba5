package main

import (
	"go/token"
	"go/types"
	"go/version"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// wholePackages have a stand-in, and go-labs.md promises all of their members.
var wholePackages = append(strings.Fields(`
	context crypto/rand log maps math/rand math/rand/v2 runtime/pprof sync time`), amendedPackages...)

func isInstalled(oldestVersion string) bool {
	return version.Compare(installedVersion(), oldestVersion) >= 0
}

func TestEveryExportedNameIsSupported(t *testing.T) {
	l := newLoader(module{}, workspace("."))
	r := &rewriter{loader: l}
	importPaths := append([]string{"sync/atomic"}, wholePackages...)
	if isInstalled("go1.23") {
		importPaths = append(importPaths, "iter")
	}
	for _, importPath := range importPaths {
		scope := l.loadCompiled(importPath).Scope()
		for _, name := range scope.Names() {
			if token.IsExported(name) {
				r.checkMember(t, scope.Lookup(name))
			}
		}
	}
}

func (r *rewriter) checkMember(t *testing.T, member types.Object) {
	folder, isReplaced := r.findStandIn(member)
	if !isReplaced {
		for _, function := range functionsOf(member) {
			if !isSupportedFunction(function) && !r.isReplacedMethod(function) {
				t.Errorf("%s is not supported", function.FullName())
			}
		}
		return
	}
	standIn := r.loadCompiled("flotilla/" + folder).Scope().Lookup(member.Name())
	if _, isType := member.(*types.TypeName); !isType {
		checkSameType(t, member, standIn)
		return
	}
	for _, part := range exportedParts(member.Type()) {
		replacement, _, _ := types.LookupFieldOrMethod(standIn.Type(), true, nil, part.Name())
		checkSameType(t, part, replacement)
	}
}

// functionsOf returns a function itself, or the methods of a type.
func functionsOf(member types.Object) (functions []*types.Func) {
	parts := []types.Object{member}
	if _, isType := member.(*types.TypeName); isType {
		parts = exportedParts(member.Type())
	}
	for _, part := range parts {
		if function, isFunction := part.(*types.Func); isFunction {
			functions = append(functions, function)
		}
	}
	return functions
}

func exportedParts(t types.Type) (parts []types.Object) {
	methods := types.NewMethodSet(types.NewPointer(t))
	for n := range methods.Len() {
		parts = append(parts, methods.At(n).Obj())
	}
	if fields, isStruct := t.Underlying().(*types.Struct); isStruct {
		for n := range fields.NumFields() {
			parts = append(parts, fields.Field(n))
		}
	}
	return slices.DeleteFunc(parts, func(part types.Object) bool { return !part.Exported() })
}

// parameterName matches the name in "(delay time.Duration" and ", values ...any".
var parameterName = regexp.MustCompile(`([(,] ?)\w+ `)

func checkSameType(t *testing.T, original, standIn types.Object) {
	if standIn == nil {
		t.Errorf("%v has no stand-in", original)
		return
	}
	// The type parameters of two functions have different names.
	if signature, isFunction := original.Type().(*types.Signature); isFunction {
		if count := signature.TypeParams().Len(); count > 0 {
			if standIn.Type().(*types.Signature).TypeParams().Len() != count {
				t.Errorf("%v has other type parameters than %v", standIn, original)
			}
			return
		}
	}
	describe := func(object types.Object) string {
		text := types.TypeString(object.Type(), (*types.Package).Name)
		return strings.NewReplacer("(", "", ")", "").Replace(parameterName.ReplaceAllString(text, "$1"))
	}
	if describe(standIn) != describe(original) {
		t.Errorf("%v has another type than %v", standIn, original)
	}
}

func buildFolder(t *testing.T, folder string, compile func(*loader, string)) string {
	folder, err := filepath.Abs(folder)
	check(err)
	program := filepath.Join(t.TempDir(), "program.exe")
	build(folder, program, compile)
	return program
}

var tourOutput = regexp.MustCompile(`(?s)# .*?# end`)

func TestTheLibraryPrintsWhatTheRealOneDoes(t *testing.T) {
	original := filepath.Join(t.TempDir(), "original.exe")
	tour := workspace("testdata/library/tour")
	tour.runGo("test", "-c", "-vet=off", "-ldflags=-s -w", "-o", original)
	output, err := exec.Command(original).CombinedOutput()
	wanted := tourOutput.FindString(string(output))
	if err != nil || wanted == "" {
		t.Fatalf("go test: %v\n%s", err, output)
	}
	compare := func(name, printed string) {
		if tourOutput.FindString(printed) != wanted {
			t.Errorf("%s printed\n%s\ninstead of\n%s", name, printed, wanted)
		}
	}
	program := seededProgram(buildFolder(t, "testdata/library/tour", buildTests))
	for seed := range 20 {
		compare("go-test", program.run("TestTour", seed).output)
	}
	compare("a former seed", program.run("TestTour", 1, "-former").output)

	server := exec.Command(buildFolder(t, "testdata/library/raft", buildServer))
	server.Stdin = strings.NewReader(`{"type": "boot", "self": "S1", "servers": ["S1"]}`)
	output, _ = server.CombinedOutput()
	compare("go-labs", string(output))
	if !strings.Contains(string(output), "called log.Fatal: the tour is over") {
		t.Errorf("a logger's Fatal is not the server's failure in\n%s", output)
	}
}

// seedCount is the number of seeds within which each mistake must show.
const seedCount = 20

// failingSeeds stops at the limit.
func (p seededProgram) failingSeeds(test string, limit int, flags ...string) (seeds []int) {
	for seed := 1; seed <= seedCount && len(seeds) < limit; seed++ {
		if p.run(test, seed, flags...).Verdict != "pass" {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

func TestSomeSeedShowsEachMistakeWithTheLibrary(t *testing.T) {
	program := seededProgram(buildFolder(t, "testdata/library/varied", buildTests))
	for _, row := range []struct{ test, message, because string }{
		{"TestSeedingWithOneNumber", "mistake", "rand.Seed is obeyed"},
		{"TestSeedingIdentifiers", "mistake", "rand.Seed reaches Read, but not crypto/rand"},
		{"TestEqualGeneratorsInVariables", "mistake", "a package variable keeps its source"},
		{"TestDrawInAVariable", "mistake", "a package variable draws by the seed"},
		{"TestDateInAVariable", "mistake", "a package variable gets a date by the seed"},
		{"TestPooledValueIsNotReset", "mistake", "a pool may keep a value"},
		{"TestPoolAsAStore", "mistake", "a pool may drop a value"},
		{"TestRangeMeetsNewKeys", "mistake", "Range may see a new key"},
		{"TestRangeIsNoSnapshot", "mistake", "Range skips a deleted key"},
		{"TestOrderOfReflectedKeys", "mistake", "MapKeys has no order"},
		{"TestOrderOfDeletions", "mistake", "DeleteFunc has no order"},
		{"TestWorkPerCore", "mistake", "computers have different numbers of cores"},
		{"TestCountingOnATickerToDrift", "mistake", "a ticker does not drift"},
		{"TestSleepOfZeroAsAPause", "mistake", "Sleep(0) returns at once"},
		{"TestSignalWithoutTheLock", "asleep", "a signal may come just before Wait"},
		{"TestLoadAndThenStore", "mistake", "goroutines switch at a sync.Map"},
		{"TestWaitGroupIsReusedEarly", "reused", "Wait notices an early Add"},
		{"TestSwitchAtSignal", "mistake", "goroutines switch at Signal"},
		{"TestSwitchAtBroadcast", "mistake", "goroutines switch at Broadcast"},
		{"TestSwitchAtAdd", "mistake", "goroutines switch at a WaitGroup"},
		{"TestSwitchAtOnce", "mistake", "goroutines switch at a Once"},
		{"TestSwitchAtStop", "mistake", "goroutines switch at Stop"},
		{"TestSwitchAtReset", "mistake", "goroutines switch at Reset"},
		{"TestSwitchAtCancel", "mistake", "goroutines switch at cancel"},
		{"TestSwitchAtErr", "mistake", "goroutines switch at Err"},
		{"TestChildEndsAfterItsParent", "mistake", "contexts end one after another"},
		{"TestCallbackIsLate", "mistake", "the goroutine of AfterFunc may be late"},
		{"TestMemOfUncancelledChildren", "mistake", "only a cancelled child is freed"},
	} {
		t.Run(row.because, func(t *testing.T) {
			seeds := program.failingSeeds(row.test, 1)
			if len(seeds) == 0 {
				t.Fatalf("no seed fails %s", row.test)
			}
			if result := program.run(row.test, seeds[0]); !strings.Contains(result.Message, row.message) {
				t.Errorf("%s fails for another reason: %s", row.test, result.output)
			}
			t.Setenv("FIXED", "yes")
			if seeds := program.failingSeeds(row.test, 1); len(seeds) > 0 {
				t.Errorf("seed %d fails the fixed %s", seeds[0], row.test)
			}
		})
	}
}

func TestAnOldModuleMayBeUnseeded(t *testing.T) {
	root := t.TempDir()
	workspace(root).write("go.mod", "module old\n\ngo 1.15\n")
	workspace(root).write("old_test.go", `package old
		import ("math/rand"; "testing")
		func TestFirstDraw(t *testing.T) {
			if rand.Int() == rand.New(rand.NewSource(1)).Int() { t.Fail() }
		}`)
	program := seededProgram(buildFolder(t, root, buildTests))
	if seeds := program.failingSeeds("TestFirstDraw", seedCount); len(seeds)%seedCount == 0 {
		t.Errorf("the generator was unseeded with the seeds %v", seeds)
	}
	if seeds := program.failingSeeds("TestFirstDraw", 1, "-former"); len(seeds) > 0 {
		t.Errorf("the former seed %d has changed", seeds[0])
	}
}

func TestANewModuleIgnoresSeedAndHidesTicks(t *testing.T) {
	if !isInstalled("go1.24") {
		t.Skip("this Go cannot build such a module")
	}
	root := t.TempDir()
	workspace(root).write("go.mod", "module recent\n\ngo 1.24\n")
	workspace(root).write("recent_test.go", `package recent
		import ("math/rand"; "testing"; "time")
		func TestRecent(t *testing.T) {
			rand.Seed(1)
			if rand.Int() == rand.New(rand.NewSource(1)).Int() { t.Error("Seed was obeyed") }
			ticks := time.After(0)
			time.Sleep(time.Second)
			if len(ticks) > 0 { t.Error("the tick shows") }
			<-ticks
		}`)
	result := seededProgram(buildFolder(t, root, buildTests)).run("TestRecent", 1)
	if result.Verdict != "pass" {
		t.Error(result.output)
	}
}

func TestGoModDecidesWhetherSeedIsObeyed(t *testing.T) {
	ignoresSeed := isInstalled("go1.24")
	for _, row := range []struct {
		text         string
		mayBeIgnored bool
	}{
		{"go 1.23.4", false},
		{"go 1.24", true},
		{"go 1.24\ngodebug randseednop=0", false},
		{"go 1.22\ngodebug (\n\trandseednop=1\n)", true},
	} {
		root := t.TempDir()
		workspace(root).write("go.mod", "module labs\n"+row.text)
		isIgnored := !findModule(root).obeysSeed()
		if isIgnored != (row.mayBeIgnored && ignoresSeed) {
			t.Errorf("%q: ignored is %t", row.text, isIgnored)
		}
	}
}
