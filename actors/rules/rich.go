package rules

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// ErrRichForPrograms refuses a person's request that has a RichContent.
var ErrRichForPrograms = protocol.Forbidden(protocol.ReasonForbidden, "Only bots and webhooks can send rich content")

// MarkedAsBot returns a copy of extra, which may be nil, that says that a program has written the message.
func MarkedAsBot(extra *protocol.MessageExtra) *protocol.MessageExtra {
	marked := protocol.ValueOr(extra, protocol.MessageExtra{})
	marked.Bot = true
	return &marked
}

// MarkedAsSilent returns a copy of extra, which may be nil, that says that the message notifies no one.
func MarkedAsSilent(extra *protocol.MessageExtra) *protocol.MessageExtra {
	marked := protocol.ValueOr(extra, protocol.MessageExtra{})
	marked.Silent = true
	return &marked
}

// WithRich gives a new or edited message of a program its content: it sets Spans with the fallback, Extra and SearchText.
// m must already have its attachments, and keeps the fields of its Extra that rich doesn't name. own are the new spans,
// which WithRich may change; nil keeps the text.
func WithRich(m *protocol.Message, own []protocol.Span, rich *protocol.RichContent) error {
	if err := checkRich(rich); err != nil {
		return err
	}
	extra := copyExtra(m)
	if own == nil {
		own = OwnSpans(m)
	} else {
		dropUnallowedMentions(own, rich.Mentions)
		extra.OriginalText = rich.OriginalText
	}
	extra.Silent, extra.NoPreviews = extra.Silent || rich.Silent, protocol.ValueOr(rich.NoPreviews, extra.NoPreviews)
	embeds := fitProgramEmbeds(protocol.ValueOr(rich.Embeds, extra.Embeds), m)
	extra.Components = append([]protocol.ActionRow(nil), protocol.ValueOr(rich.Components, extra.Components)...)
	if len(embeds)+len(extra.Components)+len(extra.Stickers) == 0 && !extra.IsThinking() {
		if err := CheckNotEmpty(own, len(m.Attachments)+protocol.ValueOr(m.PendingAttachments, 0)); err != nil {
			return err
		}
	}
	previews := slices.DeleteFunc(extra.Embeds, func(e protocol.Embed) bool { return !e.IsPreview() })
	extra.Embeds = slices.Concat(embeds, previews[:min(len(previews), protocol.MaxEmbeds-len(embeds))])
	extra.FallbackSpans = 0
	m.Spans = AddFallback(m.ID, own, &extra)
	m.SearchText = SearchText(m.Spans)
	m.SetExtra(nilIfEmpty(extra))
	return nil
}

func checkRich(rich *protocol.RichContent) error {
	switch mentions := rich.Mentions; {
	case len(protocol.ValueOr(rich.Embeds, nil)) > protocol.MaxEmbeds:
		return invalid("rich.embeds", "arrayMaxSize", fmt.Sprintf("embeds must contain no more than %d elements", protocol.MaxEmbeds))
	case mentions != nil && max(len(mentions.UserIDs), len(mentions.RoleIDs)) > protocol.MaxAllowedMentions:
		return invalid("rich.mentions", "arrayMaxSize", fmt.Sprintf("mentions must list no more than %d users and as many roles", protocol.MaxAllowedMentions))
	case protocol.CountCharacters(rich.OriginalText) > protocol.MaxMessageText:
		return invalid("rich.originalText", "maxLength", fmt.Sprintf("originalText must not be longer than %d characters", protocol.MaxMessageText))
	case !Storable(rich.OriginalText):
		return invalid("rich.originalText", "isText", "originalText must not contain NUL or invalid characters")
	}
	return protocol.CheckComponents(protocol.ValueOr(rich.Components, nil))
}

func dropUnallowedMentions(spans []protocol.Span, allowed *protocol.AllowedMentions) {
	if allowed == nil {
		return
	}
	for i, s := range spans {
		if (s.SpecialKind != nil || s.AliasID != nil) && !allowed.Everyone ||
			s.UserID != nil && !allowed.AllUsers && !slices.Contains(allowed.UserIDs, *s.UserID) ||
			s.RoleID != nil && !allowed.AllRoles && !slices.Contains(allowed.RoleIDs, *s.RoleID) {
			spans[i] = AsText(s)
		}
	}
}

// fitProgramEmbeds returns embeds in the form in which m stores them. It drops link previews, which only the server makes.
func fitProgramEmbeds(embeds []protocol.Embed, m *protocol.Message) []protocol.Embed {
	charactersLeft := protocol.MaxEmbedText
	return fitList(embeds, protocol.MaxEmbeds, func(embed protocol.Embed) (protocol.Embed, bool) {
		if embed.IsPreview() {
			return embed, false
		}
		embed.VideoID = nil // only imports set it
		embed.Site, embed.Image, embed.Thumbnail = "", resolvePicture(embed.Image, m), resolvePicture(embed.Thumbnail, m)
		return fitEmbed(embed, &charactersLeft)
	})
}

// resolvePicture returns the attachment of m that a picture names, or what the server has already fetched from its URL
// for m, or else only the URL. So a program can show no other file.
func resolvePicture(p *protocol.EmbedPicture, m *protocol.Message) *protocol.EmbedPicture {
	if p == nil {
		return nil
	}
	filename, namesAttachment := strings.CutPrefix(p.URL, protocol.AttachmentScheme)
	for _, a := range m.Attachments {
		if p.FileID != nil && *p.FileID == a.ID || namesAttachment && (filename == a.Filename || protocol.SpoilerPrefix+filename == a.Filename) {
			return &protocol.EmbedPicture{FileID: &a.ID}
		}
	}
	for _, old := range programPictures(m.Extra) {
		if old.IsFetched() && old.URL == p.URL {
			return old
		}
	}
	if p.IsLocal {
		return &protocol.EmbedPicture{URL: p.URL, IsLocal: true, Width: max(p.Width, 0), Height: max(p.Height, 0)}
	}
	return &protocol.EmbedPicture{URL: p.URL}
}

// programPictures returns the pictures of the embeds that are no link previews. extra may be nil.
func programPictures(extra *protocol.MessageExtra) (pictures []*protocol.EmbedPicture) {
	if extra == nil {
		return nil
	}
	for i := range extra.Embeds {
		embed := &extra.Embeds[i]
		for _, p := range []*protocol.EmbedPicture{embed.Image, embed.Thumbnail} {
			if p != nil && !embed.IsPreview() {
				pictures = append(pictures, p)
			}
		}
	}
	return pictures
}
