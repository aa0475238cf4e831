package mattermost

import (
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// ordersPerLine is how many values of importer.Message.Order each line of the export gets. Order sorts messages with the
// same time. The post in line 3 has the Order 3*ordersPerLine, its first reply 3*ordersPerLine + 1, and so on.
const ordersPerLine = 1 << 20

// postReader passes on the posts during one reading of the file.
type postReader struct {
	*Source
	out   importer.Output
	twins *twinCounter
}

// addThread passes on a post and its replies.
func (r *postReader) addThread(location string, lineNumber int, p *post) error {
	if p.isNotice() && len(p.Replies) == 0 { // a notice with replies is kept, because the replies need their parent
		r.out.LeaveOut(location, importer.KindMessage, "it is only a notice, such as that somebody has joined")
		return nil
	}
	threadKey, exportedKey := r.keys.thread(p), keys{}.thread(p)
	root := importer.Message{Key: threadKey, Order: int64(lineNumber) * ordersPerLine}
	if p.isDirect() {
		root.Conversation = r.keys.conversation(p.Members).Key
	} else {
		root.Channel = r.keys.channel(p.Team, p.Channel)
	}
	if err := r.addMessage(location, p, exportedKey, &root); err != nil {
		return err
	}
	for i := range p.Replies {
		reply, location := &p.Replies[i], fmt.Sprintf("%s, reply %d", location, i+1)
		reply.Team = p.Team // the export names it only once, but mentions of channels need it
		m := importer.Message{
			Key: r.keys.message(threadKey, reply), Channel: root.Channel, Conversation: root.Conversation, Thread: root.Key,
			Order: root.Order + int64(i) + 1,
		}
		if err := r.addMessage(location, reply, keys{}.message(exportedKey, reply), &m); err != nil {
			return err
		}
		for range reply.Replies {
			r.out.LeaveOut(location, importer.KindMessage, "it is nested in a reply, which Mattermost does not allow")
		}
	}
	return nil
}

// addMessage completes m, which has the key and the place of p, and passes it on with its pin. exportedKey is the key
// that p has without renames.
func (r *postReader) addMessage(location string, p *post, exportedKey importer.Key, m *importer.Message) error {
	var whyLeftOut string
	switch err := r.convertPost(location, p, m); {
	case err != nil:
		whyLeftOut = err.Error()
	case p.CreatedAt == 0:
		whyLeftOut = "it has no time, which is a part of its id"
	case !m.HasContent() && len(p.Replies) == 0: // an empty message with replies is kept as their parent
		whyLeftOut = "it is empty"
	default:
		whyLeftOut = r.twins.completeKey(exportedKey, p, m)
	}
	if whyLeftOut != "" {
		r.out.LeaveOut(location, importer.KindMessage, whyLeftOut)
		return nil
	}
	if err := r.out.Add(location, *m); err != nil {
		return err
	}
	if p.Pinned {
		return r.out.Add(location, importer.Pin{Message: m.Key})
	}
	return nil
}

// convertPost sets the author, the times and the content of m. It fails if the props of p exceed the limits of a record.
func (r *postReader) convertPost(location string, p *post, m *importer.Message) error {
	props, err := p.props()
	if err != nil {
		return err
	}
	m.Author, m.SentAt, m.Text = r.keys.user(p.User), millis(p.CreatedAt), r.spans(string(p.Message), p.Team)
	if p.EditedAt > 0 {
		m.EditedAt = millis(p.EditedAt)
	}
	for _, exported := range p.Reactions {
		reaction := importer.Reaction{Emoji: slack.Reaction(string(exported.Emoji)), User: r.keys.user(exported.User)}
		reaction.Custom = r.emojiKey(p.Team, string(exported.Emoji))
		if exported.CreatedAt > 0 {
			reaction.At = millis(exported.CreatedAt)
		}
		m.Reactions = append(m.Reactions, reaction)
	}
	for _, a := range p.Attachments {
		if file := r.file(a.Path); file != nil {
			m.Files = append(m.Files, *file)
		}
	}
	extra := protocol.MessageExtra{}
	isFromProgram := props.FromWebhook == "true" || props.FromBot == "true" || r.known.bots[string(p.User)]
	if isFromProgram {
		extra.Bot = true
		extra.Name = string(props.Name) // shown in place of the author's name
	}
	keepText := func(text string) string { return text } // the texts of cards are Markdown already
	for _, card := range props.Cards[:min(len(props.Cards), slack.MaxCards)] {
		card.Blocks = nil // Mattermost shows the fallback instead
		extra.Embeds = append(extra.Embeds, card.Embed(keepText, keepText))
	}
	m.Extra = markup.FitExtra(extra, location, r.out)
	return nil
}

// maxMillis caps Unix times so that they cannot overflow. It is after the year 9999, so the core still recognises a
// capped time as impossible, and repairs it.
const maxMillis = 1e15

// millis converts a time in milliseconds since 1970.
func millis(at archive.Number) time.Time {
	return time.UnixMilli(max(-maxMillis, min(int64(at), maxMillis)))
}
