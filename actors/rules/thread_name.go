package rules

import "github.com/rookery-chat/rookery/protocol"

var (
	errThreadLocked = protocol.Forbidden(protocol.ReasonThreadLocked, "This thread is locked")
	errNotOwnThread = protocol.Forbidden(protocol.ReasonForbidden, "Only its creator and moderators can change this thread")
	errLocking      = protocol.Forbidden(protocol.ReasonForbidden, "Only moderators can lock and unlock threads")
	errUnnamed      = invalid("name", "isNotEmpty", "name is required, because the thread has none yet")
)

// CheckUnlocked returns an error if a lock keeps a member with these actions from writing in the thread below a message.
func CheckUnlocked(first *protocol.Message, actions protocol.ActionSet) error {
	if thread := first.Thread(); thread != nil && thread.Locked && !actions.Has(protocol.ActionManageThreads) {
		return errThreadLocked
	}
	return nil
}

// CheckOwnsThread returns an error unless a user wrote the first message of a thread, named it, or moderates threads.
func CheckOwnsThread(first *protocol.Message, user protocol.UserID, actions protocol.ActionSet) error {
	creator := protocol.ValueOr(first.Thread(), protocol.NamedThread{}).CreatorID
	if !actions.Has(protocol.ActionManageThreads) && !CanEdit(user, first.AuthorID) && !CanEdit(user, creator) {
		return errNotOwnThread
	}
	return nil
}

// ChangeThread returns the thread below a message after a user's request. forum is nil in other channels.
func ChangeThread(
	first *protocol.Message, req protocol.UpdateThread, forum *protocol.Forum, user protocol.UserID, actions protocol.ActionSet,
) (protocol.NamedThread, error) {
	thread := protocol.ValueOr(first.Thread(), protocol.NamedThread{})
	isNamed, isAuthor, moderates := first.Thread() != nil, CanEdit(user, first.AuthorID), actions.Has(protocol.ActionManageThreads)
	switch {
	case !isNamed && req.Name == nil:
		return thread, errUnnamed
	case req.Locked != nil && !moderates:
		return thread, errLocking
	case isNamed && CheckOwnsThread(first, user, actions) != nil:
		return thread, errNotOwnThread
	case !isNamed && !isAuthor:
		thread.CreatorID = &user
	}
	err := CheckUnlocked(first, actions)
	if err == nil && req.TagIDs != nil {
		thread.TagIDs, err = ChooseTags(forum, thread.TagIDs, *req.TagIDs, moderates)
	}
	if req.Name != nil && *req.Name != thread.Name { // a form sends the old name along with new tags
		thread.Name, thread.Automatic = *req.Name, false
	}
	thread.Locked, thread.Solved = protocol.ValueOr(req.Locked, thread.Locked), protocol.ValueOr(req.Solved, thread.Solved)
	return thread, err
}

// WithThread returns a message with a new or changed thread. A chosen name becomes part of the fallback text, where other
// clients show it and searches find it.
func WithThread(m protocol.Message, thread protocol.NamedThread) protocol.Message {
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	extra.Thread, extra.FallbackSpans = &thread, 0
	m.Spans = AddFallback(m.ID, OwnSpans(&m), &extra)
	m.Extra, m.SearchText = &extra, SearchText(m.Spans)
	return m
}

// OutlivesFirstMessage reports whether the thread below a message stays when that message is deleted.
func OutlivesFirstMessage(first *protocol.Message) bool {
	return first.Thread() != nil && first.ReplyCount > 0
}

// Emptied returns what stays of the first message of a named thread that outlives it. If the author erases their
// messages, the author goes too, and so does a name that they chose. An automatic name always goes.
func Emptied(first *protocol.Message, isErased bool) protocol.Message {
	thread := *first.Thread()
	thread.Emptied = true
	if thread.Automatic {
		thread.Name = ""
	}
	m := protocol.Message{
		ID: first.ID, ChannelID: first.ChannelID, AuthorID: first.AuthorID, SentAt: first.SentAt, Seq: first.Seq, Nonce: first.Nonce,
		Pinned: first.Pinned, PinnedAt: first.PinnedAt, PinnedBy: first.PinnedBy, ReplyCount: first.ReplyCount, LastReplyAt: first.LastReplyAt,
		PendingAttachments: new(0), Spans: []protocol.Span{}, Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{},
	}
	if isErased {
		m.AuthorID = nil
		if thread.CreatorID == nil {
			thread.Name = ""
		}
	}
	return WithThread(m, thread)
}
