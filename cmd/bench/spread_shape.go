//go:build linux

package main

import (
	"context"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
)

// roomSize is how many members of a small community are online.
const roomSize = 20

// shape is a way to divide people into conversations.
type shape struct {
	name string
	rate float64 // messages per second that each node adds
	// seed fills a new installation, and returns what each person shows. It leaves no node running.
	seed func(c *crowdCluster, ctx context.Context, people int) []crowd.Visit
}

var shapes = []shape{
	{"communities", 10, inCommunities("", roomSize)},
	{"passive", 10, inCommunities("", roomSize/5)},
	{"friends", 10, inCommunities("FRIENDS", roomSize)},
	{"channel", 0.625, (*crowdCluster).seedChannel},
}

func parseShapes(list string) (chosen []shape) {
	for name := range strings.SplitSeq(list, ",") {
		i := slices.IndexFunc(shapes, func(s shape) bool { return s.name == name })
		if i < 0 {
			fail("--shapes takes communities, passive, friends and channel, not %q", name)
		}
		chosen = append(chosen, shapes[i])
	}
	return chosen
}

func (c *crowdCluster) seedChannel(ctx context.Context, people int) (visits []crowd.Visit) {
	c.grow(ctx, large.Size{Members: people, Channels: 1})
	for _, u := range c.users {
		visits = append(visits, c.visit(u, c.generalChannel))
	}
	return visits
}

// replaceMemberships makes the users $1 members of only the communities $2, which is a list of the same length.
const replaceMemberships = `
	SET LOCAL session_replication_role = replica;
	CREATE TABLE meter.joined AS SELECT DISTINCT * FROM unnest($1::uuid[], $2::uuid[]) AS j (user_id, community_id);
	DELETE FROM membership WHERE user_id IN (SELECT user_id FROM meter.joined);
	DELETE FROM role_assignment WHERE user_id IN (SELECT user_id FROM meter.joined);
	DELETE FROM channel_membership WHERE user_id IN (SELECT user_id FROM meter.joined);
	INSERT INTO membership (id, user_id, community_id, joined_at, pending)
	SELECT gen_random_uuid(), user_id, community_id, now() - interval '1 year', false FROM meter.joined;
	INSERT INTO role_assignment (id, user_id, community_id, role_id)
	SELECT gen_random_uuid(), user_id, community_id, r.id FROM meter.joined JOIN role r USING (community_id) WHERE r.kind = 'MEMBER';
	INSERT INTO channel_membership (id, user_id, channel_id)
	SELECT gen_random_uuid(), user_id, c.id FROM meter.joined JOIN channel c USING (community_id) WHERE c.name = 'general';
	ANALYZE membership, role_assignment, channel_membership`

// inCommunities seeds small communities, in each of which two members show a DM, and up to viewers others the channel.
func inCommunities(template string, viewers int) func(*crowdCluster, context.Context, int) []crowd.Visit {
	return func(c *crowdCluster, ctx context.Context, people int) []crowd.Visit {
		visits := c.seedCommunities(ctx, template, people)
		var inserts pgx.Batch
		for room := range slices.Chunk(visits, roomSize) {
			pair := room[roomSize-2:]
			pair[0].Group = newID()
			pair[1].Group = pair[0].Group
			inserts.Queue(insertDM, pair[0].Group, pair[0].User, pair[1].User)
			for i := viewers; i < roomSize-2; i++ {
				room[i].IsPassive = true
			}
		}
		inserts.Queue("ANALYZE direct_message_group, direct_message_group_member")
		check(c.postgres.Admin.SendBatch(ctx, &inserts).Close())
		return visits
	}
}

// seedCommunities creates small communities. Every tenth person is also a member of two that they don't show.
func (c *crowdCluster) seedCommunities(ctx context.Context, template string, people int) (visits []crowd.Visit) {
	communities := make([]joinedCommunity, people/roomSize)
	for i := range communities {
		var created struct{ ID string }
		request := newCommunity("small", i)
		if request["template"] = template; template == "" {
			delete(request, "template")
		}
		check(c.api(c.ownerToken).Call(ctx, "POST", "/api/community", request, &created))
		communities[i].id = created.ID
		general := c.postgres.Admin.QueryRow(ctx, "SELECT id FROM channel WHERE community_id = $1 AND name = 'general'", created.ID)
		check(general.Scan(&communities[i].general))
	}
	c.grow(ctx, large.Size{Members: people, Channels: 1})
	var members, joined []string
	for i, u := range c.users {
		shown := communities[i/roomSize]
		visits = append(visits, crowd.Visit{Token: u.token, User: u.id, Community: shown.id, Channel: shown.general})
		count := 1
		if i%10 == 0 {
			count = 3
		}
		for next := range count {
			members = append(members, u.id)
			joined = append(joined, communities[(i/roomSize+next)%len(communities)].id)
		}
	}
	must(c.postgres.Admin.Exec(ctx, replaceMemberships, pgx.QueryExecModeSimpleProtocol, members, joined))
	return visits
}

const insertDM = `
	WITH created AS (
		INSERT INTO direct_message_group (id, pair_low, pair_high) VALUES ($1, least($2::uuid, $3::uuid), greatest($2::uuid, $3::uuid)))
	INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2), (gen_random_uuid(), $1, $3)`
