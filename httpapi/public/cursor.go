package public

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"

	"github.com/rookery-chat/rookery/persistence"
)

// cursorKey encrypts the cursors of lists, because a page can end at a hidden message. As in AES-SIV, the MAC is also the
// IV, so a page has the same address each time and on each node.
type cursorKey []byte

func (k cursorKey) mac(purpose string, data []byte) []byte {
	mac := hmac.New(sha256.New, k)
	mac.Write(append([]byte(purpose), data...))
	return mac.Sum(nil)[:aes.BlockSize]
}

func (k cursorKey) crypt(iv, data []byte) {
	block, _ := aes.NewCipher(k.mac("public cursor key", nil)) // the size is valid
	cipher.NewCTR(block, iv).XORKeyStream(data, data)
}

func (k cursorKey) seal(c persistence.PublicCursor) string {
	data, _ := binary.Append(nil, binary.BigEndian, c) // all fields have a fixed size
	iv := k.mac("public cursor iv", data)
	k.crypt(iv, data)
	return base64.RawURLEncoding.EncodeToString(append(iv, data...))
}

func (k cursorKey) open(text string) (c persistence.PublicCursor, ok bool) {
	data, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(data) != aes.BlockSize+binary.Size(c) {
		return c, false
	}
	k.crypt(data[:aes.BlockSize], data[aes.BlockSize:])
	_, err = binary.Decode(data[aes.BlockSize:], binary.BigEndian, &c)
	return c, err == nil && hmac.Equal([]byte(k.seal(c)), []byte(text))
}
