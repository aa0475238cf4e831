package auth

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/crypto/bcrypt"

	"github.com/rookery-chat/rookery/protocol"
)

func bcryptHash(t *testing.T, password string) string {
	t.Helper()
	hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	if err != nil {
		t.Fatal(err)
	}
	return string(hash)
}

func TestVerifyPassword(t *testing.T) {
	p := newPasswords(1)
	ctx := t.Context()
	encoded, err := p.Hash(ctx, "correct horse")
	if err != nil || !strings.HasPrefix(encoded, "$argon2id$v=19$m=19456,t=2,p=1$") {
		t.Fatalf("hash = %q, %v", encoded, err)
	}
	if _, err := p.Hash(ctx, strings.Repeat("x", maxPassword+1)); !errors.Is(err, errTooLong) {
		t.Errorf("a password that is too long: %v", err)
	}
	long := strings.Repeat("x", 100)
	otherParameters := "$argon2id$v=19$m=64,t=1,p=1$" + strings.Split(encoded, "$")[4] + "$AAAA"
	for _, tt := range []struct {
		name, hash, password string
		ok, renew            bool
	}{
		{"right password", encoded, "correct horse", true, false},
		{"wrong password", encoded, "battery staple", false, false},
		{"empty password", encoded, "", false, false},
		{"unknown user", "", "nobody has this password", false, false},
		{"bcrypt, right password", bcryptHash(t, "correct horse"), "correct horse", true, true},
		{"bcrypt, wrong password", bcryptHash(t, "correct horse"), "x", false, false},
		{"bcrypt, longer than 72 bytes", bcryptHash(t, long[:72]), long, true, true},
		{"longer than any password", encoded, strings.Repeat("x", 1<<20), false, false},
		{"other parameters, wrong password", otherParameters, "x", false, false},
	} {
		ok, renew, err := p.Verify(ctx, tt.hash, tt.password)
		if err != nil || ok != tt.ok || renew != tt.renew {
			t.Errorf("%s: ok %v, renew %v, error %v; want %v, %v", tt.name, ok, renew, err, tt.ok, tt.renew)
		}
	}
	for _, malformed := range []string{"x", "$argon2id$", "$argon2id$v=19$m=9999999999,t=1,p=1$AAAA$AAAA", "$argon2id$v=18$m=64,t=1,p=1$AAAA$AAAA", "$argon2id$v=19$m=64,t=1,p=1$!$AAAA"} {
		if ok, _, err := p.Verify(ctx, malformed, "x"); ok || err == nil {
			t.Errorf("malformed hash %q: %v, %v", malformed, ok, err)
		}
	}
}

// A password matches however the system encodes its accented letters: as one
// character or as two. Hashes that were not made of the NFC form are renewed.
func TestVerifyPasswordInEachUnicodeForm(t *testing.T) {
	const composed, decomposed = "Gr\u00fc\u00dfe aus K\u00f6ln", "Gru\u0308\u00dfe aus Ko\u0308ln"
	p := newPasswords(1)
	nfc, err := p.Hash(t.Context(), decomposed)
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		name, hash string
		renew      bool
	}{{"NFC", nfc, false}, {"NFD", hashArgon2([]byte(decomposed)), true}, {"bcrypt of NFD", bcryptHash(t, decomposed), true}} {
		for _, typed := range []string{composed, decomposed} {
			if ok, renew, err := p.Verify(t.Context(), tt.hash, typed); !ok || renew != tt.renew || err != nil {
				t.Errorf("hash of %s, typed %+q: ok %v, renew %v, error %v", tt.name, typed, ok, renew, err)
			}
		}
		if ok, _, err := p.Verify(t.Context(), tt.hash, composed+" "); ok || err != nil {
			t.Errorf("hash of %s matches a password with another space, error %v", tt.name, err)
		}
	}
}

func TestFullPasswordQueueRefuses(t *testing.T) {
	p := newPasswords(1)
	p.slots <- struct{}{} // a hash in progress
	p.queue <- struct{}{}
	ctx, cancel := context.WithCancel(t.Context())
	waiters := make(chan error, waitersPerSlot)
	for range waitersPerSlot {
		go func() { _, err := p.Hash(ctx, "x"); waiters <- err }()
	}
	for len(p.queue) < cap(p.queue) {
		runtime.Gosched()
	}
	if _, err := p.Hash(t.Context(), "x"); !protocol.HasCode(err, protocol.CodeUnavailable) {
		t.Errorf("full queue: %v", err)
	}
	cancel()
	for range waitersPerSlot {
		if err := <-waiters; !errors.Is(err, context.Canceled) {
			t.Errorf("canceled waiter: %v", err)
		}
	}
	<-p.slots
	<-p.queue
	if _, err := p.Hash(t.Context(), "x"); err != nil {
		t.Errorf("empty queue: %v", err)
	}
}
