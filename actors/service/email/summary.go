package email

import (
	"fmt"

	"github.com/rookery-chat/rookery/persistence"
)

type link struct{ Text, URL string }

// summary is what only an EmailSummary has. It quotes no message, because a mailbox outlasts deletions and retention.
type summary struct {
	Lines       []link
	Unsubscribe link
}

func (c *Config) summaryOf(e *persistence.Email, language *catalog) (s summary) {
	for _, m := range e.Missed {
		place, nouns, path := m.Name, language.messages, "/dm/"+m.In.Group.String()
		if m.In.Group.IsZero() {
			place, nouns, path = "#"+m.Name+" ("+m.CommunityName+")", language.mentions, "/c/"+m.Community.String()+"/"+m.In.Channel.String()
		}
		s.Lines = append(s.Lines, link{fmt.Sprintf("%s: %d %s", oneLine(place), m.Count, nouns[min(m.Count, 2)-1]), c.PublicURL + path})
		s.Unsubscribe = link{language.unsubscribe, c.PublicURL + "/unsubscribe?token=" + m.UnsubscribeToken.String() + "&language=" + e.Language}
	}
	return s
}
