package servertest

import (
	"encoding/json"
	"net/http"
	"slices"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// appSample is something that a session of Semaphore Chat's apps has received. Only one of op, event and ack is set.
type appSample struct {
	op         *protocol.Operation
	event, ack string // names in Socket.IO
	answer            // only answers of an operation have a status
}

// appWalk sends the rows of the matrix as such sessions, and records what they receive.
type appWalk struct {
	stage *stage

	mu      sync.Mutex
	samples []appSample
}

// walkAsApp performs every read, in a plain scene and in one with ownFeatures, and the changes that wants selects.
func walkAsApp(t *testing.T, wants func(row) bool) []appSample {
	t.Helper()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url, "--public-url", publicOrigin)
	w := &appWalk{}
	for _, op := range []*protocol.Operation{&protocol.InstancePublic.Operation, &protocol.OnboardingGet.Operation} { // before the setup
		w.add(appSample{op: op, answer: call{op: op}.send(t, n, "")})
	}
	w.stage = newStage(t, url, n, n)
	w.stage.usesFlags = true
	rows := readMatrix(t)
	w.readAll(t, rows, w.stage.newScene(t, personaOf('A')))
	w.readAll(t, rows, w.newSceneWithOwnFeatures(t))
	for _, r := range rows {
		if actors := r.allowed(); r.op.Method != http.MethodGet && len(actors) > 0 && wants(r) {
			w.change(t, r, actors[max(slices.Index(actors, personaOf('A')), 0)])
		}
	}
	expectCleanLogs(t, n)
	return w.recorded()
}

func (w *appWalk) recorded() []appSample {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.samples)
}

func (w *appWalk) add(s appSample) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.samples = append(w.samples, s)
}

// listen connects a user of the scene until the test ends, so that late events are recorded too.
func (w *appWalk) listen(t *testing.T, s *scene, name string) *load.Socket {
	t.Helper()
	socket, err := load.Dial(within(t), w.stage.nodes[0].addr, load.Options{
		Token: w.stage.token(t, s.id(name), newID()), Protocol: 2,
		OnEvent: func(event string, payload json.RawMessage) {
			w.add(appSample{event: event, answer: answer{body: string(payload)}})
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(socket.Close)
	return socket
}

func (w *appWalk) ask(t *testing.T, socket *load.Socket, event string, request any) {
	t.Helper()
	ack, err := socket.Ask(within(t), event, request)
	if err != nil {
		t.Fatalf("%s: %v", event, err)
	}
	w.add(appSample{ack: event, answer: answer{body: string(ack)}})
}

// readAll performs the reads as several users: the stranger has empty lists, and only the owner sees the server's settings.
func (w *appWalk) readAll(t *testing.T, rows []row, s *scene) {
	t.Helper()
	for _, name := range []string{"me", "target", "stranger", "owner"} {
		token := w.stage.token(t, s.id(name), newID())
		for _, r := range rows {
			if r.op.Method == http.MethodGet {
				w.add(appSample{op: r.op, answer: call{r.op, s.fill(t, r.request)}.send(t, w.stage.nodes[0], token)})
			}
		}
	}
}

func (w *appWalk) change(t *testing.T, r row, actor persona) {
	t.Helper()
	s := w.stage.newScene(t, actor)
	for _, name := range r.viewerNames() {
		if name != "me" || !actor.bot {
			w.listen(t, s, name)
		}
	}
	w.add(appSample{op: r.op, answer: r.perform(t, w.stage.nodes[0], s)})
}

const (
	boldText    = `"attachments":[],"spans":[{"type":"PLAINTEXT","text":"**bold** ||spoiler||"}]`
	mentionOfMe = `"attachments":[],"spans":[{"type":"USER_MENTION","text":"@me","userId":"$me"}]`
)

// ownFeatures put what Semaphore Chat lacks where the matrix's reads find it. Each row has the caller, the operation and the request.
var ownFeatures = [][3]string{
	{"target", "voice.join", `{"channelId":"$voice"}`},
	{"me", "voice.join", `{"channelId":"$voice"}`},
	{"target", "voice.deafen", `{"channelId":"$voice","isDeafened":true}`},
	{"target", "voice.refreshGroup", `{"dmGroupId":"$dm"}`},
	{"me", "voice.refreshGroup", `{"dmGroupId":"$dm"}`},
	{"target", "voice.deafenGroup", `{"dmGroupId":"$dm","isDeafened":true}`},

	{"me", "channel.create", `{"communityId":"$community","name":"stage","type":"VOICE","isPrivate":false,"preset":"STAGE"}`},
	{"me", "channel.update", `{"id":"$second","archived":true}`},
	{"me", "post.create", `{"channelId":"$forum","name":"Tides","spans":[{"type":"PLAINTEXT","text":"hello"}]}`},
	{"me", "poll.create", `{"channelId":"$general","question":"Lunch?","answers":[{"text":"Yes"},{"text":"No"}]}`},
	{"me", "poll.end", `{"messageId":"$poll"}`},
	{"me", "message.send", `{"channelId":"$general","attachments":[],"spans":[{"type":"PLAINTEXT","text":""}],"stickerIds":["$sticker"]}`},
	{"me", "message.send", `{"channelId":"$general","attachments":["$upload"],"spans":[{"type":"PLAINTEXT","text":"a picture"}]}`},
	{"me", "message.forward", `{"channelId":"$general","messageId":"$message"}`},
	{"me", "message.forward", `{"directMessageGroupId":"$dm","messageId":"$message"}`},
	{"me", "message.pin", `{"messageId":"$own"}`},
	{"me", "webhook.test", `{"channelId":"$general","webhookId":"$webhook","text":"**Test**"}`},
	{"dice", "message.send", `{"channelId":"$general",` + boldText + `,"rich":{"embeds":[{"title":"T"}],` + nativeButton + `}}`},
	{"dice", "thread.reply", `{"parentMessageId":"$message",` + mentionOfMe + `}`},
	{"me", "thread.update", `{"parentMessageId":"$message","name":"Tides"}`},
	{"target", "message.send", `{"channelId":"$general","replyToId":"$reacted",` + mentionOfMe + `}`},
	{"me", "message.remove", `{"messageId":"$reacted","reason":"rude"}`},
	{"me", "dm.addMembers", `{"id":"$dm","userIds":["$stranger"]}`},
	{"me", "dm.pin", `{"id":"$dm","messageId":"$direct","pinned":true}`},
	{"target", "typing.show", `{"channelId":"$general"}`},

	// The witness leaves traces, and is then deleted.
	{"witness", "message.send", `{"channelId":"$general",` + mentionOfMe + `}`},
	{"witness", "thread.reply", `{"parentMessageId":"$message",` + boldText + `}`},
	{"witness", "reaction.add", `{"messageId":"$message","emoji":"y"}`},
	{"witness", "dm.send", `{"directMessageGroupId":"$dm",` + boldText + `}`},
	{"witness", "dm.leave", `{"id":"$dm"}`},
	{"owner", "user.delete", `{"id":"$witness"}`},

	// A position stays when its message is deleted.
	{"me", "receipt.mark", `{"channelId":"$private","lastReadMessageId":"$clipped"}`},
	{"me", "message.delete", `{"id":"$clipped"}`},
	{"me", "receipt.mark", `{"channelId":"$private","lastReadMessageId":"$confided"}`},

	// These come last, because a voice room merges changes that follow each other closely.
	{"me", "voice.leave", `{"channelId":"$voice"}`},
	{"me", "voice.leaveGroup", `{"dmGroupId":"$dm"}`},
}

func (w *appWalk) newSceneWithOwnFeatures(t *testing.T) *scene {
	t.Helper()
	it := newInteractionTestIn(t, w.stage.newScene(t, personaOf('A')))
	it.tokens["owner"] = w.stage.token(t, it.id("owner"), newID())
	socket := w.listen(t, it.scene, "me")
	w.listen(t, it.scene, "target")
	w.ask(t, socket, "subscribeAll", nil)
	for event, place := range map[string]string{
		"sendMessage": `"channelId":"$general"`, "sendDirectMessage": `"directMessageGroupId":"$dm"`,
		"sendThreadReply": `"parentMessageId":"$message"`,
	} {
		w.ask(t, socket, event, it.fill(t, `{`+place+`,`+boldText+`}`))
		w.ask(t, socket, event, it.fill(t, `{`+place+`}`)) // is refused
	}
	w.ask(t, w.listen(t, it.scene, "me"), "reauthenticate", map[string]string{"token": it.token})
	operations := protocol.Operations()
	for _, step := range ownFeatures {
		caller, name, request := step[0], step[1], step[2]
		got := it.try(caller, name, request)
		if got.status >= http.StatusBadRequest {
			t.Errorf("%s %s: %s", name, request, got)
		} else if caller != "dice" { // a bot isn't such a session
			i := slices.IndexFunc(operations, func(op *protocol.Operation) bool { return op.Name == name })
			w.add(appSample{op: operations[i], answer: got})
		}
		if event, isLate := lateEvents[name]; isLate {
			await(t, "the event "+event, func() bool {
				return slices.ContainsFunc(w.recorded(), func(s appSample) bool { return s.event == event })
			})
		}
	}
	return it.scene
}
