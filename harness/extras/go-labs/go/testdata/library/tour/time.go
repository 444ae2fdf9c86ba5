package tour

import (
	"fmt"
	"time"
)

func init() {
	add("time zones", zones)
	add("timers", timers)
}

func zones() {
	zone, err := time.LoadLocation("Asia/Tokyo")
	noon, _ := time.ParseInLocation(time.DateTime, "2024-03-01 12:00:00", zone)
	fmt.Println(noon.UTC(), err)
}

func timers() {
	time.Sleep(0)
	fmt.Println(time.Tick(0) == nil)
	fmt.Println(panicOf(func() { time.NewTicker(0) }))
	fmt.Println(panicOf(func() { new(time.Ticker).Reset(time.Second) }))
	fmt.Println(panicOf(func() { new(time.Ticker).Stop() }))
	fmt.Println(panicOf(func() { new(time.Timer).Stop() }))
	timer := time.NewTimer(time.Hour)
	fmt.Println(timer.Reset(time.Millisecond))
	<-timer.C
	fmt.Println(timer.Stop())
	ticker := time.NewTicker(time.Hour)
	ticker.Reset(time.Millisecond)
	<-ticker.C
	<-ticker.C
	ticker.Stop()
}
