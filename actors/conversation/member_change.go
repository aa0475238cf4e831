package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// PostMemberChanges adds to out a message for each change of a group's members. It notifies nobody, and no block prevents it.
func (s *State) PostMemberChanges(t turn.Turn, changes []persistence.MemberChange, out turn.Outcome) turn.Outcome {
	for _, change := range changes {
		kind, text := describeMemberChange(change.Added)
		spans, _ := rules.NewSpans(change.Message, text) // even the members of a full group fit into a message
		posted := s.addMessage(t, &protocol.Message{
			ID: change.Message, DirectMessageGroupID: s.group, AuthorID: change.Author, SentAt: t.Now,
			Spans: spans, SearchText: rules.SearchText(spans), Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{},
			PendingAttachments: new(0), Extra: &protocol.MessageExtra{MemberChange: kind},
		}, nil /* no parent */)
		out.Rows = append(append(out.Rows, posted.Rows...), &persistence.PostedChangeRow{Message: change.Message})
		out.Events = append(out.Events, posted.Events...)
		out.OnRefused = posted.OnRefused // stops the activation, and the next one posts the messages again
	}
	return out
}

// describeMemberChange returns MessageExtra.MemberChange, and the text for clients that don't know it. The added users are
// mentions, so that their names follow the deletion, restoring and merging of accounts.
func describeMemberChange(added []persistence.AddedGroupMember) (kind string, text []protocol.SpanInput) {
	plain := func(words string) protocol.SpanInput {
		return protocol.SpanInput{Type: protocol.SpanPlaintext, Text: &words}
	}
	if len(added) == 0 {
		return protocol.GroupMemberLeft, []protocol.SpanInput{plain("Left the group.")}
	}
	before := "Added "
	for _, user := range added {
		mention := protocol.SpanInput{Type: protocol.SpanUser, Text: new(protocol.DeletedUserMention)}
		if user.ID != nil {
			mention.Text, mention.UserID = new("@"+user.Username), new(user.ID.String())
		}
		text = append(text, plain(before), mention)
		before = ", "
	}
	return protocol.GroupMembersAdded, append(text, plain(" to the group."))
}

// isMemberChange is true for a message that its author can't delete, because they could otherwise add someone unnoticed.
func isMemberChange(m *protocol.Message) bool { return m.Extra != nil && m.Extra.MemberChange != "" }
