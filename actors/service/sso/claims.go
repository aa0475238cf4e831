package sso

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/mail"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// Lengths in characters.
const (
	maxUsername    = 25 // of 32, which leaves room for a suffix
	maxDisplayName = 32
	maxEmail       = 254
)

// Claims are what a provider says about a user.
type Claims map[string]any

// UnmarshalJSON keeps numbers as they are written, because the IDs of groups may not fit into a float64.
func (c *Claims) UnmarshalJSON(data []byte) error {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	return decoder.Decode((*map[string]any)(c))
}

func (c Claims) text(name string) string {
	text, _ := c[name].(string)
	return text
}

// find returns the claim at a path such as realm_access.roles, or nil. Names can contain dots too, as URLs do.
func (c Claims) find(path string) any {
	if value, ok := c[path]; ok {
		return value
	}
	for dot := strings.LastIndexByte(path, '.'); dot >= 0; dot = strings.LastIndexByte(path[:dot], '.') {
		if nested, ok := c[path[:dot]].(map[string]any); ok {
			if value := Claims(nested).find(path[dot+1:]); value != nil {
				return value
			}
		}
	}
	return nil
}

// Has reports whether a claim is a value, or is a list that contains it, or is an object that has it as a key. The claim
// email counts only if it is verified, because many providers let users enter any address.
func (c Claims) Has(path, value string) bool {
	if path == "email" && !c.Has("email_verified", "true") {
		return false
	}
	matches := func(claim any) bool {
		switch claim.(type) {
		case string, bool, json.Number:
			return fmt.Sprint(claim) == value || (value == protocol.AnyClaimValue && claim != "" && claim != false)
		default:
			return false
		}
	}
	switch claim := c.find(path).(type) {
	case []any:
		return slices.ContainsFunc(claim, matches)
	case map[string]any:
		for key, member := range claim {
			if matches(key) && member != nil && member != false {
				return true
			}
		}
		return false
	default:
		return matches(claim)
	}
}

// IsWithheld reports whether the provider says that a claim exists, but hasn't sent it (OpenID Connect Core, section 5.6.2).
// Entra does so for users in more than 200 groups.
func (c Claims) IsWithheld(path string) bool {
	return c.find(path) == nil && (c.Has("_claim_names", path) || (path == "groups" && c.Has("hasgroups", "true")))
}

// Roles is the result of the role mappings. A role may be repeated.
type Roles struct {
	Claimed   []protocol.RoleID
	Undecided []protocol.RoleID // their claim is withheld
}

// Roles applies the role mappings.
func (c Claims) Roles(mappings []protocol.RoleMapping) (roles Roles) {
	for _, m := range mappings {
		if c.Has(m.Claim, m.Value) {
			roles.Claimed = append(roles.Claimed, m.RoleID)
		} else if c.IsWithheld(m.Claim) {
			roles.Undecided = append(roles.Undecided, m.RoleID)
		}
	}
	return roles
}

// Profile returns the user's names in the forms that accounts allow.
func (c Claims) Profile(issuer string) protocol.SSOProfile {
	email, preferred := c.text("email"), c.text("preferred_username")
	name, _, _ := strings.Cut(c.text("name"), "@") // some providers fill it with the email address, which isn't public here
	p := protocol.SSOProfile{
		Issuer: issuer, Subject: c.text("sub"),
		AccountName: cleanText(cmp.Or(email, preferred, name), maxEmail),
		Username:    cmp.Or(toUsername(preferred), toUsername(c.text("nickname")), toUsername(name), toUsername(email), "user"),
		DisplayName: cleanText(name, maxDisplayName),
	}
	switch parsed, err := mail.ParseAddress(email); {
	case err != nil || parsed.Address != email || len(email) > maxEmail:
	case c.Has("email", email):
		p.Email = email
	default:
		p.UnverifiedEmail = email
	}
	return p
}

// toUsername returns "" if too little of the name is left.
func toUsername(name string) string {
	name, _, _ = strings.Cut(name, "@")
	return names.ToUsername(name, maxUsername)
}

// cleanText returns one line of at most limit visible characters.
func cleanText(text string, limit int) string {
	truncate := func(s string) string { return fmt.Sprintf("%.*s", limit, s) }
	return names.Clean(truncate(names.Clean(truncate(text)))) // normalizing can make a text longer
}
