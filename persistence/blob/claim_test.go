package blob

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestPhysicalCopy compares the claims of two runs of Postgres with the same files.
func TestPhysicalCopy(t *testing.T) {
	const own, pending, foreign = protocol.OwnershipOwn, protocol.OwnershipPending, protocol.OwnershipForeign
	now := time.Now()
	ago := func(minutes int) time.Time { return now.Add(-time.Duration(minutes) * time.Minute) }
	claim := func(address string, started, renewed int) persistence.StorageClaim {
		return persistence.StorageClaim{Database: "d", Address: address, StartedAt: ago(started), RenewedAt: ago(renewed)}
	}
	for name, c := range map[string]struct {
		inStorage, inDatabase persistence.StorageClaim
		want                  protocol.Ownership
	}{
		"restart":                        {claim("a", 900, 2), claim("a", 1, 2), own},
		"restart after hours":            {claim("a", 900, 800), claim("a", 1, 800), own},
		"node with another route":        {claim("a", 900, 2), claim("b", 900, 2), own},
		"older copy of the storage":      {claim("a", 900, 600), claim("a", 700, 1), own},
		"clock was ahead":                {claim("a", 900, -600), claim("a", 900, -600), own},
		"failover":                       {claim("a", 900, 14), claim("b", 999, 14), pending},
		"failover, later":                {claim("a", 900, 31), claim("b", 999, 31), own},
		"failover that lost a renewal":   {claim("a", 900, 31), claim("b", 999, 45), own},
		"fresh copy":                     {claim("a", 900, 2), claim("b", 1, 2), pending},
		"copy, later":                    {claim("a", 900, 1), claim("b", 30, 31), foreign},
		"original of a cloned machine":   {claim("a", 5, 5), claim("a", 900, 10), own},
		"cloned machine, after that":     {claim("a", 900, 1), claim("a", 6, 6), pending},
		"snapshot of a stopped original": {claim("a", 900, 100), claim("a", 1, 600), foreign},
	} {
		if got := compareClaims(c.inStorage, persistence.OwnClaim{StorageClaim: c.inDatabase, Now: now}); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
