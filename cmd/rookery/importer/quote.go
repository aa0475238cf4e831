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

// addQuote puts a quote in front of the text of a message from the spool, if that message is a reply. channel is the id
// of the message's channel or direct conversation.
func (w *recordWriter) addQuote(entry *spooled, channel protocol.AnyID) error {
	quotedKey := entry.Message.ReplyTo
	if quotedKey == "" || w.IsDryRun() {
		return nil
	}
	quotedID := protocol.MessageID(w.idOf("message", quotedKey)) // turns the key into an id of this server
	author, text, err := w.Import.TextToQuote(w.ctx, quotedID, channel)
	if err != nil {
		return err
	}
	if author == "" && text == "" { // the quoted message was not found in this channel
		// Changes lists the repairs of this message for the report.
		entry.Changes = append(entry.Changes, "the message that it answers is unknown: it is an ordinary message")
		return nil
	}
	entry.Message.Text = append([]Span{{Text: Quote(author, text)}}, entry.Message.Text...)
	return nil
}
