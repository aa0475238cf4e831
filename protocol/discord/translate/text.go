package translate

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

var kindOfTag = map[discord.TagKind]discord.Kind{
	discord.TagUser: discord.KindUser, discord.TagRole: discord.KindRole, discord.TagChannel: discord.KindChannel,
	discord.TagEmoji: discord.KindEmoji,
}

// refOfSpan returns what a span mentions, or a Ref with the zero ID.
func refOfSpan(s *protocol.Span) discord.Ref {
	switch {
	case s.UserID != nil:
		return discord.RefTo(discord.KindUser, *s.UserID)
	case s.RoleID != nil:
		return discord.RefTo(discord.KindRole, *s.RoleID)
	case s.EmojiID != nil:
		return discord.RefTo(discord.KindEmoji, *s.EmojiID)
	case s.CommunityID != nil && strings.HasPrefix(orZero(s.Text), "#"): // how earlier clients mention a channel
		return discord.RefTo(discord.KindChannel, *s.CommunityID)
	}
	return discord.RefTo(discord.KindChannel, orZero(s.ChannelID))
}

func tagOfSpan(s *protocol.Span, ids IDs, emoji map[protocol.AnyID]discord.Label) discord.Tag {
	ref := refOfSpan(s)
	switch id := ids[ref]; {
	case orZero(s.SpecialKind) == "here":
		return discord.Tag{Kind: discord.TagHere}
	case s.SpecialKind != nil:
		return discord.Tag{Kind: discord.TagEveryone}
	case id == 0:
		return discord.Tag{}
	case ref.Kind == discord.KindUser:
		return discord.Tag{Kind: discord.TagUser, ID: id}
	case ref.Kind == discord.KindRole:
		return discord.Tag{Kind: discord.TagRole, ID: id}
	case ref.Kind == discord.KindChannel:
		return discord.Tag{Kind: discord.TagChannel, ID: id}
	default:
		label := emoji[ref.ID]
		name := discord.EmojiName(cmp.Or(label.Name, strings.Trim(orZero(s.Text), ":")))
		return discord.Tag{Kind: discord.TagEmoji, ID: id, Name: name, IsAnimated: label.IsAnimated}
	}
}

// maxTags is how many tags of a text, or of all embeds, are resolved. The others are shown as unknown.
const maxTags = 500

// resolveTags returns what those of the tags refer to that are known. The keys have only a kind and an ID.
func (v *View) resolveTags(tags []discord.Tag) (map[discord.Tag]protocol.AnyID, error) {
	byKind := map[discord.TagKind][]discord.Snowflake{}
	for _, tag := range tags[:min(len(tags), maxTags)] {
		if kindOfTag[tag.Kind] != "" {
			byKind[tag.Kind] = append(byKind[tag.Kind], tag.ID)
		}
	}
	targets := map[discord.Tag]protocol.AnyID{}
	for kind, ids := range byKind {
		refs, err := v.RefsOf([]discord.Kind{kindOfTag[kind]}, ids...)
		if err != nil {
			return nil, err
		}
		for id, ref := range refs {
			targets[discord.Tag{Kind: kind, ID: id}] = ref.ID
		}
	}
	return targets, nil
}

func tagsIn(pieces []discord.Piece) (tags []discord.Tag) {
	for _, p := range pieces {
		if p.IsMarkup {
			tags = append(tags, p.Markup)
		}
	}
	return tags
}

// Spans converts a text for a conversation. There is always a span. original is the text if the stored spans may not give
// it back, and otherwise empty.
func (v *View) Spans(c Conversation, text string) (spans []protocol.SpanInput, original string, err error) {
	pieces := discord.SplitText(text)
	tags := tagsIn(pieces)
	if len(tags) == 0 {
		return []protocol.SpanInput{plainSpan(text)}, "", nil
	}
	mentions, err := v.mentionsOf(c, tags)
	var plain strings.Builder
	endPlain := func() {
		if plain.Len() > 0 {
			spans = append(spans, plainSpan(plain.String()))
			plain.Reset()
		}
	}
	for _, p := range pieces {
		const reserve = 4 // spans: the text before the mention, the mention, the text after it, and the fallback
		mention, isKnown := mentions[p.Markup]
		switch {
		case !p.IsMarkup:
			plain.WriteString(p.Text)
		case !isKnown:
			plain.WriteString(p.Markup.Fallback())
		case len(spans)+reserve > protocol.MaxSpans:
			plain.WriteString(*mention.Text)
		default:
			endPlain()
			spans = append(spans, mention)
		}
	}
	endPlain()
	return spans, text, err
}

func plainSpan(text string) protocol.SpanInput {
	return protocol.SpanInput{Type: protocol.SpanPlaintext, Text: &text}
}

// mentionsOf returns the spans of those tags that refer to a user, or to something in the conversation's community.
func (v *View) mentionsOf(c Conversation, tags []discord.Tag) (map[discord.Tag]protocol.SpanInput, error) {
	targets, err := v.resolveTags(tags)
	if err != nil {
		return nil, err
	}
	var (
		userIDs []protocol.UserID
		others  []protocol.AnyID
	)
	for tag, id := range targets {
		if tag.Kind == discord.TagUser {
			userIDs = append(userIDs, protocol.UserID(id))
		} else {
			others = append(others, id)
		}
	}
	users, err := v.profiles(userIDs)
	if err != nil {
		return nil, err
	}
	labels, err := v.Labels(others...)
	spans := map[discord.Tag]protocol.SpanInput{}
	for _, tag := range tags {
		id := targets[discord.Tag{Kind: tag.Kind, ID: tag.ID}]
		user, isUser := users[protocol.UserID(id)]
		label, hasLabel := labels[id]
		switch {
		case tag.Kind == discord.TagHere:
			spans[tag] = protocol.SpanInput{Type: protocol.SpanSpecial, Text: new("@here"), SpecialKind: new("here")}
		case tag.Kind == discord.TagEveryone || tag.Kind == discord.TagRole && tag.ID == c.GuildID:
			spans[tag] = protocol.SpanInput{Type: protocol.SpanSpecial, Text: new("@everyone"), SpecialKind: new("channel")}
		case isUser:
			spans[tag] = protocol.SpanInput{Type: protocol.SpanUser, Text: new("@" + user.Username), UserID: new(id.String())}
		case !hasLabel || label.Community != c.Community:
		case tag.Kind == discord.TagRole:
			spans[tag] = protocol.SpanInput{Type: protocol.SpanRole, Text: new("@" + label.Name), RoleID: new(id.String())}
		case tag.Kind == discord.TagEmoji:
			spans[tag] = protocol.SpanInput{Type: protocol.SpanEmoji, Text: new(":" + label.Name + ":"), EmojiID: new(id.String())}
		default: // the dispatcher writes the name if readers may know it
			spans[tag] = protocol.SpanInput{Type: protocol.SpanChannel, Text: new(protocol.UnknownChannelMention), ChannelID: new(id.String())}
		}
	}
	return spans, err
}

// Texts without spans, such as those of embeds, are stored with Discord's tags, but with our UUIDs in them.

var uuidTag = regexp.MustCompile(`<(@&|@!?|#|a?:\w*:)([0-9a-f-]{36})>`)

func refOfUUIDTag(match []string) discord.Ref {
	tag, _ := discord.ParseTag("<" + match[1] + "1>")
	id, _ := protocol.ParseID[protocol.AnyID](match[2]) // the zero ID is ignored
	return discord.RefTo(kindOfTag[tag.Kind], id)
}

func refsInText(text string) (refs []discord.Ref) {
	for _, match := range uuidTag.FindAllStringSubmatch(text, maxTags) {
		refs = append(refs, refOfUUIDTag(match))
	}
	return refs
}

func withSnowflakes(text string, ids IDs) string {
	return uuidTag.ReplaceAllStringFunc(text, func(tag string) string {
		match := uuidTag.FindStringSubmatch(tag)
		if id := ids[refOfUUIDTag(match)]; id != 0 {
			return "<" + match[1] + id.String() + ">"
		}
		return tag
	})
}

// TagsToSnowflakes replaces the UUIDs in the tags and message links of a text.
func (v *View) TagsToSnowflakes(text string) (string, error) {
	if err := v.linksToDiscord(&text); err != nil {
		return "", err
	}
	ids, err := v.IDs(refsInText(text)...)
	return withSnowflakes(text, ids), err
}

// TagsToUUIDs replaces the known snowflakes in the tags of texts, in place.
func (v *View) TagsToUUIDs(texts ...*string) error {
	var tags []discord.Tag
	pieces := make([][]discord.Piece, len(texts))
	for i, text := range texts {
		pieces[i] = discord.SplitText(*text)
		tags = append(tags, tagsIn(pieces[i])...)
	}
	targets, err := v.resolveTags(tags)
	for i, text := range texts {
		var b strings.Builder
		for _, p := range pieces[i] {
			if id, isKnown := targets[discord.Tag{Kind: p.Markup.Kind, ID: p.Markup.ID}]; isKnown {
				p.Text = strings.TrimRight(p.Text, "0123456789>") + id.String() + ">"
			}
			b.WriteString(p.Text)
		}
		*text = b.String()
	}
	return err
}
