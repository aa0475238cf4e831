package public

import (
	"fmt"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// words are the pages' own texts in one language.
type words struct {
	Language, DateLayout                                                         string
	Channels, Tags, AllPosts, NoPosts, Newest, Older, Previous, Next, Page, Feed string
	Solved, Poll, Untitled, Reply, Replies, Edited, ReplyingTo, EarlierReply     string
	Anonymous, Poster, Member, Group, Channel, MembersOnly                       string
	Join, JoinToReply, LogIn, LogInToReply, MayLackReplies, Report               string
	Answer, Staff, Pinned, Guidelines, Orphaned, OrphanedNote, FullToday         string
	Search, SearchPosts, NoResults                                               string
}

var languages = map[string]*words{
	"en": {
		Language: "en", DateLayout: "Jan 2, 2006",
		Channels: "Channels", Tags: "Tags", AllPosts: "All posts", NoPosts: "No public posts here yet", Older: "Older posts",
		Newest: "Newest posts", Previous: "Previous page", Next: "Next page", Page: "Page", Feed: "Atom feed",
		Solved: "Solved", Poll: "Poll: ", Untitled: "Untitled post", Reply: "reply", Replies: "replies", Edited: "edited",
		ReplyingTo: "Replying to", EarlierReply: "an earlier message",
		Anonymous: "Anonymous", Poster: "Original poster", Member: "@member", Group: "@group", Channel: "#channel", MembersOnly: "members only",
		Join: "Join community", JoinToReply: "Join to reply", LogIn: "Log in", LogInToReply: "Log in to reply",
		MayLackReplies: "Members may see more replies.", Report: "Report abuse:",
		Answer: "Accepted answer", Staff: "Staff", Pinned: "Pinned", Guidelines: "Guidelines",
		Orphaned: "Deleted question", OrphanedNote: "The question was removed with its author's account.",
		FullToday: "This community has reached its daily limit of new accounts. Try joining tomorrow.",
		Search:    "Search", SearchPosts: "Search posts", NoResults: "No posts found. Try fewer or different words.",
	},
	"de": {
		Language: "de", DateLayout: "2.1.2006",
		Channels: "Kanäle", Tags: "Tags", AllPosts: "Alle Beiträge", NoPosts: "Hier gibt es noch keine öffentlichen Beiträge", Older: "Ältere Beiträge",
		Newest: "Neueste Beiträge", Previous: "Vorherige Seite", Next: "Nächste Seite", Page: "Seite", Feed: "Atom-Feed",
		Solved: "Gelöst", Poll: "Umfrage: ", Untitled: "Beitrag ohne Titel", Reply: "Antwort", Replies: "Antworten", Edited: "bearbeitet",
		ReplyingTo: "Antwort auf", EarlierReply: "eine frühere Nachricht",
		Anonymous: "Anonym", Poster: "Verfasser", Member: "@Mitglied", Group: "@Gruppe", Channel: "#Kanal", MembersOnly: "nur für Mitglieder",
		Join: "Community beitreten", JoinToReply: "Beitreten und antworten", LogIn: "Anmelden", LogInToReply: "Anmelden und antworten",
		MayLackReplies: "Mitglieder sehen vielleicht weitere Antworten.", Report: "Missbrauch melden:",
		Answer: "Akzeptierte Antwort", Staff: "Team", Pinned: "Angeheftet", Guidelines: "Richtlinien",
		Orphaned: "Gelöschte Frage", OrphanedNote: "Die Frage wurde mit dem Konto ihres Verfassers entfernt.",
		FullToday: "Diese Community hat ihr Tageslimit für neue Konten erreicht. Versuche morgen, beizutreten.",
		Search:    "Suchen", SearchPosts: "Beiträge durchsuchen",
		NoResults: "Keine Beiträge gefunden. Versuche weniger oder andere Wörter.",
	},
}

// Date uses UTC, because the server doesn't know the reader's time zone.
func (w *words) Date(at protocol.Instant) string { return at.Time().UTC().Format(w.DateLayout) }

// CountReplies describes persistence.PublicMessage.Replies.
func (w *words) CountReplies(count int) string {
	switch count {
	case 1:
		return "1 " + w.Reply
	case persistence.MaxCountedReplies:
		return fmt.Sprint(count, "+ ", w.Replies)
	}
	return fmt.Sprint(count, " ", w.Replies)
}
