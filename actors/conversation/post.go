package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// createPost sends the first message of a post.
func (s *State) createPost(t turn.Turn, req protocol.CreatePost) (turn.Outcome, error) {
	if s.rules.Forum() == nil {
		return turn.Outcome{}, rules.ErrNotForum
	}
	return s.sendDraft(t, &draft{
		id: req.ID, nonce: req.Nonce, isDelayed: req.Delayed, isSilent: req.Silent,
		spans: req.Spans, files: req.Attachments, stickers: req.StickerIDs, needs: protocol.PostCreate.Permission,
		extra: &protocol.MessageExtra{Thread: &protocol.NamedThread{Name: req.Name, TagIDs: req.TagIDs}}, rich: req.Rich,
	})
}

// makePost turns a new message outside of threads into a post, if the conversation is a forum.
func (s *State) makePost(author protocol.Caller, m *protocol.Message) (err error) {
	isExempt := author.Webhook != nil && m.Thread() == nil // a manager has chosen the forum, and most tools can't send tags
	if s.addTitle(m); m.Thread() != nil && !isExempt {
		m.Thread().TagIDs, err = s.chooseTags(author, m.Thread().TagIDs)
	}
	return err
}

func (s *State) chooseTags(author protocol.Caller, wanted []protocol.AnyID) ([]protocol.AnyID, error) {
	return rules.ChooseTags(s.rules.Forum(), nil /* no old tags */, wanted, s.rules.ActionsOf(author).Has(protocol.ActionManageThreads))
}

// CheckUntagged returns an error if the conversation is a forum that requires a tag.
func (s *State) CheckUntagged(author protocol.Caller) error {
	_, err := s.chooseTags(author, nil)
	return err
}

// addTitle is makePost without its checks.
func (s *State) addTitle(m *protocol.Message) {
	switch {
	case s.rules.Forum() == nil:
	case m.Thread() != nil:
		*m = rules.WithThread(*m, *m.Thread())
	default: // the title comes from the text, so it needs no fallback
		extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
		extra.Thread = &protocol.NamedThread{Name: rules.TitleOf(m), Automatic: true}
		m.Extra = &extra
	}
}

// postAuthorRows returns what a new message in a forum means for its author: they follow their own post, and have read
// the post to which they reply.
func (s *State) postAuthorRows(m *protocol.Message) []persistence.Row {
	switch {
	case s.rules.Forum() == nil || m.AuthorID == nil:
		return nil
	case m.ParentMessageID == nil:
		return []persistence.Row{&persistence.SubscribedRow{ID: newRowID(), User: *m.AuthorID, Parent: m.ID, At: m.SentAt}}
	}
	return []persistence.Row{&persistence.PostReadRow{User: *m.AuthorID, Channel: s.place.Channel, Post: m.ParentMessageID, Seq: m.Seq}}
}

// grantPosts grants reading posts from Postgres, once all earlier rows are stored there.
func grantPosts[Req any](_ *State, t turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.TimedGrant{Now: t.Now}, ReplyWhenStored: true}, nil
}

func (s *State) markPostRead(t turn.Turn, req protocol.MarkPostRead) (turn.Outcome, error) {
	return s.withMessage(t, req.MessageID, protocol.PostMarkRead.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return turn.Outcome{}, errNoMessage
		}
		return s.readPosts(t, new(protocol.ValueOr(e.msg.ParentMessageID, e.msg.ID)), e.msg.Seq, e.msg.SentAt)
	})
}

func (s *State) markAllPostsRead(t turn.Turn, _ protocol.MarkPostsRead) (turn.Outcome, error) {
	return s.readPosts(t, nil /* all posts */, s.lastSeq, t.Now)
}

// readPosts stores that the caller has read a post up to a seq, and tells the caller's other devices.
func (s *State) readPosts(t turn.Turn, post *protocol.MessageID, seq int64, through protocol.Instant) (turn.Outcome, error) {
	if s.rules.Forum() == nil {
		return turn.Outcome{}, rules.ErrNotForum
	}
	user, channel := t.Caller.UserID, s.place.Channel
	read := protocol.EventPostRead.With(protocol.PostRead{ChannelID: channel, PostID: post, Through: through})
	return turn.Outcome{
		Reply:  &protocol.None{},
		Rows:   []persistence.Row{&persistence.PostReadRow{User: user, Channel: channel, Post: post, Seq: seq}},
		Events: []protocol.Event{read.To(protocol.UserTopic(user))},
	}, nil
}
