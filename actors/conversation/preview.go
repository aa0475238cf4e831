package conversation

import (
	"reflect"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// requestPreviews makes out request the missing link previews and pictures of the caller's message, once it is stored. Package
// preview answers with PreviewsFetched.
func (s *State) requestPreviews(t turn.Turn, m *protocol.Message, out *turn.Outcome) {
	if s.fetchPreviews == nil {
		return
	}
	links := rules.MissingPreviews(m)
	var pictures []string
	if t.Caller.IsProgram() {
		pictures = rules.MissingPictures(m)
	}
	if len(links)+len(pictures) == 0 || s.rules.CheckStillAllowed(t.Caller, protocol.ActionEmbedLinks) != nil {
		return
	}
	request := protocol.PreviewRequest{In: s.place, Message: m.ID, Author: t.Caller.UserID, Links: links, Pictures: pictures}
	fetch, earlier := s.fetchPreviews, out.OnStored
	out.OnStored = func() {
		if earlier != nil {
			earlier()
		}
		fetch(request)
	}
}

// addPreviews adds fetched previews and pictures to a message, which may have changed since they were requested.
func (s *State) addPreviews(t turn.Turn, fetched *protocol.PreviewsFetched) (turn.Outcome, error) {
	if s.isDeleted() {
		return turn.Outcome{}, nil
	}
	offered := slices.Clone(fetched.Previews)
	for i := range fetched.Pictures {
		offered = append(offered, protocol.Embed{Image: &fetched.Pictures[i]})
	}
	return s.withMessage(t, fetched.Message, protocol.ActionNone, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return turn.Outcome{Rows: unusedImageRows(offered, nil)}, nil
		}
		extra := rules.AddPictures(rules.AddPreviews(e.msg, fetched.Previews), fetched.Pictures)
		if fetched.Avatar != nil && extra.Webhook() != nil {
			extra.AvatarID = fetched.Avatar
		}
		out := s.changePreviews(t, e, extra)
		out.Rows = append(out.Rows, unusedImageRows(offered, e.msg.Extra)...)
		return out, nil
	})
}

// removePreview removes a preview for those who may delete its message. It also works before the preview has arrived.
func (s *State) removePreview(t turn.Turn, req protocol.RemovePreview) (turn.Outcome, error) {
	return s.withMessage(t, req.ID, protocol.PreviewRemove.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return turn.Outcome{}, errNoMessage
		}
		if !rules.CanDelete(t.Caller.UserID, e.msg.AuthorID, s.rules.ActionsOf(t.Caller)) {
			return turn.Outcome{}, protocol.ErrForbidden
		}
		auditUnlessOwn(t, e.msg.AuthorID)
		out := s.changePreviews(t, e, rules.RemovePreview(e.msg, req.Link))
		out.Reply, out.ReplyWhenStored = &protocol.None{}, true
		return out, nil
	})
}

// changePreviews gives a message another extra, and publishes and stores the change if there is one.
func (s *State) changePreviews(t turn.Turn, e *entry, extra *protocol.MessageExtra) turn.Outcome {
	changed := *e.msg
	rows := setPreviews(&changed, extra)
	if len(rows) == 0 {
		return turn.Outcome{}
	}
	s.replaceMessage(e, &changed, e.reactions)
	return turn.Outcome{
		Rows: rows, Events: s.updateEvents(t, e),
		OnRefused: func(turn.Turn, error) turn.Outcome { return s.reloadMessage(changed.ID) },
	}
}

// setPreviews gives m an extra with other previews. It returns the rows that store the change, or nil if nothing differs.
func setPreviews(m *protocol.Message, extra *protocol.MessageExtra) []persistence.Row {
	old := m.Extra
	if reflect.DeepEqual(old, extra) {
		return nil
	}
	m.SetExtra(extra)
	row := &persistence.PreviewsRow{ID: m.ID}
	if extra != nil {
		row.Extra = extra.AppendJSON(nil)
	}
	return append([]persistence.Row{row}, unusedImageRows(embedsOf(old), extra)...)
}

// unusedImageRows returns the rows that delete those images of previews that kept doesn't show.
func unusedImageRows(previews []protocol.Embed, kept *protocol.MessageExtra) (rows []persistence.Row) {
	for _, preview := range previews {
		for _, file := range preview.Files() {
			if !slices.ContainsFunc(embedsOf(kept), func(e protocol.Embed) bool { return slices.Contains(e.Files(), file) }) {
				rows = append(rows, &persistence.DeletePreviewImageRow{File: file})
			}
		}
	}
	return rows
}

func embedsOf(extra *protocol.MessageExtra) []protocol.Embed {
	if extra == nil {
		return nil
	}
	return extra.Embeds
}
