package cluster

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/hashicorp/memberlist"
)

// keyring has the keys that follow from the current secret.
type keyring struct {
	gossip   memberlist.Keyring
	remoting atomic.Pointer[tls.Config]
}

// ReplaceSecret replaces Config.Secret, for gossip and for new connections. Call it on all nodes within a few seconds: a
// node with another secret is put out until it has the right one. Calls must not overlap.
func (n *Node) ReplaceSecret(secret []byte) error {
	derived, err := deriveTLS(secret)
	if err != nil {
		return err
	}
	n.keys.remoting.Store(derived)
	ring := &n.keys.gossip
	old := ring.GetPrimaryKey()
	if bytes.Equal(old, secret) {
		return nil
	}
	err = errors.Join(ring.AddKey(secret), ring.UseKey(secret))
	if err == nil && old != nil {
		err = ring.RemoveKey(old)
	}
	if err != nil {
		return fmt.Errorf("cluster: set the key of gossip: %w", err)
	}
	return nil
}

// currentTLS returns a configuration whose handshakes follow ReplaceSecret.
func (k *keyring) currentTLS() *tls.Config {
	certificate := func() *tls.Certificate { return &k.remoting.Load().Certificates[0] }
	config := k.remoting.Load().Clone()
	config.Certificates = nil
	config.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return certificate(), nil }
	config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return certificate(), nil }
	config.VerifyConnection = func(state tls.ConnectionState) error { return k.remoting.Load().VerifyConnection(state) }
	return config
}
