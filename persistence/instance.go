package persistence

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// updateInstance keeps a setting whose argument is null. For a setting that can be null itself, a flag such as $3 says
	// whether to store the argument after it, such as $4.
	updateInstance = query(`
		UPDATE instance_settings s SET updated_at = $1, name = coalesce($2, name),
			description = CASE WHEN $3 THEN $4 ELSE description END, registration_mode = coalesce($5, registration_mode),
			default_storage_quota_bytes = coalesce($6, default_storage_quota_bytes),
			max_file_size_bytes = coalesce($7, max_file_size_bytes),
			message_retention_days = CASE WHEN $8 THEN $9 ELSE ` + chosenDays("s", "message") + ` END,
			log_retention_days = CASE WHEN $10 THEN $11 ELSE ` + chosenDays("s", "log") + ` END,
			file_retention_days = CASE WHEN $12 THEN $13 ELSE ` + chosenDays("s", "file") + ` END,
			member_invites = coalesce($14, member_invites),
			allows_publishing = coalesce($15, allows_publishing), public_contact = coalesce($16, public_contact),
			visitors_per_day = coalesce($17, visitors_per_day), invited_per_day = coalesce($18, invited_per_day),
			first_contacts_per_day = coalesce($19, first_contacts_per_day)`)

	selectStats = query(`
		SELECT (SELECT count(*) FROM app_user WHERE NOT placeholder AND NOT bot),
			(SELECT count(*) FROM community WHERE deleted_at IS NULL),
			(SELECT count(*) FROM channel WHERE deleted_at IS NULL),
			(SELECT count(*) FROM message WHERE deleted_at IS NULL),
			(SELECT count(*) FROM instance_invite WHERE NOT disabled AND (valid_until IS NULL OR valid_until >= $1)),
			(SELECT count(*) FROM app_user WHERE banned AND NOT placeholder AND NOT bot)`)
)

// UpdateInstance changes those settings of the instance that are given in c.
func (db *DB) UpdateInstance(ctx context.Context, lease Lease, c protocol.UpdateInstanceSettings,
	at protocol.Instant) error {
	return db.fencedExec(ctx, lease, "update instance settings", updateInstance, at, c.Name,
		c.Description.Given, c.Description.Value, c.RegistrationMode, c.DefaultStorageQuotaBytes, c.MaxFileSizeBytes,
		c.MessageRetentionDays.Given, c.MessageRetentionDays.Value, c.LogRetentionDays.Given, c.LogRetentionDays.Value,
		c.FileRetentionDays.Given, c.FileRetentionDays.Value, c.MemberInvites, c.AllowsPublishing, c.PublicContact, c.VisitorsPerDay,
		c.InvitedPerDay, c.FirstContactsPerDay)
}

// Stats counts users, communities, channels, messages, invites and bans. It reads every message, so call it rarely.
func (db *DB) Stats(ctx context.Context, at protocol.Instant) (protocol.InstanceStats, error) {
	return readRowOrZero(ctx, db, "count users and messages", scanStruct[protocol.InstanceStats], selectStats, at)
}

// Registration modes.
const (
	RegistrationOpen       = "OPEN"
	RegistrationInviteOnly = "INVITE_ONLY"
	RegistrationClosed     = "CLOSED"
)

// setupTokenName is the name of the set-up token in the table instance_secret. A client must send the token to create
// the first instance owner.
const setupTokenName = "onboarding/setup-token"

var (
	// EnsureSettings inserts the only row of the table. The column singleton is unique and always true. The name is
	// what a new server calls itself until it is set up.
	EnsureSettings = query(`INSERT INTO instance_settings (id, name) VALUES ($1, 'Rookery') ON CONFLICT (singleton) DO NOTHING`)

	selectInstance = query(`
		SELECT s.id, s.name, s.description, s.registration_mode, s.default_storage_quota_bytes, s.max_file_size_bytes,
			s.created_at, s.updated_at, s.vapid_public_key, s.vapid_subject,
			` + chosenDays("s", "message") + `, ` + chosenDays("s", "file") + `, ` + chosenDays("s", "log") + `,
			s.member_invites, s.allows_publishing, s.public_contact, s.visitors_per_day, s.invited_per_day, s.first_contacts_per_day,
			EXISTS (SELECT FROM app_user WHERE NOT placeholder), EXISTS (SELECT FROM instance_invite WHERE NOT disabled),
			coalesce(t.value, ''), t.expires_at, s.terms <> '', ` + publicSSOColumns + `
		FROM instance_settings s LEFT JOIN instance_secret t ON t.name = '` + setupTokenName + `'`)

	putSetupToken = query(`
		INSERT INTO instance_secret (name, value, expires_at) VALUES ('` + setupTokenName + `', $1, $2)
		ON CONFLICT (name) DO UPDATE SET value = excluded.value, created_at = now(), expires_at = excluded.expires_at`)

	deleteSetupToken = query(`
		DELETE FROM instance_secret WHERE name = '` + setupTokenName + `' AND value = $1 AND expires_at > $2`)

	// selectSetupDone is true if there is a user, or an invite with which somebody can register.
	selectSetupDone = query(`
		SELECT EXISTS (SELECT FROM app_user WHERE NOT placeholder) OR EXISTS (SELECT FROM instance_invite WHERE NOT disabled)`)

	setFirstSettings = query(`UPDATE instance_settings SET name = $1, description = $2, updated_at = $3, member_invites = true`)

	insertWelcome = query(`
		INSERT INTO message (id, channel_id, seq, author_id, sent_at, search_text, spans) VALUES ($1, $2, 1, $3, $4, $5, $6)`)
)

// InstanceRows is everything that the actor of the instance keeps in memory.
type InstanceRows struct {
	ID                   protocol.AnyID
	Name                 string
	Description          *string
	RegistrationMode     string
	DefaultQuota         int64 // storage of a new user, in bytes
	MaxFileSize          int64 // bytes
	CreatedAt            protocol.Instant
	UpdatedAt            protocol.Instant
	VapidKey             *string // public key by which push services identify this server (VAPID, RFC 8292)
	VapidSubject         *string // address of the operator for push services
	MessageRetentionDays *int    // age at which messages are deleted; nil: never
	FileRetentionDays    *int    // age at which files of messages are deleted; nil: with their messages
	LogRetentionDays     *int    // age at which logs are deleted; nil: never
	MemberInvites        bool
	AllowsPublishing     bool
	PublicContact        string
	VisitorsPerDay       int
	InvitedPerDay        int
	FirstContactsPerDay  *int

	HasUsers          bool
	HasInvites        bool   // there is an invite that is not disabled
	SetupToken        string // empty: none
	SetupTokenExpires protocol.Instant

	HasTerms bool
	SSO      PublicSSO
}

// LoadOrCreateInstance reads everything that the actor of the instance needs. If the settings or some of the given
// roles do not exist yet, it inserts them first.
func (db *DB) LoadOrCreateInstance(ctx context.Context, lease Lease, roles []protocol.Role) (InstanceRows, error) {
	var r InstanceRows
	err := db.fencedTx(ctx, lease, "read instance", func(tx pgx.Tx) error {
		b := &pgx.Batch{}
		b.Queue(EnsureSettings, protocol.NewRandomID[protocol.AnyID]())
		for _, role := range roles {
			b.Queue(ensureInstanceRole, role.ID, role.Name, role.IsDefault, role.Actions, role.CreatedAt, role.Kind)
		}
		queueRowOrZero(b, &r, selectInstance)
		return tx.SendBatch(ctx, b).Close()
	})
	return r, err
}

// PutSetupToken stores the token that the set-up requires. It replaces an older token.
func (db *DB) PutSetupToken(ctx context.Context, lease Lease, token string, until protocol.Instant) error {
	return db.fencedExec(ctx, lease, "store set-up token", putSetupToken, token, until)
}

// NewInstance is everything that the set-up of a new instance stores.
type NewInstance struct {
	SetupToken  string // as the client has sent it
	At          protocol.Instant
	Name        string
	Description *string

	// The first user, who becomes an instance owner.
	Admin        protocol.UserID
	Username     string // lower case
	Email        *string
	PasswordHash string

	Community *NewCommunity    // nil: none
	Welcome   string           // first message in the first channel of Community
	Invite    *protocol.Invite // to the instance, and also to Community unless that is nil; nil: none
}

// SetUpInstance creates the first owner of the instance, the first community and an invite, in one transaction. It also
// deletes the set-up token, so only one of several calls succeeds.
func (db *DB) SetUpInstance(ctx context.Context, lease Lease, n NewInstance) error {
	return db.fencedTx(ctx, lease, "set up instance", func(tx pgx.Tx) error {
		var quota int64 // the default storage quota in bytes; lockInstance locks the settings and returns it
		if err := tx.QueryRow(ctx, lockInstance).Scan(nil /* registration mode */, &quota); err != nil {
			return err
		}
		if err := execExpectingChange(ctx, tx, ErrSetupToken, deleteSetupToken, n.SetupToken, n.At); err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, ErrSetupDone, selectSetupDone); err != nil {
			return err
		}
		// insertUser makes the first user an owner of the instance.
		if _, err := tx.Exec(ctx, insertUser, n.Admin, n.Username, n.Email, n.PasswordHash, quota, n.At); err != nil {
			return err
		}
		if err := adoptImports(ctx, tx, n.Admin, n.At); err != nil {
			return err
		}
		if n.Community != nil {
			if err := insertWholeCommunity(ctx, tx, *n.Community); err != nil {
				return err
			}
		}
		b := &pgx.Batch{}
		b.Queue(setFirstSettings, n.Name, n.Description, n.At)
		b.Queue(ensureInstanceAssignment, protocol.NewRandomID[protocol.AnyID](), n.Admin, protocol.RoleInstanceAdmin)
		if n.Community != nil && n.Welcome != "" {
			id := protocol.NewID[protocol.MessageID]() // not random: the IDs of messages are sorted by time
			spans := protocol.AppendSpans(nil, []protocol.Span{{
				ID: protocol.NewRandomID[protocol.AnyID](), MessageID: id, Type: protocol.SpanPlaintext, Text: &n.Welcome,
			}})
			searchText := strings.ToLower(n.Welcome)
			b.Queue(insertWelcome, id, n.Community.Channels[0].ID, n.Admin, n.At, searchText, spans)
		}
		if n.Invite != nil {
			queueInvite(b, *n.Invite)
		}
		return tx.SendBatch(ctx, b).Close()
	})
}

// Errors of SetUpInstance.
var (
	ErrSetupToken = protocol.Conflict(protocol.ReasonSetupTokenInvalid, "Invalid setup token") // wrong, expired or used
	ErrSetupDone  = protocol.Conflict(protocol.ReasonSetupDone, "Instance setup is no longer needed")
)
