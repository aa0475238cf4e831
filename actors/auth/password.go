package auth

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/crypto/argon2"
	"golang.org/x/crypto/bcrypt"
	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/protocol"
)

// Parameters of argon2id, from the OWASP Password Storage Cheat Sheet.
const (
	argonMemory    = 19456 // KiB
	argonTime      = 2     // passes
	argonThreads   = 1
	argonSaltBytes = 16
	argonKeyBytes  = 32
)

const (
	maxPassword = 1024 // the longest password that can be set, in bytes
	bcryptBytes = 72   // how many bytes of a password bcrypt uses
	// waitersPerSlot is how many hashes may wait for each one that runs. At 20 ms per hash, the longest wait is about 1 s.
	waitersPerSlot = 50
)

var (
	errBusy = &protocol.Error{
		Code: protocol.CodeUnavailable, Reason: protocol.ReasonServerBusy, Message: "Too many logins at the moment, please retry",
		RetryAfter: 10 * time.Second, // three minutes of retries stay below the limit of attempts at one account
	}
	errTooLong = protocol.BadRequest(protocol.ReasonPasswordTooLong, fmt.Sprintf("The password must not be longer than %d bytes", maxPassword))
)

// Passwords hashes and checks passwords, a limited number at the same time.
type Passwords struct {
	slots chan struct{} // semaphore: one element per running hash
	queue chan struct{} // semaphore: one element per running or waiting hash
}

// unknownUserHash is compared with the password if the user does not exist. The check then takes the usual time.
var unknownUserHash = formatArgon2(make([]byte, argonSaltBytes), make([]byte, argonKeyBytes))

// newPasswords returns Passwords that hash up to n passwords at the same time.
func newPasswords(n int) *Passwords {
	return &Passwords{slots: make(chan struct{}, n), queue: make(chan struct{}, n*(waitersPerSlot+1))}
}

// Hash converts a password to Unicode NFC and returns its argon2id hash as a PHC string: parameters, salt and key in one text.
func (p *Passwords) Hash(ctx context.Context, password string) (string, error) {
	if len(password) > maxPassword {
		return "", errTooLong
	}
	release, err := p.acquire(ctx)
	if err != nil {
		return "", err
	}
	defer release()
	return hashArgon2([]byte(norm.NFC.String(password))), nil
}

// Verify reports whether the password matches a hash. When renew is true, the caller should store a new hash of the
// same password, because the old hash is bcrypt, has other parameters, or is of another Unicode form.
//
// For an unknown user pass an empty hash. Verify then takes the usual time, so nobody learns which users exist.
func (p *Passwords) Verify(ctx context.Context, hash, password string) (ok, renew bool, err error) {
	release, err := p.acquire(ctx)
	if err != nil {
		return false, false, err
	}
	defer release()
	userExists := hash != ""
	if !userExists {
		hash = unknownUserHash
	}
	tooLong := len(password) > maxPassword // such a password is refused, but still hashed so that the check takes the usual time
	if tooLong {
		password = password[:maxPassword]
	}
	for i, form := range unicodeForms(password) {
		matches, isOutdated, err := compare(hash, []byte(form))
		if err != nil {
			return false, false, err
		}
		if matches && userExists && !tooLong {
			isNFC := i == 0
			return true, isOutdated || !isNFC, nil
		}
	}
	return false, false, nil
}

// unicodeForms returns the encodings of a password that an existing hash may have been made of, without duplicates: NFC
// first, then as it was typed, then NFD. They are the same for passwords without accented letters.
func unicodeForms(password string) []string {
	forms := []string{norm.NFC.String(password)}
	for _, form := range []string{password, norm.NFD.String(password)} {
		if !slices.Contains(forms, form) {
			forms = append(forms, form)
		}
	}
	return forms
}

// compare checks a password against a hash. isOutdated is true for bcrypt, and for argon2id with old parameters.
func compare(hash string, password []byte) (matches, isOutdated bool, err error) {
	if isBcrypt := strings.HasPrefix(hash, "$2"); isBcrypt {
		err := bcrypt.CompareHashAndPassword([]byte(hash), password[:min(len(password), bcryptBytes)])
		return err == nil, true, nil // a malformed hash matches no password
	}
	return compareArgon2(hash, password)
}

// acquire waits until a password may be hashed, or returns errBusy when the queue is full. Call release after hashing.
func (p *Passwords) acquire(ctx context.Context) (release func(), err error) {
	select {
	case p.queue <- struct{}{}:
	default:
		return nil, errBusy
	}
	select {
	case p.slots <- struct{}{}:
		return func() { <-p.slots; <-p.queue }, nil
	case <-ctx.Done():
		<-p.queue
		return nil, ctx.Err()
	}
}

var phcBase64 = base64.RawStdEncoding

// hashArgon2 returns the PHC string of a password with a random salt.
func hashArgon2(password []byte) string {
	salt := make([]byte, argonSaltBytes)
	_, _ = rand.Read(salt) // never fails
	return formatArgon2(salt, argon2.IDKey(password, salt, argonTime, argonMemory, argonThreads, argonKeyBytes))
}

func formatArgon2(salt, key []byte) string {
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$%s$%s", argon2.Version, argonMemory, argonTime, argonThreads,
		phcBase64.EncodeToString(salt), phcBase64.EncodeToString(key))
}

// compareArgon2 checks a password with the parameters that the PHC string names.
func compareArgon2(hash string, password []byte) (matches, isOutdated bool, err error) {
	var version, memory, passes, threads int
	var saltAndKey string
	_, err = fmt.Sscanf(hash, "$argon2id$v=%d$m=%d,t=%d,p=%d$%s", &version, &memory, &passes, &threads, &saltAndKey)
	if err != nil || version != argon2.Version {
		return false, false, errors.New("password hash is neither bcrypt nor argon2id of a known version")
	}
	// Outside these bounds argon2 would panic or take too long. memory is in KiB, so 1<<20 is 1 GiB.
	if memory < 8 || memory > 1<<20 || passes < 1 || passes > 100 || threads < 1 || threads > 64 {
		return false, false, errors.New("password hash has argon2 parameters out of range")
	}
	encodedSalt, encodedKey, _ := strings.Cut(saltAndKey, "$")
	salt, saltErr := phcBase64.DecodeString(encodedSalt)
	want, keyErr := phcBase64.DecodeString(encodedKey)
	if saltErr != nil || keyErr != nil || len(want) == 0 {
		return false, false, errors.New("password hash has no valid salt and key")
	}
	got := argon2.IDKey(password, salt, uint32(passes), uint32(memory), uint8(threads), uint32(len(want)))
	isOutdated = memory != argonMemory || passes != argonTime || threads != argonThreads
	return subtle.ConstantTimeCompare(got, want) == 1, isOutdated, nil
}
