package otp

import (
	"crypto/rand"
	"crypto/sha256"
	"strings"
)

const (
	backupCodes = 10
	// backupLength is in characters of base32. At 120 bits, a code needs neither a slow hash nor a limit on guesses.
	backupLength = 24
	groupLength  = 4
)

// misreadLetters replaces the digits that base32 lacks by the letters that they resemble.
var misreadLetters = strings.NewReplacer("0", "O", "1", "I", "8", "B")

// NewBackupCodes returns a set of codes for the user, and their hashes for the database.
func NewBackupCodes() (codes []string, hashes [][]byte) {
	for range backupCodes {
		var groups []string
		for rest := rand.Text()[:backupLength]; rest != ""; rest = rest[groupLength:] {
			groups = append(groups, rest[:groupLength])
		}
		code := strings.Join(groups, "-")
		hash, _ := BackupHash(code)
		codes, hashes = append(codes, code), append(hashes, hash)
	}
	return codes, hashes
}

// BackupHash returns the hash of a typed code, and whether it has the length of a backup code.
func BackupHash(typed string) (hash []byte, isBackupCode bool) {
	code := misreadLetters.Replace(normalize(typed))
	sum := sha256.Sum256([]byte(code))
	return sum[:], len(code) == backupLength
}
