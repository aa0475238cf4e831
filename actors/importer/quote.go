package importer

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// This server has replies only in threads. So any other imported reply becomes an ordinary message that begins with a
// quote of the message to which it replies.

const maxQuote = 100 // characters

// spoiler matches hidden text, which is written ||like this||. Without closing bars, it matches the rest of the line.
var spoiler = regexp.MustCompile(`\|\|.*?(?:\|\||$)`)

// Quote returns a line that quotes a message, such as "> **Mia**: Who comes tomorrow?". It contains only the
// beginning of the first line that is neither a quote itself nor the start of a code block.
func Quote(author, text string) string {
	line := ""
	for candidate := range strings.Lines(text) {
		candidate = strings.TrimSpace(candidate)
		if candidate != "" && !strings.HasPrefix(candidate, ">") && !strings.HasPrefix(candidate, "```") {
			line = candidate
			break
		}
	}
	// Shortening could cut off the closing bars of a spoiler, and reveal its text.
	line = strings.ReplaceAll(rules.HideSpoilers(line), "•••", "…")
	line = spoiler.ReplaceAllString(line, "…") // one that ends in a later line
	if utf8.RuneCountInString(line) > maxQuote {
		line = string([]rune(line)[:maxQuote]) + "…"
	}
	return strings.TrimSpace("> "+Bold(author)+": "+line) + "\n"
}

// Bold returns a name in bold letters, in one line. It shortens a name that has more than maxName characters.
func Bold(name string) string {
	runes := []rune(strings.ReplaceAll(name, "*", "")) // a star would end the bold letters
	shortened := string(runes[:min(len(runes), maxName)])
	oneLine := strings.Join(strings.Fields(shortened), " ")
	return "**" + oneLine + "**"
}

const changeNoQuote = "the message that it answers is unknown: it is an ordinary message"

// quotedBy returns the message to which an entry of the spool replies, or the zero ID.
func (w *recordWriter) quotedBy(entry spooled) (id protocol.MessageID) {
	if entry.Message == nil || entry.Message.ReplyTo == "" {
		return id
	}
	return protocol.MessageID(w.idOf("message", entry.Message.ReplyTo))
}

// addQuote puts a quote in front of the text of a message from the spool, if that message is a reply. channel is the id
// of the message's channel or direct conversation. If the quoted message is not stored there, addQuote returns its ID.
func (w *recordWriter) addQuote(entry *spooled, channel protocol.AnyID) (unquoted *protocol.MessageID, err error) {
	if entry.Message.ReplyTo == "" {
		return nil, nil
	}
	quotedID := w.quotedBy(*entry)
	var author, text string
	if w.Import != nil {
		if author, text, err = w.Import.TextToQuote(w.ctx, quotedID, channel); err != nil {
			return nil, err
		}
	}
	if author == "" && text == "" {
		if !w.IsDryRun() { // in a dry run, the message may still come
			entry.Changes = append(entry.Changes, changeNoQuote)
		}
		return &quotedID, nil
	}
	entry.Message.Text = append([]Span{{Text: Quote(author, text)}}, entry.Message.Text...)
	return nil, nil
}
