package textfile

import (
	"crypto/tls"
	"os"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Read converts a file with a byte order mark to UTF-8, and returns any other as it is.
func Read(path string) ([]byte, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	content, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), content) // invalid input becomes U+FFFD
	return content, nil
}

// ReadKeyPair is like tls.LoadX509KeyPair.
func ReadKeyPair(certPath, keyPath string) (tls.Certificate, error) {
	cert, err := Read(certPath)
	if err != nil {
		return tls.Certificate{}, err
	}
	key, err := Read(keyPath)
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(cert, key)
}
