package testing

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"time"

	"flotilla/sim"
)

// measuringTest matches the labs' tests of speed, counts and sizes. They get a calm schedule.
var measuringTest = regexp.MustCompile(
	`(Speed|Counts?|Bytes|Size|Mem|Benchmark|Challenge1Delete)($|\P{Ll})`)

var (
	// root is the parent of the one test that runs.
	root = &T{}
	// begun holds that test and its subtests.
	begun []*T
)

// An M holds the tests of a package.
type M struct {
	// Main is the package's TestMain, if it has one.
	Main   func(*M)
	names  []string
	bodies []func(*T)
}

func (m *M) Add(name string, body func(*T)) {
	m.names = append(m.names, name)
	m.bodies = append(m.bodies, body)
}

func (m *M) Run() (exitCode int) {
	if !flag.Parsed() {
		flag.Parse()
	}
	root.Run(options.test, m.bodies[slices.Index(m.names, options.test)])
	root.subtests.Wait()
	if root.hasFailed {
		return 1
	}
	return 0
}

// RunProgram is the main function. It exits with 0 whenever it has reached a verdict.
func RunProgram(m *M) {
	if options.isListing {
		m.list()
		return
	}
	if !slices.Contains(m.names, options.test) {
		check(fmt.Errorf("there is no test %q", options.test))
	}
	// One goroutine runs at a time, and a switch within a thread is much faster.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	m.simulate()
	writeResult()
}

func writeResult() {
	if options.resultFile != "" {
		text, err := json.Marshal(outcome)
		check(err)
		check(os.WriteFile(options.resultFile, text, 0o666))
	}
}

func (m *M) list() {
	for _, name := range m.names {
		if isChosen(name) {
			fmt.Fprintln(sim.Answers, name)
		}
	}
}

func (m *M) simulate() {
	defer outcome.catchKitPanic()
	schedule := sim.ScheduleForSeed(options.seed)
	if measuringTest.MatchString(options.test) {
		schedule = sim.Schedule{}
	}
	machine := sim.NewPacedMachine(options.seed, schedule)
	if options.experiment != nil {
		machine.BeginExperiment(*options.experiment)
	}
	if options.isDescribing {
		machine.DescribeDelays()
	}
	machine.Activate()
	root.goroutine = sim.Start(func() {
		if m.Main != nil {
			m.Main(m)
		} else {
			m.Run()
		}
		sim.Stop()
	})
	isHopeless := func() bool {
		return sim.IsVaried() && machine.IsLockedOut(innermostOpenTest().goroutine)
	}
	if machine.Run(timeLimit, isHopeless) {
		outcome.judgeEnd(machine)
	} else {
		outcome.judgeHang(machine)
	}
	outcome.Seconds = float64(machine.Now.Round(10*time.Millisecond).Milliseconds()) / 1000
	outcome.Work = machine.Work()
	outcome.Delays = machine.DescribedDelays()
}
