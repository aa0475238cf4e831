package translate

import (
	"cmp"
	"errors"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Libraries build links with Discord's hosts. Those whose IDs are known here become links to this server.

// maxLinks is how many different links of one message are translated, in either direction.
const maxLinks = 50

var (
	linkInText  = regexp.MustCompile(`https?://[\w.]+/[\w\-.~%/@?&=+$]*[[:alnum:]]`)
	channelLink = regexp.MustCompile(`^https?://([\w.]+)/channels/(\d+|@me)/(\d+)(?:/(\d+))?/?$`)
)

// localizer translates the links of one message. After an error it leaves them as they are.
type localizer struct {
	*View
	to   Conversation
	done map[string]string
	err  error
}

// once returns what translate returns for a link or tag, or the original in place of "".
func (l *localizer) once(original string, translate func() (string, error)) string {
	if _, isDone := l.done[original]; !isDone && l.err == nil && len(l.done) < maxLinks {
		local, err := translate()
		if _, isUnknown := errors.AsType[*discord.Error](err); !isUnknown && !IsRefusal(err) {
			l.err = err
		}
		l.done[original] = local
	}
	return cmp.Or(l.done[original], original)
}

func (l *localizer) link(link string) string {
	_, rest, _ := strings.Cut(link, "://")
	host, _, _ := strings.Cut(rest, "/")
	if _, isDiscord := discord.PathByHost[host]; !isDiscord {
		return link
	}
	return l.once(link, func() (string, error) {
		if match := channelLink.FindStringSubmatch(link); match != nil {
			return l.linkTo(match[3], match[4])
		}
		file, err := l.localFileOf(link)
		return file.url, err
	})
}

// text translates the links of a text. A mention of a thread becomes a link too, because spans have no such mention.
func (l *localizer) text(text string) string {
	text = linkInText.ReplaceAllStringFunc(text, l.link)
	if l.err != nil || !strings.Contains(text, "<#") {
		return text
	}
	var b strings.Builder
	for _, p := range discord.SplitText(text) {
		if p.Markup.Kind == discord.TagChannel {
			p.Text = l.once(p.Text, func() (string, error) { return l.threadMention(p.Markup.ID) })
		}
		b.WriteString(p.Text)
	}
	return b.String()
}

func (l *localizer) threadMention(id discord.Snowflake) (string, error) {
	if refs, err := l.RefsOf(conversationKinds, id); refs[id].Kind != discord.KindThread {
		return "", err
	}
	link, err := l.linkTo(id.String(), "")
	if link == "" {
		return "", err
	}
	return "<" + link + ">", nil
}

// linkTo returns the web client's link to a conversation, or to a message in it unless that is "".
func (l *localizer) linkTo(conversation, message string) (string, error) {
	reader := *l.View
	if l.Caller.Webhook != nil { // logs link to channels that their webhook can't read; it learns nothing but IDs
		reader.Caller = protocol.Caller{UserID: l.Caller.UserID, Owner: true}
	}
	id, _ := discord.ParseSnowflake(conversation) // nothing has the ID 0
	c, err := reader.Conversation(id)
	if err != nil || c.Place.IsZero() || l.Caller.Webhook != nil && c.Community != l.to.Community {
		return "", err
	}
	link := l.Origin + "/c/" + c.Community.String() + "/" + c.Place.Channel.String()
	if c.Community.IsZero() {
		link = l.Origin + "/dm/" + c.Place.Group.String()
	}
	switch {
	case message == "" && c.IsThread():
		return link + "?thread=" + c.Parent.String(), nil
	case message == "":
		return link, nil
	}
	id, _ = discord.ParseSnowflake(message)
	found, err := reader.findInPlace(c, []discord.Snowflake{id})
	if len(found) == 0 {
		return "", err
	}
	return link + "/" + found[0].ID.String(), nil
}

func (l *localizer) picture(p *protocol.EmbedPicture) {
	if p == nil || l.err != nil {
		return
	}
	var file localFile
	if file, l.err = l.localFileOf(p.URL); file.url != "" {
		p.URL, p.IsLocal, p.Width, p.Height = file.url, true, file.Width, file.Height
	}
}

// rich translates the links of embeds and buttons in place.
func (l *localizer) rich(rich *protocol.RichContent) {
	for _, row := range orZero(rich.Components) {
		for i := range row.Components {
			row.Components[i].URL = l.link(row.Components[i].URL)
		}
	}
	embeds := orZero(rich.Embeds)
	for i := range min(len(embeds), protocol.MaxEmbeds) {
		e := &embeds[i]
		e.URL, e.AuthorURL, e.Description = l.link(e.URL), l.link(e.AuthorURL), l.textUpTo(protocol.MaxEmbedDescription, e.Description)
		l.picture(e.Image)
		l.picture(e.Thumbnail)
		for j := range e.Fields {
			e.Fields[j].Value = l.textUpTo(protocol.MaxEmbedValue, e.Fields[j].Value)
		}
	}
}

// textUpTo is text, unless that would exceed a limit of characters. Our links are longer than Discord's.
func (l *localizer) textUpTo(limit int, text string) string {
	if local := l.text(text); protocol.CountCharacters(local) <= limit {
		return local
	}
	return text
}
