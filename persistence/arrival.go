package persistence

import (
	"cmp"
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// hasArrived is an SQL condition: the person with the placeholder $1 has once arrived in the community c.
const hasArrived = `EXISTS (SELECT FROM import_row a WHERE a.kind = 'arrival in ' || c.id AND a.id = $1::uuid)`

var (
	// selectAdmission has no row if the community $2 refuses the placeholder $1 or one of the users $3, at the time $4.
	// Otherwise it says whether one of them is timed out, and whether they are new while invites are paused.
	selectAdmission = query(`
		SELECT EXISTS (SELECT FROM community_timeout t WHERE t.community_id = c.id AND t.user_id = ANY ($3) AND t.expires_at > $4),
			` + invitesPaused("$4") + ` AND NOT EXISTS (SELECT FROM membership m WHERE m.community_id = c.id AND m.user_id = ANY ($3))
		FROM community c WHERE c.id = $2 AND c.deleted_at IS NULL AND NOT ` + hasArrived + ` AND NOT EXISTS (
			SELECT FROM community_ban b WHERE b.community_id = c.id AND b.user_id = ANY ($3) AND b.active AND coalesce(b.expires_at > $4, true))`)

	joinByArrival = query(`
		WITH joined AS (
			INSERT INTO membership (id, joined_at, user_id, community_id) VALUES (gen_random_uuid(), $3, $1, $2) ON CONFLICT DO NOTHING RETURNING id
		), assigned AS (
			INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, $2, r.id
			FROM role r, joined WHERE r.community_id = $2 AND ` + hasKind(protocol.RoleMember) + ` ON CONFLICT DO NOTHING
		)
		SELECT FROM joined`)
	setFirstNickname = query(`
		UPDATE membership SET nickname = $3, folded_nickname = $4 WHERE user_id = $1 AND community_id = $2 AND nickname IS NULL AND $3 <> ''`)

	// recordArrival also lists the membership $3 as imported, so that no import brings it back after a kick. An entry
	// with an earlier run than its community's would not count: see importdb.Import.Forget.
	recordArrival = query(`
		INSERT INTO import_row (kind, id, run_id) VALUES ('arrival in ' || $2::uuid, $1, 0),
			('membership', $3, coalesce((SELECT run_id FROM import_row WHERE kind = 'community' AND id = $2::uuid), 0))
		ON CONFLICT (kind, id) DO UPDATE SET run_id = greatest(import_row.run_id, excluded.run_id)`)
	// preventArrival makes the removal of the user $2 from the community $1 last, although they haven't arrived yet.
	preventArrival = query(`
		INSERT INTO import_row (kind, id, run_id) SELECT 'arrival in ' || $1::uuid, id, 0 FROM import_row
		WHERE ` + IsImported("community", "$1") + ` AND (kind = 'app_user' AND id = $2 OR kind = '` + ClaimedPlaceholder + `' AND foreign_id = $2::uuid::text)
		ON CONFLICT DO NOTHING`)
	forgetCommunityClaim = query(`DELETE FROM import_row WHERE kind = 'placeholder claimed in community' AND id = $1`)
)

// arrival is the transaction of DB.Arrive.
type arrival struct {
	protocol.Arrive
	tx     pgx.Tx
	now    protocol.Instant
	result BegunMerge
}

// Arrive carries out a protocol.Arrive. In the result, Into is the account, and Communities are those that must reload it
// and the placeholder. Placeholder is zero unless a merge has begun.
func (db *DB) Arrive(ctx context.Context, lease Lease, m protocol.Arrive, now protocol.Instant) (result BegunMerge, err error) {
	err = db.fencedTx(ctx, lease, "arrive from Discord", func(tx pgx.Tx) error {
		a := arrival{Arrive: m, tx: tx, now: now}
		err := a.store(ctx)
		result = a.result
		return err
	})
	return result, err
}

func (a *arrival) store(ctx context.Context) error {
	var mode string
	var quota int64
	if err := a.tx.QueryRow(ctx, lockInstance).Scan(&mode, &quota); err != nil {
		return err
	}
	h, err := lockHolder(ctx, a.tx, a.Profile.Subject, a.Account)
	switch {
	case err != nil:
		return err
	case h == nil:
		return protocol.ErrDiscordErased
	case h.IsBanned:
		return protocol.ErrNotDiscordMember
	case !h.IsPlaceholder && h.ID != a.Account:
		return protocol.ErrDiscordClaimed
	case a.Account.IsZero() && mode == RegistrationClosed:
		return protocol.Forbidden(protocol.ReasonRegistrationClosed, "Registration is closed")
	}
	a.result.Into = cmp.Or(a.Account, h.ID)
	if err := a.dropRefusedMemberships(ctx, h); err != nil {
		return err
	}
	if !a.Account.IsZero() {
		err = a.link(ctx)
	}
	if err == nil && h.IsPlaceholder {
		err = a.claim(ctx, h.ID, quota)
	}
	for i := 0; err == nil && i < len(a.Memberships); i++ {
		err = a.join(ctx, a.Memberships[i])
	}
	return err
}

func communityOfGuild(guild string) protocol.CommunityID {
	return protocol.CommunityID(ImportedID(discordOrigin, "community", guild))
}

// dropRefusedMemberships fails if no membership is left, unless the account is invited or has the placeholder. A timeout
// delays the arrival, because Discord's forbids more than ours.
func (a *arrival) dropRefusedMemberships(ctx context.Context, h *holder) error {
	type admission struct{ IsTimedOut, IsPaused bool }
	var admitted []protocol.GuildMembership
	refusal := protocol.ErrNotDiscordMember
	for _, m := range a.Memberships {
		found, err := firstRowOrNil(ctx, a.tx, scanStruct[admission], selectAdmission,
			placeholderOf(a.Profile.Subject), communityOfGuild(m.Guild), []protocol.UserID{h.ID, a.result.Into}, a.now)
		switch {
		case err != nil:
			return err
		case found == nil:
		case found.IsTimedOut || m.IsTimedOut:
			refusal = protocol.ErrDiscordTimeout
		case found.IsPaused:
			refusal = protocol.ErrInvitesPaused
		default:
			admitted = append(admitted, m)
		}
	}
	if a.Memberships = admitted; len(admitted) == 0 && h.IsPlaceholder && !a.IsInvited {
		return refusal
	}
	return nil
}

func (a *arrival) link(ctx context.Context) error {
	if err := execExpectingChange(ctx, a.tx, errNoUser, lockFutureMembers, []protocol.UserID{a.Account}); err != nil {
		return err
	}
	p := a.Profile
	linked, err := firstRowOrNil(ctx, a.tx, scanStruct[Identity], touchIdentity, p.Issuer, p.Subject, p.AccountName)
	if err != nil || linked != nil && linked.User == a.Account {
		return err
	}
	b := &pgx.Batch{}
	b.Queue(insertIdentity, protocol.NewID[protocol.AnyID](), a.Account, p.Issuer, p.Subject, p.AccountName, a.now)
	b.Queue(forgetCommunityClaim, placeholderOf(p.Subject))
	return a.tx.SendBatch(ctx, b).Close()
}

// claim hands over the placeholder, without the memberships that Discord hasn't confirmed.
func (a *arrival) claim(ctx context.Context, placeholder protocol.UserID, quota int64) error {
	former, err := Collect(ctx, a.tx, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, placeholder)
	if err != nil {
		return err
	}
	defer func() { // a merge adds those that have a sanction
		isFormer := func(id protocol.CommunityID) bool { return slices.Contains(former, id) }
		a.result.Communities = append(slices.DeleteFunc(a.result.Communities, isFormer), former...)
	}()
	b := &pgx.Batch{}
	for _, community := range former {
		if !slices.ContainsFunc(a.Memberships, func(m protocol.GuildMembership) bool { return communityOfGuild(m.Guild) == community }) {
			queueRemoval(b, community, &LostAccess{}, placeholder)
		}
	}
	if !a.Account.IsZero() {
		a.result.Placeholder = placeholder
		return a.result.store(ctx, a.tx, b, a.now)
	}
	n, activated := NewUser{At: a.now, SSO: &a.Profile}, &protocol.PublicUser{}
	if err := prepareRegistration(ctx, a.tx, &n); err != nil {
		return err
	}
	queueActivation(b, placeholder, n, quota, activated)
	if err := a.tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	return linkNewAccount(ctx, a.tx, n, activated)
}

func (a *arrival) join(ctx context.Context, m protocol.GuildMembership) error {
	user, placeholder, community := a.result.Into, placeholderOf(a.Profile.Subject), communityOfGuild(m.Guild)
	if !slices.Contains(a.result.Communities, community) {
		a.result.Communities = append(a.result.Communities, community)
	}
	joined, err := a.tx.Exec(ctx, joinByArrival, user, community, a.now)
	if err != nil {
		return err
	}
	b := &pgx.Batch{}
	if joined.RowsAffected() > 0 {
		b.Queue(resetRoleState, placeholder, community)
		b.Queue(putNewcomer, user, community) // raid protection applies to those whom no import has seen
	}
	b.Queue(setFirstNickname, user, community, m.Nickname, fulltext.FoldName(m.Nickname))
	b.Queue(recordArrival, placeholder, community, ImportedID(discordOrigin, "membership", m.Guild, placeholder.String()))
	if err := a.tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	roles := MirroredRoles{User: user, Community: community, Origin: discordOrigin, Key: a.Profile.Subject, Placeholder: placeholder}
	for _, role := range m.Roles {
		roles.Roles = append(roles.Roles, protocol.RoleID(ImportedID(discordOrigin, "role", role)))
	}
	if err := roles.Store(ctx, a.tx); err != nil {
		return err
	}
	_, err = giveWaitingHoldings(ctx, a.tx, user, community)
	return err
}
