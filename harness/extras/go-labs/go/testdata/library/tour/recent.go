//go:build go1.25

package tour

import (
	secure "crypto/rand"
	"fmt"
	"iter"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"time"
)

func init() {
	add("recent additions", recentAdditions)
}

func recentAdditions() {
	fmt.Println(len(secure.Text()), rand.Uint() != rand.Uint())
	var m sync.Map
	var group sync.WaitGroup
	group.Go(func() { m.Store(1, 1) })
	group.Go(runtime.Goexit)
	group.Wait()
	m.Clear()
	fmt.Println(m.Load(1))

	numbers := make(chan int)
	go func() {
		for number := range 3 {
			time.Sleep(time.Millisecond)
			numbers <- number
		}
		close(numbers)
	}()
	next, stop := iter.Pull(reflect.ValueOf(numbers).Seq())
	fmt.Println(next())
	stop()
	fmt.Println(next())
	fmt.Println(len(slices.Collect(reflect.ValueOf(numbers).Seq())))
}
