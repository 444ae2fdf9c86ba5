// Package labrpc takes the place of the labs' package. The kit is the network.
package labrpc

import "flotilla/server"

type ClientEnd = server.Endpoint
