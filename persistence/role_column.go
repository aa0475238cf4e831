package persistence

import (
	"fmt"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Roles from earlier releases, old backups and imports lack the newer columns. The expressions in this
// file make such rows complete when they are read.

// roleColumns are the columns of a protocol.Role in the table r.
var roleColumns = `r.id, r.name, ` + roleActions + `, r.created_at, r.is_default, coalesce(r.kind, ''), ` + roleSettings

// roleActions is the list of all actions of the role r. Besides r.actions, a role of a community has those that it is
// granted, and those that it has by default and that are not withheld: splits of its actions, and BAN_USER for Community Admin.
var roleActions = func() string {
	ban := protocol.ActionBanUser.String()
	byDefault := []string{fmt.Sprintf(`('%s', r.kind = '%s')`, ban, protocol.RoleCommunityAdmin)}
	for _, s := range protocol.Splits() {
		byDefault = append(byDefault, fmt.Sprintf(`('%s', '%s' = ANY (r.actions))`, s.Action, s.Parent))
	}
	return `r.actions || ARRAY (SELECT newer.action FROM (VALUES ` + strings.Join(byDefault, ", ") + `) AS newer (action, by_default)
		WHERE r.community_id IS NOT NULL AND newer.action <> ALL (r.actions)
			AND (newer.action = ANY (r.granted_actions) OR newer.by_default AND newer.action <> ALL (r.withheld_actions)))`
}()

// roleSettings are the columns of protocol.Role from Position on. A custom role without a position shares that of Member.
var roleSettings = fmt.Sprintf(`
	coalesce(r.position, CASE
		WHEN r.kind IN ('COMMUNITY_ADMIN', 'INSTANCE_ADMIN') THEN %d
		WHEN r.kind IN ('MODERATOR', 'COMMUNITY_CREATOR') THEN %d
		WHEN r.kind = 'USER_MANAGER' THEN 30
		WHEN r.kind = 'INVITE_MANAGER' THEN 40
		WHEN r.community_id IS NULL THEN %d
		ELSE (SELECT max(last.position) FROM role last WHERE last.community_id = r.community_id AND last.kind = 'MEMBER') END, %d),
	r.color, r.hoist AND r.community_id IS NOT NULL, coalesce(r.mentionable, false), coalesce(r.self_assignable, false), r.bot_id,
	coalesce(r.group_name, ''), coalesce(r.pick_one, false)`,
	protocol.PositionAdmin, protocol.PositionModerator, protocol.PositionInstanceRole, protocol.PositionMember)

// roleArgs returns the arguments of insertRole and updateRole. They are the reverse of roleColumns.
func roleArgs(community protocol.CommunityID, r protocol.Role) []any {
	older, all := protocol.WithoutSplits(r.Actions), protocol.ParseActionSet(r.Actions)
	byDefault := protocol.ParseActionSet(older).WithSplits()
	if r.Kind == protocol.RoleCommunityAdmin {
		byDefault = byDefault.Union(protocol.NewActionSet(protocol.ActionBanUser))
	}
	granted, withheld := all.Without(byDefault).Names(), byDefault.Without(all).Names()
	return []any{
		r.ID, r.Name, community, r.IsDefault, older, r.CreatedAt, r.Kind,
		granted, withheld, r.Position, r.Color, r.Hoist, r.Mentionable, r.SelfAssignable, r.BotID, r.Group, r.PickOne,
	}
}
