package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// viewableChannels is a query: the channels s in which the user $1 has READ_CHANNEL.
const viewableChannels = `SELECT s.id FROM channel s,
	channel_permission($1, 'READ_CHANNEL', s.community_id, s.id, s.is_private AND NOT s.private_by_override, s.view_overridden)
	WHERE s.deleted_at IS NULL`

var (
	// selectStartChannels returns up to $3 channels of the list of the user $1 (see rules.ListsChannel), with zeros in place
	// of the unread counts. The channels of the community $2 come first, because IS DISTINCT FROM is false for them.
	// OFFSET 0 makes Postgres check the permissions in a community once, and not for each channel.
	selectStartChannels = query(`
		SELECT ` + channelColumns + `, 0, 0, NULL::uuid, o.level -- FirstScreen fills in the unread messages
		FROM (
			SELECT m.community_id, m.joined_at, m.id,
				m.community_id IN (` + permittedCommunities("$1", protocol.ActionUpdateChannel) + `)
					AND (NOT co.from_discord OR m.community_id IN (` + permittedCommunities("$1", protocol.ActionCreateMember) + `))
					AND (m.community_id IN (` + permittedCommunities("$1", protocol.ActionReadChannel) + `)
						OR EXISTS (` + viewableChannels + ` AND s.community_id = m.community_id)) AS lists_all
			FROM membership m JOIN community co ON co.id = m.community_id
			WHERE m.user_id = $1 AND co.deleted_at IS NULL OFFSET 0
		) AS own JOIN channel c ON c.community_id = own.community_id
		LEFT JOIN channel_notification_override o ON o.user_id = $1 AND o.channel_id = c.id
		WHERE c.deleted_at IS NULL AND (own.lists_all OR c.id IN (` + viewableChannels + `))
		ORDER BY own.community_id IS DISTINCT FROM $2, own.joined_at, own.id, c.type, c.position, c.created_at, c.id LIMIT $3`)

	// selectUnreadSums adds up the unread messages ($2) and mentions ($3) of the channels $1 by community.
	selectUnreadSums = query(`
		SELECT c.community_id, sum(u.unread)::int, sum(u.mentions)::int
		FROM unnest($1::uuid[], $2::int[], $3::int[]) AS u (id, unread, mentions) JOIN channel c ON c.id = u.id
		WHERE c.archived_at IS NULL GROUP BY 1`)

	// selectStartCalls returns the channel or the group of each running call that the user $1 may see.
	selectStartCalls = query(`
		SELECT r.id, NULL::uuid FROM voice_room r JOIN readable_channels($1) AS readable ON readable.id = r.id
		UNION ALL
		SELECT NULL, r.id FROM voice_room r JOIN direct_message_group_member g ON g.group_id = r.id AND g.user_id = $1
		LIMIT $2`)

	selectUnreadNotifications = query(`
		SELECT id, type, channel_id, direct_message_group_id, parent_message_id FROM (
			SELECT * FROM notification WHERE user_id = $1 AND NOT read AND NOT dismissed ORDER BY ` + keptFirst + ` LIMIT $2
		) AS kept ORDER BY created_at DESC, id DESC`)

	countFriendRequests = query(`SELECT count(*) FROM (SELECT FROM friendship WHERE user_b_id = $1 AND status = 'PENDING' LIMIT $2) AS f`)

	selectOwnState = query(`
		SELECT availability, ARRAY (SELECT community_id FROM membership WHERE user_id = $1 AND pending
			AND ` + isLiveCommunity("community_id") + `),
			(` + selectPreferences + `), (` + selectFollowedThreads + `),
			ARRAY (SELECT message_id FROM saved_message WHERE user_id = $1), ARRAY (` + selectUnreadReminders + `),
			` + languageOf("$1", "''") + `
		FROM app_user WHERE id = $1`)
)

// FirstScreen reads everything that a client needs for its first screen. shown is the community on that screen. At most
// protocol.MaxStartChannels channels are listed, beginning with those of that community. unstored has the user's read
// receipts that may not be in the database yet. The caller must add the members of the calls, the time and the version.
// Counting stops at maxUnread in each channel.
func (db *DB) FirstScreen(
	ctx context.Context, user protocol.UserID, shown protocol.CommunityID, maxUnread int, unstored []UnstoredReceipt, now protocol.Instant,
) (*protocol.Start, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return nil, err
	}
	s := &protocol.Start{Communities: []protocol.StartCommunity{}, DirectMessages: []protocol.StartGroup{}, Calls: []protocol.StartCall{}}
	var communities []protocol.Community
	var channels []protocol.StartChannel
	var categories []startCategory
	var events []startEvent
	var groups []protocol.DirectGroup
	var channelUnreads, groupUnreads []protocol.Unread
	b := &pgx.Batch{}
	b.Queue(useGenericPlan) // planning takes several times as long as reading
	queueRowOrZero(b, &s.User, selectPublicUser, user)
	queueList(b, &communities, scanStruct[protocol.Community], selectCommunitiesOf, user)
	queueList(b, &channels, scanStruct[protocol.StartChannel], selectStartChannels, user, shown, protocol.MaxStartChannels+1)
	queueList(b, &categories, scanStruct[startCategory], selectStartCategories, user)
	queueList(b, &events, scanStruct[startEvent], selectStartEvents, user, shown, protocol.MaxStartEvents)
	queueList(b, &channelUnreads, scanStruct[protocol.Unread], selectUnreadChannels, unreadArgs(user, unstored, maxUnread)...)
	queueList(b, &groups, scanDirectGroup, selectDirectGroups, user, protocol.MaxStartGroups)
	queueList(b, &groupUnreads, scanStruct[protocol.Unread], selectUnreadGroups, unreadArgs(user, unstored, protocol.MaxOverviewUnread)...)
	queueList(b, &s.Calls, scanLeadingFields[protocol.StartCall], selectStartCalls, user, protocol.MaxStartCalls)
	b.Queue(selectLastLinkEvent, user).QueryRow(func(row pgx.Row) error { return row.Scan(&s.LastLinkEventAt) })
	queueRowOrZero(b, &s.Notifications.Unread, countUnreadNotifications, user)
	queueRowOrZero(b, &s.Notifications.Settings, ensureNotificationSettings, protocol.NewRandomID[protocol.AnyID](), user, now)
	queueList(b, &s.Notifications.UnreadItems, scanStruct[protocol.UnreadNotification], selectUnreadNotifications, user, protocol.MaxNotifications)
	queueRowOrZero(b, &s.FriendRequests, countFriendRequests, user, protocol.MaxFriends)
	b.Queue(selectOwnState, user, protocol.MaxListedReminders).QueryRow(func(row pgx.Row) error {
		var followed []followedThread
		err := row.Scan(&s.Availability, &s.PendingCommunities, &s.Preferences, &followed, &s.SavedMessages, &s.UnreadReminders,
			&s.Language)
		s.FollowedThreads = withTitles(followed)
		return replaceNoRows(err, nil)
	})
	queueList(b, &s.Mutes, scanStruct[protocol.Mute], selectMutes, user)
	queueList(b, &s.ClosedDirectMessages, pgx.RowTo[protocol.GroupID], selectClosedGroups, user)
	var mayReview bool
	queueRowOrZero(b, &mayReview, selectMayReview, user)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return nil, TranslateError(err, "read first screen of "+user.String())
	}
	if err := db.fillCommunities(ctx, s, communities, channels, channelUnreads); err != nil {
		return nil, err
	}
	fillCategories(s, categories)
	fillEvents(s, events)
	unread := make(map[protocol.GroupID]protocol.Unread, len(groupUnreads))
	for _, u := range groupUnreads {
		unread[*u.DirectMessageGroupID] = u
	}
	for _, g := range groups {
		u := unread[g.ID]
		s.DirectMessages = append(s.DirectMessages, protocol.StartGroup{
			DirectGroup: g, Unread: u.UnreadCount, Mentions: u.MentionCount, LastReadMessageID: u.LastReadMessageID,
		})
	}
	var err error
	if mayReview {
		s.OpenReports, err = db.ReportCounts(ctx, user)
	}
	return s, err
}

// fillCommunities adds the communities with their channels and unread counts to s. If there are more channels than
// protocol.MaxStartChannels, the last communities get only the sums of their counts, and nil as the list of channels.
func (db *DB) fillCommunities(
	ctx context.Context, s *protocol.Start, communities []protocol.Community, channels []protocol.StartChannel, unread []protocol.Unread,
) error {
	index := make(map[protocol.CommunityID]int, len(communities)) // in s.Communities
	for i, c := range communities {
		index[c.ID] = i
		s.Communities = append(s.Communities, protocol.StartCommunity{Community: c, Channels: []protocol.StartChannel{}})
	}
	tooMany := len(channels) > protocol.MaxStartChannels // FirstScreen reads one channel more than the limit to detect this
	if tooMany {
		last := channels[len(channels)-1].CommunityID // the limit may have cut this community's list, so drop all its channels
		channels = slices.DeleteFunc(channels, func(c protocol.StartChannel) bool { return c.CommunityID == last })
	}
	unreadOf := make(map[protocol.ChannelID]protocol.Unread, len(unread))
	for _, u := range unread {
		unreadOf[*u.ChannelID] = u
	}
	for _, c := range channels {
		i, known := index[c.CommunityID]
		if !known { // the user joined the community after the query that listed the communities
			continue
		}
		u, community := unreadOf[c.ID], &s.Communities[i]
		c.Unread, c.Mentions, c.LastReadMessageID = u.UnreadCount, u.MentionCount, u.LastReadMessageID
		community.Channels = append(community.Channels, c)
		if c.ArchivedAt == nil {
			community.Unread, community.Mentions = community.Unread+u.UnreadCount, community.Mentions+u.MentionCount
		}
	}
	if !tooMany {
		return nil
	}
	sums, err := db.sumByCommunity(ctx, unread) // err is returned below; the caller then discards s
	for i := range s.Communities {
		if c := &s.Communities[i]; len(c.Channels) == 0 {
			c.Channels, c.Unread, c.Mentions = nil, sums[c.ID].Unread, sums[c.ID].Mentions
		}
	}
	return err
}

type unreadSum struct{ Unread, Mentions int }

func (db *DB) sumByCommunity(ctx context.Context, unread []protocol.Unread) (map[protocol.CommunityID]unreadSum, error) {
	channels, counts, mentions := make([]protocol.ChannelID, len(unread)), make([]int, len(unread)), make([]int, len(unread))
	for i, u := range unread {
		channels[i], counts[i], mentions[i] = *u.ChannelID, u.UnreadCount, u.MentionCount
	}
	sums, err := CollectMap[protocol.CommunityID, unreadSum](ctx, db.pool, selectUnreadSums, channels, counts, mentions)
	return sums, TranslateError(err, "add up unread messages of communities")
}
