package conversation

import (
	"bytes"
	"compress/flate"
	"fmt"
	"io"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// announcements returns a channel with a page of messages. Each has three emoji, and no user has reacted twice.
func announcements(usersPerEmoji int) *State {
	s, _ := fullState()
	for _, e := range s.recent.list[maxRecent-protocol.CompressedPageSize:] {
		reactions := make([]protocol.Reacted, 3*usersPerEmoji)
		for i := range reactions {
			reactions[i] = protocol.Reacted{Emoji: []string{"👍", "🎉", "🔥"}[i%3], User: protocol.NewRandomID[protocol.UserID]()}
		}
		s.setReactions(e, reactions)
	}
	return s
}

// ordinaryPage returns the newest page with counts of reactions, as a client without compression gets it.
func ordinaryPage(s *State, reader protocol.UserID) []byte {
	return protocol.CountReactions(s.pageFromMemory(protocol.PageGrant{Limit: protocol.CompressedPageSize}), reader)
}

// checkCompressedPage expands the page as a client does, and compares it with the ordinary one.
func checkCompressedPage(t testingT, s *State, reader protocol.UserID) {
	t.Helper()
	page, ordinary := s.compressedPage(reader), ordinaryPage(s, reader)
	if page == nil && ordinary == nil {
		return
	}
	shared, err := io.ReadAll(flate.NewReader(bytes.NewReader(page.Shared)))
	if err != nil {
		t.Fatalf("decompress: %v", err)
	}
	got, want := decodePage(t, shared), decodePage(t, ordinary)
	for i, r := range reactionsIn(got) {
		r.Count = page.Counts[i]
	}
	for _, i := range page.Mine {
		reactionsIn(got)[i].Me = true
	}
	for _, r := range reactionsIn(want) {
		if r.Count > protocol.NamedReactions {
			r.UserIDs = r.UserIDs[:3]
		}
	}
	if !bytes.Equal(encode(got), encode(want)) {
		t.Fatalf("the compressed page has\n%s\nwant\n%s", encode(got), encode(want))
	}
}

func reactionsIn(page protocol.MessagePage) (all []*protocol.Reaction) {
	for _, m := range page.Messages {
		for i := range m.Reactions {
			all = append(all, &m.Reactions[i])
		}
	}
	return all
}

// TestMemoryMatchesPostgres has all other changes, but only a few users.
func TestCompressedPageFollowsPopularReactions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		s := stateWithoutDB()
		check := func(_ turn.Outcome, err error) {
			if err != nil {
				r.Fatal(err)
			}
		}
		for i, emojiCount := range []int{2, maxIndexedEmoji + 2} {
			check(s.sendMessage(turn.Turn{Now: 1, Caller: by(protocol.UserID{1})}, typicalMessage(s, i)))
			for emoji := range emojiCount {
				for user := range rapid.SampledFrom([]byte{1, protocol.NamedReactions, minIndexedReactions}).Draw(r, "users") {
					s.appendReaction(s.recent.list[i], protocol.Reacted{Emoji: fmt.Sprint(emoji), User: protocol.UserID{user + 1}})
				}
			}
		}
		anyUser := rapid.SampledFrom([]protocol.UserID{{1}, {2}, {5}, {20}, {100}, {101}})
		for range 30 {
			user, m := anyUser.Draw(r, "user"), rapid.SampledFrom(s.recent.list).Draw(r, "message").msg
			now, req := turn.Turn{Now: 2, Caller: by(user)}, protocol.AddReaction{MessageID: m.ID, Emoji: "0"}
			if len(m.Reactions) > 0 {
				req.Emoji = rapid.SampledFrom(m.Reactions).Draw(r, "reaction").Emoji
			}
			switch rapid.SampledFrom([]string{"add", "remove", "delete account", "merge account"}).Draw(r, "change") {
			case "add":
				check(s.addReaction(now, req))
			case "remove":
				check(s.removeReaction(now, protocol.RemoveReaction(req)))
			case "delete account":
				check(s.RemoveDeletedAuthor(now, &protocol.AuthorDeleted{User: user}))
			case "merge account":
				check(s.RemoveDeletedAuthor(now, &protocol.AuthorDeleted{User: user, MergedInto: new(newUserID())}))
			}
			checkCompressedPage(r, s, user)
			checkCompressedPage(r, s, anyUser.Draw(r, "reader"))
		}
	})
}

// It isn't parallel, because it counts allocations.
func TestCompressedPageCost(t *testing.T) {
	var allocations []float64
	for _, users := range []int{100, 1000} {
		s, reader := announcements(users), newUserID()
		first, newest := s.compressedPage(reader), s.recent.list[maxRecent-1]
		if size, ordinary := len(rookeryws.EncodePage(1, first)), len(ordinaryPage(s, reader)); size > ordinary/4 {
			t.Errorf("%d users: the page has %d bytes, want at most a quarter of %d", users, size, ordinary)
		}
		allocations = append(allocations, testing.AllocsPerRun(100, func() {
			s.appendReaction(newest, protocol.Reacted{Emoji: "👍", User: newUserID()})
			if newest.reactionIndex == nil || &s.compressedPage(reader).Shared[0] != &first.Shared[0] {
				t.Fatalf("%d users: another reaction has dropped the index or the shared page", users)
			}
		}))
	}
	if allocations[1] > allocations[0]+1 || allocations[1] > 30 {
		t.Errorf("a reaction and a reader allocate %v times, want the same few at both sizes", allocations)
	}
}

// The first reader after a change pays for the compression.
func BenchmarkCompressedPageAfterSend(b *testing.B) {
	s, c := fullState()
	b.ReportAllocs()
	for b.Loop() {
		s.dropFirstPages()
		s.compressedPage(c.UserID)
	}
}
