package semaphore

import (
	"context"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
)

// settingsTable has checks that repair a bad value. The arguments of intInRange are the minimum, the maximum and the default.
var settingsTable = table{name: "InstanceSettings", kind: kindSettings, columns: []column{
	{"name", nameOrDefault(maxName, "Semaphore Chat")},
	{"description", textUpTo(maxText)},
	{"registrationMode", oneOfOrFirst("INVITE_ONLY", "OPEN", "CLOSED")}, // any other word becomes INVITE_ONLY
	{"createdAt", pastTime},                                             // an impossible time becomes that of the import
	{"updatedAt", pastTime},
	{"defaultStorageQuotaBytes", intInRange(0, maxBytes, defaultQuota)},
	{"maxFileSizeBytes", intInRange(0, maxBytes, defaultFileSize)},
	{"vapidPublicKey", textUpTo(maxName)},
	{"vapidPrivateKey", textUpTo(maxName)},
	{"vapidSubject", textUpTo(maxName)},
}}

// copySettings is the step that copies the settings of the old server. It changes nothing if this instance already has
// users.
func (s *source) copySettings(ctx context.Context, to *importer.Store) error {
	isFirst := true // if the table has several valid rows, only the oldest is used
	return s.readBatches(ctx, s.selectTable(settingsTable)+` ORDER BY t."createdAt", t.id`, batchRows, func(rows [][]*string) error {
		for _, values := range rows {
			r := s.checkRow(settingsTable, to, values)
			if r == nil { // a check has refused the row, and checkRow has reported that
				continue
			}
			if !isFirst {
				to.LeaveOut(r.Location, kindSettings, "an instance has only one set of them")
				continue
			}
			isFirst = false
			if err := s.replaceInstance(ctx, to, r); err != nil {
				return err
			}
		}
		return nil
	})
}

// hasMemberInvites reports whether the source lets members who may invite into a community also invite people without an account.
// The rule has no column of its own. It came with version 0.8, like this one.
func (s *source) hasMemberInvites() bool { return s.columns["RefreshToken"]["clientType"] }

// replaceInstance stores the settings in r. r.Values has the id, followed by the columns of settingsTable.
func (s *source) replaceInstance(ctx context.Context, to *importer.Store, r *importer.Row) error {
	v := r.Values
	id, name, description, registrationMode, createdAt, updatedAt := v[0], v[1], v[2], v[3], v[4], v[5]
	quotaText, sizeText := v[6], v[7]
	vapidPublic, vapidPrivate, vapidSubject := v[8], v[9], v[10] // the server's identity for Web Push
	quota, err := strconv.ParseInt(*quotaText, 10, 64)
	if err != nil {
		return err // impossible: the check intInRange returns only integers
	}
	size, err := strconv.ParseInt(*sizeText, 10, 64)
	if err != nil {
		return err
	}
	settings := importdb.Instance{
		ID: s.idOf(*id), Name: *name, Description: description, RegistrationMode: *registrationMode,
		CreatedAt: *parseCheckedTime(createdAt), UpdatedAt: *parseCheckedTime(updatedAt),
		DefaultQuota: quota, MaxFileSize: size, MemberInvites: s.hasMemberInvites(), RequiresSSO: s.passwordsAreOff,
	}
	if vapidPublic != nil && vapidPrivate != nil { // one key alone is useless
		settings.VapidPublic, settings.VapidPrivate, settings.VapidSubject = vapidPublic, vapidPrivate, vapidSubject
	}
	forReport := importer.Rows{Rows: []*importer.Row{r}} // Do adds these rows to the report, with their Outcome
	return to.Do(ctx, func(tx pgx.Tx) error {
		outcome, err := to.Import.ReplaceInstance(ctx, tx, settings)
		r.Outcome = outcome
		r.Reason = "this instance has users and keeps its own" // the report shows it only if the settings were refused
		return err
	}, forReport)
}
