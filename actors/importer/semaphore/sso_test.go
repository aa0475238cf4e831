package semaphore

import (
	"testing"

	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	// linkedUser has no password. The second link would give anna what belongs to a user of Discord.
	linkedUser = `
		INSERT INTO "User" (id, username) VALUES ('jo', 'jo');
		INSERT INTO "UserIdentity" (id, "userId", issuer, subject, label) VALUES
			('jo', 'jo', 'https://id.test/', 'jo-1', 'jo@id.test'), ('forged', '` + annaID + `', 'discord', '1', NULL)`

	onlyProvider = `
		UPDATE "InstanceSettings" SET "passwordSignIn" = false;
		INSERT INTO "Role" (id, name, "isDefault") VALUES ('admin', 'Instance Admin', true);
		INSERT INTO "OidcSettings" ("issuerUrl", issuer, "clientId", "clientSecretEnc", scopes, "buttonText", "adminClaim")
		VALUES ('https://id.test', 'https://id.test/', 'chat', 'v1.box', 'email', 'Sign in with Village', 'level')`
)

func TestSingleSignOn(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const addProvider = "until you add the identity provider https://id.test/ in the settings of single sign-on: 1 (jo)"
	for name, c := range map[string]struct {
		change            string
		hasOtherOwners    bool
		providers, texts  []string
		requiresSSO       string
		annaKeepsPassword string
	}{
		"the provider moves along": {
			onlyProvider, false, []string{"Village https://id.test/ chat openid email t t level admin Instance Admin"},
			[]string{"redirect URI https://chat.test/sso/oidc", "enter its client secret", "/login?password", "!(jo)",
				"haven't linked the identity provider: 3 (Anna, odd, "}, "true", "true",
		},
		"links without a provider": {`SELECT`, false, nil, []string{addProvider, "!Password login"}, "false", "true"},
		"a provider without HTTPS": {
			onlyProvider + `; UPDATE "OidcSettings" SET issuer = 'http://id.test'`, false, nil,
			[]string{"it has no HTTPS URL", addProvider}, "true", "true",
		},
		"a server that is in use": {
			onlyProvider, true, nil, []string{"one of them must add it", "the password is left out", addProvider}, "false", "false",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newestVersion(t, linkedUser, c.change)
			if m.to.URL = "https://chat.test"; c.hasOtherOwners {
				m.changeHere(`INSERT INTO app_user (id, username, password_hash, role) VALUES (gen_random_uuid(), 'first', '', 'OWNER')`)
			}
			for _, isDryRun := range []bool{true, false} {
				m.wantTexts(m.report(Config{}, importcli.Command{DryRun: isDryRun}), c.texts...)
			}
			m.wantRows(`SELECT concat_ws(' ', p.name, p.issuer, p.client_id, p.scopes, p.enabled, p.allows_registration,
					p.role_mappings->0->>'claim', p.role_mappings->0->>'value', r.name)
				FROM sso_provider p LEFT JOIN role r ON r.id::text = p.role_mappings->0->>'roleId'`, c.providers...)
			m.wantRows(`SELECT concat_ws(' ', u.username, i.issuer, i.subject, i.account_name)
				FROM sso_identity i JOIN app_user u ON u.id = i.user_id`, "jo https://id.test/ jo-1 jo@id.test")
			m.wantRows(`SELECT sso_required::text FROM instance_settings`, c.requiresSSO)
			m.wantRows(`SELECT (password_hash <> '')::text FROM app_user WHERE username = 'anna'`, c.annaKeepsPassword)
		})
	}
}

func TestProviderName(t *testing.T) {
	t.Parallel()
	for button, want := range map[string]string{
		"Log in with Village": "Village", "Sign in with your provider": "id.test", "Anmelden": "id.test", "": "id.test",
	} {
		if got := providerName(button, "https://id.test:8443/realm"); got != want {
			t.Errorf("%q: got %q, want %q", button, got, want)
		}
	}
}

// A user who has tried this server links the provider on the old one, which then turns off passwords.
func TestLinkOfUsedAccount(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newestVersion(t, linkedUser, onlyProvider)
	m.report(Config{}, importcli.Command{})
	m.changeHere(`UPDATE app_user SET last_seen = now() + interval '1 second' WHERE username = 'anna'`)
	m.changeOld(`UPDATE "OidcSettings" SET "clientId" = 'renamed'`, `INSERT INTO "UserIdentity" (id, "userId", issuer, subject)
		VALUES ('later', '`+annaID+`', 'https://id.test/', 'anna-1')`)
	const state = `SELECT concat_ws(' ', client_id, (SELECT count(*) FROM sso_identity)) FROM sso_provider`
	m.report(Config{WithoutStaff: true}, importcli.Command{})
	m.wantRows(state, "chat 1")
	m.report(Config{}, importcli.Command{})
	m.wantRows(state, "renamed 2")
}
