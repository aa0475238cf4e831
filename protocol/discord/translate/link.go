package translate

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"net/url"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Libraries fetch files without a token, and bots store the links. So the links don't expire, and can't be guessed.

func keyedSum(key protocol.FileSigner, purpose string, data []byte) []byte {
	mac := hmac.New(sha256.New, key.Key())
	mac.Write(append([]byte(purpose), data...))
	return mac.Sum(nil)
}

func newPictureCipher(key protocol.FileSigner) cipher.Block {
	block, _ := aes.NewCipher(keyedSum(key, "picture hashes", nil)) // fails only for a key of another length
	return block
}

// PictureHash returns the hash of an avatar, an icon or a banner: the encrypted ID of its file. The ID itself would not
// do, because that of an imported file can be computed.
func (v *View) PictureHash(file *protocol.FileID) *string {
	if file == nil {
		return nil
	}
	var hash [aes.BlockSize]byte
	newPictureCipher(v.t.cfg.Files).Encrypt(hash[:], file[:])
	return new(hex.EncodeToString(hash[:]))
}

// PictureOf reverses PictureHash. A made-up hash gives an ID that no file has.
func (v *View) PictureOf(hash string) (file protocol.FileID) {
	if encrypted, err := hex.DecodeString(hash); err == nil && len(encrypted) == aes.BlockSize {
		newPictureCipher(v.t.cfg.Files).Decrypt(file[:], encrypted)
	}
	return file
}

const (
	attachmentPath = "/attachments/"
	signatureBytes = 16
)

// FileURL returns a link with which anybody can read a file for as long as the caller can.
func (v *View) FileURL(file protocol.FileID, filename string) string {
	ids := slices.Concat(file[:], v.Caller.UserID[:])
	token := slices.Concat(ids, keyedSum(v.t.cfg.Files, "attachment", ids)[:signatureBytes])
	return v.CDNURL() + attachmentPath + base64.RawURLEncoding.EncodeToString(token) + "/" + url.PathEscape(filename)
}

// ReadFileToken returns the file and the bot of the token in a FileURL. ok is false if the token is not genuine.
func (v *View) ReadFileToken(token string) (file protocol.FileID, reader protocol.UserID, ok bool) {
	const idBytes = len(file) + len(reader)
	b, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil || len(b) != idBytes+signatureBytes {
		return file, reader, false
	}
	ok = hmac.Equal(b[idBytes:], keyedSum(v.t.cfg.Files, "attachment", b[:idBytes])[:signatureBytes])
	return protocol.FileID(b[:len(file)]), protocol.UserID(b[len(file):idBytes]), ok
}

// fileOfURL returns the file of a FileURL, or nil for any other link.
func (v *View) fileOfURL(link string) *protocol.FileID {
	_, rest, _ := strings.Cut(link, attachmentPath)
	token, _, _ := strings.Cut(rest, "/")
	if file, _, ok := v.ReadFileToken(token); ok {
		return &file
	}
	return nil
}
