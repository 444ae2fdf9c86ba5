// Package gob leaves encoding to the standard package, because tests measure its sizes.
package gob

import (
	"encoding/gob"
	"io"
	"path"
	"reflect"
	"strings"

	"flotilla/sim"
)

// moduleName is the checkout's own. The builder adds a file that sets it.
var moduleName string

var RegisterName = gob.RegisterName

// A meter counts encoding as load, because saving a long log is most of a server's work.
type meter struct{ to io.Writer }

func (m meter) Write(data []byte) (int, error) {
	sim.ChargeEncoding(len(data))
	return m.to.Write(data)
}

// Register uses the name that the type has outside the copy, because gob sends it with each value.
func Register(value any) {
	registered := reflect.TypeOf(value)
	module, folder, _ := strings.Cut(registered.PkgPath(), "/")
	if module != "solution" {
		gob.Register(value)
		return
	}
	gob.RegisterName(path.Join(moduleName, folder)+"."+registered.Name(), value)
}
