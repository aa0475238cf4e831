package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// eventsFile lists the views that an operation changes without an event, with the reason.
const eventsFile = "testdata/events.txt"

// staleViews maps a line of the matrix to the views that may be stale after it, as "viewer:view". A
// * stands for all viewers or views.
type staleViews map[string][]string

func readStaleViews(t *testing.T, rows []row) staleViews {
	t.Helper()
	stale := staleViews{}
	for _, words := range readExceptionFile(t, eventsFile, 2, rows) {
		stale[words[0]] = append(stale[words[0]], strings.Split(words[1], ",")...)
	}
	return stale
}

// permissionVariants are the variants of rows that differ from their operation's first row only in who may perform
// or see them.
var permissionVariants = []string{"above", "admin", "more", "hidden", "toHidden"}

// usesRow reports whether TestEvents performs this row. Only soak tests perform the permissionVariants.
func (l staleViews) usesRow(r row) bool {
	if _, variant, _ := strings.Cut(r.name, "/"); slices.Contains(permissionVariants, variant) && !testenv.IsSoak() {
		return false
	}
	isChange := r.op.Method != http.MethodGet && len(r.allowed()) > 0 && r.status < 300
	return isChange && !slices.Contains(l[r.name], "skip")
}

// allows reports whether a view of a viewer may be stale after the row.
func (l staleViews) allows(r row, actor persona, viewer, view string) bool {
	if viewer == "me" && actor.community == "" && view != "mine" && view != "me" {
		return true // an actor who is not a member gets no events of the community
	}
	for _, allowed := range l[r.name] {
		who, what, _ := strings.Cut(allowed, ":")
		if (who == "*" || who == viewer) && (what == "*" || what == view) {
			return true
		}
	}
	return false
}

// audience has clients that observe a scene from two nodes.
type audience struct {
	scene   *scene
	barrier *scene // community of all viewers. When a viewer receives a message from it, all earlier events have arrived.
	viewers []*viewer
	natives []*nativeClient
}

// newAudience connects the users of a scene that have these names.
func newAudience(t *testing.T, scene *scene, names ...string) *audience {
	t.Helper()
	stage := scene.stage
	a := &audience{scene: scene, barrier: stage.prepareCommunity(t, personaOf('m'))}
	a.barrier.keepOnly([]string{"me", "memberRole", "general"})
	for _, name := range names {
		a.barrier.addMemberByID(scene.id(name), "Member")
	}
	if scene.botToken != "" {
		a.barrier.addMemberByID(scene.id("bot"), "Member")
	}
	a.barrier.insertRows(t)
	if scene.botToken != "" { // some events are only for bots
		a.connectNative(t, stage.nodes[0], scene.botToken)
	}
	for i, name := range names {
		token := scene.token
		if name != "me" {
			token = stage.token(t, scene.id(name), newID())
		}
		a.viewers = append(a.viewers, connectViewer(t, name, stage.nodes[i%len(stage.nodes)], scene, token))
		a.connectNative(t, stage.nodes[i%len(stage.nodes)], token)
	}
	return a
}

// connectNative opens a native socket, so that checkSchemas sees its events. The viewers use Socket.IO.
func (a *audience) connectNative(t *testing.T, n *node, token string) {
	t.Helper()
	c := dialNativeOffering(t, n, token, nil, bothVersions...)
	c.awaitEvent("ready")
	a.natives = append(a.natives, c)
}

// awaitDelivery sends a message to the barrier community and waits until all connected viewers
// have received it, and with it all earlier events.
func (a *audience) awaitDelivery(t *testing.T, n *node) {
	t.Helper()
	if err := n.api().WithToken(a.barrier.token).Call(within(t), "POST", "/api/messages", load.MessageBody(a.barrier.vars["general"], "barrier"), nil); err != nil {
		t.Fatalf("send a barrier message: %v", err)
	}
	for _, v := range a.viewers {
		await(t, v.name+" receives the barrier message", func() bool {
			v.mu.Lock()
			defer v.mu.Unlock()
			return v.isDisconnected() || slices.ContainsFunc(v.events, a.isBarrier)
		})
	}
	for _, c := range a.natives {
		for {
			if f, closeCode := c.readFrameOrClose(); closeCode != 0 || a.isBarrier(receivedEvent{f.Ev, f.D}) {
				break
			}
		}
	}
}

// isBarrier reports whether an event belongs to awaitDelivery.
func (a *audience) isBarrier(e receivedEvent) bool {
	return strings.Contains(string(e.payload), a.barrier.vars["general"])
}

// viewerNames returns who observes a row: the actor, a member who is the target of the operation, another member, and a
// user without a community. Fetching views takes most of the test's time, so the last two observe only requests that
// name them, except in soak tests.
func (r row) viewerNames() []string {
	names := []string{"me", "target"}
	for _, name := range []string{"witness", "stranger"} {
		if testenv.IsSoak() || strings.Contains(r.request, "$"+name) {
			names = append(names, name)
		}
	}
	return names
}

// lateEvents follow the reply to a row only after the voice room has batched its hints, so a barrier can overtake them.
var lateEvents = map[string]string{"voice.join": "voiceChannelUserJoined", "voice.refreshGroup": "dmVoiceCallStarted"}

// verify performs a row through a node and compares what viewers show with what a new client gets.
func (a *audience) verify(t *testing.T, n *node, r row, stale staleViews) {
	t.Helper()
	for _, v := range a.viewers {
		v.model = v.fetchViews(t, "all")
	}
	if got := r.perform(t, n, a.scene); got.status != r.status {
		t.Errorf("%s as %s: got %s, want %d", r.name, a.scene.caller.name, got, r.status)
	}
	if name, isLate := lateEvents[r.name]; isLate {
		await(t, "the caller receives "+name, func() bool {
			v := a.viewers[0]
			v.mu.Lock()
			defer v.mu.Unlock()
			return slices.ContainsFunc(v.events, func(e receivedEvent) bool { return e.name == name })
		})
	}
	a.awaitDelivery(t, n)
	for _, v := range a.viewers {
		if !v.isDisconnected() {
			v.awaitFreshModel(t, func(view string) bool { return stale.allows(r, a.scene.caller, v.name, view) })
		}
	}
}

// TestEvents performs every operation that changes something, as the community's admin or another
// persona with permission. Viewers, who only apply events, must then show what a new client
// does, and outsiders must receive no events. The viewers are on two nodes.
func TestEvents(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	rows := readMatrix(t)
	stale := readStaleViews(t, rows)
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2)
	schemas := checkSchemas(t, nodes...)
	stage := newStage(t, url, nodes...)
	outsiders := newAudience(t, stage.newCommunity(t, personaOf('n')), "me", "stranger")
	parts := newSubtests(t)
	for i, r := range rows {
		if !stale.usesRow(r) {
			continue
		}
		actors := r.allowed()
		actor := actors[0]
		if slices.Contains(actors, personaOf('A')) {
			actor = personaOf('A')
		}
		parts.run(r.name, func(t *testing.T) {
			newAudience(t, stage.newScene(t, actor), r.viewerNames()...).verify(t, nodes[i%2], r, stale)
		})
	}
	parts.wait()
	outsiders.awaitDelivery(t, nodes[0])
	for _, v := range outsiders.viewers {
		if v.isDisconnected() {
			t.Error("an outsider was disconnected")
		}
		for _, e := range slices.DeleteFunc(v.takeEvents(), outsiders.isBarrier) {
			t.Errorf("an outsider received %s %s", e.name, e.payload)
		}
	}
	schemas.expectAtLeast(t, 80, nativeEvents)
	eventShapes.compare(t, "events.txt")
	expectCleanLogs(t, nodes...)
}
