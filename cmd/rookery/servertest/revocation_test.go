package servertest

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// revocation is an operation that ends the right of a scene's target to write.
type revocation struct {
	name    string
	op      *protocol.Operation
	request string
	channel string // the target writes into it
	canRead bool   // the target can still read the channel
	canEdit bool   // the target can still edit own messages, which needs only the right to read
}

// revocations are all operations that end the right to write.
var revocations = []revocation{
	{"ban", &protocol.ModerationBan.Operation, `{"communityId":"$community","userId":"$target"}`, "general", false, false},
	{"raid undone", &protocol.RaidBan.Operation, `{"communityId":"$community","userIds":["$target"]}`, "general", false, false},
	{"kick", &protocol.ModerationKick.Operation, `{"communityId":"$community","userId":"$target"}`, "general", false, false},
	{"timeout", &protocol.ModerationTimeout.Operation, `{"communityId":"$community","userId":"$target","durationSeconds":600}`, "general", true, false},
	{"member removed", &protocol.MemberRemove.Operation, `{"communityId":"$community","userId":"$target"}`, "general", false, false},
	{"role unassigned", &protocol.RoleUnassign.Operation, `{"communityId":"$community","userId":"$target","roleId":"$memberRole"}`, "general", true, true},
	{"role changed", &protocol.RoleUpdate.Operation, `{"communityId":"$community","roleId":"$memberRole","actions":["READ_CHANNEL","READ_MESSAGE"]}`, "general", true, true},
	{"channel made private", &protocol.ChannelUpdate.Operation, `{"id":"$second","isPrivate":true}`, "second", false, false},
	{"removed from a private channel", &protocol.ChannelMemberRemove.Operation, `{"channelId":"$private","userId":"$target"}`, "private", false, false},
}

// TestRightsEndAtOnce has a member write without a pause, over REST and sockets of two nodes, while
// a moderator revokes the right to write. Every node must refuse each attempt that begins after the
// moderator's request was answered.
func TestRightsEndAtOnce(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	rounds := testenv.Size(2, 20)
	for _, r := range revocations {
		t.Run(r.name, func(t *testing.T) {
			for i := range rounds {
				r.run(t, stage, nodes, nodes[i%len(nodes)])
			}
		})
	}
}

// racingWriter counts attempts to write that race with a revocation.
type racingWriter struct {
	revoked         *atomic.Bool // the revocation was answered
	attemptsAfter   int          // attempts to make after the revocation
	successesBefore atomic.Int64
}

// write repeats an attempt until attemptsAfter of them began after the revocation, which must all
// fail.
func (w *racingWriter) write(t *testing.T, what string, attempt func() error) {
	for remaining := w.attemptsAfter; remaining > 0; {
		afterRevocation := w.revoked.Load()
		err := attempt()
		if afterRevocation {
			remaining--
		}
		switch {
		case err == nil && afterRevocation:
			t.Errorf("%s succeeded although it began after the revocation was answered", what)
		case err == nil:
			w.successesBefore.Add(1)
		}
	}
}

// run has the target write through all nodes while the moderator revokes the right through one.
func (r revocation) run(t *testing.T, stage *stage, nodes []*node, moderatorNode *node) {
	t.Helper()
	scene := stage.newScene(t, personaOf('O'))
	token := stage.token(t, scene.id("target"), newID())
	channel := scene.vars[r.channel]
	ctx, cancel := context.WithCancel(within(t))
	defer cancel()
	writer := &racingWriter{revoked: &atomic.Bool{}, attemptsAfter: 5}
	var writers sync.WaitGroup
	for _, n := range nodes {
		r.startWriters(ctx, t, n, token, channel, writer, &writers)
	}
	await(t, "the target writes", func() bool { return writer.successesBefore.Load() >= int64(6*len(nodes)) })
	if got := (call{r.op, scene.fill(t, r.request)}).send(t, moderatorNode, scene.token); got.status != r.op.SuccessStatus() {
		t.Errorf("%s: got %s, want %d", r.name, got, r.op.SuccessStatus())
	}
	writer.revoked.Store(true)
	writers.Wait()
	for _, n := range nodes {
		err := n.api().WithToken(token).Call(ctx, "POST", "/api/messages", load.MessageBody(channel, "x"), nil)
		if status(err) != 403 || r.name == "timeout" && !strings.Contains(err.Error(), "You are timed out in this community. Time remaining: ") {
			t.Errorf("%s: sending a message got %v, want 403", r.name, err)
		}
		_, err = n.api().WithToken(token).History(ctx, channel)
		if (err == nil) != r.canRead {
			t.Errorf("%s: reading the history got error %v, want success: %t", r.name, err, r.canRead)
		}
	}
}

// startWriters has the target send messages by REST and by a socket, react to a message and, unless
// canEdit, edit it, all through one node and at the same time.
func (r revocation) startWriters(ctx context.Context, t *testing.T, n *node, token, channel string, writer *racingWriter, writers *sync.WaitGroup) {
	t.Helper()
	api := n.api().WithToken(token)
	var own struct{ ID string }
	if err := api.Call(ctx, "POST", "/api/messages", load.MessageBody(channel, "mine"), &own); err != nil {
		t.Fatalf("%s: %v", r.name, err)
	}
	native := dialNative(t, n, token)
	native.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
	writers.Go(func() {
		writer.write(t, "a message by REST", func() error { return api.Call(ctx, "POST", "/api/messages", load.MessageBody(channel, "x"), nil) })
	})
	writers.Go(func() {
		id := int64(0)
		writer.write(t, "a message by the native websocket", func() error {
			id++
			if f := native.call(id, "message.send", load.MessageBody(channel, "x")); f.Err != nil {
				return fmt.Errorf("%s", f.Err.Message)
			}
			return nil
		})
	})
	writers.Go(func() {
		writer.write(t, "a reaction", func() error {
			return api.Call(ctx, "POST", "/api/messages/reactions", map[string]string{"messageId": own.ID, "emoji": "x"}, nil)
		})
	})
	if !r.canEdit {
		writers.Go(func() {
			change := map[string]any{"spans": []map[string]string{{"type": "PLAINTEXT", "text": "edited"}}}
			writer.write(t, "an edit", func() error { return api.Call(ctx, "PATCH", "/api/messages/"+own.ID, change, nil) })
		})
	}
}

// TestRemovedMemberGetsOneEvent bans, kicks or removes a member. The member must get the event about
// it and no later message of the community, on either node.
func TestRemovedMemberGetsOneEvent(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	for _, r := range revocations {
		event := map[string]string{"ban": "userBanned", "kick": "userKicked", "member removed": "userKicked"}[r.name]
		if event == "" {
			continue
		}
		t.Run(r.name, func(t *testing.T) {
			a := newAudience(t, stage.newScene(t, personaOf('O')), "witness", "target")
			if got := (call{r.op, a.scene.fill(t, r.request)}).send(t, nodes[0], a.scene.token); got.status != r.op.SuccessStatus() {
				t.Fatal(got)
			}
			witness := stage.token(t, a.scene.id("witness"), newID())
			for _, n := range nodes {
				if err := n.api().WithToken(witness).Call(within(t), "POST", "/api/messages", load.MessageBody(a.scene.vars["general"], "after the removal"), nil); err != nil {
					t.Fatal(err)
				}
			}
			a.awaitDelivery(t, nodes[0])
			for _, viewer := range a.viewers {
				removals, messages := 0, 0
				for _, e := range viewer.takeEvents() {
					switch {
					case e.name == event:
						removals++
					case e.name == "newMessage" && strings.Contains(string(e.payload), "after the removal"):
						messages++
					}
				}
				want := map[string][2]int{"target": {1, 0}, "witness": {1, 2}} // removals and messages
				if w := want[viewer.name]; w != [2]int{removals, messages} {
					t.Errorf("%s got %d %s and %d messages, want %v", viewer.name, removals, event, messages, w)
				}
			}
		})
	}
}
