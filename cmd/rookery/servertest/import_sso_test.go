package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/actors/service/sso/ssotest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// An owner follows the manual after importing a server that allows only single sign-on.
func TestImportSingleSignOn(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	old, provider, url := newOldServer(t), ssotest.Start(t), pgtest.URL(t)
	settings := provider.Settings("oidc")
	s := ssoStage{T: t, providers: map[string]*ssotest.Provider{"oidc": provider}}
	changeOld := func(sql string, args ...any) {
		_, err := old.db.Exec(within(t), sql, args...)
		s.must(err)
	}
	changeOld(semaphoretest.Upgrade + `UPDATE "InstanceSettings" SET "passwordSignIn" = false`)
	changeOld(`INSERT INTO "OidcSettings" (issuer, "clientId", "clientSecretEnc") VALUES ($1, $2, 'box')`,
		settings["issuer"], settings["clientId"])
	changeOld(`INSERT INTO "UserIdentity" (id, "userId", issuer, subject) VALUES ('link', $1, $2, 'anna-1')`, oldUser, settings["issuer"])
	flags := []string{"--data", t.TempDir(), "--database-url", url}
	runCommand(t, old.args(flags...)...)
	n := startNode(t, flags...)
	s.nodes = []*node{n, n}

	var owner protocol.Tokens
	logIn := func(name string, reply any) error {
		return s.try("", "POST", "/auth/login", map[string]any{"username": name, "password": load.Password}, reply)
	}
	s.refused(protocol.ReasonSSORequired, logIn("anna", nil))
	s.must(logIn("owner", &owner))
	s.confirmPassword(owner.AccessToken)
	s.do(owner.AccessToken, "PUT", "/instance/sso/providers/oidc", settings, nil)
	if anna := s.logIn(ssoVisit{slug: "oidc", subject: "anna-1"}); anna.ID != oldUser {
		t.Errorf("the provider logs anna in as %+v", anna)
	}
	expectCleanLogs(t, n)
}
