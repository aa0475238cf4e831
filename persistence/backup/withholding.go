package backup

import (
	"slices"

	"github.com/rookery-chat/rookery/persistence"
)

// withholding is what a backup omits, so that its holder can't act on the server. A restored server generates what it lacks.
type withholding struct {
	rows    map[string]string // SQL conditions for the rows that stay, by table
	columns []string          // get their default values in a restore
}

// hasNonce selects the sessions whose refresh tokens can't be computed from their row and the key for refresh tokens.
const hasNonce = "has_nonce"

var (
	// An owner keeps a download after they have been removed. TestDownloadHasNoKeys says why each of the other secrets can stay.
	fromDownload = withholding{
		rows: map[string]string{
			"instance_secret":   persistence.IsDownloadableSecret,
			"refresh_token":     hasNonce,
			"push_subscription": "false", // clients subscribe again when they start
			"shown_push":        "false", // refers to those
		},
		columns: []string{"email_summary.token"},
	}
	// Anyone with access to the destination can read an unencrypted scheduled backup.
	fromPlainScheduled = withholding{rows: map[string]string{"instance_secret": persistence.IsNoAccessKey, "refresh_token": hasNonce}}
)

func (s Source) withholding() withholding {
	switch {
	case s.withholdsKeys:
		return fromDownload
	case s.pool != nil && len(s.Recipients) == 0:
		return fromPlainScheduled
	}
	return withholding{}
}

func (w withholding) applyTo(t *Table) {
	condition := w.rows[t.Name]
	if condition == hasNonce && !slices.Contains(t.Columns, hasNonce) { // the database isn't upgraded yet
		condition = "false"
	}
	if condition != "" {
		t.where = " WHERE " + condition
	}
	t.Columns = slices.DeleteFunc(t.Columns, func(column string) bool { return slices.Contains(w.columns, t.Name+"."+column) })
}
