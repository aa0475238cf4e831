package textfile

import (
	"crypto/tls"
	"fmt"
	"io"
	"os"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const maxSize = 16 << 20

// Read converts a file with a byte order mark to UTF-8, and returns any other as it is.
func Read(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, maxSize+1))
	if err != nil {
		return nil, err
	}
	if len(content) > maxSize {
		return nil, fmt.Errorf("%s is larger than %d MB, so it is probably the wrong file", path, maxSize>>20)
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
