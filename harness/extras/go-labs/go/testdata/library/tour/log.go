package tour

import (
	"fmt"
	"log"
	"log/slog"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"strings"
	"time"
)

func init() {
	add("loggers", loggers)
	add("stacks", stacks)
}

func withoutTime(_ []string, attribute slog.Attr) slog.Attr {
	if attribute.Key == slog.TimeKey {
		return slog.Attr{}
	}
	return attribute
}

// A callerFinder counts frames to find the line that has logged, as logging libraries do.
type callerFinder struct{}

func (callerFinder) Write(text []byte) (int, error) {
	_, _, line, _ := runtime.Caller(3)
	fmt.Println("logged in line", line)
	return len(text), nil
}

func loggers() {
	fmt.Printf("%d %q\n", log.Flags(), log.Prefix())
	var logger *log.Logger = log.New(os.Stdout, "raft: ", log.Lshortfile)
	logger.Println("one", 1)
	logger.SetFlags(logger.Flags() | log.Lmsgprefix)
	logger.Output(1, "two")
	fmt.Println(panicOf(func() { logger.Panicf("%d", 3) }))
	runtime.SetFinalizer(logger, func(*log.Logger) {})
	log.New(callerFinder{}, "", 0).Print()
	handler := slog.NewTextHandler(os.Stdout, &slog.HandlerOptions{ReplaceAttr: withoutTime})
	logger = slog.NewLogLogger(handler, slog.LevelWarn)
	logger.Print("four")
	slog.SetDefault(slog.New(handler))
	log.Print("five")
}

func waitInTheOpen(release chan bool) {
	<-release
}

func stacks() {
	fmt.Println(strings.Contains(string(debug.Stack()), "stacks"))
	release := make(chan bool)
	go waitInTheOpen(release)
	var dump strings.Builder
	for !strings.Contains(dump.String(), "waitInTheOpen") {
		time.Sleep(time.Millisecond)
		pprof.Lookup("goroutine").WriteTo(&dump, 1)
	}
	fmt.Println(pprof.Lookup("goroutine").Count() > 1, pprof.Lookup("none") == nil)
	release <- true
}
