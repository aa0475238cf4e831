package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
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

// usesRow reports whether TestEvents performs this row.
func (l staleViews) usesRow(r row) bool {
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

// audience has clients that observe a scene from two nodes: the actor, a member who is the target
// of the operation, another member, a user without a community, and an outsider whom the operation
// must not reach.
type audience struct {
	stage         *stage
	scene         *scene
	outsiderScene *scene // community of the outsider
	barriers      []*scene
	viewers       []*viewer
}

func newAudience(t *testing.T, stage *stage, actor persona) *audience {
	t.Helper()
	a := &audience{stage: stage, scene: stage.newScene(t, actor), outsiderScene: stage.newCommunity(t, personaOf('m'))}
	// Each viewer belongs to a barrier community. When a viewer receives a message from it, all
	// earlier events have arrived. The outsider shares no community with the others.
	a.barriers = []*scene{stage.newCommunity(t, personaOf('m')), a.outsiderScene}
	names := []string{"me", "target", "witness", "stranger"}
	for _, name := range names {
		a.barriers[0].admitUser(t, a.scene.id(name))
	}
	for i, name := range names {
		token := a.scene.token
		if name != "me" {
			token = stage.token(t, a.scene.id(name), newID())
		}
		a.viewers = append(a.viewers, newViewer(t, name, stage.nodes[i%len(stage.nodes)], a.scene, token))
	}
	a.viewers = append(a.viewers, newViewer(t, "outsider", stage.nodes[0], a.scene, a.outsiderScene.token))
	return a
}

// awaitDelivery sends a message to each barrier community and waits until all connected viewers
// have received it, and with it all earlier events.
func (a *audience) awaitDelivery(t *testing.T, n *node) {
	t.Helper()
	for _, community := range a.barriers {
		if err := n.api().WithToken(community.token).Call(within(t), "POST", "/api/messages", load.MessageBody(community.vars["second"], "barrier"), nil); err != nil {
			t.Fatalf("send a barrier message: %v", err)
		}
	}
	for _, v := range a.viewers {
		await(t, v.name+" receives the barrier message", func() bool {
			v.mu.Lock()
			defer v.mu.Unlock()
			return v.isDisconnected() || slices.ContainsFunc(v.events, a.isBarrier)
		})
	}
}

// isBarrier reports whether an event belongs to awaitDelivery.
func (a *audience) isBarrier(e receivedEvent) bool {
	return slices.ContainsFunc(a.barriers, func(community *scene) bool { return strings.Contains(string(e.payload), community.vars["second"]) })
}

// verify performs an operation and compares what each viewer shows with what a new client gets. The
// outsider must receive no event.
func (a *audience) verify(t *testing.T, n *node, mayBeStale func(viewer, view string) bool, operation func()) {
	t.Helper()
	operation()
	a.awaitDelivery(t, n)
	for _, v := range a.viewers {
		if v.name == "outsider" {
			for _, e := range v.takeEvents() {
				if !a.isBarrier(e) {
					t.Errorf("the outsider received %s %s", e.name, e.payload)
				}
			}
		}
		if v.isDisconnected() {
			continue
		}
		v.awaitFreshModel(t, func(view string) bool { return mayBeStale(v.name, view) })
	}
}

// TestEvents performs every operation that changes something, as the community's admin or another
// persona with permission. Every viewer, who only applies events, must then show what a new client
// does, and outsiders must receive no events. The viewers are on two nodes.
func TestEvents(t *testing.T) {
	t.Parallel()
	rows := readMatrix(t)
	stale := readStaleViews(t, rows)
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2)
	stage := newStage(t, url, nodes...)
	t.Run("rows", func(t *testing.T) {
		for i, r := range rows {
			if !stale.usesRow(r) {
				continue
			}
			actors := r.allowed()
			actor := actors[0]
			if slices.Contains(actors, personaOf('A')) {
				actor = personaOf('A')
			}
			t.Run(r.name, func(t *testing.T) {
				t.Parallel()
				a := newAudience(t, stage, actor)
				n := nodes[i%2]
				a.verify(t, n, func(viewer, view string) bool { return stale.allows(r, actor, viewer, view) }, func() {
					if got := (call{r.op, a.scene.fill(t, r.request)}).send(t, n, a.scene.token); got.status != r.status {
						t.Errorf("%s as %s: got %s, want %d", r.name, actor.name, got, r.status)
					}
				})
			})
		}
	})
	eventShapes.compare(t, "events.txt")
	expectCleanLogs(t, nodes...)
}
