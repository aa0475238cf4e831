package rules

import (
	"cmp"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	errThreadLocked   = protocol.Forbidden(protocol.ReasonThreadLocked, "This thread is locked")
	errNotOwnThread   = protocol.Forbidden(protocol.ReasonForbidden, "Only its creator and moderators can change this thread")
	errLocking        = protocol.Forbidden(protocol.ReasonForbidden, "Only moderators can lock and unlock threads")
	errUnsolvedAnswer = invalid("solved", "equals", "solved must not be false together with answerId")
	errUnnamed        = invalid("name", "isNotEmpty", "name is required, because the message has no thread yet")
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
	now protocol.Instant,
) (protocol.NamedThread, error) {
	thread := protocol.ValueOr(first.Thread(), protocol.NamedThread{})
	isFirstName := req.Name != nil && thread.Name == "" && (forum == nil || first.Thread() == nil) // a post stays its author's
	isAuthor, moderates := CanEdit(user, first.AuthorID), actions.Has(protocol.ActionManageThreads)
	switch {
	case !first.Ref().HasThread && req.Name == nil:
		return thread, errUnnamed
	case req.AnswerID != nil && forum == nil:
		return thread, ErrNotForum
	case req.AnswerID != nil && !protocol.ValueOr(req.Solved, true):
		return thread, errUnsolvedAnswer
	case req.Locked != nil && !moderates:
		return thread, errLocking
	case !isFirstName && CheckOwnsThread(first, user, actions) != nil:
		return thread, errNotOwnThread
	case isFirstName && !isAuthor:
		thread.CreatorID = &user
	}
	if req.Solved != nil {
		thread.UntilReply = *req.Solved && req.UntilReply
	}
	err := CheckUnlocked(first, actions)
	if err == nil && req.TagIDs != nil {
		thread.TagIDs, err = ChooseTags(forum, thread.TagIDs, *req.TagIDs, moderates)
	}
	if req.Name != nil && *req.Name != thread.Name { // a form sends the old name along with new tags
		thread.Name, thread.Automatic, thread.NamedBy, thread.NamedAt = *req.Name, false, new(cmp.Or(req.NamedBy, user)), &now
	}
	thread.Locked, thread.Solved = protocol.ValueOr(req.Locked, thread.Locked), protocol.ValueOr(req.Solved, thread.Solved)
	if req.AnswerID != nil || !thread.Solved {
		thread.AnswerID, thread.Solved = req.AnswerID, req.AnswerID != nil
	}
	thread.UntilReply = thread.UntilReply && thread.AnswerID == nil // a thank-you must not undo the answer
	return thread, err
}

// WithThread returns a message with a new or changed thread. A chosen name becomes part of the fallback text, where other
// clients show it and searches find it.
func WithThread(m protocol.Message, thread protocol.NamedThread) protocol.Message {
	return withThread(m, &thread)
}

// WithoutThread returns a message without the name and the state of its thread.
func WithoutThread(m protocol.Message) protocol.Message { return withThread(m, nil) }

func withThread(m protocol.Message, thread *protocol.NamedThread) protocol.Message {
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	extra.Thread, extra.FallbackSpans = thread, 0
	m.Spans = AddFallback(m.ID, OwnSpans(&m), &extra)
	m.Extra, m.SearchText = nilIfEmpty(extra), SearchText(m.Spans)
	return m
}

// AsWritten returns only what the author of a message answers for, without a name that someone else gave its thread.
func AsWritten(m *protocol.Message) *protocol.Message {
	if m.HasForeignThreadName() {
		return new(WithoutThread(*m))
	}
	return m
}

// CheckRemoveName returns an error unless a user may remove the name of the thread below a message.
func CheckRemoveName(first *protocol.Message, user protocol.UserID, actions protocol.ActionSet) error {
	if actions.Has(protocol.ActionDeleteAnyMessage) {
		return nil
	}
	return cmp.Or(CheckOwnsThread(first, user, actions), CheckUnlocked(first, actions))
}

// WithoutThreadName returns the first message of a named thread without that name. The thread keeps its state, and its
// replies still outlive the message.
func WithoutThreadName(first protocol.Message, isPost bool) protocol.Message {
	thread := unnamed(*first.Thread())
	if isPost || first.ReplyCount > 0 || thread.Locked || thread.Solved || thread.Emptied {
		return WithThread(first, thread)
	}
	return WithoutThread(first)
}

func unnamed(t protocol.NamedThread) protocol.NamedThread {
	return protocol.NamedThread{
		TagIDs: t.TagIDs, Locked: t.Locked, Solved: t.Solved, UntilReply: t.UntilReply, AnswerID: t.AnswerID, Emptied: t.Emptied,
	}
}

// Emptied returns what stays of a deleted message for the sake of its replies. If it is erased, the author goes too, and
// so does a name that they wrote. An automatic name always goes.
func Emptied(first *protocol.Message, isErased bool) protocol.Message {
	thread := protocol.ValueOr(first.Thread(), protocol.NamedThread{})
	thread.Emptied = true
	if thread.Automatic || isErased && !first.HasForeignThreadName() {
		thread = unnamed(thread)
	}
	m := protocol.Message{
		ID: first.ID, ChannelID: first.ChannelID, DirectMessageGroupID: first.DirectMessageGroupID, AuthorID: first.AuthorID,
		SentAt: first.SentAt, Seq: first.Seq, Nonce: first.Nonce, ClientNonce: first.ClientNonce,
		Pinned: first.Pinned, PinnedAt: first.PinnedAt, PinnedBy: first.PinnedBy, ReplyCount: first.ReplyCount, LastReplyAt: first.LastReplyAt,
		PendingAttachments: new(0), Spans: []protocol.Span{}, Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{},
	}
	if isErased {
		m.AuthorID = nil
	}
	return WithThread(m, thread)
}
