package protocol

import "encoding/json"

// Events that only bots receive. Unlike those for people, each reports exactly one change that has happened, and none is
// throttled. Actors publish them only where a bot is a member.
var (
	EventMessageChanged  = DefineEvent[MessageChanged]("messageChanged")
	EventThreadChanged   = DefineEvent[ThreadChanged]("threadChanged")
	EventMessagesDeleted = DefineEvent[MessagesDeleted]("messagesDeleted")
	EventReactionChanged = DefineEvent[ReactionChanged]("reactionChanged")
	EventVoteChanged     = DefineEvent[VoteChanged]("voteChanged")
	EventMemberChanged   = DefineEvent[MemberChanged]("memberChanged")

	// EventAuditLogChanged reports that a community's audit log has changed. Only bots that may call AuditList get it. It isn't
	// throttled, and "at" can't recover it.
	EventAuditLogChanged = DefineEvent[ListChanged]("auditLogChanged")
	// EventInvitesChanged reports that a community's invites have changed. Only bots that may call CommunityInviteListAll get it. It
	// isn't throttled, and "at" can't recover it.
	EventInvitesChanged = DefineEvent[ListChanged]("invitesChanged")
)

// ToBots is like To, for the sockets of bots only.
func (e Event) ToBots(topics ...Topic) Event {
	e.BotsOnly = true
	return e.To(topics...)
}

// MessageRef describes a message without its content. It stays useful after the message is deleted.
type MessageRef struct {
	ID                   MessageID  `json:"id"`
	ChannelID            *ChannelID `json:"channelId"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
	ParentMessageID      *MessageID `json:"parentMessageId"`
	AuthorID             *UserID    `json:"authorId"`
	Seq                  int64      `json:"seq"`
	SentAt               Instant    `json:"sentAt"`
	Pinned               bool       `json:"pinned,omitempty"`
	HasThread            bool       `json:"hasThread,omitempty"` // in MessagesDeleted: its thread is deleted too
}

// Ref returns the reference to a message.
func (m *Message) Ref() MessageRef {
	return MessageRef{
		ID: m.ID, ChannelID: m.ChannelID, DirectMessageGroupID: m.DirectMessageGroupID, ParentMessageID: m.ParentMessageID,
		AuthorID: m.AuthorID, Seq: m.Seq, SentAt: m.SentAt, Pinned: m.Pinned, HasThread: m.LastReplyAt != nil || m.Thread() != nil,
	}
}

// Place returns where the message was written.
func (r *MessageRef) Place() Place {
	place, _ := PlaceOf(r.ChannelID, r.DirectMessageGroupID) // cannot fail: exactly one of the two pointers is set
	return place
}

// Values of MemberChanged.Change.
const (
	MemberChangeJoined  = "JOINED"
	MemberChangeUpdated = "UPDATED"
	MemberChangeLeft    = "LEFT" // also by a kick, a ban or the deletion of the account
)

// Payloads of the events for bots.
type (
	// MessageChanged reports that a message or thread reply was edited, pinned or unpinned. Only bots that can read the conversation
	// get it. It isn't throttled, and "at" can't recover it.
	MessageChanged struct {
		Message    json.RawMessage `json:"message"` // the whole message after the change
		Seq        int64           `json:"seq"`
		PinChanged bool            `json:"pinChanged,omitempty"` // it was pinned or unpinned
	}
	// ThreadChanged reports that the thread below a message has begun, is gone, or has a new name or state. Only bots that can read
	// the conversation get it. It isn't throttled, and "at" can't recover it. A thread is created by its name or by its first reply,
	// whichever comes first. A post has no such event, because its message creates it.
	ThreadChanged struct {
		Message json.RawMessage `json:"message"` // the whole message that the thread belongs to
		Seq     int64           `json:"seq"`
		Created bool            `json:"created,omitempty"`
		Deleted bool            `json:"deleted,omitempty"` // the thread is gone, but the message stays
	}
	// MessagesDeleted reports that messages were deleted. Only bots that can read the conversation get it. It isn't throttled, and
	// "at" can't recover it. It doesn't list the replies of deleted threads.
	MessagesDeleted struct {
		Messages []MessageRef `json:"messages"` // of one channel or group
	}
	// ReactionChanged reports that a reaction was added or removed. Only bots that can read the conversation get it. It isn't
	// throttled, and "at" can't recover it.
	ReactionChanged struct {
		Message MessageRef `json:"message"`
		Added   bool       `json:"added"`
		Emoji   *string    `json:"emoji"`  // null: a moderator has removed the reactions with all emoji
		UserID  *UserID    `json:"userId"` // null: a moderator has removed the reactions of all users
	}
	// VoteChanged reports that a user's vote in a poll has changed. Only bots that can read the conversation get it. It isn't
	// throttled, and "at" can't recover it.
	VoteChanged struct {
		Message MessageRef `json:"message"`
		UserID  UserID     `json:"userId"`
		Added   []int      `json:"added"`   // indexes of answers
		Removed []int      `json:"removed"` // indexes of answers
	}
	// ListChanged says that a list of a community has changed.
	ListChanged struct {
		CommunityID CommunityID `json:"communityId"`
		At          Instant     `json:"at"`
	}

	// MemberChanged reports that a member has joined, changed or left. Only the community's bots get it. It isn't throttled, and "at"
	// can't recover it. It has the member's state after the change.
	MemberChanged struct {
		CommunityID  CommunityID `json:"communityId"`
		UserID       UserID      `json:"userId"`
		Change       string      `json:"change" enum:"JOINED,UPDATED,LEFT"`
		RoleIDs      []RoleID    `json:"roleIds"`
		Nickname     *string     `json:"nickname"`
		Pending      bool        `json:"pending"` // the member has yet to accept the community's rules
		TimeoutUntil *Instant    `json:"timeoutUntil"`
	}
)
