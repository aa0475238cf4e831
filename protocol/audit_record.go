package protocol

import (
	"cmp"
	"encoding/binary"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/google/uuid"
)

// AuditSubject names a query in package persistence that selects the fields of something. It runs before and after a
// change, and the audit log stores the difference.
type AuditSubject string

// Subjects. A feature can have further ones.
const (
	AuditServer    AuditSubject = "server"
	AuditUser      AuditSubject = "user"
	AuditImport    AuditSubject = "import"
	AuditCommunity AuditSubject = "community"
	AuditMember    AuditSubject = "member"
	AuditRole      AuditSubject = "role"
	AuditRoles     AuditSubject = "roles" // all of a community
	AuditChannel   AuditSubject = "channel"
	AuditCategory  AuditSubject = "category"
	AuditTrash     AuditSubject = "trash"
	AuditAlias     AuditSubject = "alias"
	AuditEmoji     AuditSubject = "emoji"
	AuditSticker   AuditSubject = "sticker"
	AuditSound     AuditSubject = "sound"
	AuditInvite    AuditSubject = "invite"
	AuditWebhook   AuditSubject = "webhook"
)

// Audit says what the audit log records about an operation, besides what Operation.AuditRecord finds by itself.
type Audit struct {
	Subject  AuditSubject // empty: none
	Fields   []string     // of the request, by their JSON names
	OnServer bool         // the entry belongs in the server's log, although the permission is a community's
}

// NotLogged marks an operation that needs a privilege, but changes nothing.
var NotLogged = &Audit{}

// Logged declares an entry for each success, with the values of some fields of the request. Never name a secret.
func Logged(fields ...string) *Audit { return &Audit{Fields: fields} }

// LoggedChange is Logged with the subject's old and new values. A request that leaves them as they are has no entry.
func LoggedChange(subject AuditSubject, fields ...string) *Audit {
	return &Audit{Subject: subject, Fields: fields}
}

// IsLogged reports whether the operation writes to an audit log.
func (o *Operation) IsLogged() bool { return o.Audit != nil && o.Audit != NotLogged }

var definedAuditKinds []string

// DefineAuditKind adds a kind of entry that is no operation. Call it only to initialize package variables.
func DefineAuditKind(kind string) string {
	definedAuditKinds = append(definedAuditKinds, kind)
	return kind
}

// AuditKinds returns all kinds of entries, sorted.
func AuditKinds() []string {
	kinds := slices.Clone(definedAuditKinds)
	for _, op := range operations {
		if op.IsLogged() {
			kinds = append(kinds, op.Name)
		}
	}
	slices.Sort(kinds)
	return kinds
}

// AuditRecord is an AuditEntry before it is stored. Only Kind is required. Its methods do nothing for nil.
type AuditRecord struct {
	ID     AnyID // of two records with the same ID, only the first is stored; zero: a new one
	Kind   string
	Source AuditSource // empty: AuditByUser
	Actor  UserID
	Reason string

	Community CommunityID // zero: that of Channel, and without one, the record is for the server's log
	Channel   ChannelID
	User      UserID
	Target    AnyID
	Code      string // finds an invite or identity provider for the Subject's query, and is never stored

	Subject   AuditSubject
	Values    []AuditValue // besides those of the Subject
	IsSkipped bool

	// These decide on a probation, which begins in the same transaction.
	HandsOver Handover
	Caller    Caller
}

// AuditValue is a field with its old and new value, which must be encodable as JSON. nil means that there is none.
type AuditValue struct {
	Field         string
	Before, After any
}

// Add records the change of a field, unless both values are equal.
func (r *AuditRecord) Add(field string, before, after any) {
	if r != nil {
		r.Values = append(r.Values, AuditValue{field, before, after})
	}
}

// SetUser sets the affected user.
func (r *AuditRecord) SetUser(user UserID) {
	if r != nil {
		r.User = user
	}
}

// SetTarget sets what is changed, if the request doesn't name it.
func (r *AuditRecord) SetTarget(id AnyID) {
	if r != nil {
		r.Target = id
	}
}

// Skip keeps the record out of the log, for example because callers need no privilege to delete their own messages.
func (r *AuditRecord) Skip() {
	if r != nil {
		r.IsSkipped = true
	}
}

// NewAuditRecord returns the record of something that a caller does.
func NewAuditRecord(kind string, by Caller) *AuditRecord {
	if by.Operator { // uses the account of an owner, who may be someone else
		return &AuditRecord{Kind: kind, Source: AuditByCommandLine, Reason: by.Reason}
	}
	return &AuditRecord{Kind: kind, Actor: by.UserID, Reason: by.Reason}
}

// AuditRecord returns the record of a command for the actor at home, or nil if it has none. Nothing in a DM has one.
// The types of the request's fields say whom and what the command affects.
func (o *Operation) AuditRecord(command AnyCommand, home Origin) *AuditRecord {
	if !o.IsLogged() || home.Kind == KindDM {
		return nil
	}
	cmd := command.Parts()
	r := NewAuditRecord(o.Name, cmd.Caller)
	r.Subject, r.ID = o.Audit.Subject, auditIDOf(cmd)
	r.HandsOver = o.HandsOver
	r.Caller = cmd.Caller
	for field, value := range reflect.ValueOf(cmd.Req).Elem().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		r.readField(name, value)
		if slices.Contains(o.Audit.Fields, name) {
			r.Add(name, nil, value.Interface())
		}
	}
	switch id, _ := ParseID[AnyID](home.ID); home.Kind {
	case KindCommunity:
		r.Community = CommunityID(id)
	case KindChannel:
		r.Community, r.Channel = CommunityID{}, ChannelID(id)
	default:
	}
	if o.Resource == ResourceInstance || o.Audit.OnServer {
		r.Target, r.Community, r.Channel = cmp.Or(r.Target, AnyID(r.Community)), CommunityID{}, ChannelID{}
	}
	return r
}

// auditIDOf returns the same ID for all repetitions of a command.
func auditIDOf(cmd CommandParts) AnyID {
	if cmd.ID == 0 {
		return NewID[AnyID]()
	}
	return AnyID(uuid.NewSHA1(uuid.UUID(cmd.Caller.UserID), binary.BigEndian.AppendUint64(nil, cmd.ID)))
}

func (r *AuditRecord) readField(name string, value reflect.Value) {
	switch v := value.Interface().(type) {
	case UserID:
		r.User = v
	case CommunityID:
		r.Community = v
	case ChannelID:
		r.Channel, r.Target = v, AnyID(v)
	case *string:
		r.readField(name, reflect.ValueOf(ValueOr(v, "")))
	case string:
		switch name {
		case "reason":
			r.Reason = cmp.Or(v, r.Reason)
		case "code", "slug":
			r.Code = v
		}
	default:
		if id := reflect.TypeFor[AnyID](); value.Kind() == reflect.Array && value.CanConvert(id) {
			r.Target = value.Convert(id).Interface().(AnyID)
		}
	}
}

// AuditReasonHeader is the HTTP header in which any request can give a reason for the audit log, as in Discord's API.
const AuditReasonHeader = "X-Audit-Log-Reason"

// ParseAuditReason decodes the value of AuditReasonHeader, which may be percent-encoded.
func ParseAuditReason(header string) string {
	if decoded, err := url.PathUnescape(header); err == nil {
		header = decoded
	}
	return CleanAuditReason(header)
}

// CleanAuditReason returns the first MaxReason code points of a text, without the bytes that Postgres can't store.
func CleanAuditReason(text string) string {
	runes := []rune(strings.TrimSpace(strings.ReplaceAll(text, "\x00", "")))
	return string(runes[:min(len(runes), MaxReason)])
}
