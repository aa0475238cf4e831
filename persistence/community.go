package persistence

import (
	"cmp"
	"context"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// isSharedFile is an SQL condition: the file f is a sound, or the picture of a community, group, event, emoji or sticker, but
// not of a user.
const isSharedFile = `(EXISTS (SELECT FROM community c WHERE ` + isLiveOrTrashed + ` AND c.avatar_file_id = f.id)
	OR EXISTS (SELECT FROM community c WHERE ` + isLiveOrTrashed + ` AND c.banner_file_id = f.id)
	OR EXISTS (SELECT FROM custom_emoji e WHERE e.file_id = f.id)
	OR EXISTS (SELECT FROM sticker s WHERE s.file_id = f.id)
	OR EXISTS (SELECT FROM sound s WHERE s.file_id = f.id)
	OR EXISTS (SELECT FROM scheduled_event e WHERE e.cover_id = f.id)
	OR EXISTS (SELECT FROM direct_message_group g WHERE g.deleted_at IS NULL AND g.avatar_file_id = f.id))`

var communityColumns = `c.id, c.name, c.created_at, c.avatar_file_id, c.banner_file_id, c.description,
	` + chosenDays("c", "message") + `, ` + chosenDays("c", "file") + `, ` + chosenDays("c", "log") + `,
	c.owner_id, coalesce(c.language, ''), c.default_notification_level, coalesce(` + audienceOf + `, '')`

// audienceOf is protocol.Community.Audience of the community c, or null.
const audienceOf = `CASE WHEN c.approval_required AND c.audience IS NOT NULL THEN 'APPROVAL' ELSE c.audience END`

var (
	selectChannelsWithCall = query(`SELECT c.id FROM voice_room r JOIN channel c ON c.id = r.id WHERE c.community_id = $1`)

	selectExistingCommunity = query(`SELECT id FROM community WHERE id = $1 AND deleted_at IS NULL`)

	selectCommunity = query(`SELECT ` + communityColumns + ` FROM community c WHERE c.id = $1 AND c.deleted_at IS NULL`)

	selectCommunitiesOf = query(`
		SELECT ` + communityColumns + ` FROM membership m JOIN community c ON c.id = m.community_id
		WHERE m.user_id = $1 AND c.deleted_at IS NULL ORDER BY m.joined_at, m.id`)

	insertCommunity = query(`
		INSERT INTO community
			(id, name, created_at, avatar_file_id, banner_file_id, description, owner_id, language, default_notification_level)
		VALUES ($1, $2, $3, $4, $5, $6, $7, nullif($8, ''), $9)`)

	// updateCommunity sets the avatar only if $4 is true, and the banner only if $6 is true. An unchanged picture must
	// not be written back, because its file may have been deleted since the actor read the ID.
	updateCommunity = query(`
		UPDATE community SET name = $2, description = $3,
			avatar_file_id = CASE WHEN $4 THEN $5 ELSE avatar_file_id END,
			banner_file_id = CASE WHEN $6 THEN $7 ELSE banner_file_id END,
			message_retention_days = $8, log_retention_days = $9, file_retention_days = $10, language = nullif($11, ''),
			default_notification_level = $12
		WHERE id = $1`)

	// lockAvatarOrBanner finds and locks the file $1 if the user $2 has uploaded it for the purpose $3, and for the community $4
	// or for no particular community. An empty purpose allows all files of the user.
	lockAvatarOrBanner = query(`
		SELECT id FROM file WHERE id = $1 AND uploaded_by = $2 AND deleted_at IS NULL
			AND ($3 = '' OR (resource_type = $3 AND (community_id IS NULL OR community_id = $4))) FOR SHARE`)

	markUnsharedFilesDeleted = query(`
		UPDATE file f SET deleted_at = $2 WHERE f.id = ANY ($1) AND f.deleted_at IS NULL AND NOT ` + isSharedFile)

	selectTimeouts = query(`SELECT user_id, expires_at FROM community_timeout WHERE community_id = $1 AND expires_at > $2`)
)

// CommunityRows is everything that the actor of a community keeps in memory.
type CommunityRows struct {
	Community   *protocol.Community // nil: there is no such community
	Channels    []protocol.Channel  // in the order in which clients show them
	Categories  []protocol.Category // likewise
	Members     []MemberGroup
	Order       MemberOrder // for sorting the members: by name, and by who was online recently
	Listed      []ListEntry // of the private channels
	Overrides   []OverrideList
	Roles       []protocol.Role      // oldest first
	Owners      []protocol.UserID    // members who are owners of the instance
	Timeouts    []Timeout            // that have not expired
	Protection  *RaidProtection      // nil: never changed
	Newcomers   []Newcomer           // who are still members, the earliest first
	Calls       []protocol.ChannelID // in which a call is running
	Joining     JoiningRows
	Emoji       []protocol.CustomEmoji
	Stickers    []protocol.CommunitySticker // oldest first
	AutoMod     []protocol.AutoModRule      // oldest first
	FromDiscord bool                        // see rules.Member.IsConfined
}

// MemberGroup lists the members of a community who have the same roles.
type MemberGroup struct {
	Roles []protocol.RoleID // sorted; empty: no role
	Users []protocol.UserID
}

// Timeout is the time until which a member can neither write nor speak.
type Timeout struct {
	User  protocol.UserID
	Until protocol.Instant
}

// Community reads everything about a community in one round trip.
func (db *DB) Community(ctx context.Context, id protocol.CommunityID, now protocol.Instant) (CommunityRows, error) {
	var r CommunityRows
	b := &pgx.Batch{}
	r.queue(b, id, now)
	err := db.pool.SendBatch(ctx, b).Close()
	if r.Community == nil { // the other queries also find rows of a community that is marked as deleted
		r = CommunityRows{}
	}
	return r, TranslateError(err, "read community "+id.String())
}

// queue reads the roles after the members, so that the result includes every role that a member has.
func (r *CommunityRows) queue(b *pgx.Batch, id protocol.CommunityID, now protocol.Instant) {
	queueRowOrNil(b, &r.Community, scanStruct[protocol.Community], selectCommunity, id)
	queueList(b, &r.Members, scanStruct[MemberGroup], selectMemberGroups, id)
	queueRowOrZero(b, &r.Order, selectMemberOrder, id, now)
	queueList(b, &r.Channels, scanStruct[protocol.Channel], selectChannels, id)
	queueList(b, &r.Categories, scanStruct[protocol.Category], selectCategories, id)
	queueList(b, &r.Listed, scanStruct[ListEntry], selectListEntries, id)
	queueList(b, &r.Overrides, scanStruct[OverrideList], selectOverrides, id)
	queueList(b, &r.Roles, scanStruct[protocol.Role], selectRoles, id)
	queueList(b, &r.Owners, pgx.RowTo[protocol.UserID], selectMemberOwners, id)
	queueList(b, &r.Timeouts, scanStruct[Timeout], selectTimeouts, id, now)
	queueRowOrNil(b, &r.Protection, scanStruct[RaidProtection], selectRaidProtection, id)
	queueList(b, &r.Newcomers, scanStruct[Newcomer], selectNewcomers, id, protocol.NewcomersSince(now))
	queueList(b, &r.Calls, pgx.RowTo[protocol.ChannelID], selectChannelsWithCall, id)
	queueRowOrZero(b, &r.FromDiscord, selectFromDiscord, id)
	queueRowOrZero(b, &r.Joining, selectJoining, id)
	queueList(b, &r.Emoji, scanStruct[protocol.CustomEmoji], selectEmoji, id)
	queueList(b, &r.Stickers, scanStruct[protocol.CommunitySticker], selectStickers, id)
	queueList(b, &r.AutoMod, scanAutoModRule, selectAutoModRules, id)
}

// NewCommunity is a community with everything that it has from the start.
type NewCommunity struct {
	Community  protocol.Community
	Founder    protocol.UserID // becomes the first member
	Categories []protocol.Category
	Channels   []protocol.Channel
	Roles      []protocol.Role
	Admin      protocol.RoleID // the role that the founder gets, one of Roles
	Joining    protocol.JoiningSettings
	Overrides  []OverrideChange
	Protection *RaidProtection // may be nil
	AutoMod    []protocol.AutoModRule

	FromDiscord bool
}

// CreateCommunity stores a community in one transaction. It returns a conflict if the name is taken, and NotFound if
// the founder has not uploaded the avatar or the banner. The same uploaded file may serve as both pictures.
func (db *DB) CreateCommunity(ctx context.Context, lease Lease, c NewCommunity) error {
	anyPurpose, noCommunity := "", protocol.CommunityID{}
	return db.fencedTx(ctx, lease, "create community", func(tx pgx.Tx) error {
		for _, picture := range []*protocol.FileID{c.Community.Avatar, c.Community.Banner} {
			if err := checkAvatarOrBanner(ctx, tx, picture, c.Founder, anyPurpose, noCommunity); err != nil {
				return err
			}
		}
		return insertWholeCommunity(ctx, tx, c)
	})
}

func insertWholeCommunity(ctx context.Context, tx pgx.Tx, created NewCommunity) error {
	c := created.Community
	b := &pgx.Batch{}
	b.Queue(insertCommunity, c.ID, c.Name, c.CreatedAt, c.Avatar, c.Banner, c.Description, c.OwnerID, c.Language,
		cmp.Or(c.DefaultNotificationLevel, protocol.LevelMentions))
	if created.FromDiscord {
		b.Queue(markFromDiscord, c.ID)
	}
	b.Queue(insertMembership, protocol.NewRandomID[protocol.AnyID](), c.CreatedAt, created.Founder, c.ID, false /* no bot */, false /* not unasked */)
	b.Queue(updateJoining, c.ID, created.Joining.Rules, created.Joining.JoinChannelID) // only now, or the founder would be pending
	queueLayoutChange(b, LayoutChange{Categories: created.Categories})
	for _, ch := range created.Channels {
		queueChannel(b, ch, created.Founder)
	}
	for _, r := range created.Roles {
		b.Queue(insertRole, roleArgs(c.ID, r)...)
	}
	queueLayoutChange(b, LayoutChange{Overrides: created.Overrides})
	queueGuards(b, c.ID, Guards{c.Audience, created.Protection, created.AutoMod})
	b.Queue(insertAssignment, protocol.NewRandomID[protocol.AnyID](), created.Founder, c.ID, created.Admin) // assigns the role
	return tx.SendBatch(ctx, b).Close()
}

// UpdateCommunity stores the new state of a community. A new avatar or banner must have been uploaded as such by user.
// Old pictures that nothing shows any more are marked as deleted. It returns a conflict if the name is taken.
func (db *DB) UpdateCommunity(ctx context.Context, lease Lease, old, updated protocol.Community, user protocol.UserID,
	now protocol.Instant) error {
	avatarChanged, bannerChanged := !sameFile(old.Avatar, updated.Avatar), !sameFile(old.Banner, updated.Banner)
	return db.fencedTx(ctx, lease, "update community", func(tx pgx.Tx) error {
		pictures := []pictureChange{
			{old.ID, protocol.AnyID(old.ID), protocol.FileCommunityAvatar, old.Avatar, updated.Avatar},
			{old.ID, protocol.AnyID(old.ID), protocol.FileCommunityBanner, old.Banner, updated.Banner},
		}
		for _, p := range pictures {
			if err := p.check(ctx, tx, func() error { return checkAvatarOrBanner(ctx, tx, p.new, user, p.purpose, old.ID) }); err != nil {
				return err
			}
		}
		b := &pgx.Batch{}
		b.Queue(updateCommunity, updated.ID, updated.Name, updated.Description,
			avatarChanged, updated.Avatar, bannerChanged, updated.Banner,
			updated.MessageRetentionDays, updated.LogRetentionDays, updated.FileRetentionDays, updated.Language,
			cmp.Or(updated.DefaultNotificationLevel, protocol.LevelMentions))
		for _, p := range pictures {
			p.queueTrash(b, now)
		}
		return tx.SendBatch(ctx, b).Close()
	})
}

func sameFile(a, b *protocol.FileID) bool {
	return a == b || a != nil && b != nil && *a == *b
}

// checkAvatarOrBanner locks the file of a new picture, if there is one. It returns NotFound unless user has uploaded the file for
// the given purpose, such as protocol.FileGroupAvatar. An empty purpose allows any file of the user. community is the
// community that gets the picture; it is zero for users, groups and new communities.
func checkAvatarOrBanner(ctx context.Context, tx pgx.Tx, file *protocol.FileID, user protocol.UserID, purpose string,
	community protocol.CommunityID) error {
	if file == nil {
		return nil
	}
	if _, err := tx.Exec(ctx, lockAccount, user); err != nil { // lock the user before the file, to avoid deadlocks
		return err
	}
	return execExpectingChange(ctx, tx, protocol.ErrFileNotFound, lockAvatarOrBanner, *file, user, purpose, community)
}

// CommunitiesOf lists the communities of a user in the order of joining.
func (db *DB) CommunitiesOf(ctx context.Context, user protocol.UserID) ([]protocol.Community, error) {
	return listRows(ctx, db, "list communities of user", scanStruct[protocol.Community], selectCommunitiesOf, user)
}

var errNoCommunity = protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found")

// ExistingCommunity returns id if the community exists, or NotFound. It returns the ID so that callers can cache it.
func (db *DB) ExistingCommunity(ctx context.Context, id protocol.CommunityID) (protocol.CommunityID, error) {
	return readRowOrError(ctx, db, "look for community "+id.String(), errNoCommunity,
		pgx.RowTo[protocol.CommunityID], selectExistingCommunity, id)
}

// Subqueries for a community c.
const (
	countMembers  = `(SELECT count(*) FROM membership m WHERE m.community_id = c.id)`
	countChannels = `(SELECT count(*) FROM channel ch WHERE ch.community_id = c.id AND ch.deleted_at IS NULL)`
)

var (
	selectCommunities = query(`
		SELECT ` + communityColumns + ` FROM community c WHERE c.deleted_at IS NULL ORDER BY c.created_at, c.id LIMIT $1`)

	selectCommunityNames = query(`SELECT id, name FROM community WHERE deleted_at IS NULL`)

	// selectCommunityPage chooses the communities of the page in a subquery, so that it counts members and channels
	// only for them. $1 lists the communities to choose from (null: all). $2 is the last one of the previous page.
	selectCommunityPage = query(`
		SELECT ` + communityColumns + `, ` + countMembers + `, ` + countChannels + `
		FROM (
			SELECT * FROM community c
			WHERE c.deleted_at IS NULL AND ($1::uuid[] IS NULL OR c.id = ANY ($1))
				AND ($2::uuid IS NULL OR (c.created_at, c.id) < (SELECT created_at, id FROM community WHERE id = $2))
			ORDER BY c.created_at DESC, c.id DESC LIMIT $3
		) AS c ORDER BY c.created_at DESC, c.id DESC`)

	selectCommunityDetail = query(`
		SELECT ` + communityColumns + `, ` + countMembers + `, ` + countChannels + `,
			(SELECT count(*) FROM channel ch JOIN message m ON m.channel_id = ch.id
				WHERE ch.community_id = c.id AND ch.deleted_at IS NULL AND m.deleted_at IS NULL)
		FROM community c WHERE c.id = $1 AND c.deleted_at IS NULL`)
)

// Communities lists at most limit communities, the oldest first.
func (db *DB) Communities(ctx context.Context, limit int) ([]protocol.Community, error) {
	return listRows(ctx, db, "list communities", scanStruct[protocol.Community], selectCommunities, limit)
}

// CommunityPage lists at most limit communities with their numbers of members and channels, newest first. If text is
// not empty, it lists only communities whose folded names contain it.
func (db *DB) CommunityPage(ctx context.Context, text string, after protocol.CommunityID,
	limit int) ([]protocol.CommunityStats, error) {
	var matching []protocol.CommunityID // nil: all communities
	if text = fulltext.ComparableName(text); text != "" {
		var err error
		if matching, err = db.communitiesNamed(ctx, text); err != nil {
			return nil, TranslateError(err, "look for communities by name")
		}
	}
	return listRows(ctx, db, "list communities with counts",
		scanStruct[protocol.CommunityStats], selectCommunityPage, matching, after, limit)
}

// communitiesNamed returns the communities whose folded names contain the folded text. It compares all names here,
// because Postgres cannot fold them, and there are few communities. The result is never nil, because
// selectCommunityPage would return all communities for nil.
func (db *DB) communitiesNamed(ctx context.Context, text string) ([]protocol.CommunityID, error) {
	rows, _ := db.pool.Query(ctx, selectCommunityNames) // ForEachRow returns the error
	found := []protocol.CommunityID{}
	var id protocol.CommunityID
	var name string
	_, err := pgx.ForEachRow(rows, []any{&id, &name}, func() error {
		if strings.Contains(fulltext.ComparableName(name), text) {
			found = append(found, id)
		}
		return nil
	})
	return found, err
}

// CommunityDetail reads a community with its numbers of members, channels and messages, or returns NotFound.
func (db *DB) CommunityDetail(ctx context.Context, id protocol.CommunityID) (protocol.CommunityDetail, error) {
	return readRowOrError(ctx, db, "read community "+id.String()+" with counts", errNoCommunity,
		scanStruct[protocol.CommunityDetail], selectCommunityDetail, id)
}
