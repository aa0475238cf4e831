package importdb

import (
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// Providers have no client secret. The admins of a provider can create accounts and get its mapped roles, so only an
	// import that may appoint owners may add one.
	Providers = newCheckedTable("sso_provider", nil, []rowCheck{
		{`NOT EXISTS (SELECT FROM sso_provider p WHERE p.issuer = i.issuer)`, "this server has one with its issuer URL, which stays"},
		{`(SELECT count(*) FROM sso_provider) < ` + strconv.Itoa(protocol.MaxSSOProviders), "this server has too many"},
	},
		column("slug", "text"), column("name", "text"), column("issuer", "text"), column("client_id", "text"), column("scopes", "text"),
		column("enabled", "boolean"), column("allows_registration", "boolean"), column("role_mappings", "jsonb"),
		computed("required_claim", "''"), computed("required_value", "''"))

	// Identities are a way to log in, so they have the same condition as Logins.
	Identities = newTable("sso_identity", nil,
		reference("user_id", "app_user", mustBeUnused), column("issuer", "text"), column("subject", "text"),
		column("account_name", "text"), column("created_at", "timestamptz"))
)
