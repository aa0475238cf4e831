package browsertest

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// recordFrames collects the frames that the client sends. A request that is sent again keeps its id and counts once.
const recordFrames = `{
	globalThis.sentFrames = [];
	const send = WebSocket.prototype.send;
	WebSocket.prototype.send = function (frame) {
		if (!JSON.parse(frame).id || !sentFrames.includes(frame)) sentFrames.push(frame);
		send.call(this, frame);
	};
}`

// setHidden hides or shows the tab. The timers that this starts are due immediately, as if it had been hidden for long.
const setHidden = `(() => {
	const original = setTimeout;
	Object.defineProperty(document, "hidden", { value: %t, configurable: true });
	if (document.hidden) globalThis.setTimeout = (run) => original(run);
	document.dispatchEvent(new Event("visibilitychange"));
	globalThis.setTimeout = original;
	return true;
})()`

// TestSimulatedPerson plays one scene with the client and with the person of the benchmark and the load test, each in a
// channel of its own. After each step, both must have sent the same requests equally often.
func TestSimulatedPerson(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	ctx, server := t.Context(), webtest.Start(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	api := load.API{Base: server.URL}
	owner, err := api.Setup(ctx)
	check(err)
	ids, tokens := map[string]string{}, map[string]string{"owner": owner.Token}
	for _, name := range []string{"real", "simulated", "stranger"} {
		ids[name], tokens[name], err = api.Register(ctx, name, owner.Invite)
		check(err)
	}
	// The person is a returning user. The client sets the language only at an account's first visit.
	check(api.WithToken(tokens["real"]).Call(ctx, "PUT", "/api/account/language", map[string]string{"language": "en"}, nil))
	var second struct{ ID string }
	check(api.WithToken(owner.Token).Call(ctx, "POST", "/api/channels",
		map[string]any{"communityId": owner.Community, "name": "second", "type": "TEXT", "isPrivate": false}, &second))
	post := func(author string) {
		for _, channel := range []string{owner.General, second.ID} {
			check(api.WithToken(tokens[author]).Call(ctx, "POST", "/api/messages", load.MessageBody(channel, "Hello"), nil))
		}
	}

	browser := server.NewVisitor(t, webtest.Desktop)
	browser.Open("/healthz")
	webtest.Ask[any](browser, "POST", "/api/auth/login", map[string]string{"username": "real", "password": load.Password})
	browser.RunOnLoad(recordFrames)

	var person *crowd.Person
	var mu sync.Mutex
	var personFrames []string
	people := crowd.New(server.URL)
	people.OnRequest = func(frame []byte) {
		mu.Lock()
		defer mu.Unlock()
		personFrames = append(personFrames, string(frame))
	}

	for _, step := range []struct {
		name     string
		play     func()
		receipts int // so far; the step isn't over before they are sent
	}{
		{"open a channel", func() {
			post("owner")
			browser.Open("/c/" + owner.Community + "/" + owner.General)
			person, err = people.Open(ctx,
				crowd.Visit{Token: tokens["simulated"], User: ids["simulated"], Community: owner.Community, Channel: second.ID})
			check(err)
			t.Cleanup(person.Close)
		}, 1},
		{"read a message of a new author", func() { post("stranger") }, 2},
		{"open the member list", func() {
			browser.Click("Members")
			browser.See("simulated")
			check(person.ShowMembers())
		}, 2},
		{"type and send", func() {
			browser.Say("Hi")
			check(person.Say(ctx, time.Millisecond))
		}, 3},
		{"hide the tab", func() {
			webtest.Eval[bool](browser, fmt.Sprintf(setHidden, true))
			person.Hide()
		}, 4},
		{"show the tab", func() {
			webtest.Eval[bool](browser, fmt.Sprintf(setHidden, false))
			check(person.Show())
		}, 4},
		{"read a message of a known author", func() { post("owner") }, 5},
	} {
		step.play()
		for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
			fromBrowser := countRequests(t, webtest.Eval[[]string](browser, "sentFrames"))
			mu.Lock()
			frames := slices.Clone(personFrames)
			mu.Unlock()
			fromPerson := countRequests(t, frames)
			if maps.Equal(fromBrowser, fromPerson) && fromPerson[receiptRequest] == step.receipts {
				break
			}
			if time.Now().After(deadline) {
				t.Fatalf("%s: want the same requests, with %d receipts\nthe client sent:\n%s\nthe person sent:\n%s",
					step.name, step.receipts, listRequests(fromBrowser), listRequests(fromPerson))
			}
		}
	}
	if report := people.TakeReport(); report.Failed > 0 || report.Storage.Total() != 1 || report.Delivery.Total() != 1 {
		t.Errorf("the person stored %d and received %d of its messages, want 1; the first failure: %v",
			report.Storage.Total(), report.Delivery.Total(), report.FirstFailure)
	}
}

const receiptRequest = `receipt.mark {"channelId":"ID","echo":false,"lastReadMessageId":"ID"}`

var (
	anyUUID   = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	ownValues = regexp.MustCompile(`"(token|nonce|text|name)":"[^"]*"`)
)

// countRequests counts frames by their operation and fields, without the values that differ between two users.
func countRequests(t *testing.T, frames []string) map[string]int {
	t.Helper()
	counts := map[string]int{}
	for _, frame := range frames {
		var request struct {
			Op string
			D  map[string]any
		}
		if err := json.Unmarshal([]byte(frame), &request); err != nil {
			t.Fatal(err)
		}
		// The client may connect before it has chosen a channel. Then hello and the first focus name none.
		delete(request.D, "focus")
		if request.Op == "focus" && request.D["community"] == nil {
			continue
		}
		fields, _ := json.Marshal(request.D) // sorts the keys
		key := request.Op + " " + anyUUID.ReplaceAllString(ownValues.ReplaceAllString(string(fields), `"$1":""`), "ID")
		switch request.Op {
		case "ack", "ping": // only the clock decides whether they are sent
		case "typing.start", "presence.multi": // the clock decides how often
			counts[key] = 1
		default:
			counts[key]++
		}
	}
	return counts
}

func listRequests(counts map[string]int) string {
	var list strings.Builder
	for _, request := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(&list, "%3d %s\n", counts[request], request)
	}
	return list.String()
}
