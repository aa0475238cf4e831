package persistence

import (
	"strconv"
	"sync/atomic"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Listeners are the users whom a plain message in a channel notifies. The channel keeps them in memory.
type Listeners struct {
	ChannelName  string
	Alerted      []Listener        // follow the community's default level, and get no rows
	Chosen       []protocol.UserID // have chosen the level "all"
	IsIncomplete bool              // too many have chosen it
	MayPush      bool              // an alerted user may have a push subscription
}

// Listener is a user who gets alerts, except about the messages of the blocked users.
type Listener struct {
	User    protocol.UserID
	Blocked []protocol.UserID
}

// ListenersRow stores nothing, but reads the Listeners in the transaction of a message. So no sender waits for another round trip,
// and the channel accepts messages while Postgres is unreachable.
type ListenersRow struct {
	Channel protocol.ChannelID
	Found   atomic.Pointer[Listeners]
}

// alertsMayPush is an SQL condition: the community x.community_id alerts its members, and one of them has a push subscription.
var alertsMayPush = `CASE WHEN ` + defaultLevelIn("x.community_id") + ` = 'all' THEN ` + RowExists(`FROM membership h
	WHERE h.community_id = x.community_id AND `+RowExists(`FROM push_subscription s WHERE s.user_id = h.user_id`)) + ` ELSE false END`

// channelTerms are the columns of the channel c that plainMessage needs.
const channelTerms = `c.id AS channel_id, c.community_id, c.name, ` + isGated + ` AS is_gated, c.view_overridden`

var maxListeners = strconv.Itoa(protocol.MaxNotifiedByDefault)

var selectListeners = newStatement(Statement{
	Name:  "select listeners",
	Stage: 3,
	SQL: `
	SELECT asked.i - 1, x.name, listed.alerted, listed.chosen, cardinality(found.users) > ` + maxListeners + `,
		CASE WHEN listed.alerted IS NULL THEN false ELSE ` + alertsMayPush + ` END
	FROM unnest($1::uuid[]) WITH ORDINALITY AS asked (id, i),
	LATERAL (SELECT ` + channelTerms + `, ` + hasLevelAll + ` AS has_level_all FROM channel c WHERE c.id = asked.id OFFSET 0) AS x,
	LATERAL (SELECT CASE WHEN x.has_level_all THEN ARRAY (` + plainMessage.fill(levelAllCandidates) + ` LIMIT ` + maxListeners + ` + 1)
		ELSE '{}' END AS users OFFSET 0) AS found,
	LATERAL (
		SELECT array_agg(user_id) FILTER (WHERE type = 'CHANNEL_MESSAGE') AS chosen,
			json_agg(json_build_object('User', user_id, 'Blocked', ARRAY (SELECT blocked_id FROM user_block WHERE blocker_id = d.user_id)))
				FILTER (WHERE type = '` + alertType + `') AS alerted
		FROM (` + plainMessage.fill(decideTypes(`unnest(found.users) AS batch (user_id)`, "false")) + ` OFFSET 0) AS d
		WHERE cardinality(found.users) <= ` + maxListeners + `
	) AS listed`,
	Args: func(rows []Row) []any {
		return []any{Column(rows, func(r *ListenersRow) protocol.ChannelID { return r.Channel })}
	},
	Scan: func(rows []Row, result pgx.Rows) error {
		for result.Next() {
			var i int
			var l Listeners
			if err := result.Scan(fieldPointers(&i, &l)...); err != nil {
				return err
			}
			rows[i].(*ListenersRow).Found.Store(&l)
		}
		return result.Err()
	},
})

// Statement implements Row.
func (*ListenersRow) Statement() *Statement { return selectListeners }

// Result returns nil until the statement has run, or if r is nil. Any goroutine may call it.
func (r *ListenersRow) Result() *Listeners {
	if r == nil {
		return nil
	}
	return r.Found.Load()
}
