package conversation

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// aroundPage returns a message and its neighbours as clients get them.
func (conv *testConversation) aroundPage(id protocol.MessageID, limit int) (p protocol.AroundPage, err error) {
	conv.t.Helper()
	out, err := conv.state.Around(conv.turn(protocol.Caller{Owner: true}), id, limit)
	reply, err := conv.perform(out, err)
	if err != nil {
		return p, err
	}
	if err := json.Unmarshal(reply.(*protocol.PageGrant).Page, &p); err != nil {
		conv.t.Fatalf("page: %v", err)
	}
	return p, nil
}

// The test reads the neighbours of every message, from memory and from Postgres, and continues in both
// directions with the tokens. No message may be missing or appear twice.
func TestAround(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	for name, newConversation := range map[string]func(testingT) *testConversation{"channel": env.newChannel, "group": env.newGroup} {
		t.Run(name, func(t *testing.T) {
			conv := newConversation(t)
			var all []protocol.MessageID // newest first
			for range maxRecent + 30 {
				all = slices.Insert(all, 0, conv.send(env.users[0], "m").ID)
			}
			deleted := all[40]
			conv.mustDelete(by(env.users[0]), deleted)
			all = slices.Delete(all, 40, 41)
			for i, id := range all {
				for _, limit := range []int{1, 2, 7, 50, 1000} {
					half := (min(limit, protocol.MaxPage) - 1) / 2
					p, err := conv.aroundPage(id, limit)
					if err != nil {
						t.Fatal(err)
					}
					from, to := max(0, i-half), min(len(all), i+half+1)
					if got := messageIDs(p.Messages); !slices.Equal(got, all[from:to]) {
						t.Fatalf("message %d of %d, limit %d: %d messages, want %d", i, len(all), limit, len(got), to-from)
					}
					if (p.NewerContinuationToken != "") != (from > 0) || (p.OlderContinuationToken != "") != (to < len(all)) {
						t.Fatalf("message %d of %d, limit %d: tokens %q and %q", i, len(all), limit, p.OlderContinuationToken, p.NewerContinuationToken)
					}
					if i%19 != 0 { // the tokens of some messages are enough
						continue
					}
					if p.OlderContinuationToken != "" {
						next := conv.list(protocol.ListMessages{Limit: 3, ContinuationToken: p.OlderContinuationToken})
						if got := messageIDs(next.Messages); !slices.Equal(got, all[to:min(len(all), to+3)]) {
							t.Fatalf("older than around %d: %v", i, got)
						}
					}
					if p.NewerContinuationToken != "" {
						next := conv.list(protocol.ListMessages{Limit: 3, Direction: "newer", ContinuationToken: p.NewerContinuationToken})
						if got := messageIDs(next.Messages); !slices.Equal(got, all[max(0, from-3):from]) {
							t.Fatalf("newer than around %d: %v", i, got)
						}
					}
				}
			}
			for _, parent := range []protocol.MessageID{all[0], all[len(all)-5]} { // one in memory, one in Postgres
				reply := conv.reply(env.users[1], parent, "reply").ID
				around, err := conv.aroundPage(parent, 7)
				if err != nil {
					t.Fatal(err)
				}
				if p, err := conv.aroundPage(reply, 7); err != nil || !slices.Equal(messageIDs(p.Messages), messageIDs(around.Messages)) {
					t.Errorf("around a reply: %d messages, %v; want those around its parent", len(p.Messages), err)
				}
			}
			for name, id := range map[string]protocol.MessageID{"deleted": deleted, "unknown": {7}} {
				if _, err := conv.aroundPage(id, 10); !errors.Is(err, errNoMessage) {
					t.Errorf("%s: %v", name, err)
				}
			}
			elsewhere := env.newChannel(t).send(env.users[0], "elsewhere")
			if _, err := conv.aroundPage(elsewhere.ID, 10); !errors.Is(err, errNoMessage) {
				t.Errorf("message of another channel: %v", err)
			}
		})
	}
}
