package browsertest

import (
	"crypto/rand"
	"fmt"
	mathrand "math/rand/v2"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestRoundTrips counts the traffic until messages show with names and colors. It isn't parallel, because a starved browser
// would miss its round.
func TestRoundTrips(t *testing.T) { //nolint:paralleltest // see above
	testenv.Part(t, "browser")
	now := measureOpenings(t, webtest.Start(t, "--rate-limits", "off"))
	for name, limit := range map[string]int{"cold": 5, "warm": 3, "warm at /": 3, "3 unread": 1, "80 unread": 1, "after hover": 0} {
		if now[name].RoundTrips > limit {
			t.Errorf("%s: %d round trips, want at most %d", name, now[name].RoundTrips, limit)
		}
	}
	if bytes := now["warm"].Received; bytes > 15_000 {
		t.Errorf("a warm start downloads %d bytes, want at most 15 KB", bytes)
	}
}

// watchNames keeps the text of the page when a message last lacked its author's nickname or color.
const watchNames = `{
	globalThis.hasAllNames = () => [...document.querySelectorAll("main header [data-user]")]
		.every((name) => name.textContent.startsWith("Captain") && name.style.cssText.includes("light-dark"));
	globalThis.withoutNames = "";
	new MutationObserver(() => hasAllNames() || (withoutNames = document.body.textContent))
		.observe(document, { subtree: true, childList: true });
}`

func measureOpenings(t *testing.T, server *webtest.Server) map[string]webtest.Traffic {
	t.Helper()
	h, meter := newBusyHarbor(t, server), server.NewMeter(t)
	reader := meter.Front.NewVisitor(t, webtest.Desktop)
	reader.Open("/healthz")
	webtest.Ask[any](reader, "POST", "/api/auth/login", map[string]string{"username": "reader", "password": load.Password})
	reader.Until(`localStorage["was-in"] = "yes"`) // as after a login on the page
	reader.RunOnLoad(watchNames)
	results := map[string]webtest.Traffic{}
	measure := func(name, text string, open func()) {
		results[name] = meter.Count(func() {
			open()
			reader.Until(fmt.Sprintf(`document.body.textContent.includes(%q) && hasAllNames()`, text))
		})
		t.Logf("%s: %+v", name, results[name])
		if strings.Contains(webtest.Eval[string](reader, "withoutNames"), text) { // the offline copy lacks the text
			t.Errorf("%s: names appeared late", name)
		}
	}
	path := "/c/" + h.community + "/" + h.channels[0]
	for _, start := range [][2]string{{"cold", path}, {"warm", path}, {"warm at /", "/"}} {
		reader.Leave()
		measure(start[0], h.post(0, 1, h.authors[:1]), func() { reader.StartOpening(start[1]) })
		reader.Until(`caches.match("/offline").then(Boolean)`)
	}
	// The stored list of channels must not hide what has changed meanwhile.
	link := func(channel int) string {
		return fmt.Sprintf(`document.querySelector('a[href$=%q]')`, h.channels[channel])
	}
	reader.Leave()
	h.post(4, 1, h.authors)
	reader.Open(path)
	reader.Until(link(4) + ".ariaLabel && !" + link(5) + ".ariaLabel")
	reader.Leave()
	h.call(h.owner, "PATCH", "/api/channels/"+h.channels[5], map[string]any{"name": "renamed"})
	reader.Open(path)
	reader.Until(link(5) + `.textContent === "renamed"`)

	measure("3 unread", h.post(1, 3, h.authors[10:11]), func() { reader.Until(link(1) + ".click() ?? true") })
	measure("80 unread", h.post(2, 80, h.authors[11:]), func() { reader.Until(link(2) + ".click() ?? true") })
	text := h.post(3, 3, h.authors)
	reader.Until(recordFramesNow + link(3) + `.dispatchEvent(new Event("pointerover", { bubbles: true }))`)
	reader.Until(`sentFrames.some((frame) => frame.includes('"details":"unread"'))`)
	if !webtest.Eval[bool](reader, link(3)+`.ariaLabel.includes("nread")`) {
		t.Error("hovering has marked the channel as read")
	}
	measure("after hover", text, func() { reader.Until(link(3) + ".click() ?? true") })
	return results
}

const recordFramesNow = "!(() => " + recordFrames + ")() && "

// busyHarbor is a community with 200 channels, each with a message that "reader" has read. Ten authors have filled the first one.
type busyHarbor struct {
	t                 *testing.T
	api               load.API
	words             *mathrand.Rand
	community, owner  string   // ID; token
	channels, authors []string // IDs; tokens
}

func newBusyHarbor(t *testing.T, server *webtest.Server) *busyHarbor {
	t.Helper()
	h := &busyHarbor{t: t, api: load.API{Base: server.URL}, words: mathrand.New(mathrand.NewPCG(1, 2))}
	owner, err := h.api.Setup(t.Context())
	h.check(err)
	h.community, h.owner = owner.Community, owner.Token
	_, reader, err := h.api.Register(t.Context(), "reader", owner.Invite)
	h.check(err)
	roles := "/api/roles/community/" + h.community
	role := h.call(owner.Token, "POST", roles, map[string]any{"name": "Crew", "color": "#cc3366", "actions": []string{"READ_MESSAGE"}})
	for i := range 12 {
		id, token, err := h.api.Register(t.Context(), fmt.Sprint("sailor", i), owner.Invite)
		h.check(err)
		h.check(h.api.WithToken(owner.Token).Call(t.Context(), "POST", roles+"/assign", map[string]any{"userId": id, "roleId": role}, nil))
		h.call(token, "PUT", "/api/membership/community/"+h.community+"/nickname", map[string]any{"nickname": "Captain " + h.phrase(1, "")})
		h.authors = append(h.authors, token)
	}
	for i := range 200 {
		channel := map[string]any{"communityId": h.community, "name": fmt.Sprint(h.phrase(2, "-"), i), "type": "TEXT", "isPrivate": false}
		h.channels = append(h.channels, h.call(owner.Token, "POST", "/api/channels", channel))
		h.post(i, 1, h.authors)
	}
	h.post(0, 60, h.authors[:10])
	h.check(h.api.WithToken(reader).Call(t.Context(), "POST", "/api/read-receipts/community/"+h.community+"/mark-read", nil, nil))
	return h
}

func (h *busyHarbor) check(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *busyHarbor) call(token, method, path string, body any) (id string) {
	h.t.Helper()
	var reply struct{ ID string }
	h.check(h.api.WithToken(token).Call(h.t.Context(), method, path, body, &reply))
	return reply.ID
}

// post returns a word that only the first of the messages has.
func (h *busyHarbor) post(channel, count int, authors []string) (unique string) {
	unique = rand.Text()[:8]
	for i := range count {
		text := h.phrase(4+h.words.IntN(20), " ")
		if i == 0 {
			text += " " + unique
		}
		h.call(authors[i%len(authors)], "POST", "/api/messages", load.MessageBody(h.channels[channel], text))
	}
	return unique
}

var harborWords = strings.Fields(`the a and to of we you it is was for on with that this have not but they at from will can about
	anyone tried new trail behind old mill could meet saturday around nine lunch town afterward weather forecast says rain until evening
	ferry leaves early tomorrow bring spare rope paint engine still makes noise thanks looks great maybe next week who has keys shed
	found photos last summer race tide turns before noon need two more people crew coffee ready kitchen door broken again ordered parts
	should arrive friday sorry late train stuck outside station remember close gate when leaving birthday party garden music questions`)

func (h *busyHarbor) phrase(count int, separator string) string {
	words := make([]string, count)
	for i := range words {
		words[i] = harborWords[h.words.IntN(len(harborWords))]
	}
	return strings.Join(words, separator)
}
