package servertest

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// replyOrNil returns nil if the user lacks the permission.
func replyOrNil[T any](t *testing.T, n *node, token, path string) *T {
	t.Helper()
	got, reply := getAs(t, n, token, path), new(T)
	if got.status == http.StatusForbidden {
		return nil
	}
	if got.status != http.StatusOK || json.Unmarshal([]byte(got.body), reply) != nil {
		t.Fatalf("%s: %s", path, got)
	}
	return reply
}

func expectSameReply(t *testing.T, what string, first, separate any) {
	t.Helper()
	got, _ := json.Marshal(first)
	if want, _ := json.Marshal(separate); string(got) != string(want) {
		t.Errorf("%s of the first screen:\n%s\nof the separate operation:\n%s", what, got, want)
	}
}

// expectSidebarAgrees compares a community of the first screen with its lists, and with the counts of Postgres.
func expectSidebarAgrees(t *testing.T, n *node, token string, got protocol.StartCommunity) {
	t.Helper()
	id := got.ID.String()
	want := protocol.StartCommunity{Community: got.Community, Channels: []protocol.StartChannel{}, Categories: []protocol.Category{}}
	if row := replyOrNil[protocol.Community](t, n, token, "/api/community/"+id); row != nil {
		want.Community = *row
	}
	if channels := replyOrNil[[]protocol.Channel](t, n, token, "/api/channels/community/"+id); channels != nil {
		want.Categories = *replyOrNil[[]protocol.Category](t, n, token, "/api/categories/community/"+id)
		counts := *replyOrNil[[]protocol.Unread](t, n, token, "/api/read-receipts/unread-counts")
		for _, c := range *channels {
			listed := protocol.StartChannel{Channel: c}
			i := slices.IndexFunc(counts, func(u protocol.Unread) bool { return u.ChannelID != nil && *u.ChannelID == c.ID })
			if i >= 0 {
				listed.Unread, listed.Mentions = min(counts[i].UnreadCount, protocol.MaxOverviewUnread), counts[i].MentionCount
				listed.LastReadMessageID = counts[i].LastReadMessageID
			}
			if want.Channels = append(want.Channels, listed); c.ArchivedAt == nil {
				want.Unread, want.Mentions = want.Unread+listed.Unread, want.Mentions+listed.Mentions
			}
		}
	}
	expectSameReply(t, "the community", got, want)
}

func expectScreenAgrees(t *testing.T, n *node, token string, start *protocol.Start) {
	t.Helper()
	id := start.Screen.CommunityID.String()
	want := &protocol.Screen{
		CommunityID:   start.Screen.CommunityID,
		Instance:      replyOrNil[protocol.PublicSettings](t, n, token, "/api/instance/settings/public"),
		Blocked:       *replyOrNil[[]protocol.PublicUser](t, n, token, "/api/users/blocked"),
		Appearance:    *replyOrNil[protocol.Appearance](t, n, token, "/api/appearance-settings"),
		InstanceRoles: *replyOrNil[protocol.UserRoles](t, n, token, "/api/roles/my/instance"),
		Roles:         replyOrNil[[]protocol.RoleSummary](t, n, token, "/api/roles/community/"+id+"/summaries"),
		Nicknames:     replyOrNil[protocol.Nicknames](t, n, token, "/api/membership/community/"+id+"/nicknames"),
		Permissions:   replyOrNil[protocol.CommunityPermissions](t, n, token, "/api/channels/community/"+id+"/permissions/me"),
		Timeout:       replyOrNil[protocol.TimeoutStatus](t, n, token, "/api/moderation/timeout-status/"+id+"/"+start.User.ID.String()),
	}
	for _, names := range []*protocol.Nicknames{start.Screen.Nicknames, want.Nicknames} {
		if names != nil {
			slices.SortFunc(names.Nicknames, func(a, b protocol.Nickname) int { return strings.Compare(a.Nickname, b.Nickname) })
		}
	}
	expectSameReply(t, "the other replies", start.Screen, want)
}

// changingCommunity has members, roles and channels that its owner changes at random.
type changingCommunity struct {
	*rand.Rand
	t                                  *testing.T
	nodes                              []*node
	id, ownerToken                     string
	users, roles, channels, categories []string
}

func (c *changingCommunity) anyNode() *node             { return c.nodes[c.IntN(len(c.nodes))] }
func (c *changingCommunity) pick(list ...string) string { return list[c.IntN(len(list))] }

// try returns the ID in the reply, if any. The server refuses some changes, such as adding a member twice.
func (c *changingCommunity) try(op string, fields map[string]any) (id string, isDone bool) {
	c.t.Helper()
	fields["communityId"] = c.id
	got := call{operationNamed(op), fields}.send(c.t, c.anyNode(), c.ownerToken)
	c.t.Logf("%s %v: %d", op, fields, got.status)
	var reply struct{ ID string }
	_ = json.Unmarshal([]byte(got.body), &reply)
	return reply.ID, got.status < http.StatusMultipleChoices
}

func (c *changingCommunity) change() (op string, fields map[string]any) {
	type f = map[string]any
	user, role, channel := c.pick(c.users...), c.pick(c.roles...), c.pick(c.channels...)
	actions := slices.DeleteFunc([]string{"READ_COMMUNITY", "READ_CHANNEL", "READ_MESSAGE", "READ_MEMBER", "UPDATE_CHANNEL"},
		func(string) bool { return c.IntN(3) == 0 })
	overrides := []f{{"targetType": "EVERYONE"}, {"targetType": "ROLE", "roleId": role}, {"targetType": "MEMBER", "userId": user}}
	for _, o := range overrides {
		o["allow"], o["deny"] = []string{}, []string{}
		o[c.pick("allow", "deny")] = []string{c.pick("READ_CHANNEL", "READ_CHANNEL", "CREATE_MESSAGE")}
	}
	changes := []struct {
		op     string
		fields f
	}{
		{"role.update", f{"roleId": role, "actions": append(actions, "CREATE_REACTION")}},
		{c.pick("role.assign", "role.unassign"), f{"roleId": role, "userId": user}},
		{"override.set", f{"id": channel, "preset": "CUSTOM", "overwrites": overrides}},
		{c.pick("member.add", "member.add", "member.remove"), f{"userId": user}},
		{c.pick(protocol.ChannelMemberAdd.Name, protocol.ChannelMemberRemove.Name), f{"channelId": channel, "userId": user}},
		{"channel.update", f{"id": channel, c.pick("isPrivate", "archived"): c.IntN(2) == 0}},
		{"channel.move", f{"id": channel, "categoryId": c.pick(c.categories...)}},
		{"nickname.set", f{"userId": user, "nickname": unique("n")}},
		{"moderation.timeout", f{"userId": user, "durationSeconds": 3600}},
	}
	chosen := changes[min(c.IntN(len(changes)), c.IntN(len(changes)))] // mostly those that change access
	return chosen.op, chosen.fields
}

func TestFirstScreenAgreesWithOperations(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	stage := newStage(t, database, startCluster(t, database, 3)...)
	scene := stage.newCommunity(t, personaOf('O'))
	c := &changingCommunity{Rand: rand.New(rand.NewPCG(testSeed(t), 0)), t: t, nodes: stage.nodes, ownerToken: scene.token}
	var community protocol.Community
	owner := c.anyNode().api().WithToken(c.ownerToken)
	if err := owner.Call(within(t), "POST", "/api/community", map[string]any{"name": "c"}, &community); err != nil {
		t.Fatal(err)
	}
	c.id = community.ID.String()
	for i, name := range []string{"founder", "target", "stranger"} {
		c.users = append(c.users, scene.vars[name])
		c.try("member.add", map[string]any{"userId": scene.vars[name]})
		channel, _ := c.try("channel.create", map[string]any{"name": name, "type": "TEXT", "isPrivate": i == 0})
		category, _ := c.try("category.create", map[string]any{"name": name})
		c.channels, c.categories = append(c.channels, channel), append(c.categories, category)
	}
	c.try("role.create", map[string]any{"name": "custom", "actions": []string{"READ_CHANNEL"}})
	for _, r := range (*replyOrNil[[]protocol.RoleSummary](t, c.anyNode(), c.ownerToken, "/api/roles/community/"+c.id+"/summaries"))[1:] {
		c.roles = append(c.roles, r.ID.String())
	}
	lengths := map[int]bool{}
	for done := 0; done < testenv.Size(40, 400) && !t.Failed(); {
		if _, isDone := c.try(c.change()); !isDone {
			continue
		}
		done++
		body := load.MessageBody(c.pick(c.channels...), "hi")
		_ = c.anyNode().api().WithToken(c.ownerToken).Call(within(t), "POST", "/api/messages", body, nil) // it may be archived
		for _, user := range c.users {
			token, path := stage.token(t, parsedID[protocol.AnyID](user), newID()), "/api/start?screen=true&communityId="+c.id
			start := replyOrNil[protocol.Start](t, c.anyNode(), token, path)
			expectScreenAgrees(t, c.anyNode(), token, start)
			communities := []protocol.Community{}
			for _, got := range start.Communities {
				if communities = append(communities, got.Community); got.ID == community.ID {
					expectSidebarAgrees(t, c.anyNode(), token, got)
					lengths[len(got.Channels)] = true
				}
			}
			mine := replyOrNil[[]protocol.Community](t, c.anyNode(), token, "/api/community/mine")
			expectSameReply(t, "the communities", communities, mine)
		}
	}
	if len(lengths) < 2 {
		t.Errorf("no change has changed a list of channels: %v", lengths)
	}
	expectCleanLogs(t, stage.nodes...)
}

// A user in 40 communities with 500 channels each gets the channels of the first ones and of the one that the client shows.
// The user's actor has loaded before, and has missed that the user joined.
func TestFirstScreenIsBounded(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	stage := newStage(t, database, n)
	scene := stage.newCommunity(t, personaOf('m'))
	token := stage.token(t, scene.id("stranger"), newID())
	before := len(replyOrNil[protocol.Start](t, n, token, "/api/start").Communities)
	last := newID().String()
	if _, err := stage.db.Exec(within(t), fmt.Sprintf(`
		ALTER TABLE channel DISABLE TRIGGER channel_periods; -- for this many rows in one statement, it takes minutes
		CREATE TEMP TABLE c AS SELECT CASE n WHEN 40 THEN '%[2]s' ELSE gen_random_uuid() END AS id, n FROM generate_series(1, 40) AS n;
		INSERT INTO community (id, name) SELECT id, n FROM c;
		INSERT INTO membership (id, user_id, community_id, joined_at) SELECT id, '%[1]s', id, now() - (41 - n) * interval '1 ms' FROM c;
		INSERT INTO role (id, name, community_id, actions) SELECT id, 'r', id, '{READ_MESSAGE,READ_CHANNEL}' FROM c;
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT id, '%[1]s', id, id FROM c;
		INSERT INTO channel (id, name, community_id, position) SELECT gen_random_uuid(), p, id, p FROM c, generate_series(1, 500) AS p;
		INSERT INTO message (id, channel_id, seq) SELECT id, id, 1 FROM channel WHERE position = 77;
		ANALYZE`, scene.vars["stranger"], last)); err != nil {
		t.Fatal(err)
	}
	start := replyOrNil[protocol.Start](t, n, token, "/api/start?communityId="+last)
	if before != 0 || len(start.Communities) != 40 {
		t.Fatalf("%d communities, then %d", before, len(start.Communities))
	}
	for i, c := range start.Communities {
		if isListed := i < 3 || i == 39; c.Unread != 1 || isListed != (len(c.Channels) == 500) || isListed == (c.Channels == nil) {
			t.Errorf("community %d has %d channels and %d unread messages", i, len(c.Channels), c.Unread)
		}
	}
}

func TestFirstScreenWithUnavailableCommunity(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	scene := newStage(t, database, n).newScene(t, personaOf('m'))
	tx, err := scene.stage.db.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(t.Context()) }()
	if _, err := tx.Exec(within(t), `LOCK TABLE category`); err != nil { // so that the community can't load
		t.Fatal(err)
	}
	start := replyOrNil[protocol.Start](t, n, scene.token, "/api/start")
	if c := start.Communities[0]; c.Name == "" || c.Unread == 0 || c.Channels != nil || len(start.DirectMessages) == 0 {
		t.Errorf("got %+v, want the DMs, and the community's count without its channels", start)
	}
}
