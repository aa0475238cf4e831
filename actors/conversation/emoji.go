package conversation

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The community has its custom emoji and stickers in memory. A request that uses some asks it, and meanwhile keeps its place
// in a queue of load.go. So channels have no cache that a change would have to reach.

var errUnknownEmoji = protocol.BadRequest(protocol.ReasonEmojiNotFound, "This emoji does not exist in this community")

// emojiCheck has the custom emoji and stickers of one request. In the zero value, none is known.
type emojiCheck struct {
	community protocol.CommunityID
	unchecked []protocol.EmojiID
	known     []protocol.EmojiID

	uncheckedStickers []protocol.StickerID
	stickers          []protocol.Sticker // the known ones
}

func (s *State) newEmojiCheck(ids ...protocol.EmojiID) emojiCheck {
	if community := s.rules.Community(); !community.IsZero() { // a group has no custom emoji
		return emojiCheck{community: community, unchecked: ids}
	}
	return emojiCheck{}
}

// emojiOfSpans leaves out malformed ids, which rules.NewSpans refuses.
func emojiOfSpans(spans []protocol.SpanInput) (ids []protocol.EmojiID) {
	for i := range spans[:min(len(spans), protocol.MaxSpans)] {
		if span := &spans[i]; span.Type == protocol.SpanEmoji {
			if id, err := protocol.ParseID[protocol.EmojiID](protocol.ValueOr(span.EmojiID, "")); err == nil {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

func (c *emojiCheck) mustAsk() bool {
	return !c.community.IsZero() && len(c.unchecked)+len(c.uncheckedStickers) > 0
}

// checkEmoji asks the community about the unchecked emoji, if there are any.
func (st *storage) checkEmoji(ctx context.Context, c *emojiCheck) error {
	if !c.mustAsk() {
		return nil
	}
	question := &protocol.AskEmoji{IDs: c.unchecked, Stickers: c.uncheckedStickers}
	reply, err := st.ask(ctx, string(protocol.KindCommunity), c.community.String(), question)
	if err != nil {
		return fmt.Errorf("ask the community for its emoji: %w", err)
	}
	if known, ok := reply.(*protocol.KnownEmoji); ok {
		c.known, c.stickers = known.IDs, known.Stickers
	}
	c.unchecked, c.uncheckedStickers = nil, nil
	return nil
}

// dropUnknown turns EMOJI spans into text unless they show a known emoji. So it does with a span whose text is no :name:,
// which the picture would hide. The spans must be new ones.
func (c *emojiCheck) dropUnknown(spans []protocol.Span) {
	for i := range spans {
		span := &spans[i]
		if span.Type != protocol.SpanEmoji {
			continue
		}
		name := strings.Trim(*span.Text, ":")
		isKnown := span.EmojiID != nil && slices.Contains(c.known, protocol.EmojiID(*span.EmojiID))
		if !isKnown || !protocol.IsEmojiName(name) || *span.Text != ":"+name+":" {
			*span = rules.AsText(*span)
		}
	}
}

// newReactionCheck returns the check for a new reaction. Joining a reaction that a message in memory already has needs no
// question, so a popular message doesn't load the community.
func (s *State) newReactionCheck(req protocol.AddReaction) emojiCheck {
	id, _ := protocol.ParseCustomReaction(req.Emoji)
	if e := s.availableEntry(req.MessageID); id.IsZero() || (e != nil && indexEmoji(e.msg.Reactions, req.Emoji) >= 0) {
		return emojiCheck{}
	}
	return s.newEmojiCheck(id)
}

// mayReactWith reports whether an emoji can be added to a message that doesn't have it yet.
func (c *emojiCheck) mayReactWith(emoji string) bool {
	id, isCustom := protocol.ParseCustomReaction(emoji)
	return !isCustom || slices.Contains(c.known, id)
}

// withMessageAndEmoji is withMessageAndFiles for a request that must complete an emojiCheck too.
func (s *State) withMessageAndEmoji(
	t turn.Turn, id protocol.MessageID, wanted []protocol.FileID, emoji *emojiCheck, permission protocol.Action,
	handle func(t turn.Turn, e *entry, files loadedFiles) (turn.Outcome, error),
) (turn.Outcome, error) {
	if !emoji.mustAsk() {
		return s.withMessageAndFiles(t, id, wanted, permission, handle)
	}
	wasInMemory := hasFiles(s.byID[id], wanted)
	var files loadedFiles
	var stored *persistence.MessageWithReactions
	return s.loadThenRun(loadJob{
		queue: queueKey{message: id}, caller: t.Caller, needs: permission,
		load: func(ctx context.Context) (err error) {
			if !wasInMemory {
				files, stored, err = s.storage.messageAndFiles(ctx, id, wanted, t.Caller.UserID)
			}
			if err != nil {
				return err
			}
			return s.storage.checkEmoji(ctx, emoji)
		},
		run: func(t turn.Turn) (turn.Outcome, error) {
			if wasInMemory && !hasFiles(s.byID[id], wanted) { // it was evicted or changed in the meantime
				return s.withMessageAndFiles(t, id, wanted, permission, handle)
			}
			return handle(t, s.findOrAdd(id, stored), files)
		},
	}), nil
}
