package otp

import (
	"bytes"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

var rfcSecret = Secret("12345678901234567890")

func TestCodesOfRFC6238(t *testing.T) {
	for seconds, want := range map[int64]string{
		59: "287082", 1111111109: "081804", 1111111111: "050471", 1234567890: "005924", 2000000000: "279037", 20000000000: "353130",
	} {
		if got := rfcSecret.Code(Step(time.Unix(seconds, 0))); got != want {
			t.Errorf("at %d: got %s, want %s", seconds, got, want)
		}
	}
}

func TestMatch(t *testing.T) {
	now := time.Unix(1234567890, 0)
	step := Step(now)
	for _, c := range []struct {
		typed          string
		lastUsed, want int64
	}{
		{"005924", 0, step}, {" 005 924\n", 0, step}, {"005\u00a0924", 0, step}, {"００５９２４", 0, step},
		{rfcSecret.Code(step - 1), 0, step - 1}, {rfcSecret.Code(step + 1), step, step + 1},
		{rfcSecret.Code(step - 2), 0, 0}, {rfcSecret.Code(step + 2), 0, 0},
		{"005924", step, 0}, {"005924", step + 1, 0}, {"5924", 0, 0}, {"0059240", 0, 0}, {"", 0, 0},
	} {
		if got, ok := rfcSecret.Match(c.typed, now, c.lastUsed); got != c.want || ok != (c.want != 0) {
			t.Errorf("%q after step %d: got %d %t, want %d", c.typed, c.lastUsed, got, ok, c.want)
		}
	}
}

func TestURI(t *testing.T) {
	const want = "otpauth://totp/A%20%26%20B%20C%2B%3F:ada?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=A%20%26%20B%20C%2B%3F"
	if got := rfcSecret.URI("A & B: C+?", "ada"); got != want {
		t.Errorf("got %s", got)
	}
}

func TestDelay(t *testing.T) {
	for failures, want := range map[int]time.Duration{4: 0, 5: 30 * time.Second, 6: time.Minute, 14: maxDelay, math.MaxInt32: maxDelay} {
		if got := Delay(failures); got != want {
			t.Errorf("after %d failures: got %v, want %v", failures, got, want)
		}
	}
}

func TestBackupCodesForgiveTyping(t *testing.T) {
	codes, hashes := NewBackupCodes()
	if distinct := slices.Compact(slices.Sorted(slices.Values(codes))); len(distinct) != backupCodes {
		t.Fatalf("got the codes %v", codes)
	}
	for i, code := range codes {
		typed := strings.ToLower(strings.NewReplacer("-", " ", "O", "0", "I", "1", "B", "8").Replace(code))
		if hash, ok := BackupHash(typed); !ok || !bytes.Equal(hash, hashes[i]) {
			t.Errorf("%q doesn't match %s", typed, code)
		}
	}
}

func TestReadingsFindEveryPassword(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		password := rapid.OneOf(rapid.String(), rapid.StringMatching(`[0-9A -]{0,40}`)).Draw(t, "password")
		code := rapid.StringMatching(`\d{3} ?\d{3}|([A-Z2-7]{4}-){5}[A-Z2-7]{4}`).Draw(t, "code")
		typed := password + rapid.SampledFrom([]string{"", " "}).Draw(t, "separator") + code
		if got := Readings(typed); !slices.Contains(got, Reading{password, code}) {
			t.Fatalf("%q has the readings %q", typed, got)
		}
	})
}

func FuzzReadings(f *testing.F) {
	f.Add("secret 123 456")
	f.Add("\xffAAAA-BBBB-CCCC-DDDD-EEEE-FFFF ")
	f.Fuzz(func(t *testing.T, typed string) {
		readings := Readings(typed)
		if len(readings) > 3 || readings[0] != (Reading{Password: typed}) {
			t.Fatalf("got %q", readings)
		}
		for _, r := range readings[1:] {
			_, isBackupCode := BackupHash(r.Code)
			isWhole := r.Password+r.Code == typed || r.Password+" "+r.Code == typed
			if !isWhole || !isBackupCode && len(normalize(r.Code)) != 6 {
				t.Fatalf("got %q", r)
			}
		}
	})
}
