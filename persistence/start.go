package persistence

import (
	"context"
	"slices"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// OwnRowsQuery asks for the part of a first screen that is the user's own. The communities' actors have the rest.
type OwnRowsQuery struct {
	User      protocol.UserID
	Shown     protocol.CommunityID // its scheduled events come first
	MaxUnread int                  // counting stops here in each channel
	Receipts  []UnstoredReceipt
	Now       protocol.Instant

	Readable []protocol.ChannelID     // the query checks no permissions for these
	Recent   []protocol.RecentMessage // of the readable channels, and of any groups
}

// OwnRows is the answer to an OwnRowsQuery.
type OwnRows struct {
	// Start lacks the communities, the groups, the users of the calls, and what only the node knows.
	Start         protocol.Start
	Appearance    protocol.Appearance
	Blocked       []protocol.PublicUser
	InstanceRoles []protocol.Role

	Communities                  []protocol.CommunityID // in the order of joining
	Groups                       []protocol.DirectGroup
	UnreadChannels, UnreadGroups []protocol.Unread
	Levels                       []ChannelLevel
	Events                       []CommunityEvent
	Unstored                     []protocol.Place // whose recent message the counts have missed

	followed  []followedThread
	mayReview bool
}

// ChannelLevel is the notification level that a user has chosen for a channel.
type ChannelLevel struct {
	Channel protocol.ChannelID
	Level   *string
}

// CommunityEvent is an open scheduled event.
type CommunityEvent struct {
	Community protocol.CommunityID
	Summary   protocol.EventSummary
}

// limitTo returns the clause that ends a query with a fixed limit.
func limitTo(rows int) string { return ` LIMIT ` + strconv.Itoa(rows) }

// The arguments of selectOwnRows are those of unreadArgs, and then Readable ($8), Shown ($9), and Recent ($10 to $12).
const readableArg = `(SELECT unnest($8::uuid[]))`

var (
	joinedCommunities = `SELECT community_id FROM membership WHERE user_id = $1 AND ` + isLiveCommunity("community_id")
	joinedGroups      = `SELECT group_id FROM direct_message_group_member WHERE user_id = $1`

	ownCalls = `
		SELECT id, NULL::uuid FROM voice_room WHERE id = ANY ($8)
		UNION ALL SELECT NULL, id FROM voice_room WHERE id IN (` + joinedGroups + `)` + limitTo(protocol.MaxStartCalls)

	ownEvents = `
		SELECT e.community_id, e.id, e.channel_id, e.name, e.status, e.starts_at, e.created_at FROM scheduled_event e
		WHERE e.community_id = ANY (ARRAY (` + joinedCommunities + `)) AND ` + isOpenEvent + `
			AND (e.channel_id IS NULL OR e.channel_id IN ` + readableArg + `)
		ORDER BY e.community_id IS DISTINCT FROM $9, e.starts_at, e.id` + limitTo(protocol.MaxStartEvents)

	ownUnreadNotifications = `
		SELECT id, type, channel_id, direct_message_group_id, message_id, parent_message_id FROM (
			SELECT * FROM notification WHERE user_id = $1 AND NOT read AND NOT dismissed
			ORDER BY ` + keptFirst + limitTo(protocol.MaxNotifications) + `
		) AS kept ORDER BY created_at DESC, id DESC`

	ownUnstoredPlaces = `
		SELECT n.channel_id, n.group_id FROM unnest($10::uuid[], $11::uuid[], $12::uuid[]) AS n (channel_id, group_id, message_id)
		WHERE CASE WHEN n.group_id IS NULL OR n.group_id IN (` + joinedGroups + `)
			THEN NOT ` + RowExists(`FROM message m WHERE m.id = n.message_id`) + ` END`

	ownUnreadGroups = countUnreadIn("direct_message_group_id", countedGroups("$1"),
		unreadTerms{"$1", unstoredArgs, "$6", strconv.Itoa(protocol.MaxOverviewUnread)})

	ownInstanceRoles = `
		SELECT r.id, r.name, r.actions, r.created_at, r.is_default, coalesce(r.kind, ''), ` + roleSettings + `
		FROM role_assignment a JOIN role r ON r.id = a.role_id
		WHERE a.user_id = $1 AND a.community_id IS NULL ORDER BY r.created_at, r.id`

	ownState = `
		SELECT ` + publicUserColumns + `, availability, ` + languageOf("$1", "''") + `,
			ARRAY (` + joinedCommunities + ` ORDER BY joined_at, id), ARRAY (` + joinedCommunities + ` AND pending),
			(` + selectPreferences + `), (` + followedThreadsWhere(`head.channel_id = ANY ($8)`) + `),
			ARRAY (SELECT message_id FROM saved_message WHERE user_id = $1),
			ARRAY (` + selectUnreadStaffMessages + `),
			ARRAY (` + selectUnreadReminders + limitTo(protocol.MaxListedReminders) + `), ARRAY (` + selectClosedGroups + `),
			(SELECT count(*) FROM (SELECT FROM friendship
				WHERE user_b_id = $1 AND status = 'PENDING'` + limitTo(protocol.MaxFriends) + `) AS f),
			(` + countUnreadNotifications + `), (` + selectLastLinkEvent + `), (` + selectMayReview + `)
		FROM app_user u WHERE u.id = $1`
)

var ownRows = subqueries[OwnRows]{
	rowInto(ownState, func(r *OwnRows) []any {
		s := &r.Start
		return []any{
			&s.User, &s.Availability, &s.Language, &r.Communities, &s.PendingCommunities, &s.Preferences, &r.followed, &s.SavedMessages,
			&s.UnreadStaffMessages,
			&s.UnreadReminders, &s.ClosedDirectMessages, &s.FriendRequests, &s.Notifications.Unread, &s.LastLinkEventAt, &r.mayReview,
		}
	}),
	listInto(countUnreadIn("channel_id", channelsSince("$1", `channel c`)+` WHERE c.id = ANY ($8)`, ofOneUser), scanStruct[protocol.Unread],
		func(r *OwnRows) *[]protocol.Unread { return &r.UnreadChannels }),
	listInto(ownUnreadGroups, scanStruct[protocol.Unread],
		func(r *OwnRows) *[]protocol.Unread { return &r.UnreadGroups }),
	listInto(ownDirectGroups+limitTo(protocol.MaxStartGroups), scanDirectGroup,
		func(r *OwnRows) *[]protocol.DirectGroup { return &r.Groups }),
	listInto(`SELECT channel_id, level FROM channel_notification_override WHERE user_id = $1`, scanStruct[ChannelLevel],
		func(r *OwnRows) *[]ChannelLevel { return &r.Levels }),
	listInto(ownEvents, scanStruct[CommunityEvent],
		func(r *OwnRows) *[]CommunityEvent { return &r.Events }),
	listInto(ownCalls, scanLeadingFields[protocol.StartCall],
		func(r *OwnRows) *[]protocol.StartCall { return &r.Start.Calls }),
	listInto(ownUnreadNotifications, scanStruct[protocol.UnreadNotification],
		func(r *OwnRows) *[]protocol.UnreadNotification { return &r.Start.Notifications.UnreadItems }),
	listInto(blockedUsers+limitTo(protocol.MaxFriends), scanStruct[protocol.PublicUser],
		func(r *OwnRows) *[]protocol.PublicUser { return &r.Blocked }),
	listInto(selectMutes, scanStruct[protocol.Mute], func(r *OwnRows) *[]protocol.Mute { return &r.Start.Mutes }),
	listInto(ownInstanceRoles, scanStruct[protocol.Role], func(r *OwnRows) *[]protocol.Role { return &r.InstanceRoles }),
	listInto(ownUnstoredPlaces, scanStruct[protocol.Place], func(r *OwnRows) *[]protocol.Place { return &r.Unstored }),
}

var (
	// ensureOwnSettings also chooses the plan of selectOwnRows, for which planning takes many times as long as reading.
	ensureOwnSettings = query(`
		WITH ` + ensuredSettings("user_notification_settings") + `, ` + ensuredSettings("user_appearance_settings") + `
		SELECT n.*, a.* FROM (SELECT ` + settingsColumns + ` FROM own_user_notification_settings s) AS n,
			(SELECT ` + appearanceColumns + ` FROM own_user_appearance_settings s) AS a, (` + useGenericPlan + `) AS setting`)

	// selectOwnRows returns no row if the user has yet to catch up with a broadcast, unless $13 is true.
	selectOwnRows = query(`SELECT ` + ownRows.columns() + ` WHERE $13 OR NOT EXISTS (
		SELECT FROM membership h WHERE h.user_id = $1 AND ` + hasNewBroadcast + `)`)
)

// OwnRows usually takes two statements in one round trip.
func (db *DB) OwnRows(ctx context.Context, q OwnRowsQuery) (*OwnRows, error) {
	r, err := db.readOwnRows(ctx, q, false /* has caught up */)
	if err == nil && r == nil {
		if err = db.catchUp(ctx, q.User); err == nil {
			r, err = db.readOwnRows(ctx, q, true /* has caught up */)
		}
	}
	if err != nil {
		return nil, err
	}
	r.Start.FollowedThreads = withTitles(r.followed)
	if r.mayReview {
		r.Start.OpenReports, err = db.ReportCounts(ctx, q.User)
	}
	return r, err
}

func (db *DB) readOwnRows(ctx context.Context, q OwnRowsQuery, hasCaughtUp bool) (found *OwnRows, err error) {
	r, b := &OwnRows{}, &pgx.Batch{}
	b.Queue(ensureOwnSettings, protocol.NewRandomID[protocol.AnyID](), q.User, q.Now).QueryRow(func(row pgx.Row) error {
		return row.Scan(fieldPointers(&r.Start.Notifications.Settings, &r.Appearance)...)
	})
	args := slices.Concat(unreadArgs(q.User, q.Receipts, q.MaxUnread), []any{q.Readable, q.Shown}, Columns(q.Recent), []any{hasCaughtUp})
	b.Queue(selectOwnRows, args...).Query(func(rows pgx.Rows) error {
		if !rows.Next() {
			return rows.Err()
		}
		found = r
		return ownRows.scan(rows, r)
	})
	err = db.pool.SendBatch(ctx, b).Close()
	return found, TranslateError(err, "read first screen of "+q.User.String())
}
