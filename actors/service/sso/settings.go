package sso

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/coreos/go-oidc/v3/oidc"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	defaultScopes = "openid profile email"
	discoveryPath = "/.well-known/openid-configuration"
)

var errIssuer = protocol.BadRequest(protocol.ReasonSSOIssuerInvalid,
	"issuer must be an HTTPS URL without a query. HTTP is allowed only for localhost")

// Normalize checks what the rules in the tags of a request can't, and brings its fields into the form that is stored.
func Normalize(p *protocol.SaveSSOProvider) error {
	p.Issuer = strings.TrimSuffix(p.Issuer, discoveryPath) // many providers show only this URL
	if (!isHTTPS(p.Issuer) && !isLocalHTTP(p.Issuer)) || strings.ContainsAny(p.Issuer, "?#") {
		return errIssuer
	}
	scopes := strings.Fields(strings.ReplaceAll(cmp.Or(p.Scopes, defaultScopes), ",", " "))
	if !slices.Contains(scopes, oidc.ScopeOpenID) {
		scopes = slices.Insert(scopes, 0, oidc.ScopeOpenID)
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
