package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// firstDMPrivacy is an SQL expression: the setting of a new account. Where anyone can register, "everyone" would include spammers.
const firstDMPrivacy = `CASE WHEN (SELECT registration_mode = 'OPEN' FROM instance_settings) AND ` + hasContactBudget + `
	THEN 'communities' ELSE 'everyone' END`

// The functions below build SQL conditions. Their arguments are aliases of app_user. They avoid EXISTS, for which Postgres
// may hash all pairs of members, as it does when a crowd has joined since the last statistics.

func areFriends(a, b string) string {
	return RowExists(`FROM friendship f WHERE f.status = 'ACCEPTED'
		AND least(f.user_a_id, f.user_b_id) = least(` + a + `.id, ` + b + `.id)
		AND greatest(f.user_a_id, f.user_b_id) = greatest(` + a + `.id, ` + b + `.id)`)
}

// isChosen takes an alias of membership. It is false if someone else has added the member, who hasn't written there since.
// Otherwise anyone could reach a user by adding them to a community.
func isChosen(membership string) string {
	return `(NOT ` + membership + `.unasked OR ` + RowExists(`FROM message written WHERE written.author_id = `+membership+`.user_id
		AND written.channel_id = ANY (ARRAY (SELECT id FROM channel WHERE community_id = `+membership+`.community_id))
		AND written.sent_at >= `+membership+`.joined_at AND written.extra -> 'announces' IS NULL`) + `)`
}

// shareCommunity counts a community if the recipient has chosen it, and the sender has no rules left to accept.
func shareCommunity(recipient, sender string) string {
	return RowExists(`FROM membership theirs JOIN membership ours ON ours.community_id = theirs.community_id
		JOIN community c ON c.id = theirs.community_id AND c.deleted_at IS NULL
		WHERE theirs.user_id = ` + sender + `.id AND NOT theirs.pending AND ours.user_id = ` + recipient + `.id
			AND ` + isChosen("ours"))
}

func isBannedFromCommunityOf(recipient, sender string) string {
	return RowExists(`FROM community_ban b JOIN membership ours ON ours.community_id = b.community_id
		JOIN community c ON c.id = b.community_id AND c.deleted_at IS NULL
		WHERE b.user_id = ` + sender + `.id AND b.active AND (b.expires_at IS NULL OR b.expires_at > now())
			AND ours.user_id = ` + recipient + `.id`)
}

// acceptsDirectMessages is the rule of protocol.PrivacySettings. Whatever the setting is, a bot reaches only the members of
// its communities.
func acceptsDirectMessages(recipient, sender string) string {
	return `(` + recipient + `.dm_privacy = 'everyone' AND NOT ` + sender + `.bot AND NOT ` + isBannedFromCommunityOf(recipient, sender) + `
		OR ` + recipient + `.dm_privacy <> 'friends' AND ` + shareCommunity(recipient, sender) + `
		OR ` + areFriends(recipient, sender) + `)`
}

// excludesByOwnSetting is true if the sender's setting would refuse the recipient's reply. Nobody gets a conversation
// that only they can write in, except with a banned user: moderators may have something to explain.
func excludesByOwnSetting(recipient, sender string) string {
	return `(` + sender + `.dm_privacy <> 'everyone' AND NOT ` + acceptsDirectMessages(sender, recipient) + `)`
}

// refusedSenders is an SQL expression: the members of a group for whom a condition about the aliases "recipient" and
// "sender" holds. The array is empty unless the group has exactly two members.
func refusedSenders(group, condition string) string {
	return `ARRAY (SELECT sender.id FROM direct_message_group_member s
		JOIN direct_message_group_member r ON r.group_id = s.group_id AND r.user_id <> s.user_id
		JOIN app_user sender ON sender.id = s.user_id JOIN app_user recipient ON recipient.id = r.user_id
		WHERE s.group_id = ` + group + ` AND (SELECT count(*) FROM direct_message_group_member WHERE group_id = ` + group + `) = 2
			AND ` + condition + `)`
}

var (
	notAccepted = `NOT ` + acceptsDirectMessages("recipient", "sender")

	// groupRefusalColumns are the fields of GroupRefusals for the group $1.
	groupRefusalColumns = refusedSenders("$1", notAccepted) + `, ` + refusedSenders("$1", excludesByOwnSetting("recipient", "sender"))

	selectGroupRefusals = query(`SELECT ` + groupRefusalColumns)

	selectNotAcceptedByAny = anyRecipient(notAccepted)
	selectExcludesAny      = anyRecipient(excludesByOwnSetting("recipient", "sender"))

	// selectRefusingGroups needs no excludesByOwnSetting: it implies that the other member is not accepted.
	// The users' bots count too, because a ban kicks them with their owner.
	selectRefusingGroups = query(`
		SELECT own.group_id FROM direct_message_group_member own
		WHERE own.user_id = ANY ($1::uuid[] || ARRAY (SELECT user_id FROM bot WHERE owner_id = ANY ($1)))
			AND cardinality(` + refusedSenders("own.group_id", notAccepted) + `) > 0
		ORDER BY (SELECT sent_at FROM message WHERE direct_message_group_id = own.group_id ORDER BY seq DESC LIMIT 1) DESC
		LIMIT $2`)

	selectPrivacySettings = query(`SELECT dm_privacy, public_as, publishes_imported FROM app_user WHERE id = $1`)
	updatePrivacySettings = query(`
		UPDATE app_user SET dm_privacy = coalesce(nullif($2, ''), dm_privacy), public_as = coalesce($3, public_as),
			publishes_imported = coalesce($4, publishes_imported),
			decided_on_imported = decided_on_imported OR $4 IS NOT NULL WHERE id = $1`)
)

// anyRecipient returns a query for whether a condition holds between the sender $1 and any other of the users $2.
func anyRecipient(condition string) string {
	return query(`SELECT EXISTS (SELECT FROM app_user sender, app_user recipient
		WHERE sender.id = $1 AND recipient.id = ANY ($2) AND recipient.id <> $1 AND ` + condition + `)`)
}

// GroupRefusals lists the members of a group of two who may not write there because of protocol.PrivacySettings.
type GroupRefusals struct {
	NotAccepted  []protocol.UserID // by the other member
	ByOwnSetting []protocol.UserID
}

// GroupRefusals reads who may not write in a group. Nobody is refused unless it has exactly two members.
func (db *DB) GroupRefusals(ctx context.Context, id protocol.GroupID) (GroupRefusals, error) {
	return readRowOrError(ctx, db, "read who may write in a group", errNoGroup, scanStruct[GroupRefusals], selectGroupRefusals, id)
}

// RefusingGroups lists at most limit groups of the users in which a member is refused, the most recently used first.
func (db *DB) RefusingGroups(ctx context.Context, users []protocol.UserID, limit int) ([]protocol.GroupID, error) {
	return listRows(ctx, db, "list groups that refuse a member", pgx.RowTo[protocol.GroupID], selectRefusingGroups, users, limit)
}

// PrivacySettings reads the settings of a user.
func (db *DB) PrivacySettings(ctx context.Context, user protocol.UserID) (protocol.PrivacySettings, error) {
	return readRowOrError(ctx, db, "read privacy settings", errNoUser, scanStruct[protocol.PrivacySettings], selectPrivacySettings, user)
}

// SetPrivacySettings stores the settings of a user.
func (db *DB) SetPrivacySettings(ctx context.Context, user protocol.UserID, s protocol.PrivacySettings) error {
	return db.exec(ctx, "store privacy settings", updatePrivacySettings, user, s.DirectMessages, s.PublicAs, s.PublishesImported)
}
