package slack

import (
	"cmp"
	"iter"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol/markdown"
)

// MaxText is how much of a text is converted, in bytes. It is more than a message can have.
const MaxText = 500_000

// Slack escapes only these three characters.
var (
	escape   = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")
	unescape = strings.NewReplacer("&lt;", "<", "&gt;", ">", "&amp;", "&")
)

// tagPattern matches a mention or a link. Its form is <target> or <target|label>, as in <@U123>, <#C123|general>, <!here>
// and <https://example.com|a link>.
const tagPattern = `<[^<>]*>`

var tag = regexp.MustCompile(tagPattern)

func parseTag(text string) (target, label string) {
	target, label, _ = strings.Cut(text[1:len(text)-1], "|")
	return target, label
}

// cut cuts only a text that is too long for a message anyway.
func cut(text string) string { return text[:min(len(text), MaxText)] }

// Unescape reverses Slack's escapes in a text without tags.
func Unescape(text string) string { return unescape.Replace(text) }

// PieceKind says what a Piece is.
type PieceKind uint8

// Kinds of pieces.
const (
	TextPiece PieceKind = iota
	UserPiece
	ChannelPiece
	HerePiece
	EveryonePiece
)

// Piece is Markdown, or one mention.
type Piece struct {
	Kind PieceKind
	ID   string // of a user or channel
	Text string // for a user or channel the label of the tag, which may be empty
}

// Pieces splits tagged Markdown at its tags.
func Pieces(tagged string) iter.Seq[Piece] {
	return func(yield func(Piece) bool) {
		written := 0
		for _, at := range tag.FindAllStringIndex(tagged, -1) {
			if !yield(Piece{Text: Unescape(tagged[written:at[0]])}) || !yield(convertTag(tagged[at[0]:at[1]])) {
				return
			}
			written = at[1]
		}
		yield(Piece{Text: Unescape(tagged[written:])})
	}
}

// PlainText converts Slack's markup for a place that shows neither Markdown nor mentions, such as the title of a card.
// resolve must turn tagged Markdown into Markdown.
func PlainText(text string, resolve func(tagged string) string) string {
	return markdown.SpellOutTimes(ReplaceEmoji(resolve(cut(text))))
}

func convertTag(text string) Piece {
	target, label := parseTag(text)
	target, label = Unescape(target), Unescape(label)
	if target == "" {
		return Piece{Text: "<" + label + ">"}
	}
	switch sign, id := target[0], target[1:]; sign { // for example '@' and "U123"
	case '@':
		return Piece{Kind: UserPiece, ID: id, Text: label}
	case '#':
		return Piece{Kind: ChannelPiece, ID: id, Text: label}
	case '!':
		return convertCommand(id, label)
	}
	return Piece{Text: plainLink(target, label)}
}

// convertCommand converts a tag that begins with an exclamation mark, such as <!here>. name is the target without the "!".
func convertCommand(name, label string) Piece {
	switch name {
	case "here":
		return Piece{Kind: HerePiece, Text: "@here"}
	case "channel", "group", "everyone":
		return Piece{Kind: EveryonePiece, Text: "@" + name}
	}
	if date := convertDate(name); date != "" {
		return Piece{Text: date}
	}
	// Other tags, such as <!subteam^S123|@team>, become their label as ordinary text. A user
	// group (subteam) cannot stay a mention, because only Slack knows its members.
	name, _, _ = strings.Cut(name, "^")
	return Piece{Text: cmp.Or(label, "@"+name)}
}
