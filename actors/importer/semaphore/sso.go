package semaphore

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/service/sso"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

const (
	kindProvider importer.Kind = "identity providers"
	kindIdentity importer.Kind = "linked accounts"
)

const (
	providerTable = "OidcSettings" // it has at most one row
	providerSlug  = "oidc"

	maxProviderName = 50 // characters
	maxProviderText = 1000
)

// identities links accounts to those at the provider.
var identities = table{name: "UserIdentity", kind: kindIdentity, into: importdb.Identities, order: oldestFirst, columns: []column{
	{"userId", foreignKey}, {"issuer", issuer}, {"subject", asIs}, {"label", accountName}, {"createdAt", pastTime},
}}

func issuer(v value) *string {
	if !isIssuer(protocol.ValueOr(v.text, "")) {
		v.refuse("its provider has no HTTPS URL, which this server requires")
	}
	return v.text
}

// isIssuer refuses Discord, which Semaphore lacks: a link to Discord also decides who gets an imported community.
func isIssuer(address string) bool {
	return address != protocol.DiscordOrigin && sso.Normalize(&protocol.SaveSSOProvider{Issuer: address}) == nil
}

func accountName(v value) *string { return new(firstRunes(protocol.ValueOr(v.text, ""), maxEmail)) }

// readPasswordLogin sets s.passwordsAreOff.
func (s *source) readPasswordLogin(ctx context.Context) error {
	if !s.columns["InstanceSettings"]["passwordSignIn"] {
		return nil
	}
	return s.tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM "InstanceSettings" WHERE NOT "passwordSignIn")`).Scan(&s.passwordsAreOff)
}

// dropsPasswords reports whether passwords that the old server has turned off would work again, because this server keeps
// its own settings.
func (s *source) dropsPasswords() bool { return s.passwordsAreOff && s.hasOtherOwners }

func (s *source) passwordNotes() []string {
	if !s.passwordsAreOff {
		return nil
	}
	return []string{"Password login is off on the old server, and stays off for its accounts. Before members come, complete the\n" +
		"identity provider in This server > Settings > Single sign-on. An owner can log in at /login?password, or first get\n" +
		"a password with: rookery user reset-password NAME\n" +
		"Single sign-on needs the built-in web client, so don't start the server with --web."}
}

// provider is the identity provider of the old server.
type provider struct {
	protocol.SaveSSOProvider
	hasSecret bool
}

// providerColumns are those that readProvider reads, in this order.
var providerColumns = []string{
	"issuer", "issuerUrl", "clientId", "scopes", "enabled", "autoRegister", "buttonText", "clientSecretEnc", "adminClaim",
}

// instanceAdmin is an SQL expression: the role that the old server gives to users whose adminClaim is "admin".
const instanceAdmin = `(SELECT min(r.id) FROM "Role" r WHERE r."communityId" IS NULL AND r.name = 'Instance Admin')`

// readProvider returns a provider without an issuer if the old server has none.
func (s *source) readProvider(ctx context.Context) (p provider, err error) {
	if s.columns[providerTable] == nil {
		return p, nil
	}
	sql := `SELECT ` + s.columnList(providerTable, providerColumns...) + `, ` + instanceAdmin + ` FROM "OidcSettings" t LIMIT 1`
	err = s.readBatches(ctx, sql, 1, func(rows [][]*string) error {
		text := func(i int) string { return firstRunes(protocol.ValueOr(rows[0][i], ""), maxProviderText) }
		p.Issuer = cmp.Or(text(0), text(1)) // the first is what the provider itself reports, such as with a final slash
		p.ClientID, p.Scopes = text(2), text(3)
		p.Enabled, p.AllowsRegistration = text(4) == "true", text(5) == "true"
		p.Name, p.hasSecret = providerName(text(6), p.Issuer), text(7) != ""
		p.RoleMappings = []protocol.RoleMapping{}
		if claim, role := strings.TrimSpace(text(8)), text(9); claim != "" && role != "" {
			p.RoleMappings = []protocol.RoleMapping{{Claim: claim, Value: "admin", RoleID: protocol.RoleID(s.idOf(role))}}
		}
		return nil
	})
	return p, err
}

var loginButton = regexp.MustCompile(`(?i)^(?:sign in|log ?in|continue) with (.+)$`)

// providerName finds the name in the text of the old login button, or else uses the provider's host.
func providerName(button, issuer string) string {
	name := issuer
	if match := loginButton.FindStringSubmatch(names.Clean(button)); match != nil && match[1] != "your provider" {
		name = match[1]
	} else if address, err := url.Parse(issuer); err == nil {
		name = address.Hostname()
	}
	return firstRunes(name, maxProviderName)
}

// copyProvider is the step that copies the identity provider, and reports what the operator must do to complete it.
func (s *source) copyProvider(ctx context.Context, to *importer.Store) error {
	p, err := s.readProvider(ctx)
	if err != nil || p.Issuer == "" {
		return err
	}
	if err := s.readOwners(ctx, to); err != nil {
		return err
	}
	if why := s.refusalOf(&p); why != "" {
		to.LeaveOut(p.Issuer, kindProvider, why)
		return nil
	}
	mappings, _ := json.Marshal(p.RoleMappings) // cannot fail
	row := &importer.Row{Location: p.Issuer, Kind: kindProvider}
	row.Values = []*string{
		new(s.idOf(providerTable).String()), new(providerSlug), &p.Name, &p.Issuer, &p.ClientID, &p.Scopes,
		new(strconv.FormatBool(p.Enabled)), new(strconv.FormatBool(p.AllowsRegistration)), new(string(mappings)),
	}
	redirect := cmp.Or(strings.TrimSuffix(to.URL, "/"), "https://YOUR-SERVER") + protocol.SSOCallbackPath + providerSlug
	row.Changes = []string{"before anyone can log in with it, allow the redirect URI " + redirect + " at the provider"}
	if p.hasSecret { // the old server has encrypted it with a key that isn't in its database
		row.Changes = append(row.Changes, "before anyone can log in with it, enter its client secret in the settings of single sign-on")
	}
	providers := table{name: providerTable, kind: kindProvider, into: importdb.Providers}
	if err := s.follow(ctx, to, providers, []*importer.Row{row}); err != nil {
		return err
	}
	return to.Insert(ctx, importer.Rows{Table: importdb.Providers, Rows: []*importer.Row{row}})
}

// refusalOf says why the import leaves out a provider, or else normalizes it and returns "".
func (s *source) refusalOf(p *provider) string {
	switch {
	case !isIssuer(p.Issuer):
		return "it has no HTTPS URL, which this server requires"
	case s.hasOtherOwners:
		return "this server has its own owners: one of them must add it in the settings of single sign-on"
	}
	if err := sso.Normalize(&p.SaveSSOProvider); err != nil {
		return "its settings are not valid here: add it in the settings of single sign-on"
	}
	return ""
}

// workingIssuers returns the issuers of the providers that are enabled after the import.
func (s *source) workingIssuers(ctx context.Context, to *importer.Store) (map[string]bool, error) {
	issuers := map[string]bool{}
	if to.IsDryRun() {
		p, err := s.readProvider(ctx)
		if err != nil {
			return nil, err
		}
		issuers[p.Issuer] = p.Enabled && s.refusalOf(&p) == ""
	}
	if to.DB == nil {
		return issuers, nil
	}
	here, err := to.DB.SSOSettings(ctx)
	for _, p := range here.Providers {
		issuers[p.Issuer] = p.Enabled
	}
	return issuers, err
}

// reportLockedOut is the step that names the accounts which have neither a working password nor a working provider.
func (s *source) reportLockedOut(ctx context.Context, to *importer.Store) error {
	if s.columns[identities.name] == nil {
		return nil
	}
	if err := s.readOwners(ctx, to); err != nil {
		return err
	}
	working, err := s.workingIssuers(ctx, to)
	if err != nil {
		return err
	}
	needsProvider := `t."hashedPassword" IS NULL`
	if s.dropsPasswords() {
		needsProvider = `true`
	} else if s.passwordsAreOff { // owners may use their passwords
		needsProvider += ` OR t.role::text <> 'OWNER'`
	}
	sql := `SELECT left(t.username, 100), (
			SELECT json_agg(left(i.issuer, 500) ORDER BY i."createdAt" DESC) FROM "UserIdentity" i WHERE i."userId" = t.id)::text
		FROM "User" t WHERE NOT t.banned AND (` + needsProvider + `) ORDER BY 1`
	return s.readBatches(ctx, sql, batchRows, func(rows [][]*string) error {
		for _, row := range rows {
			var linked []string
			if err := json.Unmarshal([]byte(protocol.ValueOr(row[1], "[]")), &linked); err != nil {
				return err
			}
			if !slices.ContainsFunc(linked, func(issuer string) bool { return working[issuer] }) {
				to.LeaveOut(protocol.ValueOr(row[0], "User"), kindFeature, s.wayIn(linked))
			}
		}
		return nil
	})
}

// wayIn says how the operator lets in an account that is linked to these issuers, none of which works.
func (s *source) wayIn(linked []string) string {
	switch {
	case len(linked) > 0:
		return fmt.Sprintf("these users can't log in until you add the identity provider %s in the settings of single sign-on", linked[0])
	case s.passwordsAreOff:
		return "these users can't log in, as on the old server, because they haven't linked the identity provider"
	}
	return "these users have no password: rookery user reset-password NAME prints a link to choose one"
}
