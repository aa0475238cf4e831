//go:build linux

package main

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	client "github.com/rookery-chat/rookery/cmd/load"
)

const (
	fewCommunities       = 20
	channelsPerCommunity = 20
	unreadPerChannel     = 50
)

// SQL statements that fill communities. $1 are the ids of the communities.
const (
	// insertTextChannels adds $2 text channels to each community, named room1, room2 and so on.
	insertTextChannels = `
		INSERT INTO channel (id, name, community_id)
		SELECT gen_random_uuid(), 'room' || n, community FROM unnest($1::uuid[]) community, generate_series(1, $2) n`

	// joinCommunities makes the user $2 a member since yesterday, so that all messages count as unread.
	joinCommunities = `
		INSERT INTO membership (id, user_id, community_id, joined_at)
		SELECT gen_random_uuid(), $2, community, now() - interval '1 day' FROM unnest($1::uuid[]) community
		ON CONFLICT DO NOTHING`

	// assignMemberRoles gives the user $2 the role Member in each community.
	assignMemberRoles = `
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $2, community_id, id FROM role WHERE community_id = ANY ($1) AND kind = 'MEMBER'
		ON CONFLICT DO NOTHING`

	// insertUnread adds $3 messages by the author $2 to each channel that insertTextChannels has added.
	// A message id must begin with a time, so each random UUID gets the start 00000002-0000, which is a time in 1970.
	insertUnread = `
		INSERT INTO message (id, channel_id, seq, author_id, sent_at, pending_attachments)
		SELECT ('00000002-0000' || substr(gen_random_uuid()::text, 14))::uuid, c.id, n, $2, now(), 0
		FROM channel c, generate_series(1, $3) n
		WHERE c.community_id = ANY ($1) AND c.name LIKE 'room%'`
)

// joinedUser is a user with the communities that they have joined.
type joinedUser struct {
	user
	communities []joinedCommunity
	addr        string // of the server
	api         client.API
	socket      *client.Socket
}

// joinedCommunity has the ids of a community and of its general channel.
type joinedCommunity struct{ id, general string }

// memberships compares a user in few communities with a user in sizeFactor (10) times as many. The goal is that
// durations grow no faster than the number of communities, with 20 % allowed for noise.
func memberships(ctx context.Context, s *setup) {
	const manyCommunities = fewCommunities * sizeFactor
	progress("sizes: a user in %d communities, and one in %d", fewCommunities, manyCommunities)
	communities := s.createCommunities(ctx, manyCommunities)
	inFew := &joinedUser{user: s.users[1], communities: communities[:fewCommunities]}
	inAll := &joinedUser{user: s.users[2], communities: communities}
	s.fillCommunities(ctx, inFew, inAll)

	server := s.startServer(ctx)
	defer server.stop()
	for _, u := range []*joinedUser{inFew, inAll} {
		u.addr, u.api = server.addr, client.API{Base: "http://" + server.addr, Token: u.token}
		u.socket = must(client.Dial(ctx, server.addr, client.Options{Token: u.token}))
		defer u.socket.Close()
	}
	for _, step := range []struct {
		name string
		run  func(u *joinedUser, ctx context.Context) time.Duration
	}{
		{"connects", (*joinedUser).connect},
		{"lists the communities", (*joinedUser).listCommunities},
		{"lists the channels of each community", (*joinedUser).listChannels},
		{"reads all unread counts", (*joinedUser).countUnread},
		{"sends a message to each community", (*joinedUser).sendToEach},
	} {
		times := map[*joinedUser][]time.Duration{}
		for range sizeRounds { // repeat the step, because compareSizes reports the median times
			for _, u := range []*joinedUser{inFew, inAll} {
				times[u] = append(times[u], step.run(u, ctx))
			}
		}
		name := fmt.Sprintf("a user in %d communities %s", manyCommunities, step.name)
		baseName := fmt.Sprintf("in %d communities", fewCommunities)
		baseTimes, measuredTimes := times[inFew], times[inAll]
		s.compareSizes(ctx, name, baseName, baseTimes, measuredTimes)
	}
}

// createCommunities creates communities with their first channel.
func (s *setup) createCommunities(ctx context.Context, n int) []joinedCommunity {
	server := s.startServer(ctx)
	defer server.stop()
	api := client.API{Base: "http://" + server.addr}
	api.Token = must(api.Login(ctx, "owner"))
	list := make([]joinedCommunity, n)
	for i := range list {
		var created struct{ ID string }
		check(api.Call(ctx, "POST", "/api/community", newCommunity("joined", i), &created))
		list[i].id = created.ID
	}
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	for i := range list {
		check(db.QueryRow(ctx, "SELECT id FROM channel WHERE community_id = $1 AND name = 'general'", list[i].id).
			Scan(&list[i].general))
	}
	return list
}

// fillCommunities stores the memberships of the users, and channels with unread messages in all communities.
func (s *setup) fillCommunities(ctx context.Context, inFew, inAll *joinedUser) {
	server := s.startServer(ctx) // needed only because it starts Postgres
	defer server.stop()          // this server would not see the new rows, so the caller starts another
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	must(db.Exec(ctx, insertTextChannels, inAll.communityIDs(), channelsPerCommunity))
	author := s.users[0] // neither of the two measured users
	must(db.Exec(ctx, insertUnread, inAll.communityIDs(), author.id, unreadPerChannel))
	for _, u := range []*joinedUser{inFew, inAll} {
		u.join(ctx, db)
	}
	must(db.Exec(ctx, "VACUUM ANALYZE membership, role_assignment, channel, message"))
}

func (u *joinedUser) communityIDs() []string {
	ids := make([]string, len(u.communities))
	for i, c := range u.communities {
		ids[i] = c.id
	}
	return ids
}

func (u *joinedUser) join(ctx context.Context, db *pgx.Conn) {
	must(db.Exec(ctx, joinCommunities, u.communityIDs(), u.id))
	must(db.Exec(ctx, assignMemberRoles, u.communityIDs(), u.id))
}

// connect returns how long it takes until a new socket of the user is subscribed to all their channels.
func (u *joinedUser) connect(ctx context.Context) time.Duration {
	start := time.Now()
	socket := must(client.Dial(ctx, u.addr, client.Options{Token: u.token}))
	took := time.Since(start)
	socket.Close()
	return took
}

func (u *joinedUser) listCommunities(ctx context.Context) time.Duration {
	var list []struct{ ID string }
	start := time.Now()
	check(u.api.Call(ctx, "GET", "/api/community/mine", nil, &list))
	took := time.Since(start)
	if len(list) < len(u.communities) {
		fail("the server lists %d communities, want %d", len(list), len(u.communities))
	}
	return took
}

func (u *joinedUser) listChannels(ctx context.Context) time.Duration {
	start := time.Now()
	for _, c := range u.communities {
		check(u.api.Call(ctx, "GET", "/api/channels/community/"+c.id, nil, nil))
	}
	return time.Since(start)
}

func (u *joinedUser) countUnread(ctx context.Context) time.Duration {
	var counts []struct{ UnreadCount int }
	start := time.Now()
	check(u.api.Call(ctx, "GET", "/api/read-receipts/unread-counts", nil, &counts))
	took := time.Since(start)
	if want := len(u.communities) * channelsPerCommunity; len(counts) < want {
		fail("the server counts unread messages in %d channels, want %d", len(counts), want)
	}
	return took
}

func (u *joinedUser) sendToEach(ctx context.Context) time.Duration {
	start := time.Now()
	for _, c := range u.communities {
		must(u.socket.SendMessage(ctx, c.general, "hello"))
	}
	return time.Since(start)
}
