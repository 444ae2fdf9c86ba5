package os

import (
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"

	"flotilla/sim"
)

// A run writes only below the real working folder. Paths that lead elsewhere go into this folder.
const outsideFolder = "outside"

var (
	// workingFolder is the same on every computer. The labs' tester looks for "src" in it.
	workingFolder = "/src"
	// checkoutFolder has the files that a test may read. It is empty in go-labs, whose servers
	// must not read files, because they would find those of earlier runs.
	checkoutFolder string
	temporaryCount int
)

// EnterPackage lets the run see the files of the tested package.
func EnterPackage(moduleRoot, name string) {
	workingFolder = path.Join("/src", name)
	checkoutFolder = filepath.Join(moduleRoot, name)
}

func Getwd() (string, error) { return workingFolder, nil }
func TempDir() string        { return "/tmp" }

// scratchPath returns a relative path, so that the name of an open file repeats.
func scratchPath(name string) string {
	name = filepath.ToSlash(strings.TrimPrefix(name, filepath.VolumeName(name)))
	if !path.IsAbs(name) {
		name = path.Join(workingFolder, name)
	}
	name = path.Clean(name)
	if below, isBelow := strings.CutPrefix(name+"/", workingFolder+"/"); isBelow {
		return path.Clean(below)
	}
	return outsideFolder + name
}

// writablePath makes the parent folders, because the checkout may have them.
func writablePath(name string) string {
	if name == "" || name == os.DevNull {
		return name
	}
	scratch := scratchPath(name)
	// The caller's next step reports a folder that could not be made.
	_ = os.MkdirAll(path.Dir(scratch), 0o777)
	return scratch
}

// readablePath prefers the file that the run has written to the checkout's.
func readablePath(name string) string {
	scratch := scratchPath(name)
	if checkoutFolder == "" || exists(scratch) {
		return scratch
	}
	original := name
	if strings.HasPrefix(filepath.ToSlash(name), "/src/") {
		original, _ = filepath.Rel(workingFolder, name)
	}
	if !filepath.IsAbs(original) {
		original = filepath.Join(checkoutFolder, original)
	}
	if exists(original) {
		return original
	}
	return scratch
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

func expectCheckout(function string) {
	if checkoutFolder == "" {
		sim.FailUnsupported(function)
	}
}

func Open(name string) (*os.File, error) {
	expectCheckout("os.Open")
	return os.Open(readablePath(name))
}

func ReadFile(name string) ([]byte, error) {
	expectCheckout("os.ReadFile")
	return os.ReadFile(readablePath(name))
}

func ReadDir(name string) ([]os.DirEntry, error) {
	expectCheckout("os.ReadDir")
	return os.ReadDir(readablePath(name))
}

func OpenFile(name string, flags int, mode os.FileMode) (*os.File, error) {
	if flags == os.O_RDONLY {
		return Open(name)
	}
	return os.OpenFile(writablePath(name), flags, mode)
}

func WriteFile(name string, content []byte, mode os.FileMode) error {
	return os.WriteFile(writablePath(name), content, mode)
}

func Create(name string) (*os.File, error)         { return os.Create(writablePath(name)) }
func Stat(name string) (os.FileInfo, error)        { return os.Stat(readablePath(name)) }
func Mkdir(name string, mode os.FileMode) error    { return os.Mkdir(writablePath(name), mode) }
func MkdirAll(name string, mode os.FileMode) error { return os.MkdirAll(scratchPath(name), mode) }
func Remove(name string) error                     { return os.Remove(scratchPath(name)) }
func RemoveAll(name string) error                  { return os.RemoveAll(scratchPath(name)) }

func Rename(from, to string) error { return os.Rename(scratchPath(from), writablePath(to)) }

// Chown does nothing. Loggers call it when they rotate their files.
func Chown(string, int, int) error { return nil }

func CreateTemp(folder, pattern string) (*os.File, error) {
	return Create(temporaryName(folder, pattern))
}

func MkdirTemp(folder, pattern string) (string, error) {
	name := temporaryName(folder, pattern)
	return name, MkdirAll(name, 0o777)
}

// temporaryName counts, because a random name would change the seed's schedule.
func temporaryName(folder, pattern string) string {
	temporaryCount++
	prefix, suffix, _ := strings.Cut(pattern, "*")
	return path.Join(folder, prefix+strconv.Itoa(temporaryCount)+suffix)
}
