package disk

import (
	"errors"
	"math"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestReserveAndWarning(t *testing.T) {
	const mb, gb = 1 << 20, 1 << 30
	for _, c := range []struct{ total, reserve, warning uint64 }{
		{200 * mb, 50 * mb, 100 * mb},
		{10 * gb, gb, 2 * gb},
		{80 * gb, gb, 8 * gb},
		{4000 * gb, gb, 20 * gb},
	} {
		enough, low := Usage{Total: c.total, Free: c.warning}, Usage{Total: c.total, Free: c.warning - 1}
		if enough.Reserve() != c.reserve || enough.IsLow() || !low.IsLow() {
			t.Errorf("%+v: reserve %d, low at the limit %v, below it %v", c, enough.Reserve(), enough.IsLow(), low.IsLow())
		}
	}
}

func TestUnknownDiskRefusesNothing(t *testing.T) {
	dir := t.TempDir()
	if err := CheckRoom(dir, math.MaxInt64); !errors.Is(err, protocol.ErrNoDiskSpace) {
		t.Errorf("a known disk: %v", err)
	}
	if err := CheckRoom("", math.MaxInt64); err != nil || Measure("").IsLow() || Fullest("", dir, "").Dir != dir {
		t.Errorf("an unknown disk counts as full: %v", err)
	}
}
