package public

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// wording has the pages' own texts in one language.
type wording struct {
	Language *locales.Language
	Words    locales.Public

	// These become part of a message's title or body, so a search replaces them.
	hiddenMember, hiddenGroup, hiddenChannel string
	untitled, orphaned                       string
	poll                                     func(question string) string
}

func wordingIn(tag string) *wording {
	language := locales.Match(tag)
	words := language.Public()
	return &wording{
		Language: language, Words: words, untitled: words.Untitled(), orphaned: words.Orphaned(), poll: words.Poll,
		hiddenMember: "@" + words.HiddenMentionMember(), hiddenGroup: "@" + words.HiddenMentionGroup(),
		hiddenChannel: "#" + words.HiddenMentionChannel(),
	}
}

// forSearch adds no words to messages. If "@member" could match, a search for "ember" would tell whether the hidden name has
// these letters.
func (w *wording) forSearch() *wording {
	return &wording{
		Language: w.Language, Words: w.Words, hiddenMember: "@…", hiddenGroup: "@…", hiddenChannel: "#…",
		poll: func(question string) string { return question },
	}
}

// Date uses UTC, because the server doesn't know the reader's time zone.
func (w *wording) Date(at protocol.Instant) string { return w.Language.Date(at.Time().UTC()) }

// CountReplies describes persistence.PublicMessage.Replies.
func (w *wording) CountReplies(count int) string {
	if count == persistence.MaxCountedReplies {
		return w.Words.RepliesOrMore(count)
	}
	return w.Words.Replies(count)
}
