package admin

import (
	"context"

	"github.com/rookery-chat/rookery/httpapi/login/passkey"
	"github.com/rookery-chat/rookery/persistence"
)

// checkPasskeys reports passkeys that a change of the public URL has made useless.
func (e *examination) checkPasskeys(ctx context.Context, db *persistence.DB) {
	domain := passkey.DomainOf(e.PublicURL)
	// The query fails if the database isn't migrated yet, and then there are no passkeys.
	if count, err := db.CountPasskeysOutside(ctx, domain); err == nil && count > 0 {
		e.note("passkeys", "set --public-url to its earlier value, or ask users to replace their passkeys",
			"%s created for another domain won't work at %s", pluralize(count, "passkey"), domain)
	}
}
