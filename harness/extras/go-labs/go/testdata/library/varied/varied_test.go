// Package varied has programs with a mistake that real Go can show. The variable FIXED corrects it.
package varied

import (
	"context"
	secure "crypto/rand"
	"fmt"
	"maps"
	"math/rand"
	"os"
	"reflect"
	"runtime"
	"sync"
	"testing"
	"time"
)

var isFixed = os.Getenv("FIXED") != ""

func expect(t *testing.T, isTrue bool) {
	t.Helper()
	if !isTrue {
		t.Fatal("the mistake showed")
	}
}

// together runs two tasks, which wake at the same moment.
func together(first, second func()) {
	start := make(chan bool)
	ends := make(chan bool, 2)
	for _, task := range []func(){first, second} {
		go func() {
			<-start
			task()
			ends <- true
		}()
	}
	close(start)
	<-ends
	<-ends
}

// exclusively runs a task twice at once. Only the fixed program holds a lock for it.
func exclusively(task func()) {
	var mutex sync.Mutex
	guarded := func() {
		if isFixed {
			mutex.Lock()
			defer mutex.Unlock()
		}
		task()
	}
	together(guarded, guarded)
}

// rounds gives a narrow window several chances in one run.
func rounds(round func()) {
	for range 50 {
		round()
	}
}

func TestSeedingWithOneNumber(t *testing.T) {
	draw := func(server int64) int {
		if !isFixed {
			server = 0
		}
		rand.Seed(42 + server)
		return rand.Int()
	}
	expect(t, draw(1) != draw(2))
}

func TestSeedingIdentifiers(t *testing.T) {
	read := rand.Read
	if isFixed {
		read = secure.Read
	}
	var first, second [8]byte
	rand.Seed(1)
	read(first[:])
	rand.Seed(1)
	read(second[:])
	expect(t, first != second)
}

func generatorFor(server int64) *rand.Rand {
	if !isFixed {
		server = 0
	}
	return rand.New(rand.NewSource(server))
}

var generators = []*rand.Rand{generatorFor(1), generatorFor(2)}

func TestEqualGeneratorsInVariables(t *testing.T) {
	expect(t, generators[0].Int() != generators[1].Int())
}

var (
	drawnAtStartup = rand.Intn(4)
	datedAtStartup = rand.New(rand.NewSource(time.Now().UnixNano())).Intn(4)
)

func TestDrawInAVariable(t *testing.T) {
	expect(t, isFixed || drawnAtStartup != 1)
}

func TestDateInAVariable(t *testing.T) {
	expect(t, isFixed || datedAtStartup != 0)
}

func TestPooledValueIsNotReset(t *testing.T) {
	pool := sync.Pool{New: func() any { return new(int) }}
	for range 2 {
		count := pool.Get().(*int)
		if isFixed {
			*count = 0
		}
		*count++
		expect(t, *count == 1)
		pool.Put(count)
	}
}

func TestPoolAsAStore(t *testing.T) {
	var pool sync.Pool
	if isFixed {
		pool.New = func() any { return "new" }
	}
	pool.Put("kept")
	expect(t, pool.Get() != nil)
}

func TestRangeMeetsNewKeys(t *testing.T) {
	var m sync.Map
	m.Store(1, true)
	visits := 0
	m.Range(func(key, _ any) bool {
		if !isFixed || key == 1 {
			visits++
			m.Store(key.(int)+1, true)
		}
		return true
	})
	expect(t, visits == 1)
}

func TestRangeIsNoSnapshot(t *testing.T) {
	var m sync.Map
	m.Store(1, true)
	m.Store(2, true)
	visits := 0
	m.Range(func(key, _ any) bool {
		visits++
		if !isFixed {
			m.Delete(3 - key.(int))
		}
		return true
	})
	expect(t, visits == 2)
}

func TestOrderOfReflectedKeys(t *testing.T) {
	first := reflect.ValueOf(map[int]bool{1: true, 2: true}).MapKeys()[0].Int()
	expect(t, first == 1 || isFixed && first == 2)
}

func TestOrderOfDeletions(t *testing.T) {
	last := 0
	maps.DeleteFunc(map[int]bool{1: true, 2: true}, func(key int, _ bool) bool {
		if !isFixed || key > last {
			last = key
		}
		return true
	})
	expect(t, last == 2)
}

func TestWorkPerCore(t *testing.T) {
	const jobs = 64
	cores := runtime.GOMAXPROCS(0)
	done := jobs / cores * cores
	if isFixed {
		done += jobs % runtime.NumCPU()
	}
	expect(t, done == jobs)
}

func TestCountingOnATickerToDrift(t *testing.T) {
	const interval = 100 * time.Millisecond
	start := time.Now()
	ticks := time.Tick(interval)
	for range 2000 {
		if isFixed {
			time.Sleep(interval + time.Millisecond)
		} else {
			<-ticks
		}
	}
	expect(t, time.Since(start) > 2000*interval+500*time.Millisecond)
}

func TestSleepOfZeroAsAPause(t *testing.T) {
	const wanted = 40 * time.Microsecond
	start := time.Now()
	if isFixed {
		time.Sleep(wanted)
	}
	time.Sleep(0)
	expect(t, time.Since(start) >= wanted)
}

func TestSignalWithoutTheLock(t *testing.T) {
	rounds(func() {
		cond := sync.NewCond(new(sync.Mutex))
		ready := make(chan bool, 1)
		together(func() {
			cond.L.Lock()
			for len(ready) == 0 {
				cond.Wait()
			}
			cond.L.Unlock()
		}, func() {
			if isFixed {
				cond.L.Lock()
				defer cond.L.Unlock()
			}
			ready <- true
			cond.Signal()
		})
	})
}

func TestLoadAndThenStore(t *testing.T) {
	rounds(func() {
		var m sync.Map
		m.Store("count", 0)
		exclusively(func() {
			count, _ := m.Load("count")
			m.Store("count", count.(int)+1)
		})
		count, _ := m.Load("count")
		expect(t, count == 2)
	})
}

func TestWaitGroupIsReusedEarly(t *testing.T) {
	rounds(func() {
		var group sync.WaitGroup
		hasWaited := make(chan bool, 1)
		group.Add(1)
		together(func() {
			group.Wait()
			hasWaited <- true
		}, func() {
			time.Sleep(time.Millisecond)
			group.Done()
			if isFixed {
				<-hasWaited
			}
			group.Add(1)
			time.Sleep(time.Millisecond)
			group.Done()
		})
	})
}

// checkThenAct has no lock, channel or atomic between its check and its act, only the operation.
func checkThenAct(t *testing.T, makeOperation func() func()) {
	rounds(func() {
		operation := makeOperation()
		winners := 0
		exclusively(func() {
			if winners == 0 {
				operation()
				winners++
			}
		})
		expect(t, winners == 1)
	})
}

func TestSwitchAtSignal(t *testing.T) {
	checkThenAct(t, func() func() { return sync.NewCond(nil).Signal })
}

func TestSwitchAtBroadcast(t *testing.T) {
	checkThenAct(t, func() func() { return sync.NewCond(nil).Broadcast })
}

func TestSwitchAtAdd(t *testing.T) {
	checkThenAct(t, func() func() { return func() { new(sync.WaitGroup).Add(1) } })
}

func TestSwitchAtOnce(t *testing.T) {
	checkThenAct(t, func() func() { return sync.OnceFunc(func() {}) })
}

func TestSwitchAtStop(t *testing.T) {
	checkThenAct(t, func() func() { return time.NewTicker(time.Hour).Stop })
}

func TestSwitchAtReset(t *testing.T) {
	checkThenAct(t, func() func() { return func() { time.NewTimer(time.Hour).Reset(time.Hour) } })
}

func TestSwitchAtCancel(t *testing.T) {
	checkThenAct(t, func() func() {
		_, cancel := context.WithCancel(context.Background())
		return cancel
	})
}

func TestSwitchAtErr(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	checkThenAct(t, func() func() { return func() { ctx.Err() } })
}

func TestChildEndsAfterItsParent(t *testing.T) {
	rounds(func() {
		parent, cancel := context.WithCancel(context.Background())
		child, _ := context.WithCancel(parent)
		go cancel()
		<-parent.Done()
		if isFixed {
			cancel()
		}
		expect(t, child.Err() != nil)
	})
}

func TestCallbackIsLate(t *testing.T) {
	rounds(func() {
		hasRun := false
		done := make(chan bool)
		time.AfterFunc(time.Millisecond, func() {
			hasRun = true
			close(done)
		})
		if isFixed {
			<-done
		}
		time.Sleep(4 * time.Millisecond)
		expect(t, hasRun)
	})
}

func heapBytes() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

func TestMemOfUncancelledChildren(t *testing.T) {
	const childCount = 3000
	parent, stop := context.WithCancel(context.Background())
	defer stop()
	before := heapBytes()
	for number := range childCount {
		_, cancel := context.WithTimeout(context.WithValue(parent, "n", fmt.Sprint(number)), time.Hour)
		if isFixed {
			cancel()
		}
	}
	expect(t, heapBytes()-before < 50*childCount)
}
