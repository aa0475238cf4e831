package conversation

import (
	"reflect"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// The audit log never has the text of a message, which would outlive its deletion there.

// auditAuthor names the author of a message as the affected user. author is nil for webhooks and deleted accounts.
func auditAuthor(t turn.Turn, author *protocol.UserID) {
	t.Audit.SetUser(protocol.ValueOr(author, protocol.UserID{}))
}

// auditUnlessOwn is auditAuthor for changes that need no privilege if the message is the caller's own.
func auditUnlessOwn(t turn.Turn, author *protocol.UserID) {
	auditAuthor(t, author)
	if rules.CanEdit(t.Caller.UserID, author) || t.Caller.Webhook != nil { // a webhook reaches only its own messages
		t.Audit.Skip()
	}
}

// ownsThread reports whether a user needs no privilege to manage the thread below a message.
func ownsThread(user protocol.UserID, first *protocol.Message) bool {
	return rules.CheckOwnsThread(first, user, protocol.ActionSet{}) == nil
}

// auditThread records the change of the thread below first, unless the caller could have made it without a privilege.
func (s *State) auditThread(t turn.Turn, first *protocol.Message, req protocol.UpdateThread, after protocol.NamedThread) {
	before := protocol.ValueOr(first.Thread(), protocol.NamedThread{})
	_, errAsMember := rules.ChangeThread(first, req, s.rules.Forum(), t.Caller.UserID, protocol.ActionSet{}, t.Now)
	if errAsMember == nil || reflect.DeepEqual(before, after) {
		t.Audit.Skip()
		return
	}
	auditAuthor(t, first.AuthorID)
	if before.Name != after.Name {
		t.Audit.SetUser(first.ThreadNamer()) // the entry loses the old name with that account
	}
	t.Audit.Add("threadName", chosenName(before), chosenName(after))
	t.Audit.Add("locked", before.Locked, after.Locked)
	t.Audit.Add("solved", before.Solved, after.Solved)
	t.Audit.Add("acceptedAnswer", before.AnswerID, after.AnswerID)
	t.Audit.Add("tags", s.tagNames(before), s.tagNames(after))
}

// chosenName leaves out an automatic name, which is the beginning of a message.
func chosenName(thread protocol.NamedThread) string {
	if thread.Automatic {
		return ""
	}
	return thread.Name
}

func (s *State) tagNames(thread protocol.NamedThread) (names []string) {
	for _, tag := range protocol.ValueOr(s.rules.Forum(), protocol.Forum{}).Tags {
		if slices.Contains(thread.TagIDs, tag.ID) {
			names = append(names, tag.Name)
		}
	}
	return names
}
