package rules

import (
	"cmp"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Results of Notification, besides the types such as protocol.NoticeUserMention.
const (
	NoNotification = ""
	// Alert is a protocol.NoticeChannelMessage that is not stored; see protocol.AlertID.
	Alert = "ALERT"
)

// SentMessage has what Notification needs to know about a message.
type SentMessage struct {
	Author           protocol.UserID // zero: a webhook
	IsDirect         bool
	IsInThread       bool
	Named            []protocol.UserID // see NamedIn
	MentionsEveryone bool
	Here             map[protocol.UserID]bool // the members who are online, if it mentions @here
}

// Recipient has what Notification needs to know about a user, in the conversation of a message.
type Recipient struct {
	ID            protocol.UserID
	IsActive      bool // a person whose account is neither banned nor being deleted
	IsPlaceholder bool // imported, and not claimed yet
	Blocked       []protocol.UserID
	CanRead       bool
	FollowsThread bool
	HasMuted      bool // the group, the channel, its category or its community

	RefusesDirectMessages bool

	HasMentionedRole   bool // or is in a mentioned mention group
	SuppressesEveryone bool
	SuppressesRoles    bool

	// The notification levels that the user has chosen; "": none.
	ChannelLevel, CommunityLevel, AccountLevel string
	// DefaultLevel is the community's, for members who haven't chosen any.
	DefaultLevel string
}

// Notification decides what a user gets for a message: a type of notification, an Alert or NoNotification.
func Notification(m *SentMessage, r *Recipient) string {
	if r.ID == m.Author || !r.IsActive || !r.CanRead || slices.Contains(r.Blocked, m.Author) {
		return NoNotification
	}
	// Following a thread is a more specific choice than any level or mute, so these never silence it.
	asFollower := NoNotification
	if r.FollowsThread {
		asFollower = protocol.NoticeThreadReply
	}
	isNamed := slices.Contains(m.Named, r.ID)

	if m.IsDirect {
		switch {
		case r.RefusesDirectMessages:
			return NoNotification
		case isNamed: // even in a muted group. Clients know no other type in a group
			return protocol.NoticeDirectMessage
		case m.IsInThread || r.HasMuted:
			return asFollower
		}
		return protocol.NoticeDirectMessage
	}

	level := cmp.Or(r.ChannelLevel, r.CommunityLevel, r.AccountLevel)
	switch {
	case level == protocol.LevelNone: // "nothing" includes mentions
		return asFollower
	case isNamed: // a mute silences only what is meant for many
		return protocol.NoticeUserMention
	case r.HasMuted:
		return asFollower
	case (m.MentionsEveryone || m.Here[r.ID]) && !r.SuppressesEveryone, r.HasMentionedRole && !r.SuppressesRoles:
		return protocol.NoticeUserMention
	case m.IsInThread: // "all messages" means those in the channel itself
		return asFollower
	case r.IsPlaceholder: // no one would see the small talk
		return NoNotification
	case level == protocol.LevelAll:
		return protocol.NoticeChannelMessage
	case level == "" && r.DefaultLevel == protocol.LevelAll: // a row for each member would make every message expensive
		return Alert
	}
	return NoNotification
}

// NamedIn returns the users whom a message mentions by name, and the one whom it notifies as an inline reply.
func NamedIn(m *protocol.Message) (users []protocol.UserID) {
	if replied := m.RepliedUser(); replied != nil {
		users = append(users, *replied)
	}
	if m.IsForward() { // someone else has written its mentions
		return users
	}
	for i := range m.Spans {
		if user := m.Spans[i].UserID; user != nil && !slices.Contains(users, *user) {
			users = append(users, *user)
		}
	}
	return users
}

// mentionEditPeriod is how long an author can add a forgotten mention. Later, a notification would lead to an old message.
const mentionEditPeriod = protocol.Instant(5 * time.Minute / time.Millisecond)

// NamedByEdit returns the users whom an edit notifies. earlier has those whom any earlier version of the message has named:
// each is notified once, and all edits together reach no more users than a new message could.
func NamedByEdit(editor protocol.Caller, edited *protocol.Message, earlier []protocol.UserID, now protocol.Instant) []protocol.UserID {
	isSilent := edited.Extra != nil && edited.Extra.Silent
	if editor.IsProgram() || isSilent || now-edited.SentAt > mentionEditPeriod { // programs keep lists of names up to date
		return nil
	}
	added := slices.DeleteFunc(NamedIn(edited), func(user protocol.UserID) bool {
		return user == editor.UserID || slices.Contains(earlier, user)
	})
	return added[:min(len(added), max(0, protocol.MaxSpans-len(earlier)))]
}
