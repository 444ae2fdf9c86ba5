package main

import (
	"fmt"
	"go/ast"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// purePackages of the standard library give the same results in every run.
var purePackages = strings.Fields(`
	archive/tar archive/zip bufio bytes cmp compress/bzip2 compress/flate compress/gzip
	compress/lzw compress/zlib container/heap container/list container/ring crypto crypto/aes
	crypto/cipher crypto/des crypto/hkdf crypto/hmac crypto/md5 crypto/pbkdf2 crypto/rc4
	crypto/sha1 crypto/sha256 crypto/sha3 crypto/sha512 crypto/subtle database/sql/driver embed
	encoding encoding/ascii85 encoding/asn1 encoding/base32 encoding/base64 encoding/binary
	encoding/csv encoding/hex encoding/json encoding/pem encoding/xml errors flag fmt go/ast
	go/constant go/format go/parser go/printer go/scanner go/token go/version hash hash/adler32
	hash/crc32 hash/crc64 hash/fnv html html/template image image/color image/color/palette
	image/draw image/gif image/jpeg image/png index/suffixarray io io/fs iter log/slog math
	math/big math/bits math/cmplx mime/quotedprintable net/netip net/url path path/filepath reflect
	regexp regexp/syntax slices sort strconv strings structs sync/atomic text/scanner
	text/tabwriter text/template text/template/parse time/tzdata unicode unicode/utf16 unicode/utf8
	unique unsafe`)

// amendedPackages are pure, except for the few members that their folders under std/ replace.
var amendedPackages = []string{"io", "log/slog", "reflect"}

// keptFunctions has a row for each other package under std/. A function of the standard package
// must be replaced there, or listed here.
var keptFunctions = map[string]string{
	"context":       "Background TODO WithValue WithoutCancel",
	"crypto/rand":   "",
	"encoding/gob":  "",
	"io/ioutil":     "NopCloser ReadAll",
	"log":           "",
	"maps":          "Clone Collect Copy Equal EqualFunc Insert",
	"math/rand":     "NewSource NewZipf",
	"math/rand/v2":  "NewChaCha8 NewPCG NewZipf",
	"net":           "JoinHostPort ParseIP SplitHostPort",
	"os":            "Environ ExpandEnv Getenv IsExist IsNotExist IsPermission LookupEnv Setenv Unsetenv",
	"os/exec":       "",
	"os/signal":     "",
	"runtime":       "Caller Callers CallersFrames FuncForPC Goexit KeepAlive ReadMemStats Stack",
	"runtime/debug": "FreeOSMemory ReadBuildInfo SetGCPercent SetMaxStack SetMaxThreads SetMemoryLimit SetTraceback",
	"runtime/pprof": `Do ForLabels Label Labels SetGoroutineLabels StartCPUProfile StopCPUProfile
		WithLabels WriteHeapProfile`,
	"sync": "",
	"time": `Date FixedZone LoadLocation LoadLocationFromTZData Parse ParseDuration ParseInLocation
		Unix UnixMicro UnixMilli`,
}

// channelMethods of reflect.Value would wait behind the scheduler's back. See rewriteMethod.
var channelMethods = strings.Fields(`
	(reflect.Value).Close (reflect.Value).Recv (reflect.Value).Send (reflect.Value).TryRecv
	(reflect.Value).TrySend`)

func hasStandIn(importPath string) bool {
	_, exists := keptFunctions[importPath]
	return exists || slices.Contains(amendedPackages, importPath)
}

func isSupportedPackage(importPath string) bool {
	return hasStandIn(importPath) || slices.Contains(purePackages, importPath)
}

// isStandardPackage looks into Go's own sources.
func isStandardPackage(importPath string) bool {
	answer, isKnown := isStandardByPath[importPath]
	if !isKnown {
		answer = standardLibrary().has(importPath)
		isStandardByPath[importPath] = answer
	}
	return answer
}

var isStandardByPath = map[string]bool{}

var standardLibrary = sync.OnceValue(func() module {
	root := strings.TrimSpace(workspace("").runGo("env", "GOROOT"))
	return module{root: filepath.Join(root, "src")}
})

// isSupportedFunction is asked about methods, and about functions that nothing replaces.
func isSupportedFunction(function *types.Func) bool {
	if function.Pkg() == nil || !isStandardPackage(function.Pkg().Path()) {
		return true
	}
	if slices.Contains(channelMethods, function.FullName()) {
		return false
	}
	importPath := function.Pkg().Path()
	if receiver := function.Type().(*types.Signature).Recv(); receiver != nil {
		// A method such as Dialer.Dial would open a real socket.
		isHarmless := isSupportedPackage(importPath) && importPath != "net"
		return isHarmless || types.IsInterface(receiver.Type())
	}
	if kept, isListed := keptFunctions[importPath]; isListed {
		return slices.Contains(strings.Fields(kept), function.Name())
	}
	return isSupportedPackage(importPath)
}

// rewriteMethod replaces the methods of reflect.Value that std/reflect has.
//
//	before: value.Recv()
//	after:  _std_reflect.ValueMethods(value).Recv()
func (r *rewriter) rewriteMethod(selector *ast.SelectorExpr) {
	method, isMethod := r.info.Uses[selector.Sel].(*types.Func)
	if !isMethod || !r.isReplacedMethod(method) || !r.info.Types[selector.X].IsValue() {
		r.guardUnsupported(selector)
		return
	}
	receiver := r.info.TypeOf(selector.X)
	_, steps, _ := types.LookupFieldOrMethod(receiver, true, method.Pkg(), method.Name())
	// A promoted method is reached through the embedded fields.
	fields := ""
	for _, step := range steps[:len(steps)-1] {
		field := withoutPointer(receiver).Underlying().(*types.Struct).Field(step)
		fields += "." + field.Name()
		receiver = field.Type()
	}
	conversion := r.qualifier("std/reflect") + "ValueMethods("
	if withoutPointer(receiver) != receiver {
		conversion += "*"
	}
	r.wrap(selector.X, conversion, fields+")")
}

func (r *rewriter) isReplacedMethod(method *types.Func) bool {
	if !strings.HasPrefix(method.FullName(), "(reflect.Value).") {
		return false
	}
	standIn := r.loadCompiled("flotilla/std/reflect").Scope().Lookup("ValueMethods")
	replacement, _, _ := types.LookupFieldOrMethod(standIn.Type(), false, nil, method.Name())
	return replacement != nil
}

func withoutPointer(t types.Type) types.Type {
	if pointer, isPointer := t.Underlying().(*types.Pointer); isPointer {
		return pointer.Elem()
	}
	return t
}

// guardUnsupported lets a function stop the run, but only if it is called.
//
//	before: http.Get(url)
//	after:  sim.Unsupported("http.Get (raft/raft.go:7)", http.Get)(url)
func (r *rewriter) guardUnsupported(selector *ast.SelectorExpr) {
	function, isFunction := r.info.Uses[selector.Sel].(*types.Func)
	if !isFunction || isSupportedFunction(function) {
		return
	}
	name := types.ExprString(selector)
	// Go cannot pass a generic function as a value.
	if function.Type().(*types.Signature).TypeParams() != nil {
		r.refuseAt(selector.Pos(), name+" is not supported")
	}
	line := r.positions.Position(selector.Pos()).Line
	description := fmt.Sprintf("%s (%s:%d)", name, r.file.name, line)
	r.wrap(selector, r.sim(fmt.Sprintf("Unsupported(%q, ", description)), ")")
}
