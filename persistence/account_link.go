package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// This file has what reset links (password.go) and claim links (placeholder.go) have in common: who may create them,
// and their history.

// inGroup returns an SQL condition: the user is a member of the group g, or can return to it as one of its pair.
func inGroup(user string) string {
	return `(g.id IN (SELECT group_id FROM direct_message_group_member WHERE user_id = ` + user + `)
		OR coalesce(` + user + ` IN (g.pair_low, g.pair_high), false))`
}

var (
	// selectOpensHidden returns whether the account $2 gives access to anything that the user $1 has no access to. It is
	// false if $1 is an instance owner. In the order of the conditions, this is about:
	//   - communities in which $1 cannot read
	//   - channels: private and hidden ones that $2 can read, and those with messages of $2, whose files and deletion stay with $2
	//   - channels in the trash
	//   - direct messages, like channels
	//   - the ownership of a community
	//   - permissions in communities, such as for the moderation log. A placeholder loses its roles when it is claimed.
	selectOpensHidden = query(`
		SELECT NOT ` + isInstanceOwner + ` AND (
			EXISTS (SELECT FROM membership own JOIN community c ON c.id = own.community_id AND ` + isLiveOrTrashed + `
				WHERE own.user_id = $2 AND c.id NOT IN (` + permittedCommunities("$1", protocol.ActionReadMessage) + `))
			OR EXISTS (SELECT FROM channel ch JOIN community o ON o.id = ch.community_id AND o.deleted_at IS NULL
				WHERE ch.deleted_at IS NULL AND ch.id NOT IN (SELECT id FROM readable_channels($1)) AND ch.id IN (
					SELECT channel_id FROM channel_membership WHERE user_id = $2
					UNION SELECT channel_id FROM permission_override WHERE user_id = $2 AND allow && '{READ_CHANNEL,JOIN_CHANNEL}'
					UNION SELECT id FROM readable_channels($2) WHERE EXISTS (SELECT FROM app_user WHERE id = $2 AND NOT placeholder)
					UNION SELECT channel_id FROM message WHERE author_id = $2))
			OR EXISTS (SELECT FROM channel c WHERE c.deleted_at IS NOT NULL AND c.kept_until IS NOT NULL
				AND ` + readsIfRestored("$2") + ` AND NOT ` + readsIfRestored("$1") + `)
			OR EXISTS (SELECT FROM direct_message_group g WHERE g.deleted_at IS NULL AND NOT ` + inGroup("$1") + `
				AND (` + inGroup("$2") + ` OR g.id IN (SELECT DISTINCT direct_message_group_id FROM message WHERE author_id = $2)))
			OR EXISTS (SELECT FROM community WHERE owner_id = $2 AND $1 <> $2)
			OR EXISTS (SELECT FROM app_user WHERE id = $2 AND NOT placeholder)
				AND EXISTS (` + communityActions("$2") + ` EXCEPT ` + communityActions("$1") + `))`)

	insertLinkEvent = query(`
		INSERT INTO link_event (id, user_id, type, creator_id, from_command_line, network, created_at)
		VALUES ($1, $2, $3, $4, $5, nullif($6, ''), $7)`)

	moveLinkEvents = query(`UPDATE link_event SET user_id = $2 WHERE user_id = $1`)

	selectLinkEvents = query(`
		SELECT e.id, e.type, e.creator_id, u.username, e.from_command_line, e.network, e.created_at
		FROM link_event e LEFT JOIN app_user u ON u.id = e.creator_id
		WHERE e.user_id = $1 ORDER BY e.created_at DESC, e.id DESC LIMIT $2`)

	selectLastLinkEvent = query(`SELECT max(created_at) FROM link_event WHERE user_id = $1`)

	sweepLinkEvents = query(`DELETE FROM link_event WHERE created_at < ` + ipCutoff(`365 days`))
)

// communityActions returns a query: each community of a user with each action that the user's roles allow in it.
func communityActions(user string) string {
	return `SELECT a.community_id, unnest(` + roleActions + `) FROM role_assignment a JOIN role r ON r.id = a.role_id
		JOIN community c ON c.id = a.community_id AND ` + isLiveOrTrashed + ` WHERE a.user_id = ` + user
}

var errOpensHidden = protocol.Forbidden(protocol.ReasonLinkNeedsOwner, "Only an owner can create this link, because the user has access to "+
	"communities, private channels, direct messages or permissions that you don't have")

// refuseIfOpensHidden returns refusal if a link for an account would give its creator access to something new: a creator
// can always use their own link. Call it when a link is created and again when it is used, because both users may have changed.
func refuseIfOpensHidden(ctx context.Context, q querier, refusal error, creator, account protocol.UserID) error {
	if opensHidden, err := firstRowOrNil(ctx, q, pgx.RowTo[bool], selectOpensHidden, creator, account); err != nil || !*opensHidden {
		return err
	}
	return refusal
}

// linkEvent is a new protocol.LinkEvent.
type linkEvent struct {
	Type            string
	User            protocol.UserID
	Creator         protocol.UserID
	FromCommandLine bool
	Placeholder     protocol.UserID // that User has claimed; only for the log
	Network         string
	At              protocol.Instant
}

// store must run in the transaction that creates or uses the link. Call DB.logLinkEvent after the commit.
func (e *linkEvent) store(ctx context.Context, tx pgx.Tx) error {
	if e.FromCommandLine {
		e.Creator = protocol.UserID{} // the command line only borrows the account of an owner
	}
	_, err := tx.Exec(ctx, insertLinkEvent, protocol.NewID[protocol.AnyID]() /* sorted by time */, e.User, e.Type, e.Creator,
		e.FromCommandLine, e.Network, e.At)
	return err
}

// logLinkEvent writes an event to the server's log, where it outlives the account. So it has IDs instead of names.
func (db *DB) logLinkEvent(e *linkEvent) {
	creator := e.Creator.String()
	if e.FromCommandLine {
		creator = "command line"
	}
	log := db.log.With("user", e.User.String(), "creator", creator)
	switch e.Type {
	case protocol.ResetLinkCreated:
		log.Info("a password reset link was created")
	case protocol.ResetLinkUsed:
		log.Info("a password reset link was used", "network", e.Network)
	case protocol.ClaimLinkCreated:
		log.Info("a claim link was created")
	case protocol.ClaimLinkUsed:
		log.Info("a claim link was used", "placeholder", e.Placeholder.String())
	}
}

// LinkEvents lists the newest link events of an account, newest first.
func (db *DB) LinkEvents(ctx context.Context, user protocol.UserID) ([]protocol.LinkEvent, error) {
	return listRows(ctx, db, "list link events", scanStruct[protocol.LinkEvent], selectLinkEvents, user, protocol.MaxLinkEvents)
}
