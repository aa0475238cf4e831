package rules_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// rolesAt returns roles named a, b, c and so on at these positions. The last one is Member.
func rolesAt(positions ...int) []protocol.Role {
	roles := make([]protocol.Role, len(positions))
	for i, p := range positions {
		roles[i] = protocol.Role{ID: protocol.RoleID{byte('a' + i), byte(i >> 7)}, Position: p}
	}
	roles[len(roles)-1].Kind = protocol.RoleMember
	return roles
}

func positionsAfter(roles, moved []protocol.Role) (positions []int) {
	for _, r := range roles {
		if i := slices.IndexFunc(moved, func(m protocol.Role) bool { return m.ID == r.ID }); i >= 0 {
			r = moved[i]
		}
		positions = append(positions, r.Position)
	}
	return positions
}

func TestWhoManagesWhom(t *testing.T) {
	roles := rolesAt(10, 20, 21, 15, 100, 100) // admin, moderator, custom, self-assignable, from before the upgrade, Member
	roles[3].SelfAssignable = true
	order := rules.OrderOf(roles)
	// For the holder of each role, and for each role: outranks its holders, may edit it, may move it, may change its holders' roles.
	for actor, want := range []string{
		".xxxxx xxxxxx .xxxxx xxxxxx",
		"..xxxx ..x.xx ..x.xx ..xxxx",
		"...xxx ....xx ....xx ...xxx",
		"...... ...... ...... ......",
		"...... ...... ...... ......",
		"...... ...... ...... ......",
	} {
		var got [4]string
		standing := rules.Standing{Rank: order.Rank(roles[actor])}
		for _, r := range roles {
			holder := rules.Standing{Rank: order.Rank(r)}
			for i, may := range []bool{
				rules.Outranks(standing, holder), order.MayManageRole(standing, r), order.IsAbove(standing, r), order.MayChangeRolesOf(standing, holder),
			} {
				got[i] += map[bool]string{true: "x", false: "."}[may]
			}
		}
		if text := strings.Join(got[:], " "); text != want {
			t.Errorf("role %d: %s, want %s", actor, text, want)
		}
		owner := rules.Standing{InstanceOwner: true}
		if rules.Outranks(standing, owner) || order.MayChangeRolesOf(standing, owner) || !rules.Outranks(owner, standing) {
			t.Errorf("role %d is not below an instance owner", actor)
		}
	}
}

func TestReorder(t *testing.T) {
	const owner = -1
	for _, c := range []struct {
		positions []int
		actor     int
		ids, want string
	}{
		{[]int{10, 20, 100, 100}, 0, "acb", "[10 30 20 100]"},
		{[]int{10, 20, 100, 100}, 0, "dacb", "[10 30 20 100]"},
		{[]int{10, 20, 100, 100}, owner, "cba", "[30 20 10 100]"},
		{[]int{10, 20, 21, 22, 100}, 1, "abdc", "[10 20 40 30 100]"},
		{[]int{5, 7, 7, 22, 100}, 1, "acbd", "[10 20 20 30 100]"},
		{[]int{10, 20, 100, 100}, 0, "bac", "not below"},
		{[]int{10, 20, 21, 100}, 1, "acb", "not below"},
		{[]int{10, 20, 21, 100}, 1, "bac", "not below"},
		{[]int{10, 20, 21, 100}, 1, "cab", "not below"},
		{[]int{10, 20, 100, 100}, 2, "abc", "not below"},
		{[]int{10, 20, 21, 100}, 0, "ab", "invalid"},
		{[]int{10, 20, 21, 100}, 0, "abb", "invalid"},
		{[]int{10, 20, 21, 100}, 0, "abcz", "invalid"},
	} {
		roles, actor := rolesAt(c.positions...), rules.Standing{InstanceOwner: c.actor == owner}
		if c.actor != owner {
			actor.Rank = rules.OrderOf(roles).Rank(roles[c.actor])
		}
		var ids []protocol.RoleID
		for _, letter := range []byte(c.ids) {
			ids = append(ids, protocol.RoleID{letter})
		}
		moved, err := rules.Reorder(roles, ids, actor)
		got := fmt.Sprint(positionsAfter(roles, moved))
		if err != nil {
			got = map[bool]string{true: "not below", false: "invalid"}[errors.Is(err, rules.ErrRoleNotBelow)]
		}
		if got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

// However many roles there are, a new one is the lowest above Member, and Member stays last.
func TestMemberStaysLast(t *testing.T) {
	roles, owner := rolesAt(10, 100), rules.Standing{InstanceOwner: true}
	for len(roles) < protocol.MaxRoles {
		role := protocol.Role{ID: protocol.NewID[protocol.RoleID]()}
		role.Position, _ = rules.PositionOfNewRole(roles, owner)
		for _, member := range rules.MakeRoomFor(roles, role) {
			roles[len(roles)-1] = member
		}
		roles = slices.Insert(roles, len(roles)-1, role)
		var ids []protocol.RoleID
		for _, r := range roles {
			ids = append(ids, r.ID)
		}
		moved, err := rules.Reorder(roles, ids, owner)
		for _, positions := range [][]int{positionsAfter(roles, nil), positionsAfter(roles, moved)} {
			if err != nil || !slices.IsSorted(positions) || len(slices.Compact(positions)) != len(roles) {
				t.Fatalf("%d roles: %v, %v", len(roles), positions, err)
			}
		}
	}
}
