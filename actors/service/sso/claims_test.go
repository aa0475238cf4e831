package sso

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func parseClaims(t *testing.T, text string) (c Claims) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &c); err != nil {
		t.Fatal(err)
	}
	return c
}

func TestHas(t *testing.T) {
	claims := parseClaims(t, `{"groups": ["staff", 9007199254740993, null], "none": [], "hd": "example.org", "admin": false,
		"resource_access": {"chat.example.org": {"roles": ["mod"]}}, "https://example.org/roles": ["ops"],
		"project": {"editor": {"1": "org"}, "viewer": false}, "email": "a@example.org"}`)
	for _, row := range []struct {
		path, value string
		want        bool
	}{
		{"groups", "staff", true}, {"groups", "Staff", false}, {"groups", "sta", false}, {"groups", "<nil>", false},
		{"groups", "9007199254740993", true}, {"groups", "9007199254740992", false},
		{"hd", "example.org", true}, {"hd.x", "example.org", false}, {"admin", "true", false}, {"admin", "false", true},
		{"resource_access.chat.example.org.roles", "mod", true}, {"https://example.org/roles", "ops", true},
		{"project", "editor", true}, {"project", "viewer", false},
		{"groups", "*", true}, {"none", "*", false}, {"missing", "*", false}, {"admin", "*", false},
		{"email", "a@example.org", false}, // not verified
	} {
		if got := claims.Has(row.path, row.value); got != row.want {
			t.Errorf("%s has %s: %v, want %v", row.path, row.value, got, row.want)
		}
	}
}

func TestWithheldGroups(t *testing.T) {
	for claims, want := range map[string]bool{
		`{"_claim_names": {"groups": "src1"}}`: true, `{"hasgroups": true}`: true,
		`{"_claim_names": {"groups": "src1"}, "groups": []}`: false, `{"_claim_names": {"address": "src1"}}`: false, `{}`: false,
	} {
		if got := parseClaims(t, claims).IsWithheld("groups"); got != want {
			t.Errorf("%s: %t", claims, got)
		}
	}
}

func TestProfile(t *testing.T) {
	for claims, want := range map[string][3]string{ // username, display name, email address
		`{"preferred_username": "Zoë.Straße@corp", "name": " Zoë\u200b  S "}`: {"zoe.strasse", "Zoë S", ""},
		`{"name": "山田", "email": "ya@example.org", "email_verified": "true"}`: {"ya", "山田", "ya@example.org"},
		`{"name": "ab@example.org", "email": "ab@example.org"}`:               {"ab", "ab", ""},
		`{"preferred_username": 7, "email": "x", "email_verified": true}`:     {"user", "", ""},
	} {
		if p := parseClaims(t, claims).Profile(""); [3]string{p.Username, p.DisplayName, p.Email} != want {
			t.Errorf("%s: %+v, want %q", claims, p, want)
		}
	}
}

var validUsername = regexp.MustCompile(`^[a-z0-9_.-]{2,25}$`)

func fitsAnAccount(p protocol.SSOProfile) bool {
	stored := p.DisplayName + p.AccountName + p.Email + p.UnverifiedEmail
	return validUsername.MatchString(p.Username) && utf8.RuneCountInString(p.DisplayName) <= maxDisplayName &&
		utf8.ValidString(stored) && !strings.ContainsAny(stored, "\x00\r\n")
}

func TestEveryProfileFitsAnAccount(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		claims := Claims{"email_verified": true}
		for _, name := range []string{"preferred_username", "name", "email"} {
			claims[name] = rapid.String().Draw(t, name)
		}
		if p := claims.Profile(""); !fitsAnAccount(p) {
			t.Fatalf("%+v", p)
		}
	})
}

func TestNestedClaimsAreFound(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		path := rapid.SliceOfN(rapid.StringMatching(`[ab.]{0,4}`), 1, 6).Draw(t, "path")
		var claim any = "yes"
		for i := range path {
			claim = map[string]any{path[len(path)-1-i]: claim}
		}
		if claims := Claims(claim.(map[string]any)); !claims.Has(strings.Join(path, "."), "yes") || claims.Has(strings.Join(path, "."), "no") {
			t.Fatal(claims)
		}
	})
}

func FuzzClaims(f *testing.F) {
	f.Add(`{"name": "x", "a": {"b.c": [1, {}]}}`, "a.b.c")
	f.Fuzz(func(t *testing.T, text, path string) {
		var claims Claims
		if json.Unmarshal([]byte(text), &claims) != nil {
			return
		}
		if claims.Has(path, "1") && !claims.Has(path, protocol.AnyClaimValue) {
			t.Error("* doesn't match")
		}
		if p := claims.Profile(""); !fitsAnAccount(p) {
			t.Errorf("%+v", p)
		}
	})
}

func TestNormalize(t *testing.T) {
	for issuer, want := range map[string]string{ // empty: refused
		"https://id.example.org/o/chat/": "https://id.example.org/o/chat/", "http://localhost:9000": "http://localhost:9000",
		"http://id.example.org": "", "id.example.org": "", "https://": "", "https://a:b@id.example.org": "", "https://id.example.org?x": "",
	} {
		p := protocol.SaveSSOProvider{Issuer: issuer, Scopes: "email, groups"}
		if err := Normalize(&p); (err != nil) != (want == "") || (err == nil && (p.Issuer != want || p.Scopes != "openid email groups")) {
			t.Errorf("%s: %+v, %v", issuer, p, err)
		}
	}
}
