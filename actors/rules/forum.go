package rules

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// ErrNotForum is the error for an operation on forums in another channel.
var ErrNotForum = protocol.BadRequest(protocol.ReasonNotForum, "This channel is not a forum")

var (
	errNoTag        = protocol.NotFound(protocol.ReasonTagNotFound, "Tag not found")
	errTagRequired  = protocol.BadRequest(protocol.ReasonTagRequired, "Posts in this forum need a tag. Create a post with a title and a tag")
	errTagModerated = protocol.Forbidden(protocol.ReasonTagModerated, "Only moderators can add or remove this tag")
)

// ChangeForum returns the settings of a forum after a request.
func ChangeForum(forum protocol.Forum, req protocol.UpdateForum) (protocol.Forum, error) {
	forum.Guidelines = protocol.ValueOr(req.Guidelines, forum.Guidelines)
	forum.TagRequired = protocol.ValueOr(req.TagRequired, forum.TagRequired)
	forum.DefaultSort = protocol.ValueOr(req.DefaultSort, forum.DefaultSort)
	if !Storable(forum.Guidelines) {
		return forum, invalid("guidelines", "isText", "guidelines must not contain NUL or invalid characters")
	}
	if req.Tags != nil {
		var err error
		if forum.Tags, err = cleanTags(*req.Tags); err != nil {
			return forum, err
		}
	}
	if forum.TagRequired && !slices.ContainsFunc(forum.Tags, func(t protocol.ForumTag) bool { return !t.Moderated }) {
		return forum, invalid("tagRequired", "hasTag", "tagRequired needs a tag that all members can choose")
	}
	return forum, nil
}

func cleanTags(sent []protocol.ForumTag) ([]protocol.ForumTag, error) {
	tags := make([]protocol.ForumTag, 0, len(sent))
	for _, tag := range sent {
		tag.Name = names.Clean(tag.Name)
		if tag.ID.IsZero() {
			tag.ID = protocol.NewID[protocol.AnyID]()
		}
		switch {
		case !names.Visible(tag.Name) || !Storable(tag.Name):
			return nil, invalid("tags", "isVisible", "the name of a tag must have characters that can be seen")
		case protocol.CountCharacters(tag.Name) > protocol.MaxTagName:
			return nil, invalid("tags", "maxLength", fmt.Sprintf("the name of a tag must not be longer than %d characters", protocol.MaxTagName))
		case slices.ContainsFunc(tags, func(o protocol.ForumTag) bool { return o.ID == tag.ID || strings.EqualFold(o.Name, tag.Name) }):
			return nil, invalid("tags", "arrayUnique", "tags must have different names and ids")
		}
		tags = append(tags, tag)
	}
	return tags, nil
}

// ChooseTags returns the tags of a post in the forum's order, or why they can't change from old to wanted. It drops old
// tags that the forum no longer has. forum is nil in other channels.
func ChooseTags(forum *protocol.Forum, old, wanted []protocol.AnyID, moderates bool) ([]protocol.AnyID, error) {
	settings := protocol.ValueOr(forum, protocol.Forum{})
	var chosen []protocol.AnyID
	for _, tag := range settings.Tags {
		isWanted := slices.Contains(wanted, tag.ID)
		if tag.Moderated && !moderates && isWanted != slices.Contains(old, tag.ID) {
			return nil, errTagModerated
		}
		if isWanted {
			chosen = append(chosen, tag.ID)
		}
	}
	switch {
	case slices.ContainsFunc(wanted, func(id protocol.AnyID) bool { return !slices.Contains(chosen, id) && !slices.Contains(old, id) }):
		return nil, errNoTag
	case settings.TagRequired && len(chosen) == 0:
		return nil, errTagRequired
	}
	return chosen, nil
}

// TitleOf returns a title for a post that was sent without one: its first line. It has nothing that could leave the
// message without an edit, such as the name of a mentioned user or of a file.
func TitleOf(m *protocol.Message) string {
	if m.IsForward() {
		return "Forwarded message"
	}
	spans := slices.DeleteFunc(slices.Clone(OwnSpans(m)), func(s protocol.Span) bool { return !s.IsText() && s.Type != protocol.SpanEmoji })
	text, _, _ := strings.Cut(textOf(spans), "||") // a title can't hide a spoiler
	for line := range strings.Lines(text) {
		if title := fitTitle(strings.TrimPrefix(strings.TrimSpace(line), "# ")); names.Visible(title) && !strings.HasPrefix(title, "```") {
			return title
		}
	}
	for _, p := range partsOf(m.Extra) {
		if p.title != "" {
			return fitTitle(p.title)
		}
	}
	return "Untitled"
}

// fitTitle shortens a text between words if it can, because AutoMod might object to half of a word or address.
func fitTitle(text string) string {
	title := FitThreadName(text)
	if space := strings.LastIndexByte(title, ' '); space > len(title)/2 && protocol.CountCharacters(names.Clean(text)) > protocol.MaxThreadName {
		return title[:space] + "…"
	}
	return title
}

// ExtraAfterEdit returns the extra of a message with a new text. Its link previews follow the text, and so does an automatic
// title unless the post is locked.
func ExtraAfterEdit(m *protocol.Message) *protocol.MessageExtra {
	extra := PrunePreviews(m) // a copy
	if old := m.Thread(); old != nil && old.Automatic && !old.Locked {
		thread := *old
		thread.Name, extra.Thread = TitleOf(m), &thread
	}
	return extra
}
