// Package log keeps the real time out of the output, and lets Fatal end only one server.
// In go-test, a line has the virtual time. In go-labs it has none, because the trace shows that.
package log

import (
	"fmt"
	"io"
	"log"
	"os"
	"path"
	"runtime"
	"strings"

	"flotilla/sim"
)

type Logger struct {
	out    io.Writer
	prefix string
	flags  int
}

var (
	trace      = os.Stderr
	standard   = New(trace, "", log.LstdFlags)
	isForTests bool
)

// PrepareForTests makes the loggers print what they print under go test.
func PrepareForTests() {
	isForTests = true
	standard.out = sim.Answers
}

// Redirect sets the default logger's output, even in go-labs.
func Redirect(out io.Writer) {
	standard.out = out
}

var (
	Fatal     = standard.Fatal
	Fatalf    = standard.Fatalf
	Fatalln   = standard.Fatalln
	Flags     = standard.Flags
	Output    = standard.Output
	Panic     = standard.Panic
	Panicf    = standard.Panicf
	Panicln   = standard.Panicln
	Prefix    = standard.Prefix
	Print     = standard.Print
	Printf    = standard.Printf
	Println   = standard.Println
	SetFlags  = standard.SetFlags
	SetOutput = standard.SetOutput
	SetPrefix = standard.SetPrefix
	Writer    = standard.Writer
)

func New(out io.Writer, prefix string, flags int) *Logger { return &Logger{out, prefix, flags} }
func Default() *Logger                                    { return standard }

func (l *Logger) Flags() int              { return l.flags }
func (l *Logger) Prefix() string          { return l.prefix }
func (l *Logger) Writer() io.Writer       { return l.out }
func (l *Logger) SetFlags(flags int)      { l.flags = flags }
func (l *Logger) SetPrefix(prefix string) { l.prefix = prefix }

// SetOutput can only switch the default logger of go-labs off and on.
// Lines that were meant for a file go into the trace.
func (l *Logger) SetOutput(out io.Writer) {
	if l == standard && !isForTests {
		if out != io.Discard {
			out = trace
		}
		// The default handler of slog writes to the real logger.
		log.SetOutput(out)
	}
	l.out = out
}

func (l *Logger) Print(values ...any) {
	if l.out != io.Discard {
		_ = l.write(1, fmt.Sprint(values...))
	}
}

func (l *Logger) Println(values ...any) {
	if l.out != io.Discard {
		_ = l.write(1, fmt.Sprintln(values...))
	}
}

func (l *Logger) Printf(format string, values ...any) {
	if l.out != io.Discard {
		_ = l.write(1, fmt.Sprintf(format, values...))
	}
}

func (l *Logger) Fatal(values ...any)   { l.exit(fmt.Sprint(values...)) }
func (l *Logger) Fatalln(values ...any) { l.exit(fmt.Sprintln(values...)) }
func (l *Logger) Panic(values ...any)   { l.raise(fmt.Sprint(values...)) }
func (l *Logger) Panicln(values ...any) { l.raise(fmt.Sprintln(values...)) }

func (l *Logger) Fatalf(format string, values ...any) {
	l.exit(fmt.Sprintf(format, values...))
}

func (l *Logger) Panicf(format string, values ...any) {
	l.raise(fmt.Sprintf(format, values...))
}

func (l *Logger) exit(text string) {
	// The trace of go-labs shows the text as the failure.
	if isForTests || l != standard {
		_ = l.write(2, text)
	}
	sim.Fail("called log.Fatal: " + strings.TrimSpace(text))
}

func (l *Logger) raise(text string) {
	_ = l.write(2, text)
	panic(text)
}

func (l *Logger) Output(depth int, text string) error {
	return l.write(depth, text)
}

// write names the line that is so many frames above its caller. It is the only frame between Print
// and the output, as in Go, because outputs such as zap's count frames to find the line themselves.
func (l *Logger) write(depth int, text string) error {
	sim.BeginPrint()
	defer sim.EndPrint()
	header := ""
	if isForTests {
		header = sim.Date().Format(l.timeLayout())
	}
	if l.flags&(log.Lshortfile|log.Llongfile) != 0 {
		_, file, line, _ := runtime.Caller(depth + 1)
		_, file, _ = strings.Cut(file, "/")
		if l.flags&log.Lshortfile != 0 {
			file = path.Base(file)
		}
		header += fmt.Sprintf("%s:%d: ", file, line)
	}
	if l.flags&log.Lmsgprefix != 0 {
		header += l.prefix
	} else {
		header = l.prefix + header
	}
	_, err := l.out.Write([]byte(header + strings.TrimSuffix(text, "\n") + "\n"))
	return err
}

func (l *Logger) timeLayout() (layout string) {
	if l.flags&log.Ldate != 0 {
		layout = "2006/01/02 "
	}
	if l.flags&log.Lmicroseconds != 0 {
		return layout + "15:04:05.000000 "
	}
	if l.flags&log.Ltime != 0 {
		return layout + "15:04:05 "
	}
	return layout
}
