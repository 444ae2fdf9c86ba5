package main

import (
	"flag"
	"os"

	"tiny/counter"
)

func main() {
	flag.Parse()
	switch os.Args[1] {
	case "return":
	case "exit":
		os.Exit(3)
	case "panic":
		panic("on purpose")
	default:
		counter.Serve(flag.Arg(0))
	}
}
