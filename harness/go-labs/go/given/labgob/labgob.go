// Package labgob takes the place of the labs' package.
package labgob

import "flotilla/std/encoding/gob"

type (
	LabEncoder = gob.Encoder
	LabDecoder = gob.Decoder
)

var (
	NewEncoder   = gob.NewEncoder
	NewDecoder   = gob.NewDecoder
	Register     = gob.Register
	RegisterName = gob.RegisterName
)
