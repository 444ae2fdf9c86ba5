package hung

import (
	"testing"
	"time"
)

func TestSubmit(t *testing.T) {
	server := Make()
	time.Sleep(time.Second)
	server.Put()
}
