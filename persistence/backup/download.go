package backup

import (
	"slices"

	"github.com/rookery-chat/rookery/persistence"
)

// An owner keeps a download after they have been removed, so it must have no key with which they could act on the server.
// A restored server generates what it lacks. TestDownloadHasNoKeys says why each of the other secrets can stay.

// downloadedRows has SQL conditions for the tables of which a download has only some rows.
var downloadedRows = map[string]string{
	"instance_secret":   persistence.IsDownloadableSecret,
	"refresh_token":     "has_nonce",
	"push_subscription": "false", // clients subscribe again when they start
}

// withheldColumns get their default values in a restore.
var withheldColumns = []string{"email_summary.token"}

func (t *Table) withholdKeys() {
	if condition, isPartial := downloadedRows[t.Name]; isPartial {
		t.where = " WHERE " + condition
	}
	t.Columns = slices.DeleteFunc(t.Columns, func(column string) bool { return slices.Contains(withheldColumns, t.Name+"."+column) })
}
