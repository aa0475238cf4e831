package persistence

import (
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/protocol"
)

// violations has the errors that clients get if a statement violates a constraint, by the name of the constraint.
var violations = map[string]*protocol.Error{
	"community_name_key":                    protocol.Conflict(protocol.ReasonCommunityNameTaken, "Duplicate community name"),
	"community_avatar_file_id_fkey":         protocol.NotFound(protocol.ReasonFileNotFound, "File not found"),
	"community_banner_file_id_fkey":         protocol.NotFound(protocol.ReasonFileNotFound, "File not found"),
	"channel_community_id_name_key":         protocol.Conflict(protocol.ReasonChannelNameTaken, "Channel with this name already exists in the community"),
	"custom_emoji_community_id_name_key":    protocol.Conflict(protocol.ReasonEmojiNameTaken, "An emoji with this name already exists in this community"),
	"sound_community_id_name_key":           protocol.Conflict(protocol.ReasonSoundNameTaken, "A sound with this name already exists in this community"),
	"membership_user_id_community_id_key":   protocol.Conflict(protocol.ReasonAlreadyMember, "User is already a member of this community"),
	"membership_user_id_fkey":               protocol.NotFound(protocol.ReasonUserNotFound, "User or community not found"),
	"channel_membership_user_id_fkey":       protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"membership_community_id_fkey":          protocol.NotFound(protocol.ReasonUserNotFound, "User or community not found"),
	"app_user_username_key":                 protocol.Conflict(protocol.ReasonUsernameTaken, "A user with this username already exists."),
	"app_user_placeholder_check":            errPlaceholder,          // placeholders have no password and no role
	"app_user_bot_check":                    protocol.ErrTargetIsBot, // neither have bots
	"app_user_email_key":                    protocol.Conflict(protocol.ReasonEmailTaken, "A user with this email already exists."),
	"sso_provider_issuer_key":               protocol.Conflict(protocol.ReasonSSOIssuerTaken, "Another identity provider has this issuer"),
	"sso_identity_issuer_subject_key":       protocol.Conflict(protocol.ReasonSSOAlreadyLinked, "This account at the identity provider is linked to another user"),
	"sso_identity_user_id_issuer_key":       protocol.Conflict(protocol.ReasonSSOAlreadyLinked, "You have linked another account at this identity provider"),
	"confirmed_email_folded_address_key":    protocol.Conflict(protocol.ReasonEmailTaken, "A user with this email already exists."),
	"user_appearance_settings_user_id_fkey": protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"role_community_id_name_key":            protocol.Conflict(protocol.ReasonRoleNameTaken, "A role with this name already exists in this community"),
	"role_instance_name_key":                protocol.Conflict(protocol.ReasonRoleNameTaken, "A role with this name already exists"),
	"role_assignment_user_id_fkey":          protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"role_assignment_user_id_role_id_key":   protocol.Conflict(protocol.ReasonRoleAlreadyAssigned, "User already has this instance role"),
	"file_user_id_fkey":                     protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"file_community_id_fkey":                protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found"),
	"file_message_id_fkey":                  protocol.NotFound(protocol.ReasonMessageNotFound, "Message not found"),

	"role_assignment_user_id_community_id_role_id_key":    protocol.Conflict(protocol.ReasonRoleAlreadyAssigned, "User already has this role"),
	"instance_invite_default_community_community_id_fkey": protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found"),
	"user_notification_settings_user_id_fkey":             protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"channel_notification_override_user_id_fkey":          protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"channel_notification_override_channel_id_fkey":       protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found"),
	"push_subscription_user_id_fkey":                      protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"notification_user_id_fkey":                           protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"notification_author_id_fkey":                         protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"read_receipt_user_id_fkey":                           protocol.NotFound(protocol.ReasonUserNotFound, "User not found"),
	"read_receipt_channel_id_fkey":                        protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found"),
	"read_receipt_direct_message_group_id_fkey":           protocol.NotFound(protocol.ReasonDMNotFound, "DM group not found"),
}

// codeBadText is the SQLSTATE for a text that contains a zero byte.
const codeBadText = "22021"

// TranslateError returns a protocol.Error if the client has caused err, for example by a name that is taken. To all
// other errors it adds a description of the operation that failed. It returns nil for nil.
func TranslateError(err error, operation string) error {
	if err == nil {
		return nil
	}
	if e, ok := errors.AsType[*protocol.Error](err); ok {
		return e
	}
	if pe, ok := errors.AsType[*pgconn.PgError](err); ok {
		if e := violations[pe.ConstraintName]; e != nil {
			return e
		}
		if pe.Code == codeBadText {
			return protocol.BadRequest(protocol.ReasonValidationFailed, "Text must not contain null characters")
		}
		if pe.Code == "26000" || pe.Code == "42P05" { // a prepared statement is missing, or exists already
			err = fmt.Errorf("%w; %s", err, poolerRemedy)
		}
	}
	return OneLine(fmt.Errorf("%s: %w", operation, err))
}

// IsUnreachable reports whether err means that the database cannot be reached or is too busy. Then the same
// request may succeed later. All other errors are caused by the request itself.
func IsUnreachable(err error) bool {
	if pe, ok := errors.AsType[*pgconn.PgError](err); ok {
		return isTransientCode(pe)
	}
	_, cannotConnect := errors.AsType[*pgconn.ConnectError](err)
	_, isNetwork := errors.AsType[net.Error](err)
	return cannotConnect || isNetwork || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) ||
		errors.Is(err, pgconn.ErrConnClosed) || errors.Is(err, errDataLoss) ||
		errors.Is(err, ErrCommitUnknown) // the connection broke during COMMIT
}

// codePoolerError is the SQLSTATE of all errors of PgBouncer. Only their texts differ.
const codePoolerError = "08P01"

// poolerRefusal matches the errors with which PgBouncer answers a mistake in the URL.
var poolerRefusal = regexp.MustCompile(`authentication failed|no such|does not exist|unsupported|required|not allowed|rejected`)

// IsDown reports whether an attempt to connect failed for a reason that time can cure: Postgres is not running, starting,
// full or a standby, or its host is not there yet. It is false for mistakes such as a wrong password or certificate.
func IsDown(err error) bool {
	if pe, ok := errors.AsType[*pgconn.PgError](err); ok {
		switch pe.Code {
		case "57P01", "57P02", "57P03", "53300": // shutting down, crashed, starting, too many connections
			return true
		case codePoolerError:
			return !poolerRefusal.MatchString(pe.Message)
		}
		return false
	}
	if op, ok := errors.AsType[*net.OpError](err); ok {
		return op.Op != "remote error" // that is an alert of TLS
	}
	_, isNetwork := errors.AsType[net.Error](err) // a timeout, or a name that DNS does not know
	_, isConnecting := errors.AsType[*pgconn.ConnectError](err)
	return isNetwork && isConnecting || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) ||
		errors.Is(err, pgconn.ErrStandbyConnection) || errors.Is(err, pgconn.ErrReadOnlyConnection)
}

// isTransientCode reports whether the same transaction can succeed later. It decides by the SQLSTATE of the error.
func isTransientCode(pe *pgconn.PgError) bool {
	switch pe.Code {
	case "40001", "40003", "40P01", // serialization failure, completion unknown, deadlock
		"55P03", "55006", // a lock was not available in time, object in use
		"25006", // read-only: after a failover the connection leads to a standby
		"25P03", // the client was idle for too long during a transaction, so Postgres ended the session
		"26000": // a pooler lost a prepared statement
		return true
	}
	switch pe.Code[:min(2, len(pe.Code))] {
	case "08", "53", "57", "58": // connection, resources, operator intervention, system error
		return true
	}
	return pe.Code == "0A000" && pe.Routine == "RevalidateCachedQuery" // a migration has outdated a prepared statement
}

// IsLockTimeout reports whether a statement has waited longer than lock_timeout.
func IsLockTimeout(err error) bool {
	pe, ok := errors.AsType[*pgconn.PgError](err)
	return ok && pe.Code == "55P03"
}

// IsForeignKeyViolation reports whether err means that a row refers to a missing row. Even a statement that filters out
// such rows can fail like this, if the referenced row is deleted while it runs. The caller should retry the statement.
func IsForeignKeyViolation(err error) bool {
	pe, ok := errors.AsType[*pgconn.PgError](err)
	return ok && pe.Code == "23503"
}

// IsUndefinedTable reports whether a statement has failed because the database lacks one of its tables.
func IsUndefinedTable(err error) bool {
	pe, ok := errors.AsType[*pgconn.PgError](err)
	return ok && pe.Code == "42P01"
}
