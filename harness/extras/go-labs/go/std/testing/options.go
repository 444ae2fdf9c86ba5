package testing

// This file reads the test program's command line:
//
//	<program> -list [-run PATTERN] [-skip PATTERN] [-- the package's flags]
//	<program> -test NAME -seed N -result FILE [-run PATTERN] [-v] [-short] [-timeout D] [-former]
//	          [-skip PATTERN] [-describe] [-experiment FILE] [-- the package's flags]

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"flotilla/sim"
)

// usualTimeLimit is the default timeout of go test.
const usualTimeLimit = 10 * time.Minute

// timeLimit is in virtual time.
var timeLimit time.Duration

var options struct {
	isListing bool
	isVerbose bool
	isShort   bool
	pattern   pattern
	// skipped is nil if no test is skipped.
	skipped    pattern
	test       string
	seed       uint64
	resultFile string
	// isDescribing adds the run's delays to the result.
	isDescribing bool
	// experiment is nil in an ordinary run.
	experiment *sim.Experiment
}

// The command line is taken before the solution's packages start, because they may parse flags.
func init() {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.BoolVar(&options.isListing, "list", false, "")
	flags.BoolVar(&options.isVerbose, "v", false, "")
	flags.BoolVar(&options.isShort, "short", false, "")
	flags.StringVar(&options.test, "test", "", "")
	flags.Uint64Var(&options.seed, "seed", 1, "")
	flags.StringVar(&options.resultFile, "result", "", "")
	flags.BoolVar(&options.isDescribing, "describe", false, "")
	flags.Func("experiment", "", readExperiment)
	timeout := flags.String("timeout", usualTimeLimit.String(), "")
	isFormer := flags.Bool("former", false, "")
	run := flags.String("run", "", "")
	flags.Func("skip", "", func(text string) (err error) {
		options.skipped, err = parsePattern(text)
		return err
	})
	check(flags.Parse(os.Args[1:]))
	if !*isFormer {
		sim.Vary(options.seed)
	}
	var err error
	options.pattern, err = parsePattern(*run)
	check(err)
	timeLimit = parseTimeout(*timeout)
	offerFlags(flags.Args())
	time.Local = time.UTC
	if !options.isListing {
		// go test merges the two streams as well.
		os.Stdout = sim.Answers
		os.Stderr = sim.Answers
	}
}

func readExperiment(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, &options.experiment)
}

// parseTimeout takes 0 for the usual limit, because a hang in virtual time would never end.
func parseTimeout(text string) time.Duration {
	limit, err := time.ParseDuration(text)
	if err != nil || limit < 0 {
		check(fmt.Errorf("-timeout takes a time such as 90s or 20m, not %q", text))
	}
	if limit == 0 {
		return usualTimeLimit
	}
	return limit
}

// offerFlags leaves the package its own flags. TestMain may define some, so only a run can tell
// whether they are right.
func offerFlags(words []string) {
	os.Args = append([]string{"test"}, words...)
	var complaint bytes.Buffer
	flag.CommandLine.SetOutput(&complaint)
	flag.CommandLine.Usage = func() {
		message, _, _ := strings.Cut(complaint.String(), "\n")
		if options.isListing {
			check(fmt.Errorf("%s", message))
		}
		outcome.fail("flags", message, "")
		writeResult()
		os.Exit(0)
	}
}

var complaints = os.Stderr

func check(err error) {
	if err != nil {
		fmt.Fprintln(complaints, err)
		os.Exit(2)
	}
}
