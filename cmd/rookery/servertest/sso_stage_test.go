package servertest

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/actors/service/sso/ssotest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// ssoStage is a cluster with the identity providers "first" and "second". Each attempt starts on one node and finishes
// on the other.
type ssoStage struct {
	*testing.T
	nodes     []*node
	db        *pgxpool.Pool
	owner     *load.Owner
	providers map[string]*ssotest.Provider // by slug, which is also the name
}

func newSSOStage(t *testing.T) ssoStage {
	url := pgtest.URL(t)
	s := ssoStage{T: t, nodes: startCluster(t, url, 2, "--rate-limits", "off"), db: connectPool(t, url)}
	s.providers = map[string]*ssotest.Provider{"first": ssotest.Start(t), "second": ssotest.Start(t)}
	var err error
	if s.owner, err = s.nodes[0].api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	return s
}

func (s ssoStage) try(token, method, path string, body, reply any) error {
	return s.nodes[1].api().WithToken(token).Call(within(s), method, "/api"+path, body, reply)
}

func (s ssoStage) do(token, method, path string, body, reply any) {
	s.Helper()
	s.must(s.try(token, method, path, body, reply))
}

func (s ssoStage) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s ssoStage) refused(reason protocol.Reason, err error) {
	s.Helper()
	expectError(s.T, "request", `"`+string(reason)+`"`, err)
}

func (s ssoStage) confirmPassword(token string) {
	s.Helper()
	s.do(token, "POST", "/auth/reauthenticate", map[string]any{"password": load.Password}, nil)
}

// save stores the usual settings of a provider with some changes.
func (s ssoStage) save(slug string, changes map[string]any) error {
	settings := s.providers[slug].Settings(slug)
	maps.Copy(settings, changes)
	return s.try(s.owner.Token, "PUT", "/instance/sso/providers/"+slug, settings, nil)
}

func (s ssoStage) setRegistration(mode string) {
	s.Helper()
	s.do(s.owner.Token, "PATCH", "/instance/settings", map[string]any{"registrationMode": mode}, nil)
}

// ssoVisit describes a visit to a provider. It is a login unless it has a token and a purpose.
type ssoVisit struct{ slug, subject, claims, invite, token, purpose string }

func (s ssoStage) start(v ssoVisit) (attempt protocol.SSOAttempt, err error) {
	s.Helper()
	var public protocol.PublicSettings
	s.do("", "GET", "/instance/settings/public", nil, &public)
	path, body := "/api/auth/sso/start", map[string]any{"inviteCode": v.invite, "purpose": v.purpose}
	for _, p := range public.SSOProviders {
		if p.Name == v.slug {
			body["providerId"] = p.ID
		}
	}
	if v.token != "" {
		path = "/api/account/sso/start"
	}
	err = s.nodes[0].api().WithToken(v.token).Call(within(s), "POST", path, body, &attempt)
	return attempt, err
}

func (s ssoStage) visit(v ssoVisit) protocol.FinishSSO {
	s.Helper()
	attempt, err := s.start(v)
	s.must(err)
	return protocol.FinishSSO{Ticket: attempt.Ticket, CallbackURL: s.providers[v.slug].LogIn(s, attempt.URL, v.subject, v.claims)}
}

func (s ssoStage) finishLogin(finish protocol.FinishSSO) error {
	return s.try("", "POST", "/auth/sso/login", finish, nil)
}

func (s ssoStage) visitAs(token, purpose, slug, subject string) error {
	s.Helper()
	return s.try(token, "POST", "/account/sso/finish", s.visit(ssoVisit{slug: slug, subject: subject, token: token, purpose: purpose}), nil)
}

type ssoUser struct {
	protocol.Tokens
	ID, Username, DisplayName string
}

func (s ssoStage) logIn(v ssoVisit) (u ssoUser) {
	s.Helper()
	s.do("", "POST", "/auth/sso/login", s.visit(v), &u)
	s.do(u.AccessToken, "GET", "/users/profile", nil, &u)
	return u
}

func (s ssoStage) register(name string) (id, token string) {
	s.Helper()
	id, token, err := s.nodes[0].api().Register(within(s), name, s.owner.Invite)
	s.must(err)
	return id, token
}

// unlinkNewest removes the identity that a user has linked last.
func (s ssoStage) unlinkNewest(token string) error {
	s.Helper()
	var identities []protocol.SSOIdentity
	s.do(token, "GET", "/account/sso/identities", nil, &identities)
	return s.try(token, "DELETE", "/account/sso/identities/"+identities[len(identities)-1].ID.String(), nil, nil)
}

// expectRow compares the text that a query selects.
func (s ssoStage) expectRow(want, sql string, args ...any) {
	s.Helper()
	var got string
	if err := s.db.QueryRow(within(s), `SELECT coalesce((`+sql+`)::text, '')`, args...).Scan(&got); err != nil || got != want {
		s.Errorf("%s: %q, %v, want %q", sql, got, err, want)
	}
}

// addIdentity links the caller of a scene to a provider that the server doesn't have.
func (s *scene) addIdentity() {
	s.setVar("identity", s.insertNew("sso_identity", "user_id,issuer,subject,account_name", s.id("me"), "http://127.0.0.1:1", newID().String(), "me"))
}

func (s ssoStage) exportedIdentities(token string) string {
	s.Helper()
	req, _ := http.NewRequest("GET", s.nodes[0].url()+"/api/account/export", nil)
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := http.DefaultClient.Do(req)
	s.must(err)
	defer resp.Body.Close()
	raw, err := io.ReadAll(resp.Body)
	s.must(err)
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	s.must(err)
	content, err := fs.ReadFile(archive, "linkedAccounts.jsonl")
	s.must(err)
	return string(content)
}
