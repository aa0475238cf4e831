package semaphore

import (
	"context"
	"math"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// Kinds of records that only Semaphore has. The texts appear in the report.
const (
	kindSettings       importer.Kind = "settings of the instance"
	kindAppearance     importer.Kind = "settings of appearance"
	kindNotifySettings importer.Kind = "settings of notifications"
	kindTimeZone       importer.Kind = "time zones"
	kindOverride       importer.Kind = "settings of channels"
	kindBlock          importer.Kind = "blocked users"
	kindFriendship     importer.Kind = "friendships"
	kindAssignment     importer.Kind = "roles of users"
	kindAliasMember    importer.Kind = "members of groups of users"
	kindBan            importer.Kind = "bans"
	kindTimeout        importer.Kind = "timeouts"
	kindLog            importer.Kind = "entries of moderation logs"
	kindInvite         importer.Kind = "invites"
	kindInviteUse      importer.Kind = "uses of invites"
	kindInvited        importer.Kind = "communities of invites"
	kindDMMember       importer.Kind = "members of direct conversations"
	kindAttachment     importer.Kind = "attachments"
	kindSubscriber     importer.Kind = "subscribers of threads"
	kindReceipt        importer.Kind = "read receipts"
	kindNotification   importer.Kind = "notifications"
	kindClip           importer.Kind = "clips"
	kindLogin          importer.Kind = "logins"
	kindPush           importer.Kind = "push subscriptions"
	kindWebhook        importer.Kind = "webhooks"
	kindSound          importer.Kind = "soundboard sounds"
	kindRecording      importer.Kind = "recordings"
)

// Limits of texts, in characters. They are generous, because older versions of Semaphore had no limits.
const (
	maxName   = 100
	maxText   = 4000
	maxAgent  = 512      // user agents and names of devices
	maxObject = 64 << 10 // JSON objects; unlike the others, this limit is in bytes
)

// Limits and defaults of quotas and file sizes, in bytes. A default replaces a missing value.
const (
	maxBytes        = 1 << 50
	defaultQuota    = 50 << 30
	defaultFileSize = 500 << 20
)

// step is a step of the import that reads one table.
type step struct {
	name, table string        // the name of the step, and the source table that it reads
	kind        importer.Kind // what the summary before the import calls the rows; empty: the summary omits this step
	run         func(context.Context, *importer.Store) error
	repeats     bool // a resumed import runs the step again, even if the step was complete
}

// steps lists all steps, ordered so that a row is stored before the rows that refer to it.
//
// A resumed import repeats most steps, because the old server may have new rows. The two steps for pictures run only
// once, because users may have deleted their pictures on this instance in the meantime.
func (s *source) steps() []step {
	const repeats, runsOnce = true, false
	list := []step{
		{ageStep, "User", "", s.checkAge, repeats},
		{"settings", "InstanceSettings", kindSettings, s.copySettings, repeats},
		{"changed settings", "InstanceSettings", "", s.followOnly(followedSettings), repeats},
	}
	addTables := func(tables []table) {
		for _, t := range tables {
			list = append(list, step{string(t.kind), t.name, t.kind, s.copyTable(s.withoutEncrypted(t)), repeats})
		}
	}
	addTables(people[:1]) // the users, so that a deleted owner has a successor
	list = append(list, step{"deletions", "User", "", s.removeDeleted, repeats})
	addTables(people[1:])
	if s.columns[timeZones.name]["dndTimezone"] {
		list = append(list, step{string(kindTimeZone), timeZones.name, "", s.copyTable(timeZones), repeats})
	}
	addTables(communities)
	for _, t := range s.roleSettings() {
		list = append(list, step{string(t.kind), t.name, "", s.copyTable(t), repeats})
	}
	list = append(list, step{string(kindOverwrite), "Channel", "", s.copyOverwrites, repeats})
	list = append(list, step{string(kindProvider), providerTable, kindProvider, s.copyProvider, repeats})
	addTables([]table{identities, dictionaryWords})
	addTables(invites)
	addTables(conversations)
	list = append(list,
		step{"reload", "User", "", s.reload, repeats},
		step{"messages", "Message", importer.KindMessage, s.copyMessages, repeats},
		step{"pins", "Message", "", s.copyTable(s.pins()), repeats},
		step{"files", "File", importer.KindFile, s.copyFiles, repeats})
	addTables([]table{customEmoji, sounds, webhooks})
	addTables(aboutMessages)
	return append(list,
		step{"pictures of users", "User", "", s.linkUsers, runsOnce},
		step{"pictures of communities", "Community", "", s.linkCommunities, runsOnce},
		step{"changed pictures of users", "User", "", s.followOnly(userPictures), repeats},
		step{"changed pictures of communities", "Community", "", s.followOnly(communityPictures), repeats},
		step{"logins", "RefreshToken", kindLogin, s.copyLogins, repeats},
		step{"push subscriptions", "PushSubscription", kindPush, s.copyTable(pushSubscriptions), repeats},
		step{"recordings", "EgressSession", kindRecording, s.leaveOutRecordings, repeats},
		step{"accounts without a password", "User", "", s.reportLockedOut, repeats},
		step{"features", "User", "", s.reportLosses, repeats},
		step{"unknown tables and columns", "User", "", s.reportUnknown, repeats},
		step{"other files", "File", "", s.reportUnusedFiles, repeats},
		step{"search index", "Message", "", importer.UpdateSearch, repeats})
}

// oldestFirst is a value for table.order.
const oldestFirst = `t."createdAt", t.id`

// The lists below describe the source tables. In each entry, name is the table in the source, and into is the table here.
// "order" is an SQL ORDER BY list, in which false sorts before true. If two rows conflict, the first one wins.
// "before" is a function that runs ahead of each batch of inserts.
//
// Each column is a pair of a source column and its check. The columns are in the order of the destination's columns.
// The id is not listed, because it is always copied. Some of the checks:
//
//	foreignKey              accepts the id of another row, or NULL
//	asIs                    accepts any value
//	intInRange(0, 9, 5)     limits a number to the range from 0 to 9; NULL becomes 5
//	oneOfOrFirst("a", "b")  replaces any other value by "a"
//	pastTime                replaces NULL and future times by the time of the import
//	endTime                 accepts NULL and future times

var people = []table{
	// This server stores usernames in lower case. If the source has both anna and Anna, anna comes first and keeps the name.
	{name: "User", kind: importer.KindUser, into: importdb.Users,
		order: `t.username <> lower(t.username), ` + oldestFirst, columns: []column{
			{"username", username}, {"email", email}, {"verified", boolOrDefault(false)}, {"hashedPassword", passwordHash},
			{"role", instanceRole}, {"createdAt", pastTime}, {"lastSeen", pastTimeOrNull}, {"displayName", textUpTo(maxName)},
			{"bio", textUpTo(maxText)}, {"status", textUpTo(maxText)}, {"statusUpdatedAt", pastTimeOrNull},
			{"storageQuotaBytes", intInRange(0, maxBytes, defaultQuota)}, {"banned", boolOrDefault(false)},
			{"bannedAt", pastTimeOrNull},
			// "(false)" is an SQL expression, not a column of the source. It fills app_user.placeholder, which marks
			// imported users who cannot log in yet. Users of Semaphore can, because they keep their passwords.
			{"(false)", boolOrDefault(false)},
		}},
	{name: "UserAppearanceSettings", kind: kindAppearance, into: importdb.Appearance, columns: []column{
		{"userId", foreignKey}, {"themeMode", nameOrDefault(maxName, "dark")},
		{"accentColor", nameOrDefault(maxName, "blue")}, {"intensity", nameOrDefault(maxName, "minimal")},
		{"createdAt", pastTime}, {"updatedAt", pastTime},
		{"baseColor", hexColor}, {"matchSystem", boolOrDefault(false)}, {"loadRemoteContent", boolOrDefault(true)},
		{"darkTheme", textUpTo(maxName)}, {"lightTheme", textUpTo(maxName)},
		{"customDark", customLook}, {"customLight", customLook},
	}},
	{name: "UserNotificationSettings", kind: kindNotifySettings, into: importdb.NotificationSettings, columns: []column{
		{"userId", foreignKey}, {"desktopEnabled", boolOrDefault(true)}, {"playSound", boolOrDefault(true)},
		{"soundType", oneOfOrFirst("default", "mention", "dm")}, {"doNotDisturb", boolOrDefault(false)},
		{"dndStartTime", timeOfDay}, {"dndEndTime", timeOfDay},
		{"defaultChannelLevel", oneOfOrFirst("mentions", "all", "none")}, {"dmNotifications", boolOrDefault(true)},
		{"createdAt", pastTime}, {"updatedAt", pastTime}, {"friendRequestNotifications", boolOrDefault(true)},
	}},
	{name: "UserBlock", kind: kindBlock, into: importdb.Blocks, columns: []column{
		{"blockerId", foreignKey}, {"blockedId", foreignKey}, {"createdAt", pastTime},
	}},
	// Two users may each have sent the other a request. An accepted friendship comes first, and so wins.
	{name: "Friendship", kind: kindFriendship, into: importdb.Friendships,
		order: `t.status <> 'ACCEPTED', ` + oldestFirst, columns: []column{
			{"userAId", foreignKey}, {"userBId", foreignKey}, {"createdAt", pastTime},
			{"status", oneOfOrRefuse("PENDING", "ACCEPTED", "BLOCKED")},
		}},
}

var timeZones = table{
	name: "UserNotificationSettings", kind: kindTimeZone, into: importdb.TimeZones, where: `t."dndTimezone" <> ''`,
	columns: []column{{"dndTimezone", timeZone}},
}

// communityOfAssignedRole is an SQL expression for a row of UserRoles. It yields the community of the role, or the empty
// string for a role of the whole instance. It yields NULL if the role does not exist, or is assigned in a community to
// which it does not belong. The check roleCommunity refuses such a row.
const communityOfAssignedRole = `(
	SELECT CASE WHEN r."communityId" IS NOT DISTINCT FROM t."communityId" THEN coalesce(r."communityId", '') END
	FROM "Role" r WHERE r.id = t."roleId")`

var communities = []table{
	{name: "Community", kind: importer.KindCommunity, into: importdb.Communities, order: oldestFirst, columns: []column{
		{"name", nameOrDefault(maxName, "Community")}, {"createdAt", pastTime}, {"description", textUpTo(maxText)},
		{"('mentions')", textUpTo(maxName)}, // Semaphore has no default notification level
	}},
	{name: "Membership", kind: importer.KindMember, into: importdb.Members, columns: []column{
		{"joinedAt", pastTime}, {"userId", foreignKey}, {"communityId", foreignKey},
	}},
	{name: "Role", kind: importer.KindRole, into: importdb.Roles, order: oldestFirst, before: freeRoleNames, columns: []column{
		{"name", nameOrDefault(maxName, "Role")}, {"communityId", foreignKey}, {"isDefault", boolOrDefault(false)},
		{"actions", knownActions}, {"createdAt", pastTime},
		{"(NULL)", textUpTo(maxName)}, // Semaphore has no kinds: the trigger role_kind_from_name sets them
	}},
	{name: "UserRoles", kind: kindAssignment, into: importdb.RoleAssignments, columns: []column{
		{"userId", foreignKey}, {communityOfAssignedRole, roleCommunity}, {"roleId", foreignKey},
	}},
	{name: "Channel", kind: importer.KindChannel, into: importdb.Channels, order: oldestFirst, columns: []column{
		{"name", nameOrDefault(maxName, "channel")}, {"communityId", foreignKey}, {"createdAt", pastTime},
		{"type", oneOfOrFirst(protocol.ChannelText, protocol.ChannelVoice)},
		{"position", intInRange(math.MinInt32, math.MaxInt32, 0)}, {"slowmodeSeconds", intInRange(0, math.MaxInt32, 0)},
		{"isPrivate", boolOrDefault(false)},
	}},
	{name: "ChannelMembership", kind: importer.KindChannelMember, into: importdb.ChannelMembers, columns: []column{
		{"joinedAt", pastTime}, {"userId", foreignKey}, {"channelId", foreignKey}, {"addedBy", foreignKey},
	}},
	{name: "ChannelNotificationOverride", kind: kindOverride, into: importdb.ChannelOverrides, columns: []column{
		{"userId", foreignKey}, {"channelId", foreignKey}, {"level", oneOfOrRefuse("all", "mentions", "none")},
		{"createdAt", pastTime}, {"updatedAt", pastTime},
	}},
	{name: "AliasGroup", kind: importer.KindAliasGroup, into: importdb.AliasGroups, order: oldestFirst, columns: []column{
		{"name", nameOrDefault(maxName, "group")}, {"communityId", foreignKey}, {"createdAt", pastTime},
	}},
	{name: "AliasGroupMember", kind: kindAliasMember, into: importdb.AliasMembers, columns: []column{
		{"aliasGroupId", foreignKey}, {"userId", foreignKey},
	}},
	{name: "CommunityBan", kind: kindBan, into: importdb.Bans, columns: []column{
		{"communityId", foreignKey}, {"userId", foreignKey}, {"moderatorId", foreignKey}, {"reason", textUpTo(maxText)},
		{"createdAt", pastTime}, {"expiresAt", endTime}, {"active", boolOrDefault(true)},
	}},
	{name: "CommunityTimeout", kind: kindTimeout, into: importdb.Timeouts, columns: []column{
		{"communityId", foreignKey}, {"userId", foreignKey}, {"moderatorId", foreignKey}, {"reason", textUpTo(maxText)},
		{"createdAt", pastTime}, {"expiresAt", endTime},
	}},
}

var invites = []table{
	{name: "InstanceInvite", kind: kindInvite, into: importdb.Invites, columns: []column{
		{"code", textUpTo(maxName)}, {"createdById", foreignKey}, {"maxUses", asIs},
		// Cap the count: on the old server, concurrent registrations could use an invite more than maxUses times.
		{`(greatest(0, least(t.uses, t."maxUses")))`, intInRange(0, math.MaxInt32, 0)},
		{"validUntil", endTime}, {"createdAt", pastTime}, {"disabled", boolOrDefault(false)},
	}},
	{name: "InstanceInviteUsage", kind: kindInviteUse, into: importdb.InviteUses, columns: []column{
		{"inviteId", foreignKey}, {"userId", foreignKey}, {"usedAt", pastTime},
	}},
	{name: "InstanceInviteDefaultCommunity", kind: kindInvited, into: importdb.InviteCommunities, columns: []column{
		{"inviteId", foreignKey}, {"communityId", foreignKey},
	}},
}

// pairMember returns an SQL expression for one member of a one-to-one conversation: the lower user id if aggregate is
// "min", and the higher one if it is "max". For any other conversation the expression is NULL.
func pairMember(aggregate string) string {
	return `(SELECT CASE WHEN count(DISTINCT m."userId") = 2 AND NOT t."isGroup" THEN ` + aggregate + `(m."userId") END
		FROM "DirectMessageGroupMember" m WHERE m."groupId" = t.id)`
}

// isGroupDM is an SQL expression. Semaphore lets a conversation of three or more pass for a one-to-one conversation.
const isGroupDM = `(SELECT t."isGroup" OR count(DISTINCT m."userId") > 2 FROM "DirectMessageGroupMember" m WHERE m."groupId" = t.id)`

var conversations = []table{
	{name: "DirectMessageGroup", kind: importer.KindConversation, into: importdb.Groups,
		order: oldestFirst, columns: []column{
			{"name", textUpTo(maxName)}, {"createdAt", pastTime}, {isGroupDM, boolOrDefault(true)},
			{pairMember("min"), foreignKey}, {pairMember("max"), foreignKey},
		}},
	{name: "DirectMessageGroupMember", kind: kindDMMember, into: importdb.GroupMembers, columns: []column{
		{"groupId", foreignKey}, {"userId", foreignKey}, {"joinedAt", pastTime},
	}},
}

var aboutMessages = []table{
	{name: "MessageAttachment", kind: kindAttachment, into: importdb.Attachments, columns: []column{
		{"messageId", foreignKey}, {"fileId", foreignKey}, {"position", intInRange(0, math.MaxInt32, 0)},
	}},
	{name: "MessageReaction", kind: importer.KindReaction, into: importdb.Reactions, columns: []column{
		{"messageId", foreignKey}, {"emoji", emoji}, {"userId", foreignKey}, {"createdAt", pastTime},
	}},
	{name: "ThreadSubscriber", kind: kindSubscriber, into: importdb.Subscribers, columns: []column{
		{"userId", foreignKey}, {"parentMessageId", foreignKey}, {"subscribedAt", pastTime},
	}},
	// A user can have only one receipt per conversation here. The latest receipt comes first, and so wins.
	{name: "ReadReceipt", kind: kindReceipt, into: importdb.Receipts, order: `t."lastReadAt" DESC`, columns: []column{
		{"userId", foreignKey}, {"channelId", foreignKey}, {"directMessageGroupId", foreignKey},
		{"lastReadMessageId", foreignKey}, {"lastReadAt", pastTime},
	}},
	{name: "Notification", kind: kindNotification, into: importdb.Notifications, columns: []column{
		{"userId", foreignKey},
		{"type", oneOfOrRefuse("USER_MENTION", "SPECIAL_MENTION", "DIRECT_MESSAGE", "CHANNEL_MESSAGE", "THREAD_REPLY")},
		{"messageId", foreignKey}, {"channelId", foreignKey}, {"directMessageGroupId", foreignKey},
		{"authorId", foreignKey}, {"parentMessageId", foreignKey}, {"read", boolOrDefault(false)},
		{"dismissed", boolOrDefault(false)}, {"createdAt", pastTime},
	}},
	{name: "ModerationLog", kind: kindLog, into: importdb.ModerationLogs, columns: []column{
		{"communityId", foreignKey}, {"moderatorId", foreignKey}, {"targetUserId", foreignKey},
		{"targetMessageId", foreignKey},
		{"action", oneOfOrRefuse("BAN_USER", "UNBAN_USER", "KICK_USER", "TIMEOUT_USER", "REMOVE_TIMEOUT", "DELETE_MESSAGE", "PIN_MESSAGE", "UNPIN_MESSAGE")},
		{"reason", textUpTo(maxText)}, {"metadata", jsonObject(maxObject)}, {"createdAt", pastTime},
	}},
	{name: "ReplayClip", kind: kindClip, into: importdb.Clips, columns: []column{
		{"userId", foreignKey}, {"fileId", foreignKey}, {"channelId", foreignKey},
		{"durationSeconds", intInRange(0, math.MaxInt32, 0)}, {"isPublic", boolOrDefault(false)},
		{"capturedAt", pastTime}, {"name", textUpTo(100)},
	}},
}

var pushSubscriptions = table{name: "PushSubscription", kind: kindPush, into: importdb.PushSubscriptions, columns: []column{
	{"userId", foreignKey}, {"endpoint", pushEndpoint}, {"keys", jsonObject(maxObject)},
	{"userAgent", textUpTo(maxAgent)}, {"createdAt", pastTime}, {"updatedAt", pastTime}, {"sessionId", foreignKey},
}}

// freeRoleNames lets imported instance-wide roles keep their names. It deletes the roles of this instance that have the
// same names and are assigned to nobody, such as unused default roles.
func freeRoleNames(ctx context.Context, to *importer.Store, tx pgx.Tx, rows []*importer.Row) error {
	var names []string
	var ids []protocol.RoleID
	for _, r := range rows {
		idText, name, community := r.Values[0], r.Values[1], r.Values[2] // the id, and then the columns of the table Role above
		if community == nil && name != nil {                             // a role without a community is instance-wide
			id, err := protocol.ParseID[protocol.RoleID](*idText)
			if err != nil {
				return err
			}
			names, ids = append(names, *name), append(ids, id)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return to.Import.FreeRoleNames(ctx, tx, names, ids) // with the ids it recognizes roles that are already imported
}
