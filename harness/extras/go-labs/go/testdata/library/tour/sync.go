package tour

import (
	"fmt"
	"sync"
)

func init() {
	add("sync maps", syncMaps)
	add("sync once", onceFunctions)
	add("sync locks", locks)
}

func syncMaps() {
	var m sync.Map
	m.Store("a", 1)
	fmt.Println(m.LoadOrStore("a", 2))
	fmt.Println(m.Swap("b", 3))
	fmt.Println(m.CompareAndSwap("a", 2, 4), m.CompareAndSwap("a", 1, 5))
	fmt.Println(m.CompareAndDelete("b", 4), m.CompareAndDelete("b", 3))
	m.Range(func(key, value any) bool {
		fmt.Println(key, value)
		return true
	})
	fmt.Println(m.LoadAndDelete("a"))
	fmt.Println(m.Load("a"))
}

func onceFunctions() {
	calls := 0
	failing := sync.OnceFunc(func() {
		calls++
		panic("broken")
	})
	fmt.Println(panicOf(failing), panicOf(failing))
	value := sync.OnceValue(func() int { panic("no value") })
	fmt.Println(panicOf(func() { value() }), panicOf(func() { value() }))
	pair := sync.OnceValues(func() (int, string) {
		calls++
		return calls, "calls"
	})
	fmt.Println(pair())
	fmt.Println(pair())
}

func locks() {
	var mutex sync.RWMutex
	mutex.RLocker().Lock()
	fmt.Println(mutex.TryLock(), mutex.TryRLock())
	cond := sync.NewCond(&mutex)
	cond.Broadcast()
	copied := *cond
	fmt.Println(panicOf(copied.Signal))
	fmt.Println(panicOf(new(sync.WaitGroup).Done))
	var pool sync.Pool
	pool.Put(nil)
	fmt.Println(pool.Get())
}
