package backup

import (
	"bufio"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/persistence/textfile"
)

const (
	maxRecipients = 10 // each makes every file larger: by 98 bytes, or by 1.5 KB if it is post-quantum

	ageMagic     = "age-encryption.org/"
	ageChunkSize = 64 << 10 // bytes of content that share a tag
	ageTagSize   = 16
)

var (
	// ErrNeedsKey means that a backup is encrypted, and that there is no private key.
	ErrNeedsKey = errors.New("the backup is encrypted: name the file with its private key, as in --identity backup-key.txt")
	// ErrWrongKey means that none of the private keys opens a backup.
	ErrWrongKey = errors.New("the private key in --identity doesn't open this backup: use the key that was set when it was made")
)

var privateKey = regexp.MustCompile(`(?i)AGE-SECRET-KEY-[A-Z0-9-]+`)

// ParseRecipients reads public keys that are separated by commas or white space. Its errors never quote the text.
func ParseRecipients(text string) ([]age.Recipient, error) {
	if privateKey.MatchString(text) {
		return nil, errors.New("has a private key, which must stay off the server: make a new pair with age-keygen, " +
			"and set its public key, which begins with age1")
	}
	keys := strings.FieldsFunc(text, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
	if len(keys) > maxRecipients {
		return nil, fmt.Errorf("can have up to %d keys", maxRecipients)
	}
	if text == "" {
		return nil, nil
	}
	recipients, err := age.ParseRecipients(strings.NewReader(strings.Join(keys, "\n")))
	if err != nil || len(recipients) != len(keys) { // the library skips what begins with #
		return nil, errors.New("must be public keys from age-keygen, which begin with age1, separated by commas")
	}
	if _, err := age.Encrypt(io.Discard, recipients...); err != nil {
		return nil, fmt.Errorf("can't be used: %w", err)
	}
	return recipients, nil
}

// ReadIdentities reads the private keys in a file from age-keygen. Its errors never quote a key.
func ReadIdentities(name string) ([]age.Identity, error) {
	if privateKey.MatchString(name) {
		return nil, errors.New("name the file that has the private key, and not the key itself")
	}
	text, err := textfile.Read(name)
	if err != nil {
		return nil, err
	}
	keys := privateKey.FindAllString(string(text), -1)
	if len(keys) == 0 {
		return nil, fmt.Errorf("%s must be a file from age-keygen, with a line that begins with AGE-SECRET-KEY-", name)
	}
	var identities []age.Identity
	for _, key := range keys {
		parsed, _ := age.ParseIdentities(strings.NewReader(strings.ToUpper(key))) // a comment may quote part of a key
		identities = append(identities, parsed...)
	}
	if len(identities) == 0 {
		return nil, fmt.Errorf("the private key in %s is incomplete or has a typo", name)
	}
	return identities, nil
}

// keyIDOf identifies a list of public keys in any order, without revealing them. It is empty for none.
func keyIDOf(recipients []age.Recipient) string {
	if len(recipients) == 0 {
		return ""
	}
	keys := make([]string, len(recipients))
	for i, r := range recipients {
		keys[i] = fmt.Sprint(r)
	}
	slices.Sort(keys)
	sum := sha256.Sum256([]byte(strings.Join(keys, ",")))
	return fmt.Sprintf("%x", sum[:6])
}

type plainWriter struct{ io.Writer }

func (plainWriter) Close() error { return nil }

// encrypt returns a writer whose Close completes the output, and leaves it open. Without recipients, it changes no byte.
func encrypt(output io.Writer, recipients []age.Recipient) (io.WriteCloser, error) {
	if len(recipients) == 0 {
		return plainWriter{output}, nil
	}
	return age.Encrypt(output, recipients...)
}

// encryptedSizes returns a function that tells how many bytes encrypt writes for content of a given size.
func encryptedSizes(recipients []age.Recipient) (func(size int64) int64, error) {
	if len(recipients) == 0 {
		return func(size int64) int64 { return size }, nil
	}
	var header strings.Builder
	_, err := age.Encrypt(&header, recipients...)
	return func(size int64) int64 {
		chunks := max(1, (size+ageChunkSize-1)/ageChunkSize)
		return int64(header.Len()) + size + chunks*ageTagSize
	}, err
}

func isEncrypted(archive *bufio.Reader) bool {
	start, _ := archive.Peek(len(ageMagic))
	return string(start) == ageMagic
}

// decryptArchive returns the content of an archive that may be encrypted, or ErrNeedsKey or ErrWrongKey.
func decryptArchive(file io.Reader, identities []age.Identity) (io.Reader, error) {
	archive := bufio.NewReader(file)
	if !isEncrypted(archive) {
		return archive, nil
	}
	if len(identities) == 0 {
		return nil, ErrNeedsKey
	}
	content, err := age.Decrypt(archive, identities...)
	if _, isOtherKey := errors.AsType[*age.NoIdentityMatchError](err); isOtherKey {
		return nil, ErrWrongKey
	}
	return content, err
}

// masked hides the checksum in the list of an encrypted backup, or uncovers it again. The server can't decrypt, so it needs
// the list in the clear, but a plain checksum would let the destination's provider recognize a known file.
func (s series) masked(f pooledFile) pooledFile {
	if s.keyID != "" {
		mask := hmac.New(sha256.New, []byte(s.checksumKey))
		mask.Write([]byte(f.path))
		subtle.XORBytes(f.checksum[:], f.checksum[:], mask.Sum(nil))
	}
	return f
}
