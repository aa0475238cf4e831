package sso

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/coreos/go-oidc/v3/oidc"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	defaultScopes = "openid profile email"
	discoveryPath = "/.well-known/openid-configuration"
	issuerTimeout = 3 * time.Second // leaves time to save a provider that is down
)

var errIssuer = protocol.BadRequest(protocol.ReasonSSOIssuerInvalid,
	"issuer must be an HTTPS URL without a query. HTTP is allowed only for localhost")

func isIssuer(address string) bool {
	return (isHTTPS(address) || isLocalHTTP(address)) && !strings.ContainsAny(address, "?#")
}

// IssuerOf returns the issuer for the URL of a discovery document, which is all that many providers show. Only the document
// tells whether the issuer ends with a slash. Other addresses stay as they are.
func (c *Client) IssuerOf(ctx context.Context, address string) string {
	issuer, isDocument := strings.CutSuffix(address, discoveryPath)
	if !isDocument || !isIssuer(issuer) {
		return address
	}
	ctx, cancel := context.WithTimeout(ctx, issuerTimeout)
	defer cancel()
	_, err := c.discover(ctx, issuer)
	if mismatch, ok := errors.AsType[*oidc.IssuerMismatchError](err); ok && mismatch.Discovered == issuer+"/" {
		return mismatch.Discovered
	}
	return issuer
}

// Normalize checks what the rules in the tags of a request can't, and brings its fields into the form that is stored.
func Normalize(p *protocol.SaveSSOProvider) error {
	isDiscord := p.Issuer == protocol.DiscordOrigin
	if !isIssuer(p.Issuer) && !isDiscord {
		return errIssuer
	}
	scopes := strings.Fields(strings.ReplaceAll(cmp.Or(p.Scopes, defaultScopes), ",", " "))
	if !slices.Contains(scopes, oidc.ScopeOpenID) {
		scopes = slices.Insert(scopes, 0, oidc.ScopeOpenID)
	}
	if isDiscord {
		scopes = discordScopes
	}
	p.Scopes = strings.Join(scopes, " ")
	if (p.RequiredClaim == "") != (p.RequiredValue == "") {
		return invalid("requiredValue", "requiredClaim and requiredValue must be set together")
	}
	fits := func(s string) bool { return s != "" && utf8.RuneCountInString(s) <= protocol.MaxClaimLength }
	for i, m := range p.RoleMappings {
		m = protocol.RoleMapping{Claim: strings.TrimSpace(m.Claim), Value: strings.TrimSpace(m.Value), RoleID: m.RoleID}
		if !fits(m.Claim) || !fits(m.Value) || m.RoleID.IsZero() {
			return invalid("roleMappings", fmt.Sprintf("each of roleMappings needs a roleId, and a claim and value of 1 to %d characters", protocol.MaxClaimLength))
		}
		p.RoleMappings[i] = m
	}
	return nil
}

func invalid(field, message string) error {
	return protocol.Invalid([]protocol.FieldError{{Field: field, Rule: "isValid", Message: message}})
}
