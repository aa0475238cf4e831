package certificate

import (
	"crypto/tls"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/persistence/textfile"
)

// Files is a certificate in two PEM files. It reads them again after they have changed.
type Files struct {
	cert, key string // paths
	log       *slog.Logger

	mu      sync.Mutex
	current *tls.Certificate
	seen    [2]version // versions of the cert and key files at the last attempt to read them
}

// version is what Files compares to detect that a file has changed.
type version struct {
	modified time.Time
	size     int64
}

// OpenFiles reads a certificate and its key.
func OpenFiles(cert, key string, log *slog.Logger) (*Files, error) {
	f := &Files{cert: cert, key: key, log: log}
	f.seen = f.versions()
	pair, err := textfile.ReadKeyPair(cert, key)
	if err != nil {
		return nil, fmt.Errorf("read the certificate %s and its key %s: %w", cert, key, err)
	}
	f.current = &pair
	return f, nil
}

// TLS returns the configuration of a listener.
func (f *Files) TLS() *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12, NextProtos: httpProtocols, // HTTP/2 and HTTP/1.1
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return f.newest(), nil },
	}
}

// newest returns the certificate, and reloads it first if a file has changed. If the reload fails, newest returns the
// previous certificate. That happens, for example, while only one of the two files has been replaced.
func (f *Files) newest() *tls.Certificate {
	f.mu.Lock()
	defer f.mu.Unlock()
	versions := f.versions()
	if versions == f.seen {
		return f.current
	}
	f.seen = versions
	pair, err := textfile.ReadKeyPair(f.cert, f.key)
	if err != nil {
		f.log.Warn("the new certificate cannot be used, the previous one stays", "file", f.cert, "error", err)
		return f.current
	}
	f.current = &pair
	f.log.Info("certificate read again", "file", f.cert, "expires", pair.Leaf.NotAfter)
	return f.current
}

// versions returns the versions of both files. A missing file has the zero value.
func (f *Files) versions() (list [2]version) {
	for i, path := range []string{f.cert, f.key} {
		if info, err := os.Stat(path); err == nil {
			list[i] = version{info.ModTime(), info.Size()}
		}
	}
	return list
}
