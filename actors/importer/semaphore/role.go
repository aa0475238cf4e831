package semaphore

import (
	"context"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	kindPosition importer.Kind = "positions of roles"
	kindSplits   importer.Kind = "newer permissions of roles"
	kindStyle    importer.Kind = "colors and headings of roles"
)

// readActions finds out which actions the source knows. A role that lacks one of these must not get it from its parent.
func (s *source) readActions(ctx context.Context) error {
	var names []string
	err := s.tx.QueryRow(ctx, `
		SELECT ARRAY (SELECT e.enumlabel::text FROM pg_enum e JOIN pg_type t ON t.oid = e.enumtypid
			WHERE t.typname = 'RbacActions' AND t.typnamespace = (SELECT oid FROM pg_namespace WHERE nspname = current_schema()))`).Scan(&names)
	s.actions = protocol.ParseActionSet(names)
	return err
}

// positionAboveMember is an SQL expression for a row of Role. It is NULL unless the role is above Member. A role below
// Member gives no more rank than Member, which is always last here.
const positionAboveMember = `(
	SELECT t.position WHERE t.position < ALL (SELECT m.position FROM "Role" m WHERE m."communityId" = t."communityId" AND m.name = 'Member'))`

// roleSettings returns what the source's version has of roles beyond their names and older actions.
func (s *source) roleSettings() (list []table) {
	if s.columns["Role"]["position"] {
		list = append(list, table{
			name: "Role", kind: kindPosition, into: importdb.RolePositions, order: `t."communityId"`,
			where: `t."communityId" IS NULL OR t.name <> 'Member'`, columns: []column{{positionAboveMember, positionOrNull}},
		})
	}
	if knowsSplits := len(protocol.WithoutSplits(s.actions.Names())) < len(s.actions.Names()); knowsSplits {
		list = append(list, table{
			name: "Role", kind: kindSplits, into: importdb.RoleSplits, where: `t."communityId" IS NOT NULL`,
			columns: []column{{"actions", olderActions}, {"actions", grantedSplits}, {"actions", withheldSplits}},
		})
	}
	if s.columns["Role"]["hoist"] {
		list = append(list, table{
			name: "Role", kind: kindStyle, into: importdb.RoleStyles, where: `t."communityId" IS NOT NULL`,
			columns: []column{{"colour", hexColor}, {"hoist", boolOrDefault(false)}},
		})
	}
	return list
}

func positionOrNull(v value) *string {
	if v.text == nil {
		return nil
	}
	return intInRange(1, protocol.MaxPosition, protocol.MaxPosition)(v)
}

// actionsOf returns all actions of a role, and those among them that are no splits.
func actionsOf(v value) (all, older protocol.ActionSet) {
	all = protocol.ParseActionSet(parseList(v.text))
	return all, protocol.ParseActionSet(protocol.WithoutSplits(all.Names()))
}

// olderActions is like knownActions, but reports nothing.
func olderActions(v value) *string {
	_, older := actionsOf(v)
	return formatList(older.Names())
}

// grantedSplits returns the splits that a role has without their parents.
func grantedSplits(v value) *string {
	all, older := actionsOf(v)
	return formatList(all.Without(older.WithSplits()).Names())
}

// withheldSplits returns the splits that a role lacks although it has their parents, and the source knows them.
func withheldSplits(v value) *string {
	all, older := actionsOf(v)
	lacking := older.WithSplits().Without(all)
	unknown := lacking.Without(v.source.actions)
	return formatList(lacking.Without(unknown).Names())
}
