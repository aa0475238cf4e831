package servertest

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// directUser is a user who writes direct messages, with a socket on a node.
type directUser struct {
	*socketClient
	scene *scene
}

// newDirectUsers connects n users who share no community. They are on the nodes in turn.
func newDirectUsers(t *testing.T, stage *stage, n int) []directUser {
	t.Helper()
	list := make([]directUser, n)
	for i := range list {
		scene := stage.newScene(t, personaOf('n'))
		list[i] = directUser{newSocketClient(t, fmt.Sprint("user ", i), scene.vars["me"], scene.token, stage.nodes[i%len(stage.nodes)]), scene}
	}
	return list
}

func (u directUser) call(t *testing.T, method, path string, body, reply any) {
	t.Helper()
	if err := u.api.Call(within(t), method, path, body, reply); err != nil {
		t.Fatalf("%s %s as %s: %v", method, path, u.name, err)
	}
}

// expectStatus checks that a request gets this status.
func (u directUser) expectStatus(t *testing.T, want int, method, path string, body any) {
	t.Helper()
	if err := u.api.Call(within(t), method, path, body, nil); status(err) != want {
		t.Errorf("%s %s as %s: %v, want %d", method, path, u.name, err, want)
	}
}

// directMessageBody returns the body of a direct message.
func directMessageBody(group, text string) map[string]any {
	return map[string]any{
		"directMessageGroupId": group, "attachments": []string{},
		"spans": []map[string]any{{"type": "PLAINTEXT", "text": text}},
	}
}

// open creates a direct message group, or returns the one that exists.
func (u directUser) open(t *testing.T, body map[string]any) protocol.DirectGroup {
	t.Helper()
	var g protocol.DirectGroup
	u.call(t, "POST", "/api/direct-messages", body, &g)
	return g
}

// say sends a direct message over the socket and returns its id.
func (u directUser) say(t *testing.T, group, text string) (id string) {
	t.Helper()
	ack, err := u.socket.Ask(within(t), "sendDirectMessage", directMessageBody(group, text))
	if err == nil {
		err = json.Unmarshal(ack, &id)
	}
	if err != nil {
		t.Fatalf("%s sends: %v", u.name, err)
	}
	return id
}

// blockMessageInserts locks the table of messages until the transaction ends, so that no message is
// stored.
func blockMessageInserts(t *testing.T, url string) pgx.Tx {
	t.Helper()
	db, err := pgx.Connect(within(t), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close(context.WithoutCancel(t.Context())) })
	tx, err := db.Begin(within(t))
	if err == nil {
		_, err = tx.Exec(within(t), `LOCK TABLE message IN SHARE MODE`)
	}
	if err != nil {
		t.Fatal(err)
	}
	return tx
}

// directTest has four users without a common community. They are on two nodes in turn.
type directTest struct {
	url                string
	stage              *stage
	ann, bob, cid, dan directUser
}

// TestDirectMessages creates, uses and leaves direct message groups with members on two nodes.
func TestDirectMessages(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	stage := newStage(t, url, startCluster(t, url, 2)...)
	people := newDirectUsers(t, stage, 4)
	d := &directTest{url: url, stage: stage, ann: people[0], bob: people[1], cid: people[2], dan: people[3]}
	pair := d.testPairCreation(t)
	d.testPairEvents(t, pair)
	lastPairMessage := d.testLeaving(t, pair)
	group, lastGroupMessage := d.testGroup(t)
	d.testUnstoredLastMessage(t, group)
	d.testPages(t, group, lastGroupMessage)
	var list []protocol.DirectGroup
	d.ann.call(t, "GET", "/api/direct-messages", nil, &list)
	if len(list) < 2 || list[0].ID.String() != group || list[1].ID.String() != pair || list[1].LastMessage.ID.String() != lastPairMessage || list[1].LastMessage.DirectMessageGroupID == nil {
		t.Errorf("list of conversations: got %+v, want the group and then the pair, by activity", list)
	}
	d.testInvalidMembers(t, pair, group)
	d.testLastMemberLeaves(t, pair)
	expectCleanLogs(t, stage.nodes...)
}

// testPairCreation has ann and bob open a conversation with each other at the same time. Both must get
// the same one.
func (d *directTest) testPairCreation(t *testing.T) (pair string) {
	t.Helper()
	var groups [8]protocol.DirectGroup
	var requests sync.WaitGroup
	for i := range groups {
		from, to := d.ann, d.bob
		if i%2 == 1 {
			from, to = d.bob, d.ann
		}
		requests.Go(func() { groups[i] = from.open(t, map[string]any{"userIds": []string{to.id}}) })
	}
	requests.Wait()
	for _, g := range groups {
		if g.ID != groups[0].ID || g.IsGroup || len(g.Members) != 2 || g.LastMessage != nil {
			t.Fatalf("new conversation: got %+v, want the pair %s without messages", g, groups[0].ID)
		}
	}
	return groups[0].ID.String()
}

// testPairEvents expects that both members of a pair receive its events, and that nobody else can read
// it, not even the owner of the instance.
func (d *directTest) testPairEvents(t *testing.T, pair string) {
	t.Helper()
	first := d.ann.say(t, pair, "hello bob")
	d.ann.awaitEvent("newDirectMessage", first)
	d.bob.awaitEvent("newDirectMessage", first)
	if err := d.bob.socket.Emit("typingStart", map[string]any{"directMessageGroupId": pair}); err != nil {
		t.Fatal(err)
	}
	d.ann.awaitEvent("userTyping", pair)
	d.bob.call(t, "POST", "/api/messages/reactions", map[string]any{"messageId": first, "emoji": "👍"}, nil)
	d.ann.awaitEvent("reactionAdded", first)
	d.cid.expectStatus(t, http.StatusForbidden, "GET", "/api/messages/group/"+pair, nil)
	d.cid.expectStatus(t, http.StatusForbidden, "GET", "/api/messages/"+first, nil)
	d.cid.expectStatus(t, http.StatusForbidden, "POST", "/api/messages", directMessageBody(pair, "from outside"))
	owner := d.stage.newScene(t, personaOf('O'))
	if err := d.stage.nodes[0].api().WithToken(owner.token).Call(within(t), "GET", "/api/messages/group/"+pair, nil, nil); status(err) != http.StatusForbidden {
		t.Errorf("direct messages as the owner of the instance: got %v, want 403", err)
	}
}

// testLeaving has bob leave the pair and ann open it again. Bob must receive no message that ann sends
// in between. It returns the last message.
func (d *directTest) testLeaving(t *testing.T, pair string) (last string) {
	t.Helper()
	anns, bobs := d.ann.say(t, pair, "a message of ann"), d.bob.say(t, pair, "a message of bob")
	d.bob.call(t, "DELETE", "/api/direct-messages/"+pair+"/members/me", nil, nil)
	d.bob.expectStatus(t, http.StatusForbidden, "POST", "/api/messages", directMessageBody(pair, "from outside"))
	d.bob.expectStatus(t, http.StatusForbidden, "GET", "/api/messages/"+bobs, nil)
	d.bob.expectStatus(t, http.StatusForbidden, "DELETE", "/api/messages/"+anns, nil)
	d.bob.expectStatus(t, http.StatusNotFound, "DELETE", "/api/messages/"+newID().String(), nil)
	d.bob.call(t, "DELETE", "/api/messages/"+bobs, nil, nil) // authors may delete their messages after they have left
	d.ann.awaitEvent("deleteMessage", bobs)
	d.bob.expectStatus(t, http.StatusForbidden, "DELETE", "/api/messages/"+bobs, nil)
	missed := d.ann.say(t, pair, "sent while bob is not a member")
	d.ann.awaitEvent("newDirectMessage", missed)
	d.ann.awaitEvent("readReceiptUpdated", missed) // the members at this time receive it, so bob must not be back yet
	reopened := d.ann.open(t, map[string]any{"userIds": []string{d.bob.id}})
	if reopened.ID.String() != pair || len(reopened.Members) != 2 {
		t.Errorf("conversation opened again: got %+v, want %s with both members", reopened, pair)
	}
	last = d.ann.say(t, pair, "bob is back")
	d.bob.mu.Lock()
	for _, e := range d.bob.received {
		// Notifications are created a moment after the message. By then bob may be back, and can read it.
		if e.name != "newNotification" && containsText(e.payload, missed) {
			t.Errorf("bob received %s %s, which was sent while he was not a member", e.name, e.payload)
		}
	}
	d.bob.mu.Unlock()
	d.bob.awaitEvent("newDirectMessage", last)
	return last
}

// testGroup creates a group, to which a fourth member is added. It returns the last message.
func (d *directTest) testGroup(t *testing.T) (id, last string) {
	t.Helper()
	group := d.cid.open(t, map[string]any{"userIds": []string{d.ann.id, d.cid.id, d.bob.id}, "name": "three"})
	if !group.IsGroup || len(group.Members) != 3 || group.Name == nil || *group.Name != "three" {
		t.Fatalf("new group: got %+v, want one with 3 members and the name three", group)
	}
	id = group.ID.String()
	first := d.ann.say(t, id, "hi all")
	for _, member := range []directUser{d.ann, d.bob, d.cid} {
		member.awaitEvent("newDirectMessage", first)
	}
	// The others must not receive a read receipt for the author's own message: their clients would clear
	// their badge. The profile event comes from the same actor, so it arrives after such a receipt.
	if err := d.ann.socket.Emit("markAsRead", map[string]string{"lastReadMessageId": first, "directMessageGroupId": id}); err != nil {
		t.Fatal(err)
	}
	d.ann.awaitEvent("readReceiptUpdated", first) // sending causes one receipt, markAsRead the other
	d.ann.awaitEvent("readReceiptUpdated", first)
	d.ann.call(t, "PATCH", "/api/users/profile", map[string]string{"displayName": "Ann"}, nil)
	if names := d.bob.awaitEvent("userProfileUpdated", "Ann"); slices.Contains(names, "readReceiptUpdated") {
		t.Errorf("bob received %v, want no readReceiptUpdated", names)
	}
	d.dan.expectStatus(t, http.StatusForbidden, "GET", "/api/direct-messages/"+id, nil)
	d.cid.call(t, "POST", "/api/direct-messages/"+id+"/members", map[string]any{"userIds": []string{d.dan.id}}, &group)
	if len(group.Members) != 4 || group.LastMessage == nil || group.LastMessage.AuthorID.String() != d.cid.id {
		t.Errorf("group with a new member: got %+v, want 4 members and the message that cid has added one", group)
	}
	last = d.bob.say(t, id, "welcome dan")
	d.dan.awaitEvent("newDirectMessage", last)

	// Any member may rename the group, and all members receive the new name.
	d.bob.call(t, "PATCH", "/api/direct-messages/"+id, map[string]any{"name": "four friends"}, &group)
	if group.Name == nil || *group.Name != "four friends" || len(group.Members) != 4 {
		t.Errorf("renamed group: got %+v, want 4 members and the name four friends", group)
	}
	for _, member := range []directUser{d.ann, d.bob, d.cid, d.dan} {
		member.awaitEvent("dmGroupUpdated", "four friends")
	}
	return id, last
}

// testUnstoredLastMessage reads the list of conversations before Postgres has stored the last message,
// as clients do when they receive one. The server must wait and include the message.
func (d *directTest) testUnstoredLastMessage(t *testing.T, group string) {
	t.Helper()
	tx := blockMessageInserts(t, d.url)
	if err := d.bob.socket.Emit("sendDirectMessage", directMessageBody(group, "not stored yet")); err != nil {
		t.Fatal(err)
	}
	d.ann.awaitEvent("newDirectMessage", "not stored yet")
	var list []protocol.DirectGroup
	var request sync.WaitGroup
	request.Go(func() { d.ann.call(t, "GET", "/api/direct-messages", nil, &list) })
	for range 5 { // a list that does not wait would be answered in this time
		d.ann.call(t, "GET", "/api/users/profile", nil, nil)
	}
	if err := tx.Rollback(t.Context()); err != nil {
		t.Fatal(err)
	}
	request.Wait()
	if last := list[0].LastMessage; last == nil || last.Spans[0].Text == nil || *last.Spans[0].Text != "not stored yet" {
		t.Errorf("list of conversations has the last message %+v, want the one that was not stored yet", last)
	}
}

// testPages reads the newest message and, by its token, the one before it.
func (d *directTest) testPages(t *testing.T, group, secondNewest string) {
	t.Helper()
	var newest, previous protocol.MessagePage
	path := "/api/direct-messages/" + group + "/messages?limit=1"
	d.ann.call(t, "GET", path, nil, &newest)
	d.ann.call(t, "GET", path+"&continuationToken="+newest.ContinuationToken, nil, &previous)
	if len(newest.Messages) != 1 || len(previous.Messages) != 1 || previous.Messages[0].ID.String() != secondNewest {
		t.Errorf("pages of one message: got %+v and %+v, want %s on the second", newest, previous, secondNewest)
	}
}

func (d *directTest) testInvalidMembers(t *testing.T, pair, group string) {
	t.Helper()
	unknown := newID().String()
	for _, request := range []struct {
		status int
		path   string
		body   map[string]any
	}{
		{http.StatusNotFound, "", map[string]any{"userIds": []string{unknown}}},
		{http.StatusBadRequest, "", map[string]any{}},
		{http.StatusBadRequest, "", map[string]any{"userIds": []string{d.ann.id}, "name": "a\x00b"}},
		{http.StatusNotFound, "/" + group + "/members", map[string]any{"userIds": []string{unknown}}},
		{http.StatusForbidden, "/" + pair + "/members", map[string]any{"userIds": []string{d.cid.id}}},
	} {
		d.ann.expectStatus(t, request.status, "POST", "/api/direct-messages"+request.path, request.body)
	}
}

// testLastMemberLeaves has both members leave the pair. The server must delete its messages, and the
// next conversation of the two is a new one.
func (d *directTest) testLastMemberLeaves(t *testing.T, pair string) {
	t.Helper()
	for _, member := range []directUser{d.ann, d.bob} {
		member.call(t, "DELETE", "/api/direct-messages/"+pair+"/members/me", nil, nil)
	}
	if next := d.bob.open(t, map[string]any{"userIds": []string{d.ann.id}}); next.ID.String() == pair || next.LastMessage != nil {
		t.Errorf("conversation after both members left: got %+v, want a new one", next)
	}
	d.stage.purgeDeleted(t)
	if n := d.stage.countRows(t, `SELECT count(*) FROM message WHERE direct_message_group_id = $1::uuid`, pair); n != 0 {
		t.Errorf("%d messages of a conversation without members are stored, want none", n)
	}
}

// TestDirectRightsEndAtOnce has a user send direct messages without a pause, through both nodes,
// while the right to do so ends. The server must refuse each message that begins after the request
// that ends it was answered.
func TestDirectRightsEndAtOnce(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	for name, end := range map[string]func(t *testing.T, sender, other directUser, group string){
		"left": func(t *testing.T, sender, _ directUser, group string) {
			sender.call(t, "DELETE", "/api/direct-messages/"+group+"/members/me", nil, nil)
		},
		"blocked": func(t *testing.T, sender, other directUser, _ string) {
			other.call(t, "POST", "/api/users/block/"+sender.id, nil, nil)
		},
		"blocks": func(t *testing.T, sender, other directUser, _ string) {
			sender.call(t, "POST", "/api/users/block/"+other.id, nil, nil)
		},
	} {
		t.Run(name, func(t *testing.T) {
			people := newDirectUsers(t, stage, 2)
			group := people[0].open(t, map[string]any{"userIds": []string{people[1].id}}).ID.String()
			sender := &racingWriter{revoked: &atomic.Bool{}, attemptsAfter: 5}
			var writers sync.WaitGroup
			for _, n := range stage.nodes {
				api := n.api().WithToken(people[0].scene.token)
				writers.Go(func() {
					sender.write(t, "a message", func() error { return api.Call(within(t), "POST", "/api/messages", directMessageBody(group, "x"), nil) })
				})
			}
			await(t, "the server accepts messages", func() bool { return sender.successesBefore.Load() > 4 })
			end(t, people[0], people[1], group)
			sender.revoked.Store(true)
			writers.Wait()
			if name != "left" { // the other user can't write either
				people[1].expectStatus(t, http.StatusForbidden, "POST", "/api/direct-messages", map[string]any{"userIds": []string{people[0].id}})
				people[1].expectStatus(t, http.StatusForbidden, "POST", "/api/messages", directMessageBody(group, "x"))
			}
		})
	}
}

// TestDeletedAccountLeavesDirectMessages deletes the account of a member. The messages stay without
// an author, and the other member can go on.
func TestDeletedAccountLeavesDirectMessages(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	people := newDirectUsers(t, stage, 2)
	remaining, deleted := people[0], people[1]
	group := remaining.open(t, map[string]any{"userIds": []string{deleted.id}}).ID.String()
	message := deleted.say(t, group, "goodbye")
	remaining.awaitEvent("newDirectMessage", message)
	owner := stage.newScene(t, personaOf('O'))
	if err := stage.nodes[0].api().WithToken(owner.token).Call(within(t), "DELETE", "/api/users/admin/"+deleted.id, nil, nil); err != nil {
		t.Fatal(err)
	}
	var m protocol.Message
	remaining.call(t, "GET", "/api/messages/"+message, nil, &m)
	if m.AuthorID != nil {
		t.Errorf("message of a deleted account has author %v, want none", m.AuthorID)
	}
	var d protocol.DirectGroup
	remaining.call(t, "GET", "/api/direct-messages/"+group, nil, &d)
	if len(d.Members) != 1 {
		t.Errorf("conversation has members %+v, want only one", d.Members)
	}
	remaining.say(t, group, "alone")
}
