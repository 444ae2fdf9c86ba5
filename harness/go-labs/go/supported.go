package main

import (
	"go/types"
	"slices"
	"strings"
)

// purePackages of the standard library give the same results in every run.
var purePackages = strings.Fields(`
	bufio bytes cmp compress/gzip container/heap container/list container/ring crypto/md5
	crypto/sha1 crypto/sha256 encoding encoding/base64 encoding/binary encoding/hex encoding/json
	errors flag fmt hash hash/crc32 hash/fnv io io/ioutil iter log/slog math math/big math/bits path
	path/filepath reflect regexp runtime/debug slices sort strconv strings sync/atomic
	text/tabwriter unicode unicode/utf8 unsafe`)

// keptFunctions has a row for each package under std/. A function of the standard package must be
// replaced there, or listed here. Those of os are the ones that a log file needs.
var keptFunctions = map[string]string{
	"context":      "Background TODO WithValue WithoutCancel",
	"crypto/rand":  "",
	"encoding/gob": "",
	"log":          "Default Flags Output Panic Panicf Panicln Print Printf Println SetPrefix Writer",
	"maps":         "Clone Collect Copy DeleteFunc Equal EqualFunc Insert",
	"math/rand":    "NewSource NewZipf",
	"math/rand/v2": "NewChaCha8 NewPCG NewZipf",
	"os":           "Create Getenv Getwd IsExist IsNotExist LookupEnv Mkdir MkdirAll OpenFile Stat",
	"runtime":      "Caller Callers CallersFrames FuncForPC GC Goexit KeepAlive Stack",
	"sync":         "",
	"time":         "Date FixedZone Parse ParseDuration Unix UnixMicro UnixMilli",
}

// blockingFunctions of pure packages would wait behind the scheduler's back.
var blockingFunctions = []string{"io.Pipe", "iter.Pull", "iter.Pull2", "reflect.Select"}

func hasStandIn(importPath string) bool {
	_, exists := keptFunctions[importPath]
	return exists
}

func isSupportedPackage(importPath string) bool {
	return hasStandIn(importPath) || slices.Contains(purePackages, importPath)
}

// isSupportedFunction is asked about functions that nothing replaces.
func isSupportedFunction(function *types.Func) bool {
	if kept, isListed := keptFunctions[function.Pkg().Path()]; isListed {
		return slices.Contains(strings.Fields(kept), function.Name())
	}
	return !slices.Contains(blockingFunctions, function.FullName())
}
