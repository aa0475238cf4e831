package protocol

import "cmp"

// Limits of a named thread.
const (
	MaxThreadName = 100 // characters
	MaxPostTags   = 5
)

// NamedThread is the name and the state of the thread below a message in a channel. In a forum it makes the message a post.
type NamedThread struct {
	Name   string  `json:"name"`             // empty if it was removed, or if the thread only has a state
	TagIDs []AnyID `json:"tagIds,omitempty"` // clients ignore those that the forum no longer has
	Locked bool    `json:"locked,omitempty"` // only members with MANAGE_THREADS can reply or change the thread
	Solved bool    `json:"solved,omitempty"`

	AnswerID *MessageID `json:"answerId,omitempty"` // the accepted reply of a solved post

	CreatorID *UserID `json:"creatorId,omitempty"` // who gave the thread its first name, if that was not the message's author
	Emptied   bool    `json:"emptied,omitempty"`   // the message was deleted, and stays without content for the sake of its replies
	Automatic bool    `json:"automatic,omitempty"` // no one chose the name: it follows the text of the message

	UntilReply bool `json:"untilReply,omitempty"` // the next reply ends Solved, as it reopens an archived thread on Discord

	// NamedBy is who wrote the current name, at NamedAt. Without NamedAt it was the creator, or else the message's author.
	NamedBy *UserID  `json:"namedBy,omitempty"`
	NamedAt *Instant `json:"namedAt,omitempty"`
}

// Thread returns the named thread below the message, or nil.
func (m *Message) Thread() *NamedThread {
	if m.Extra == nil {
		return nil
	}
	return m.Extra.Thread
}

// ThreadNamer returns who wrote the name of the thread below the message. It is zero for a webhook or a deleted account.
func (m *Message) ThreadNamer() UserID {
	thread := ValueOr(m.Thread(), NamedThread{})
	if thread.NamedAt != nil {
		return ValueOr(thread.NamedBy, UserID{})
	}
	return ValueOr(cmp.Or(thread.CreatorID, m.AuthorID), UserID{})
}

// HasForeignThreadName reports whether someone other than the message's author wrote the name of its thread.
func (m *Message) HasForeignThreadName() bool {
	return m.Thread() != nil && m.ThreadNamer() != ValueOr(m.AuthorID, UserID{})
}

// UpdateThread names the thread below a message in a channel, or changes a named thread. Absent fields keep their value. Any member
// who can reply can give a thread its first name. After that, only that member, the message's author and members with MANAGE_THREADS
// can change it. Only the last can lock it. Clients learn of the change from updateMessage.
type UpdateThread struct {
	ParentMessageID MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
	Name            *string   `json:"name" rule:"optional,name,max=100,string,nonempty"`
	TagIDs          *[]AnyID  `json:"tagIds" rule:"optional,arrayMax=5,array,eachUUID"`
	Locked          *bool     `json:"locked" rule:"optional,bool"`
	Solved          *bool     `json:"solved" rule:"optional,bool"`                      // false also withdraws the accepted answer
	UntilReply      bool      `json:"untilReply" merge:"optional" rule:"optional,bool"` // with Solved: the next reply reopens the thread

	AnswerID *MessageID `json:"answerId,omitempty" rule:"optional,uuid"` // accepts a reply to a post, which makes the post solved

	NamedBy UserID `json:"-" cbor:"namedBy,omitzero"` // when undoing, the author of the old name, so that their erasure reaches it
}

// RemoveThreadName removes the name of a thread or the title of a post. Those who can change the thread can do that, and
// members with DELETE_ANY_MESSAGE.
type RemoveThreadName struct {
	ParentMessageID MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
}

// RemoveThread removes the name and all replies of a thread. Its first message stays, except in a forum. The last replies
// of a long thread disappear after the request has ended.
type RemoveThread struct {
	ParentMessageID MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
	Reason          *string   `json:"reason" rule:"optional,max=500,string"`
}

// Operations on named threads. Clients learn of a change from the event updateMessage.
var (
	ThreadUpdate = Define[UpdateThread, Message](Operation{
		Name: "thread.update", Method: "PATCH", Path: "/api/threads/{parentMessageId}",
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionCreateMessage,
		Audit: Logged(),
	})
	ThreadRemove = Define[RemoveThread, Moderated](Operation{
		Name: "thread.remove", Method: "DELETE", Path: "/api/threads/{parentMessageId}",
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionManageThreads,
		Audit: Logged(),
	})
	ThreadRemoveName = Define[RemoveThreadName, Message](Operation{
		Name: "thread.removeName", Method: "DELETE", Path: "/api/threads/{parentMessageId}/name",
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReadMessage,
		Audit: Logged(),
	})
)
