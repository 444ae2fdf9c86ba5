// No test starts this program, so it need not compile.
package main

func main() { missing() }
