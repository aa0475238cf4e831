package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestPoll follows a poll through a read-only channel that is then archived, with requests to both nodes.
func TestPoll(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newCommunity(t, personaOf('A'))
	admin, channel := stage.nodes[0].api().WithToken(scene.token), scene.vars["second"]
	call := func(method, path string, body, reply any) {
		t.Helper()
		if err := admin.Call(within(t), method, path, body, reply); err != nil {
			t.Fatalf("%s %s: %v", method, path, err)
		}
	}
	request := map[string]any{"channelId": channel, "question": "Lunch?", "answers": []protocol.PollAnswer{{Text: "Pizza"}, {Text: "Ramen"}}, "nonce": "n"}
	var poll, repeated protocol.Message
	call("POST", "/api/polls", request, &poll)
	if call("POST", "/api/polls", request, &repeated); repeated.ID != poll.ID {
		t.Error("a retry has created a second poll")
	}
	path := "/api/polls/" + poll.ID.String()
	vote := func(name string) error {
		voter := stage.nodes[1].api().WithToken(stage.token(t, scene.id(name), newID()))
		return voter.Call(within(t), "PUT", path+"/vote", map[string]any{"answers": []int{1}}, nil)
	}

	call("PUT", "/api/channels/"+channel+"/overwrites", map[string]any{"preset": "READ_ONLY"}, nil)
	var want []string
	for _, name := range []string{"me", "target", "witness"} {
		if err := vote(name); err != nil {
			t.Fatalf("%s votes in a read-only channel: %v", name, err)
		}
		want = append(want, scene.vars[name])
	}
	var first, second protocol.VoterPage
	call("GET", path+"/voters?answer=1&limit=2", nil, &first)
	call("GET", path+"/voters?answer=1&limit=2&continuationToken="+first.ContinuationToken, nil, &second)
	var got []string
	for _, voter := range slices.Concat(first.Voters, second.Voters) {
		got = append(got, voter.ID.String())
	}
	if slices.Sort(want); !slices.Equal(got, want) || second.ContinuationToken != "" {
		t.Errorf("voters %v and then %q, want %v", got, second.ContinuationToken, want)
	}

	if found := fetch(t, "GET", stage.nodes[1].url()+"/api/messages/search/channel/"+channel+"?q=ramen", scene.token); !strings.Contains(found.body, poll.ID.String()) {
		t.Errorf("a search for an answer finds %s", found.body)
	}

	call("PATCH", "/api/channels/"+channel, map[string]any{"archived": true}, nil)
	if err := vote("witness"); status(err) != http.StatusForbidden {
		t.Errorf("a vote in an archived channel: %v", err)
	}
	if err := admin.Call(within(t), "POST", path+"/end", nil, nil); status(err) != http.StatusForbidden {
		t.Errorf("the end of a poll in an archived channel: %v", err)
	}
}
