package importer

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// AddAdmin passes on a member who administers a community whose export has no roles. The member gets a role named Admin.
func AddAdmin(out Output, location string, m Member) error {
	role := Role{Key: "admins of " + m.Community, Community: m.Community, Name: "Admin"}
	if err := out.Add(location, role); err != nil {
		return err
	}
	out.Repaired(location, KindMember, "it is an administrator: here it gets the role Admin, without permissions")
	m.Roles = []Key{role.Key}
	return out.Add(location, m)
}

var validColor = regexp.MustCompile(`^#[0-9a-f]{6}$`)

// spareNames are the names that default roles get if an imported role needs theirs.
var spareNames = map[string]string{"Community Admin": "Community Owner", "Moderator": "Default Moderator", "Member": "@everyone"}

// freedName renames the default role whose name an imported role has.
type freedName struct {
	community protocol.CommunityID
	name      string
	role      protocol.AnyID
}

func (f freedName) Store(ctx context.Context, tx pgx.Tx) error {
	return importdb.RenameDefaultRole(ctx, tx, f.community, f.name, spareNames[f.name], f.role)
}

func (w *recordWriter) addRole(location string, r Role) error {
	var changes []string
	name := cleanName(r.Name, importdb.MaxRoleName, "Role", &changes)
	color := new(strings.ToLower(r.Color))
	if !validColor.MatchString(*color) {
		color = nil
		if r.Color != "" {
			changes = append(changes, "its color is not valid: left empty")
		}
	}
	if id := w.idOf("role", r.Key); spareNames[*name] != "" && !w.seen[id] {
		if err := w.forget("role", r.Key, r.Community); err != nil {
			return err
		}
		w.queueUpdate(freedName{w.communityOf(r.Community), *name, id})
		if err := w.flush(); err != nil {
			return err
		}
	}
	w.addRow(importdb.CustomRoles, location, KindRole, r.Key, w.idOf("role", r.Key), changes,
		name, w.optionalID("community", r.Community), w.timeOrImportStart(time.Time{} /* unknown */), color)
	return nil
}

func (w *recordWriter) assignRoles(location string, m Member) {
	for _, role := range m.Roles {
		w.addRowWithoutKey(importdb.CustomRoleAssignments, location, kindAssignment, w.idOf("role_assignment", m.Community, m.User, role),
			w.optionalID("app_user", m.User), w.optionalID("community", m.Community), w.optionalID("role", role))
	}
}

// placeRoles gives the roles that a transaction has added the positions that they would get if an owner created them in turn.
func (w *recordWriter) placeRoles(tx pgx.Tx, rows []*Row) error {
	added := map[string][]string{} // ids of roles by that of their community
	for _, r := range rows {
		w.hasRefusedRole = w.hasRefusedRole || r.Outcome == importdb.Refused
		if r.Outcome == importdb.Added {
			id, community := *r.Values[0], *r.Values[2]
			added[community] = append(added[community], id)
		}
	}
	for text, ids := range added {
		community, err := protocol.ParseID[protocol.CommunityID](text)
		if err != nil {
			return err
		}
		before, err := persistence.RolesIn(w.ctx, tx, community)
		if err != nil {
			return err
		}
		if err := importdb.PlaceRoles(w.ctx, tx, movedBy(ids, before)); err != nil {
			return err
		}
	}
	return nil
}

// movedBy returns the roles whose positions change if those with the given ids become, in turn, the lowest above Member.
func movedBy(ids []string, before []protocol.Role) (moved []protocol.Role) {
	roles, index := slices.Clone(before), map[string]int{}
	for i, r := range roles {
		index[r.ID.String()] = i
	}
	for _, id := range ids {
		placed := roles[index[id]]
		placed.Position, _ = rules.PositionOfNewRole(roles, rules.Standing{InstanceOwner: true})
		for _, r := range append(rules.MakeRoomFor(roles, placed), placed) {
			roles[index[r.ID.String()]] = r
		}
	}
	for i, r := range roles {
		if r.Position != before[i].Position || slices.Contains(ids, r.ID.String()) {
			moved = append(moved, r)
		}
	}
	return moved
}
