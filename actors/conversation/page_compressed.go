package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// compressedPage returns the newest page for a reader, or nil if it isn't all in memory. Unless a message has changed, its cost
// depends neither on the size of the messages nor on the number of users who reacted.
func (s *State) compressedPage(reader protocol.UserID) *protocol.CompressedPage {
	list, cursor, isInMemory := s.recent.page(protocol.PageGrant{Limit: protocol.CompressedPageSize})
	if !isInMemory {
		return nil
	}
	if s.sharedPage == nil {
		text := s.encodePage(withSharedReactions(list), cursor)
		s.sharedPage, s.sharedUsers = protocol.CompressPage(text), protocol.UsersOfPage(text)
	}
	page := &protocol.CompressedPage{Shared: s.sharedPage, Users: s.sharedUsers}
	for _, e := range slices.Backward(list) {
		page.Mine = e.appendReactionsOf(page.Mine, reader, len(page.Counts))
		for _, r := range e.msg.Reactions {
			page.Counts = append(page.Counts, len(r.UserIDs))
		}
	}
	return page
}

func withSharedReactions(list []*entry) []*entry {
	list = slices.Clone(list)
	for i, e := range list {
		if len(e.reactions) > protocol.NamedReactions {
			m := *e.msg
			m.Reactions = protocol.SharedReactions(m.Reactions)
			list[i] = &entry{msg: &m}
		}
	}
	return list
}

// replaceReactions is replaceMessage for a change of only the reactions. It keeps the shared page if only their counts differ.
func (s *State) replaceReactions(e *entry, grouped []protocol.Reaction, reactions []protocol.Reacted) {
	m, page := *e.msg, s.sharedPage // a copy, because earlier replies and events point to the old message
	isSame := func(a, b protocol.Reaction) bool { return a.Emoji == b.Emoji && slices.Equal(a.UserIDs, b.UserIDs) }
	keepsPage := page != nil && slices.EqualFunc(protocol.SharedReactions(m.Reactions), protocol.SharedReactions(grouped), isSame)
	m.Reactions = grouped
	s.replaceMessage(e, &m, reactions)
	if keepsPage {
		s.sharedPage = page
	}
}
