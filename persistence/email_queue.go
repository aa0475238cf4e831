package persistence

import (
	"context"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// EmailKind says what an email is about. Package email has a text for each kind.
type EmailKind string

// Emails with a link. email_notice.go has the other kinds.
const (
	EmailConfirmation  EmailKind = "CONFIRMATION"
	EmailPasswordReset EmailKind = "PASSWORD_RESET"
)

// emailLimits apply to each kind separately, so that a flood of one kind can't suppress a warning of another.
type emailLimits struct {
	lifetime   time.Duration // of the link, and of the attempts to send
	window     time.Duration
	perAccount int // emails in the window, for one account or address
	perServer  int // emails in an hour; 0: no limit
}

func (k EmailKind) limits() emailLimits {
	switch k {
	case EmailConfirmation: // the only kind that strangers can get
		return emailLimits{lifetime: 24 * time.Hour, window: 24 * time.Hour, perAccount: 10, perServer: 500}
	case EmailPasswordReset: // links outlast the window, so whoever uses up the limit leaves the user a working link
		return emailLimits{lifetime: time.Hour, window: time.Hour, perAccount: 3}
	case EmailPendingRetention, EmailProbation:
		return emailLimits{lifetime: retentionDelay, window: time.Hour, perAccount: 1}
	case EmailBackupProblem, EmailLowDisk:
		return emailLimits{lifetime: 24 * time.Hour, window: 24 * time.Hour, perAccount: 1}
	default:
		return emailLimits{lifetime: 24 * time.Hour, window: time.Hour, perAccount: 10}
	}
}

// EmailRecipient is a user at an address.
type EmailRecipient struct {
	User     protocol.UserID
	Address  string
	Language string
}

// Email is what a sender needs to write an email.
type Email struct {
	EmailRecipient
	Kind       EmailKind
	Detail     string // may be a user's text
	CreatedAt  protocol.Instant
	Username   string
	ServerName string
	Missed     []Missed // the sender adds these to a summary
}

// EmailState is the result of the attempts to send an email.
type EmailState string

// The states.
const (
	EmailQueued  EmailState = "QUEUED"
	EmailSent    EmailState = "SENT"
	EmailRefused EmailState = "REFUSED"
)

// emailIsCurrent is an SQL condition: the email e is worth sending, and its link works.
const emailIsCurrent = `NOT e.revoked AND e.expires_at > now()`

var (
	lockEmailKind = query(`SELECT pg_advisory_xact_lock(hashtext('email'), hashtext($1))`)

	selectEmailLimitReached = query(`
		SELECT count(*) FILTER (WHERE user_id = $2 OR folded_address = $3) >= $5
			OR $6 > 0 AND count(*) FILTER (WHERE created_at > now() - interval '1 hour') >= $6
		FROM outgoing_email WHERE kind = $1 AND created_at > now() - $4::interval`)

	insertEmail = query(`
		INSERT INTO outgoing_email (id, user_id, kind, address, folded_address, language, detail, expires_at)
		VALUES ($1, $2, $3, $4, $5, $6, $7, now() + $8::interval)`)

	beginEmailAttempt = query(`
		UPDATE outgoing_email e SET token_hash = $2 FROM app_user u
		WHERE e.id = $1 AND u.id = e.user_id AND e.state = 'QUEUED' AND ` + emailIsCurrent + `
		RETURNING e.user_id, e.address, e.language, e.kind, e.detail, e.created_at, u.username,
			coalesce((SELECT name FROM instance_settings), '')`)

	endEmailAttempt = query(`UPDATE outgoing_email SET state = $2, last_error = nullif($3, '') WHERE id = $1`)

	sweepEmails = query(`DELETE FROM outgoing_email WHERE created_at < ` + ipCutoff(`7 days`))
)

var errTooManyEmails = protocol.Conflict(protocol.ReasonTooManyEmails, "Too many emails have been requested. Try again later")

// DisableEmail reverses EnableEmail.
func (db *DB) DisableEmail() { db.addEmailJob.Store(nil) }

// EnableEmail makes the DB queue emails. addJob must add the job that sends an email to the transaction that stores it.
func (db *DB) EnableEmail(addJob func(ctx context.Context, tx pgx.Tx, email protocol.AnyID) error) {
	db.addEmailJob.Store(&addJob)
}

func (db *DB) hasEmail() bool { return db.addEmailJob.Load() != nil }

func foldAddress(address string) string { return strings.ToLower(names.ASCIIAddress(address)) }

// queueEmail stores an email with its job, or returns errTooManyEmails.
func (db *DB) queueEmail(ctx context.Context, tx pgx.Tx, to EmailRecipient, kind EmailKind, detail string) error {
	addJob := db.addEmailJob.Load()
	if addJob == nil {
		return protocol.ErrEmailNotConfigured
	}
	if _, err := tx.Exec(ctx, lockAccountShared, to.User); err != nil { // first, so that a busy account delays no other
		return err
	}
	if _, err := tx.Exec(ctx, lockEmailKind, kind); err != nil {
		return err
	}
	limits, folded := kind.limits(), foldAddress(to.Address)
	err := refuseIf(ctx, tx, errTooManyEmails, selectEmailLimitReached, kind, to.User, folded, limits.window, limits.perAccount, limits.perServer)
	if err != nil {
		return err
	}
	id := protocol.NewID[protocol.AnyID]()
	if _, err := tx.Exec(ctx, insertEmail, id, to.User, kind, to.Address, folded, to.Language, detail, limits.lifetime); err != nil {
		return err
	}
	return (*addJob)(ctx, tx, id)
}

// BeginEmailAttempt returns a queued email, and stores the hash of the token for its link in place of an earlier
// attempt's. It returns nil if the email was sent, revoked or deleted, or has expired.
func (db *DB) BeginEmailAttempt(ctx context.Context, id protocol.AnyID, tokenHash [32]byte) (*Email, error) {
	if db.IsCopy() {
		return nil, db.EndEmailAttempt(ctx, id, EmailRefused, CopySendsNoEmail)
	}
	return readRowOrNil(ctx, db, "read queued email", scanLeadingFields[Email], beginEmailAttempt, id, tokenHash[:])
}

// EndEmailAttempt records the result of an attempt. problem is empty for EmailSent.
func (db *DB) EndEmailAttempt(ctx context.Context, id protocol.AnyID, state EmailState, problem string) error {
	return db.exec(ctx, "record email attempt", endEmailAttempt, id, state, problem)
}
