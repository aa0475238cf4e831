package translate

import (
	"cmp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// PartialEmoji translates an emoji as a protocol.Reaction has it.
func (v *View) PartialEmoji(reaction string) (discord.PartialEmoji, error) {
	id, _ := protocol.ParseCustomReaction(reaction)
	if id.IsZero() {
		return partialEmoji(reaction, nil, nil), nil
	}
	ids, err := v.IDs(discord.RefTo(discord.KindEmoji, id))
	if err != nil {
		return discord.PartialEmoji{}, err
	}
	labels, err := v.Labels(protocol.AnyID(id))
	return partialEmoji(reaction, ids, labels), err
}

func partialEmoji(reaction string, ids IDs, labels map[protocol.AnyID]discord.Label) discord.PartialEmoji {
	id, _ := protocol.ParseCustomReaction(reaction)
	if id.IsZero() {
		name, _ := discord.QualifiedEmoji(reaction)
		return discord.PartialEmoji{Name: name}
	}
	label := labels[protocol.AnyID(id)]
	name := discord.EmojiName(cmp.Or(label.Name, "deleted"))
	return discord.PartialEmoji{ID: ids.Of(discord.KindEmoji, id), Name: name, Animated: label.IsAnimated}
}

// ReactionOf reverses PartialEmoji.
func (v *View) ReactionOf(e discord.PartialEmoji) (string, error) {
	if e.ID == 0 {
		return e.Name, nil
	}
	id, err := v.Resolve(discord.KindEmoji, e.ID)
	return protocol.CustomReaction(protocol.EmojiID(id)), err
}

// Reaction is ReactionOf for the form in paths: a Unicode emoji, or NAME:ID, which some libraries send as a whole tag.
func (v *View) Reaction(text string) (string, error) {
	colon := strings.LastIndexByte(text, ':')
	if id, err := discord.ParseSnowflake(strings.TrimSuffix(text[colon+1:], ">")); colon >= 0 && err == nil && id != 0 {
		return v.ReactionOf(discord.PartialEmoji{ID: id})
	}
	return text, nil
}
