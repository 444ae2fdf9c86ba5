package codec

import (
	"math"
	"math/big"
	"net/netip"
	"reflect"
	"testing"
	"time"
)

type packed []int

func (p *packed) GobEncode() ([]byte, error) { return []byte{byte(len(*p))}, nil }

func (p *packed) GobDecode(data []byte) error {
	*p = make(packed, data[0])
	return nil
}

func TestValuesArriveWhole(t *testing.T) {
	Register(time.Time{})
	for _, value := range []any{
		"é", "\xff", int64(math.MinInt64), uint64(math.MaxUint64), math.Inf(1), 1 + 2i,
		[]byte{0, 255}, [2]byte{1, 2}, map[int]string{1: "a", 2: ""}, []any{nil, 0, "", "\xff"},
		packed{0, 0}, big.NewInt(7), netip.IPv6Loopback(), []any{time.Unix(1, 0).UTC()},
		struct{ At time.Time }{}, Snapshot{3, "x"}.Bytes(), append(Snapshot{3, "x"}.Bytes(), 0),
	} {
		text := Encode(reflect.ValueOf(value))
		decoded := reflect.New(reflect.TypeOf(value)).Elem()
		if err := DecodeText(text, decoded); err != nil || !reflect.DeepEqual(decoded.Interface(), value) {
			t.Errorf("%#v became %s, and then %#v (%v)", value, text, decoded, err)
		}
	}
}

func TestASnapshotIsReadable(t *testing.T) {
	if text := Encode(reflect.ValueOf(Snapshot{3, "x"}.Bytes())); string(text) != `{"Index":3,"State":"x"}` {
		t.Error(string(text))
	}
}

func TestAnotherTypeIsAnError(t *testing.T) {
	if DecodeText([]byte("[[1,2]]"), reflect.ValueOf(new(map[int]bool))) == nil {
		t.Error("a number became a bool")
	}
}
