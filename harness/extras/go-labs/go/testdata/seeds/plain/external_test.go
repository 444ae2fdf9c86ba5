package plain_test

import (
	"testing"

	"example.com/seeds/plain"
)

func TestExternal(t *testing.T) { t.Error(plain.Command{}) }
