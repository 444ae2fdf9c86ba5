package counter

import (
	"flag"
	"fmt"
	"smalllab/wire"
	"testing"
	"time"
)

const requestCount = 5

var label = flag.String("label", "", "")

func countRequests(t *testing.T, duplicates bool) {
	counter := &Counter{seen: map[int]bool{}}
	network := wire.Wire{Handler: counter.Add, Duplicates: duplicates}
	start := time.Now()
	for id := range requestCount {
		network.Call(id)
	}
	fmt.Println("the requests took", time.Since(start))
	time.Sleep(time.Minute)
	if counter.total != requestCount {
		t.Fatalf("counted %d of %d requests", counter.total, requestCount)
	}
}

func TestReliable1A(t *testing.T) {
	if *label != "" {
		fmt.Println("label:", *label)
	}
	countRequests(t, false)
}

func TestDuplicates1A(t *testing.T) {
	countRequests(t, true)
}

func TestWithoutMap1B(t *testing.T) {
	new(Counter).Add(1)
}

func TestReset1B(t *testing.T) {
	new(Counter).Reset()
}

func TestJournal1C(t *testing.T) {
	counter := &Counter{seen: map[int]bool{}}
	journal := make(chan int, 2)
	for id := range 2 {
		counter.Add(id)
		counter.Report(journal)
		time.Sleep(10 * time.Millisecond)
	}
	if <-journal > <-journal {
		t.Fatal("the journal went backwards")
	}
}

func TestLater1B(t *testing.T) {
	t.Skip("not written yet")
}
