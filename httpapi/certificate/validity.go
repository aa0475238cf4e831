package certificate

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"slices"
	"time"
)

// A certificate is expiring in the last sixth of its lifetime, but for at most 30 days. Tools that renew certificates
// usually do so when a third is left, so even one that lasts a day is expiring only if its renewal has failed.
const (
	expiringShare = 6
	maxExpiring   = 30 * 24 * time.Hour
)

// State says whether a certificate needs attention.
type State int

// The states of a certificate.
const (
	Valid State = iota
	Expiring
	Invalid // expired, or not valid yet
)

// Validity is the period in which a certificate is valid.
type Validity struct {
	Name                string // of its subject
	NotBefore, NotAfter time.Time
}

// ValidityOf returns the validity of a certificate.
func ValidityOf(c *x509.Certificate) Validity {
	name := cmp.Or(c.Subject.CommonName, c.Subject.String())
	if len(c.DNSNames) > 0 {
		name = c.DNSNames[0]
	}
	return Validity{Name: name, NotBefore: c.NotBefore, NotAfter: c.NotAfter}
}

// At returns the state of the certificate at a time, and a sentence that describes it.
func (v Validity) At(now time.Time) (State, string) {
	describe := func(what string, t time.Time) string {
		return fmt.Sprintf("the certificate %q %s %s", v.Name, what, t.UTC().Format("2006-01-02 15:04 UTC"))
	}
	switch {
	case now.After(v.NotAfter):
		return Invalid, describe("expired on", v.NotAfter)
	case now.Before(v.NotBefore):
		return Invalid, describe("is not valid by this machine's clock before", v.NotBefore)
	case v.NotAfter.Sub(now) < min(v.NotAfter.Sub(v.NotBefore)/expiringShare, maxExpiring):
		return Expiring, describe("expires soon, on", v.NotAfter)
	}
	return Valid, describe("is valid until", v.NotAfter)
}

// ChainValidity returns the validity of a certificate, of its issuer, of that one's issuer, and so on. It looks for issuers
// among the intermediate certificates of pair and in the PEM text authorities. It ignores unrelated certificates, and those
// that a longer-lasting one can replace, because a file has both during the rotation of an authority.
func ChainValidity(pair *tls.Certificate, authorities []byte) (chain []Validity) {
	encoded := slices.Clone(pair.Certificate[1:])
	for block, rest := pem.Decode(authorities); block != nil; block, rest = pem.Decode(rest) {
		encoded = append(encoded, block.Bytes)
	}
	var candidates []*x509.Certificate
	for _, der := range encoded {
		if c, err := x509.ParseCertificate(der); err == nil {
			candidates = append(candidates, c)
		}
	}
	slices.SortFunc(candidates, func(a, b *x509.Certificate) int { return b.NotAfter.Compare(a.NotAfter) })
	for c := pair.Leaf; ; {
		chain = append(chain, ValidityOf(c))
		i := slices.IndexFunc(candidates, func(issuer *x509.Certificate) bool { return c.CheckSignatureFrom(issuer) == nil })
		if isRoot := c.CheckSignatureFrom(c) == nil; isRoot || i < 0 {
			return chain
		}
		c = candidates[i]
		candidates = slices.Delete(candidates, i, i+1) // two authorities may have signed each other
	}
}

// FileValidity is ChainValidity for the first certificate in a PEM file. It's empty if there is none.
func FileValidity(name string) []Validity {
	text, _ := os.ReadFile(name)
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if leaf, err := x509.ParseCertificate(block.Bytes); err == nil { // the key may come first
			return ChainValidity(&tls.Certificate{Certificate: [][]byte{block.Bytes}, Leaf: leaf}, rest)
		}
	}
	return nil
}

// Validity returns that of the certificate that clients get, and of its issuer. Clients may not need the rest of the file:
// it often ends with an outdated cross-signature.
func (f *Files) Validity() []Validity {
	chain := ChainValidity(f.newest(), nil)
	return chain[:min(len(chain), 2)]
}

// Validity returns that of the certificate that clients get, or nothing before the first one is issued.
func (o *Order) Validity() []Validity {
	certificates := o.cache.AllMatchingCertificates(o.cfg.Domain)
	if len(certificates) == 0 {
		return nil
	}
	return []Validity{ValidityOf(certificates[len(certificates)-1].Leaf)}
}
