package email

import (
	"fmt"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
)

// maxNamedAuthors is how many authors a line names for a group.
const maxNamedAuthors = 5

type link struct{ Text, URL string }

// summary is what only an EmailSummary has. It quotes no message or title, because a mailbox outlasts deletions and retention.
type summary struct {
	Lines       []link
	Unsubscribe link
}

func (c *Config) summaryOf(e *persistence.Email, language *catalog) (s summary) {
	for _, m := range e.Missed {
		s.Lines = append(s.Lines, link{oneLine(language.placeOf(&m)) + ": " + language.countsOf(&m), c.PublicURL + pathOf(&m)})
		s.Unsubscribe = link{language.unsubscribe, c.PublicURL + "/unsubscribe?token=" + m.UnsubscribeToken.String() + "&language=" + e.Language}
	}
	return s
}

func pathOf(m *persistence.Missed) string {
	path := "/dm/" + m.In.Group.String()
	if m.In.Group.IsZero() {
		path = "/c/" + m.Community.String() + "/" + m.In.Channel.String()
	}
	if m.Thread != nil {
		path += "?thread=" + m.Thread.String()
	}
	return path
}

func (c *catalog) placeOf(m *persistence.Missed) string {
	place := "#" + m.ChannelName + " (" + m.CommunityName + ")"
	if !m.In.Group.IsZero() {
		place = "@" + strings.Join(m.Authors[:min(len(m.Authors), maxNamedAuthors)], ", @")
	}
	if len(m.Authors) > maxNamedAuthors {
		place += ", …"
	}
	if m.IsGroup {
		place = c.groupWith + " " + place
	}
	switch {
	case m.IsForum:
		return place + " › " + c.post
	case m.Thread != nil:
		return place + " › " + c.thread
	}
	return place
}

func (c *catalog) countsOf(m *persistence.Missed) string {
	var counts []string
	add := func(n int, nouns [2]string) {
		if n > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", n, nouns[min(n, 2)-1]))
		}
	}
	if m.In.Group.IsZero() || m.Thread != nil {
		add(m.Mentions, c.mentions)
	} else {
		add(m.Mentions, c.messages)
	}
	add(m.Replies, c.replies)
	return strings.Join(counts, ", ")
}
