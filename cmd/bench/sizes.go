//go:build linux

package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	client "github.com/rookery-chat/rookery/cmd/load"
)

const (
	sizeFactor    = 10 // the large community has this many times the members and channels of the small one
	smallMembers  = 10_000
	smallChannels = 100
	sizeRounds    = 5 // how often each step is measured
)

// smallLabel names the small community in the table of results, where it is the base.
var smallLabel = fmt.Sprintf("with %d members", smallMembers)

// sizedCommunity is one of the two communities that sizes compares.
type sizedCommunity struct {
	id, general string   // ids of the community and of its general channel
	memberRole  string   // id of the role that every member has
	actions     []string // the permissions of memberRole
	asOwner     client.API
	asMember    client.API // logged in as members[0]
	ownerSocket *client.Socket
	db          *pgx.Conn
	members     []user
	outsider    user // not a member
}

// sizeSteps are the steps that sizes measures in both communities. run performs a step once and returns its duration.
var sizeSteps = []struct {
	name string
	run  func(c *sizedCommunity, ctx context.Context, round int) time.Duration
}{
	{"a member opens the community", (*sizedCommunity).open},
	{"a user joins", (*sizedCommunity).join},
	{"the role of all members changes", (*sizedCommunity).changeRole},
	{"a search for members", (*sizedCommunity).searchMembers},
	{"a ban", (*sizedCommunity).ban},
	{"@channel, until all notifications are stored", (*sizedCommunity).mentionAll},
}

// sizes measures the same requests in a small community and in one that is ten times as large. The goal is that
// durations grow no faster than the community, with 20 % allowed for noise.
func sizes(ctx context.Context, s *setup) {
	progress("sizes: %d members and %d channels, and %d times as many", smallMembers, smallChannels, sizeFactor)
	s.addUsers(ctx, smallMembers*sizeFactor+1) // the last one is the outsider
	small := s.createSized(ctx, "small", smallMembers, smallChannels)
	large := s.createSized(ctx, "large", smallMembers*sizeFactor, smallChannels*sizeFactor)
	s.compareSizes(ctx, "the first request after a start", smallLabel, s.timeLoading(ctx, small), s.timeLoading(ctx, large))

	server := s.startServer(ctx)
	defer server.stop()
	for _, c := range []*sizedCommunity{small, large} {
		s.connectSized(ctx, c, server)
		defer func() { _ = c.db.Close(context.WithoutCancel(ctx)); c.ownerSocket.Close() }()
	}
	for _, step := range sizeSteps {
		times := map[*sizedCommunity][]time.Duration{}
		for round := range sizeRounds {
			for _, c := range []*sizedCommunity{small, large} {
				times[c] = append(times[c], step.run(c, ctx, round))
			}
		}
		s.compareSizes(ctx, step.name, smallLabel, times[small], times[large])
	}
}

// compareSizes adds a result that compares the median durations of one step on two data sets. The large data set is
// sizeFactor times the size of the small one. baseName describes the small data set in the table.
func (s *setup) compareSizes(ctx context.Context, name, baseName string, onSmall, onLarge []time.Duration) {
	baseMs, valueMs := medianMs(onSmall), medianMs(onLarge)
	slowestMs := float64(slices.Max(onLarge)) / float64(time.Millisecond)
	s.results.add(result{
		name: "sizes: " + name + ": ms", value: valueMs, base: baseMs, baseName: baseName,
		goal: ratioAtMost(1.2 * sizeFactor), note: fmt.Sprintf("slowest %.1f ms", slowestMs),
	})
	check(ctx.Err())
}

// createSized creates a community whose members are s.users[:members]. It writes members and channels directly to
// Postgres, so only a server that starts afterwards knows them.
func (s *setup) createSized(ctx context.Context, name string, members, channels int) *sizedCommunity {
	server := s.startServer(ctx)
	defer server.stop()
	c := &sizedCommunity{members: s.users[:members], outsider: s.users[len(s.users)-1]}
	c.logIn(ctx, server)
	var created struct{ ID string }
	check(c.asOwner.Call(ctx, "POST", "/api/community", map[string]string{"name": name}, &created))
	c.id = created.ID
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	copyRows(ctx, db, "membership", []string{"id", "user_id", "community_id"}, members, func(i int) []any {
		return []any{newID(), c.members[i].id, c.id}
	})
	must(db.Exec(ctx, `
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), m.user_id, m.community_id, r.id
		FROM membership m JOIN role r ON r.community_id = m.community_id AND r.kind = 'MEMBER'
		WHERE m.community_id = $1 ON CONFLICT DO NOTHING`, c.id))
	copyRows(ctx, db, "channel", []string{"id", "name", "community_id"}, channels, func(i int) []any {
		return []any{newID(), fmt.Sprint("room", i), c.id}
	})
	check(db.QueryRow(ctx, `
		SELECT r.id, r.actions, c.id FROM role r JOIN channel c ON c.community_id = r.community_id AND c.name = 'general'
		WHERE r.community_id = $1 AND r.kind = 'MEMBER'`, c.id).Scan(&c.memberRole, &c.actions, &c.general))
	must(db.Exec(ctx, "VACUUM ANALYZE membership, role_assignment, channel"))
	return c
}

// logIn sets c.asOwner and c.asMember to clients of the given server.
func (c *sizedCommunity) logIn(ctx context.Context, server *server) {
	anonymous := client.API{Base: "http://" + server.addr}
	c.asMember = anonymous.WithToken(c.members[0].token)
	c.asOwner = anonymous.WithToken(must(anonymous.Login(ctx, "owner")))
}

func (s *setup) connectSized(ctx context.Context, c *sizedCommunity, server *server) {
	c.logIn(ctx, server)
	c.db = s.connectDatabase(ctx)
	c.ownerSocket = must(client.Dial(ctx, server.addr, client.Options{Token: c.asOwner.Token}))
}

// timeLoading starts the server several times, and measures each time the first request to the community.
func (s *setup) timeLoading(ctx context.Context, c *sizedCommunity) (times []time.Duration) {
	for range 3 {
		server := s.startServer(ctx)
		c.logIn(ctx, server)
		times = append(times, timeRequest(ctx, c.asMember, "GET", "/api/channels/community/"+c.id, nil))
		server.stop()
	}
	return times
}

// timeRequest sends a request and returns how long it took.
func timeRequest(ctx context.Context, api client.API, method, path string, body any) time.Duration {
	start := time.Now()
	check(api.Call(ctx, method, path, body, nil))
	return time.Since(start)
}

// open measures the requests that a client sends when a member opens the community.
func (c *sizedCommunity) open(ctx context.Context, _ int) (sum time.Duration) {
	for _, path := range []string{
		"/api/community/" + c.id, "/api/channels/community/" + c.id, "/api/roles/my/community/" + c.id,
		"/api/membership/community/" + c.id + "/roster", "/api/messages/channel/" + c.general,
	} {
		sum += timeRequest(ctx, c.asMember, "GET", path, nil)
	}
	return sum
}

// join measures adding the outsider to the community. It then removes the outsider again, for the next round.
func (c *sizedCommunity) join(ctx context.Context, _ int) time.Duration {
	membership := map[string]string{"userId": c.outsider.id, "communityId": c.id}
	took := timeRequest(ctx, c.asOwner, "POST", "/api/membership", membership)
	check(c.asOwner.Call(ctx, "DELETE", "/api/membership/community/"+c.id+"/user/"+c.outsider.id, nil, nil))
	return took
}

func (c *sizedCommunity) changeRole(ctx context.Context, round int) time.Duration {
	actions := c.actions
	if round%2 == 0 { // remove and restore a permission in turn, so that every round changes the role
		actions = slices.DeleteFunc(slices.Clone(actions), func(a string) bool { return a == "CREATE_REACTION" })
	}
	path := "/api/roles/community/" + c.id + "/" + c.memberRole
	return timeRequest(ctx, c.asOwner, "PUT", path, map[string]any{"actions": actions})
}

func (c *sizedCommunity) searchMembers(ctx context.Context, round int) time.Duration {
	// Users have names such as bench01042. Round 0 searches for bench00, round 1 for bench01: 1,000 members in either community.
	path := fmt.Sprintf("/api/membership/community/%s/search?query=bench0%d", c.id, round)
	return timeRequest(ctx, c.asMember, "GET", path, nil)
}

func (c *sizedCommunity) ban(ctx context.Context, round int) time.Duration {
	const firstBanned = 100 // arbitrary, but not 0: the other steps need members[0]
	path := "/api/moderation/ban/" + c.id + "/" + c.members[firstBanned+round].id
	return timeRequest(ctx, c.asOwner, "POST", path, map[string]string{"reason": "spam"})
}

// mentionAll sends a message with @channel, and measures the time until all its notifications are stored.
func (c *sizedCommunity) mentionAll(ctx context.Context, _ int) time.Duration {
	body := client.MessageBody(c.general, "to everybody")
	body["spans"] = append(body["spans"].([]map[string]string),
		map[string]string{"type": "SPECIAL_MENTION", "text": "@channel", "specialKind": "channel"})
	start := time.Now()
	must(c.ownerSocket.Ask(ctx, "sendMessage", body))
	for {
		var unprocessed int // the table notice has a row for each message whose notifications are not all stored yet
		check(c.db.QueryRow(ctx, "SELECT count(*) FROM notice").Scan(&unprocessed))
		if unprocessed == 0 {
			return time.Since(start)
		}
		check(pause(ctx, 5*time.Millisecond))
	}
}
