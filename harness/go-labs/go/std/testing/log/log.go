// Package log prints what the standard package prints, with the virtual time.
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

// standardError follows os.Stderr, which the test program replaces.
type standardError struct{}

func (standardError) Write(text []byte) (int, error) { return os.Stderr.Write(text) }

var standard = New(standardError{}, "", log.LstdFlags)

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
func (l *Logger) SetOutput(out io.Writer) { l.out = out }

func (l *Logger) Print(values ...any)   { l.write(fmt.Sprint(values...)) }
func (l *Logger) Println(values ...any) { l.write(fmt.Sprintln(values...)) }
func (l *Logger) Fatal(values ...any)   { exit(l.write(fmt.Sprint(values...))) }
func (l *Logger) Fatalln(values ...any) { exit(l.write(fmt.Sprintln(values...))) }
func (l *Logger) Panic(values ...any)   { panic(l.write(fmt.Sprint(values...))) }
func (l *Logger) Panicln(values ...any) { panic(l.write(fmt.Sprintln(values...))) }

func (l *Logger) Printf(format string, values ...any) {
	if l.out != io.Discard {
		l.write(fmt.Sprintf(format, values...))
	}
}

func (l *Logger) Fatalf(format string, values ...any) {
	exit(l.write(fmt.Sprintf(format, values...)))
}

func (l *Logger) Panicf(format string, values ...any) {
	panic(l.write(fmt.Sprintf(format, values...)))
}

func exit(text string) {
	sim.Fail("called log.Fatal: " + strings.TrimSpace(text))
}

func (l *Logger) write(text string) string {
	// The stack has Output, write, a method such as Print, and then the caller.
	const callerDepth = 3
	_ = l.Output(callerDepth, text)
	return text
}

func (l *Logger) Output(depth int, text string) error {
	sim.BeginPrint()
	defer sim.EndPrint()
	header := sim.Date().Format(l.timeLayout())
	if l.flags&(log.Lshortfile|log.Llongfile) != 0 {
		_, file, line, _ := runtime.Caller(depth)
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
	_, err := io.WriteString(l.out, header+strings.TrimSuffix(text, "\n")+"\n")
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
