package email

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// maxNamedAuthors is how many authors a line names for a group.
const maxNamedAuthors = 5

type link struct{ Text, URL string }

// summary is what only an EmailSummary has. It quotes no message or title, because a mailbox outlasts deletions and retention.
type summary struct {
	Lines       []link
	Unsubscribe link
}

func (c *Config) summaryOf(e *persistence.Email, language *locales.Language) (s summary) {
	words := language.Email()
	for _, m := range e.Missed {
		s.Lines = append(s.Lines, link{words.MissedLine(countsOf(&m, language), placeOf(&m, language)), c.PublicURL + pathOf(&m)})
		path := "/unsubscribe?token=" + m.UnsubscribeToken.String() + "&language=" + language.Tag
		s.Unsubscribe = link{words.Unsubscribe(), c.PublicURL + path}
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

func placeOf(m *persistence.Missed, language *locales.Language) string {
	words := language.Email()
	place := words.MissedChannel("#"+oneLine(m.ChannelName), oneLine(m.CommunityName))
	if !m.In.Group.IsZero() {
		place = language.List(authorsOf(m))
	}
	if m.IsGroup {
		place = words.MissedGroup(place)
	}
	switch {
	case m.IsForum:
		return words.MissedPost(place)
	case m.Thread != nil:
		return words.MissedThread(place)
	}
	return place
}

func authorsOf(m *persistence.Missed) (names []string) {
	for i, author := range m.Authors {
		if i == maxNamedAuthors {
			return append(names, "…")
		}
		names = append(names, "@"+oneLine(author))
	}
	return names
}

func countsOf(m *persistence.Missed, language *locales.Language) string {
	words := language.Email()
	var counts []string
	add := func(count int, describe func(int) string) {
		if count > 0 {
			counts = append(counts, describe(count))
		}
	}
	if m.In.Group.IsZero() || m.Thread != nil {
		add(m.Mentions, words.MissedMentions)
	} else {
		add(m.Mentions, words.MissedMessages)
	}
	add(m.Replies, words.MissedReplies)
	return language.List(counts)
}
