// Package labrpc takes the place of the labs' package. The kit is the network.
package labrpc

import "flotilla/server"

type ClientEnd = server.Endpoint

// The labs' network has these delays, in milliseconds.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = 7100
)
