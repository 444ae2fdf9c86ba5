package labgob

import (
	"encoding/gob"
	"fmt"
)

var NewEncoder, NewDecoder = gob.NewEncoder, gob.NewDecoder

func Register(value any) { fmt.Printf("own labgob saw %T\n", value) }
