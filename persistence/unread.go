package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// To count up to n unread messages, Postgres reads at most scannedPerUnread*n, because some messages do not count, such
// as replies. Without a limit, the query would be slow for a channel that the user has not read for a year.
const scannedPerUnread = 4

// lastReadMessage returns an SQL expression: the ID of the last message that a user has read in the place "place".
// Usually that is "message", the ID in the read receipt. If it is null or the message was deleted, the result is the newest
// message up to "seq" that is neither deleted nor a reply. The result is null if "limit" messages contain no such message.
// All arguments are SQL text. "column" is channel_id or direct_message_group_id.
func lastReadMessage(message, seq, column, place, limit string) string {
	return `CASE WHEN ` + message + ` IS NOT NULL AND EXISTS (SELECT FROM message d WHERE d.id = ` + message + ` AND d.deleted_at IS NULL)
		THEN ` + message + ` WHEN ` + seq + ` > 0 THEN (
			SELECT b.id FROM (
				SELECT id, seq, parent_message_id, deleted_at FROM message m
				WHERE m.` + column + ` = ` + place + ` AND m.seq <= ` + seq + ` ORDER BY m.seq DESC LIMIT ` + limit + `
			) AS b WHERE b.parent_message_id IS NULL AND b.deleted_at IS NULL ORDER BY b.seq DESC LIMIT 1
		) END`
}

// enteredAt is the part of channelsSince for channels that are or were private. "entered" is the user's channel_membership.
const enteredAt = `CASE WHEN ` + isGated + ` THEN entered.joined_at WHEN c.opened_at IS NOT NULL THEN least(entered.joined_at, c.opened_at) END`

// channelsSince returns a query: each channel c of the FROM clause "from", with the time since which a user can read
// it. For a public channel, that is when the user joined the community. For a private one, it is when the user entered the
// channel. If a private channel has become public (opened_at), users who had not entered it can read it only since then.
// A user who has never read a channel may have got sight of it with the last change of its overrides, or with a role.
func channelsSince(user, from string) string {
	return `
	SELECT c.id, greatest(joined.joined_at, ` + enteredAt + `,
		CASE WHEN (c.view_overridden OR c.view_changed_at IS NOT NULL)
			AND NOT ` + RowExists(`FROM read_receipt seen WHERE seen.user_id = `+user+` AND seen.channel_id = c.id`) + `
		THEN greatest(c.view_changed_at, (
			SELECT min(coalesce(a.assigned_at, '-infinity')) FROM role_assignment a
			JOIN permission_override o ON o.channel_id = c.id AND o.target_id = a.role_id
			WHERE a.user_id = ` + user + ` AND a.community_id = c.community_id AND 'READ_CHANNEL' = ANY (o.allow))) END) AS since
	FROM ` + from + `
	LEFT JOIN membership joined ON joined.user_id = ` + user + ` AND joined.community_id = c.community_id
	LEFT JOIN channel_membership entered ON entered.user_id = ` + user + ` AND entered.channel_id = c.id`
}

// countedChannels is channelsSince for all channels that a user may read.
func countedChannels(user string) string {
	return channelsSince(user, `readable_channels(`+user+`) AS readable JOIN channel c ON c.id = readable.id`)
}

// countedGroups is countedChannels for groups. For a group's founder the time is null, so that all messages count, even one
// that seems older than the group because clocks differ.
func countedGroups(user string) string {
	return `SELECT g.id, CASE WHEN own.joined_at > g.created_at THEN own.joined_at END AS since
		FROM direct_message_group_member own JOIN direct_message_group g ON g.id = own.group_id
		WHERE own.user_id = ` + user
}

// hasUnreadMark is an SQL condition: the read receipt r has an unread mark. A mark does not move the receipt back,
// because other users can see the receipt. Example: a user has read up to seq 50, and marks the messages from 41 on.
//
//	unread_behind = 40   the messages after seq 40 count as unread,
//	unread_while  = 50   as long as last_read_seq is 50. So reading a newer message ends the mark.
const hasUnreadMark = `r.unread_while = r.last_read_seq`

// readSeq is an SQL expression: the seq up to which the messages count as read, by the read receipt r.
const readSeq = `CASE WHEN ` + hasUnreadMark + ` THEN r.unread_behind ELSE r.last_read_seq END`

// UnstoredReceipt is a read receipt of a user that may not be in the database yet.
type UnstoredReceipt struct {
	In protocol.Place
	protocol.ReadPosition
}

// unreadTerms has the SQL expressions with which countUnreadIn counts.
type unreadTerms struct {
	user       string
	unstored   string // four arrays with the user's unstored receipts: places, seqs, messages and times
	maxScanned string // messages in each place
	maxCount   string // counting stops here. With 1, the last read message may be a deleted one
}

const unstoredArgs = `$2::uuid[], $3::bigint[], $4::uuid[], $5::timestamptz[]`

// The terms for unreadArgs, if its user is a protocol.UserID, and if it is a list of them.
var (
	ofOneUser  = unreadTerms{"$1", unstoredArgs, "$6", "$7"}
	ofEachUser = unreadTerms{"of_user.id", unstoredArgs, "$6", "$7"}
)

func unreadArgs(user any, unstored []UnstoredReceipt, maxCount int) []any {
	places, seqs := make([]protocol.AnyID, len(unstored)), make([]int64, len(unstored))
	messages, at := make([]protocol.MessageID, len(unstored)), make([]protocol.Instant, len(unstored))
	for i, r := range unstored {
		places[i], seqs[i], messages[i], at[i] = r.In.ID(), r.Seq, r.Message, r.At
	}
	return []any{user, places, seqs, messages, at, scannedPerUnread * max(maxCount, protocol.MaxOverviewUnread), maxCount}
}

// countUnreadIn returns the statement that counts unread messages and mentions in channels or groups. column is
// channel_id or direct_message_group_id. places is a query such as countedChannels. The result has the columns of
// protocol.Unread. The parts of the statement are:
//
//	marked     whether the user has an unread mark. A newer unstored receipt ends the mark. With a mark,
//	           the unread count is at least 1, even if none of the marked messages counts
//	last_read  the unread mark, or else the newer of the stored and the unstored receipt; messages after its seq are unread
//	counting   the time since which the user can read the place; older messages do not count. It is null if the user
//	           has read something since then and has an unread mark, which may include such old messages
//	messages   the number of unread messages, without replies, own messages and messages of blocked users. Early
//	           messages, from before that time, use up the limit, so that the scan ends soon after the first of them
//	mentions   the number of unread notifications of mentions and of direct messages, which count as mentions, too
//
// Messages from before the user could read a place are found by their times. A stored seq would be more exact, but each
// new member of a community would need a row for each of its channels.
func countUnreadIn(column, places string, t unreadTerms) string {
	ids := `place.id, NULL::uuid` // the first two columns of the result: the channel and the group
	if column == "direct_message_group_id" {
		ids = `NULL::uuid, place.id`
	}
	newestFirst := `coalesce(position_at, sent_at) < counting.since AS is_early FROM message m
		WHERE m.` + column + ` = place.id AND m.seq > last_read.seq ORDER BY m.seq DESC`
	return `
	SELECT ` + ids + `, greatest(messages.unread, CASE WHEN marked.unread THEN 1 ELSE 0 END), coalesce(mentions.unread, 0),
		coalesce(CASE WHEN ` + t.maxCount + `::int = 1 THEN last_read.message_id END,
			` + lastReadMessage("last_read.message_id", "last_read.seq", column, "place.id", t.maxScanned) + `), last_read.at
	FROM (` + places + `) AS place
	LEFT JOIN read_receipt r ON r.user_id = ` + t.user + ` AND r.` + column + ` = place.id
	LEFT JOIN unnest(` + t.unstored + `) AS unstored (place_id, seq, message_id, at) ON unstored.place_id = place.id
	CROSS JOIN LATERAL (SELECT ` + hasUnreadMark + ` AND coalesce(unstored.seq, 0) <= r.last_read_seq AS unread) AS marked
	CROSS JOIN LATERAL (
		SELECT CASE WHEN marked.unread THEN r.unread_behind ELSE greatest(r.last_read_seq, unstored.seq, 0) END AS seq,
			CASE WHEN marked.unread THEN NULL WHEN unstored.seq > coalesce(r.last_read_seq, 0) THEN unstored.message_id ELSE r.last_read_message_id END AS message_id,
			CASE WHEN unstored.seq > coalesce(r.last_read_seq, 0) THEN unstored.at ELSE r.last_read_at END AS at
	) AS last_read
	CROSS JOIN LATERAL (
		SELECT CASE WHEN marked.unread IS NOT TRUE OR place.since > last_read.at THEN place.since END AS since
	) AS counting
	CROSS JOIN LATERAL (
		SELECT count(*) FILTER (WHERE is_early IS NOT TRUE)::int AS unread FROM (
			SELECT is_early FROM (SELECT author_id, parent_message_id, deleted_at, sent_at, ` + newestFirst + `
				LIMIT ` + t.maxScanned + `) AS newest
			WHERE is_early OR parent_message_id IS NULL AND deleted_at IS NULL AND author_id IS DISTINCT FROM ` + t.user + `
				AND sent_at >= coalesce(counting.since, '-infinity')
				AND (author_id IS NULL OR author_id <> ALL (ARRAY (SELECT blocked_id FROM user_block WHERE blocker_id = ` + t.user + `)))
			LIMIT CASE WHEN ` + t.maxCount + ` > 1 AND last_read.seq = 0 AND (SELECT ` + newestFirst + ` LIMIT 1) THEN 0
				ELSE ` + t.maxCount + ` END
		) AS counted
	) AS messages
	LEFT JOIN (
		SELECT ` + column + ` AS id, count(*)::int AS unread FROM notification n
		WHERE user_id = ` + t.user + ` AND NOT read AND NOT dismissed AND ` + isMention + `
			AND ` + column + ` IS NOT NULL
		GROUP BY 1
	) AS mentions ON mentions.id = place.id
	WHERE last_read.at IS NOT NULL OR messages.unread > 0 OR mentions.unread > 0`
}

var (
	selectUnreadChannels = query(countUnreadIn("channel_id", countedChannels("$1"), ofOneUser))
	selectUnreadGroups   = query(countUnreadIn("direct_message_group_id", countedGroups("$1"), ofOneUser))
)

// Unread counts the unread messages of a user in all channels and groups that the user may read. It leaves out places
// without a read receipt in which nothing is unread. Counting stops at maxUnread in each channel.
func (db *DB) Unread(ctx context.Context, user protocol.UserID, maxUnread int, unstored []UnstoredReceipt) ([]protocol.Unread, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return nil, err
	}
	var channels, groups []protocol.Unread
	b := &pgx.Batch{}
	b.Queue(useGenericPlan)
	queueList(b, &channels, scanStruct[protocol.Unread], selectUnreadChannels, unreadArgs(user, unstored, maxUnread)...)
	queueList(b, &groups, scanStruct[protocol.Unread], selectUnreadGroups, unreadArgs(user, unstored, protocol.MaxUnread)...)
	err := db.pool.SendBatch(ctx, b).Close()
	return append(channels, groups...), TranslateError(err, "count unread messages of "+user.String())
}

// selectPlacesWithUnstoredMessage takes the user ($1) and three parallel lists: channels ($2), groups ($3), messages ($4).
var selectPlacesWithUnstoredMessage = query(`
	SELECT n.channel_id, n.group_id FROM unnest($2::uuid[], $3::uuid[], $4::uuid[]) AS n (channel_id, group_id, message_id)
	WHERE NOT EXISTS (SELECT FROM message m WHERE m.id = n.message_id) AND (
		` + readsChannel("$1", "n.channel_id") + `
		OR EXISTS (SELECT FROM direct_message_group_member g WHERE g.user_id = $1 AND g.group_id = n.group_id))`)

// PlacesWithUnstoredMessage returns each places[i] whose message, messages[i], is not in the database yet. The unread
// counts miss such a message. It leaves out places that the user may not read.
func (db *DB) PlacesWithUnstoredMessage(
	ctx context.Context, user protocol.UserID, places []protocol.Place, messages []protocol.MessageID,
) ([]protocol.Place, error) {
	channels, groups := make([]protocol.ChannelID, len(places)), make([]protocol.GroupID, len(places))
	for i, in := range places {
		channels[i], groups[i] = in.Channel, in.Group
	}
	return listRows(ctx, db, "look for messages that are not stored", scanStruct[protocol.Place],
		selectPlacesWithUnstoredMessage, user, channels, groups, messages)
}

// markUnread sets the unread mark of the user $1 in the place $2 before the seq $3, and makes the mentions from there on unread.
// In threads, that is only the marked message itself. They get new IDs, because a notification is reported as read only once, and
// a push that still waits must not find them.
var markUnread = forChannelsAndGroups(func(column string) string {
	return query(`
	WITH mark AS (
		UPDATE read_receipt SET unread_behind = $3::bigint - 1, unread_while = last_read_seq
		WHERE user_id = $1 AND ` + column + ` = $2 AND last_read_seq >= $3::bigint
	)
	UPDATE notification n SET id = gen_random_uuid(), read = false, dismissed = false
	WHERE n.user_id = $1 AND n.` + column + ` = $2 AND (n.read OR n.dismissed) AND ` + isMention + `
		AND ` + RowExists(`FROM message m WHERE m.id = n.message_id AND (m.seq = $3 OR m.seq > $3 AND m.parent_message_id IS NULL)`))
})

// MarkUnread marks the messages from a seq on as unread for a user, and returns the new unread counts of the place.
// unstored is the user's newest read receipt if it may not be in the database yet. MarkUnread stores that receipt
// first, because storing it later would end the mark.
func (db *DB) MarkUnread(
	ctx context.Context, user protocol.UserID, in protocol.Place, seq int64, unstored protocol.ReadPosition,
) (protocol.Unread, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return protocol.Unread{}, err
	}
	if unstored.Seq > 0 { // unstored does not say when the message was sent, so SentAt gets the time of reading
		progress := ReadProgress{User: user, In: in, Message: unstored.Message, Seq: unstored.Seq, SentAt: unstored.At, At: unstored.At}
		if _, err := db.moveReceipt(ctx, progress); err != nil {
			return protocol.Unread{}, err
		}
	}
	if _, err := db.pool.Exec(ctx, markUnread.forPlace(in), user, in.ID(), seq); err != nil {
		return protocol.Unread{}, TranslateError(err, "mark as unread")
	}
	if err := db.MarkNotificationsRead(ctx, in, []protocol.UserID{user}); err != nil { // an earlier mark may have been further back
		return protocol.Unread{}, err
	}
	return db.UnreadIn(ctx, user, in, protocol.ReadPosition{} /* no unstored receipt any more */)
}

var (
	selectOverview = query(`
		SELECT c.id, c.name FROM membership m JOIN community c ON c.id = m.community_id
		WHERE m.user_id = $1 AND c.deleted_at IS NULL ORDER BY m.joined_at, m.id`)

	// selectOverviewsUnread adds up the unread messages and mentions of all channels of each community, for each of the users $1.
	// Its arguments come from unreadArgs, and "counted" has the columns of protocol.Unread.
	selectOverviewsUnread = query(`
		SELECT of_user.id, result.* FROM unnest(` + usersArg + `) AS of_user (id), LATERAL (
			SELECT c.id, c.name, coalesce(u.unread, 0)::int, coalesce(u.mentions, 0)::int
			FROM membership m JOIN community c ON c.id = m.community_id
			LEFT JOIN (
				SELECT channel.community_id, sum(counted.unread) AS unread, sum(counted.mentions) AS mentions
				FROM (` + countUnreadIn("channel_id", countedChannels("of_user.id"), ofEachUser) + `)
					AS counted (id, group_id, unread, mentions, message_id, at)
				JOIN channel ON channel.id = counted.id GROUP BY 1
			) AS u ON u.community_id = c.id
			WHERE m.user_id = of_user.id AND c.deleted_at IS NULL ORDER BY m.joined_at, m.id
		) AS result`)

	selectUnreadGroupsOf = query(`SELECT of_user.id, result.* FROM unnest(` + usersArg + `) AS of_user (id),
		LATERAL (` + countUnreadIn("direct_message_group_id", countedGroups("of_user.id"), ofEachUser) + `) AS result`)
)

// Overview lists the communities of a user. If ask.Unread is true, it also counts unread messages, at most
// protocol.MaxOverviewUnread in each channel and group, and lists the groups with unread messages or a read
// receipt. Do not change the lists: concurrent calls can share them.
func (db *DB) Overview(
	ctx context.Context, user protocol.UserID, ask *protocol.AskOverview, unstored []UnstoredReceipt,
) (*protocol.Overview, error) {
	if ask.Unread {
		if err := db.catchUp(ctx, user); err != nil {
			return nil, err
		}
	}
	var o protocol.Overview
	var err error
	switch {
	case !ask.Unread:
		o.Communities, err = Collect(ctx, db.pool, scanLeadingFields[protocol.CommunityOverview], selectOverview, user)
	case len(unstored) == 0: // nearly all clients that connect after a restart
		o, _ /* found */, err = db.overviews(ctx, user) // one call of readOverviews serves many concurrent callers
	default:
		var overviews map[protocol.UserID]protocol.Overview
		overviews, err = db.countOverviews(ctx, []protocol.UserID{user}, unstored)
		o = overviews[user]
	}
	return &o, TranslateError(err, "read overview of "+user.String())
}

// ofUser is a row of a query about many users.
type ofUser[T any] struct {
	User protocol.UserID
	Row  T
}

func (db *DB) readOverviews(ctx context.Context, users []protocol.UserID) (map[protocol.UserID]protocol.Overview, error) {
	return db.countOverviews(ctx, users, nil)
}

// countOverviews reads the overviews of users, with the numbers of unread messages. If unstored is not empty,
// there must be only one user, to whom these receipts belong.
func (db *DB) countOverviews(
	ctx context.Context, users []protocol.UserID, unstored []UnstoredReceipt,
) (map[protocol.UserID]protocol.Overview, error) {
	args := unreadArgs(users, unstored, protocol.MaxOverviewUnread)
	var communities []ofUser[protocol.CommunityOverview]
	var groups []ofUser[protocol.Unread]
	b := &pgx.Batch{}
	queueList(b, &communities, scanStruct[ofUser[protocol.CommunityOverview]], selectOverviewsUnread, args...)
	queueList(b, &groups, scanStruct[ofUser[protocol.Unread]], selectUnreadGroupsOf, args...)
	err := db.pool.SendBatch(ctx, b).Close()
	overviews := make(map[protocol.UserID]protocol.Overview, len(users))
	for _, c := range communities {
		o := overviews[c.User]
		o.Communities = append(o.Communities, c.Row)
		overviews[c.User] = o
	}
	for _, g := range groups {
		o, u := overviews[g.User], g.Row
		o.Groups = append(o.Groups, protocol.GroupOverview{ID: *u.DirectMessageGroupID, Unread: &u.UnreadCount, Mentions: &u.MentionCount})
		overviews[g.User] = o
	}
	return overviews, err
}
