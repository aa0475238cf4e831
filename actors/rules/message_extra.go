package rules

import (
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// A MessageExtra is what a program or an import adds to a message: a different author name, embeds (boxes with a
// title, text and pictures), stickers, or the source of a forwarded message.

// FitExtra returns a MessageExtra in the form in which it is stored, or nil if nothing remains. It shortens long texts
// and drops invalid links, because a shortened message is better than none.
// The caller must make sure that the files in extra belong to the message.
func FitExtra(extra protocol.MessageExtra) *protocol.MessageExtra {
	extra.Name = fitName(extra.Name)
	extra.FallbackSpans = 0 // only AddFallback may set it
	if extra.Forwarded != nil {
		forwarded := *extra.Forwarded
		forwarded.From = fitName(forwarded.From)
		extra.Forwarded = &forwarded
	}
	charactersLeft := protocol.MaxEmbedText
	extra.Embeds = fitList(extra.Embeds, protocol.MaxEmbeds, func(embed protocol.Embed) (protocol.Embed, bool) {
		return fitEmbed(embed, &charactersLeft)
	})
	extra.Stickers = fitList(extra.Stickers, protocol.MaxStickers, func(s protocol.Sticker) (protocol.Sticker, bool) {
		s.Name = fitName(s.Name)
		return s, s.Name != "" || s.FileID != nil
	})
	hasAuthor := extra.Name != "" || extra.AvatarID != nil || extra.Bot
	if extra.Thread != nil {
		thread := *extra.Thread
		thread.Name, thread.TagIDs = FitThreadName(thread.Name), thread.TagIDs[:min(len(thread.TagIDs), protocol.MaxPostTags)]
		extra.Thread = &thread
	}
	if !hasAuthor && extra.Thread == nil && extra.Poll == nil && extra.Forwarded == nil && len(extra.Embeds) == 0 && len(extra.Stickers) == 0 {
		return nil
	}
	return &extra
}

// WithStickers returns a copy of extra, which may be nil, that has these stickers.
func WithStickers(extra *protocol.MessageExtra, stickers []protocol.Sticker) *protocol.MessageExtra {
	changed := protocol.ValueOr(extra, protocol.MessageExtra{})
	changed.Stickers = stickers
	return &changed
}

// fitList converts each value with fit, and keeps the first limit results for which fit returns true.
func fitList[T any](list []T, limit int, fit func(T) (T, bool)) []T {
	var kept []T
	for _, v := range list {
		if len(kept) == limit {
			break
		}
		if v, ok := fit(v); ok {
			kept = append(kept, v)
		}
	}
	return kept
}

// fitEmbed shortens an embed, and reports whether it shows anything. charactersLeft is the number of characters that
// the embeds of the message may still have; fitEmbed reduces it.
func fitEmbed(embed protocol.Embed, charactersLeft *int) (protocol.Embed, bool) {
	fit := func(text string, limit int) string {
		text = fitText(text, min(limit, *charactersLeft))
		*charactersLeft -= utf8.RuneCountInString(text)
		return text
	}
	embed.Author, embed.AuthorURL = fit(embed.Author, protocol.MaxEmbedTitle), FitURL(embed.AuthorURL)
	embed.AuthorIconURL, embed.FooterIconURL = FitURL(embed.AuthorIconURL), FitURL(embed.FooterIconURL)
	embed.Link, embed.Site = FitURL(embed.Link), fit(embed.Site, protocol.MaxEmbedTitle)
	embed.Title, embed.URL = fit(embed.Title, protocol.MaxEmbedTitle), FitURL(embed.URL)
	embed.Description = fit(embed.Description, protocol.MaxEmbedDescription)
	embed.Fields = fitList(embed.Fields, protocol.MaxEmbedFields, func(f protocol.EmbedField) (protocol.EmbedField, bool) {
		f.Name, f.Value = fit(f.Name, protocol.MaxEmbedTitle), fit(f.Value, protocol.MaxEmbedValue)
		return f, f.Name != "" || f.Value != ""
	})
	embed.Footer = fit(embed.Footer, protocol.MaxEmbedFooter)
	embed.Image, embed.Thumbnail = fitPicture(embed.Image), fitPicture(embed.Thumbnail)
	if embed.Color < 0 || embed.Color > 0xffffff {
		embed.Color = 0
	}
	hasText := embed.Author != "" || embed.Title != "" || embed.Description != "" || len(embed.Fields) > 0 || embed.Footer != ""
	return embed, hasText || embed.URL != "" || embed.Image != nil || embed.Thumbnail != nil || embed.VideoID != nil
}

// fitPicture removes an invalid link. It returns nil if the picture has neither a file nor a valid link.
func fitPicture(p *protocol.EmbedPicture) *protocol.EmbedPicture {
	if p == nil {
		return nil
	}
	fitted := *p
	if fitted.URL = FitURL(p.URL); fitted.URL == "" && fitted.FileID == nil {
		return nil
	}
	return &fitted
}

// FitURL trims the white space around an http(s) link. It returns "" for any other text, or a link that cannot be stored.
func FitURL(text string) string {
	text = strings.TrimSpace(text)
	u, err := url.Parse(text)
	isLink := err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
	if !isLink || utf8.RuneCountInString(text) > protocol.MaxEmbedURL || !Storable(text) {
		return ""
	}
	return text
}

// fitName returns a name in one line, without invisible characters.
func fitName(text string) string { return fitText(names.Clean(text), protocol.MaxShownName) }

// FitThreadName returns a text as the name of a thread: in one line, and shortened if it is too long.
func FitThreadName(text string) string { return fitText(names.Clean(text), protocol.MaxThreadName) }

// fitText returns a text that Postgres can store, with at most limit characters. A shortened text ends with "…".
func fitText(text string, limit int) string {
	text = strings.ReplaceAll(strings.ToValidUTF8(text, "\ufffd"), "\x00", "") // Postgres refuses invalid UTF-8 and NUL
	return protocol.Shorten(strings.TrimSpace(text), limit)
}

// AddFallback appends the fallback to spans: a span that describes extra in words, for clients that do not know
// MessageExtra. It sets extra.FallbackSpans to 1, unless there is no room for its text or nothing to describe.
// The span doesn't count toward protocol.MaxSpans.
func AddFallback(message protocol.MessageID, spans []protocol.Span, extra *protocol.MessageExtra) []protocol.Span {
	ownLength := utf8.RuneCountInString(textOf(spans))
	text := describeExtra(extra)
	if ownLength > 0 && text != "" {
		text = "\n" + text
	}
	if charactersLeft := protocol.MaxMessageText - ownLength; utf8.RuneCountInString(text) > charactersLeft {
		text = string([]rune(text)[:max(charactersLeft, 0)])
	}
	if text == "" {
		return spans
	}
	extra.FallbackSpans = 1
	hasMarkdown := slices.ContainsFunc(extra.Embeds, func(e protocol.Embed) bool { return !e.IsPreview() })
	return append(slices.Clone(spans), protocol.Span{
		ID: protocol.NewID[protocol.AnyID](), MessageID: message, Position: len(spans), Type: protocol.SpanPlaintext, Text: &text,
		Fallback: !hasMarkdown,
	})
}

// OwnSpans returns the spans of a message without its fallback.
func OwnSpans(m *protocol.Message) []protocol.Span {
	return m.Extra.WithoutFallback(m.Spans)
}

// KeepFallback returns the spans of an edited message, followed by the fallback that the message had before. Clients that
// do not know MessageExtra send the fallback back as part of the edited text, so KeepFallback removes that copy first.
func KeepFallback(edited, old []protocol.Span, extra *protocol.MessageExtra) []protocol.Span {
	if extra == nil || extra.FallbackSpans == 0 || extra.FallbackSpans > len(old) {
		return edited
	}
	fallback := slices.Clone(old[len(old)-extra.FallbackSpans:])
	own := trimSpansSuffix(edited, textOf(fallback))
	if first := &fallback[0]; first.Text != nil && textOf(own) != "" && !strings.HasPrefix(*first.Text, "\n") {
		first.Text = new("\n" + *first.Text) // the edit gave the message its first text, so the fallback needs a new line
	}
	kept := slices.Concat(own, fallback)
	for i := range kept {
		kept[i].Position = i
	}
	return kept
}

func textOf(spans []protocol.Span) string {
	var text strings.Builder
	for _, s := range spans {
		if s.Text != nil {
			text.WriteString(*s.Text)
		}
	}
	return text.String()
}

// trimSpansSuffix removes suffix from the end of spans, or returns them unchanged if they do not end with it. Clients split
// and trim text in their own way, so the spans "Hi Sticker:" and "cat" without the suffix "\nSticker: cat" give "Hi".
func trimSpansSuffix(spans []protocol.Span, suffix string) []protocol.Span {
	unmatched := strings.TrimSpace(suffix) // the part of the suffix that the spans after n do not contain
	for n := len(spans) - 1; n >= 0 && spans[n].Text != nil; n-- {
		spanText := strings.TrimRight(*spans[n].Text, "\n ")
		if before, found := strings.CutSuffix(spanText, unmatched); found { // the suffix begins in this span
			shortened := slices.Clone(spans[:n+1])
			shortened[n].Text = new(strings.TrimRight(before, "\n "))
			return shortened
		}
		if !strings.HasSuffix(unmatched, spanText) {
			break
		}
		unmatched = strings.TrimRight(strings.TrimSuffix(unmatched, spanText), "\n ")
	}
	return spans
}
