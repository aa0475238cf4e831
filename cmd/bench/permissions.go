//go:build linux

package main

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
)

// The small community of the measurement "permissions". The large one has sizeFactor times as many of each.
const (
	smallOverrideChannels = 50
	smallRoles            = 25
	smallRoleSets         = 1000 // distinct sets of roles among its members

	defaultRoles = 3 // that every community has
	rolesPerSet  = 3 // besides Member
)

// roleCommunity is a community with many roles, whose channels all have overrides.
type roleCommunity struct {
	*sizedCommunity
	roles []string // ids of the custom roles
}

// permissions measures changes of overrides and of the role order, in a small community and in one ten times as large.
func permissions(ctx context.Context, s *setup) {
	progress("sizes: %d members, %d channels and %d roles, and %d times as many", smallMembers, smallOverrideChannels, smallRoles, sizeFactor)
	s.addUsers(ctx, smallMembers*sizeFactor+1)
	both := []*roleCommunity{s.createWithRoles(ctx, 1), s.createWithRoles(ctx, sizeFactor)}
	server := s.startServer(ctx)
	defer server.stop()
	for _, c := range both {
		c.logIn(ctx, server)
		c.addOverrides(ctx)
	}
	for _, step := range []struct {
		name string
		run  func(c *roleCommunity, ctx context.Context, round int) time.Duration
	}{
		{"an override forbids or allows sending", overriding("CREATE_MESSAGE")},
		{"an override hides or shows a channel", overriding("READ_CHANNEL")},
		{"all roles are reordered", (*roleCommunity).reorderRoles},
	} {
		var times [2][]time.Duration
		for round := range sizeRounds {
			for i, c := range both {
				check(server.waitUntilIdle(ctx)) // a change leaves work in the background
				times[i] = append(times[i], step.run(c, ctx, round))
			}
		}
		s.compareSizes(ctx, step.name, smallLabel, times[0], times[1])
	}
}

// createWithRoles creates a community that is factor times as large as the small one. Only a server that starts
// afterwards knows its roles.
func (s *setup) createWithRoles(ctx context.Context, factor int) *roleCommunity {
	channels := smallOverrideChannels*factor - 1 // besides general
	c := &roleCommunity{sizedCommunity: s.createSized(ctx, fmt.Sprint("roles", factor), smallMembers*factor, channels)}
	server := s.startServer(ctx)
	defer server.stop()
	c.logIn(ctx, server)
	for i := range smallRoles*factor - defaultRoles {
		var role struct{ ID string }
		body := map[string]any{"name": fmt.Sprint("role", i), "actions": []string{"READ_COMMUNITY"}}
		check(c.asOwner.Call(ctx, "POST", "/api/roles/community/"+c.id, body, &role))
		c.roles = append(c.roles, role.ID)
	}
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	c.assignRoles(ctx, db, smallRoleSets*factor)
	return c
}

// assignRoles gives each member one of a number of distinct sets of roles.
func (c *roleCommunity) assignRoles(ctx context.Context, db *pgx.Conn, count int) {
	random, distinct := rand.New(rand.NewPCG(1, 1)), map[[rolesPerSet]int]bool{}
	for len(distinct) < count {
		set := random.Perm(len(c.roles))[:rolesPerSet]
		slices.Sort(set)
		distinct[[rolesPerSet]int(set)] = true
	}
	sets := slices.Collect(maps.Keys(distinct))
	copyRows(ctx, db, "role_assignment", []string{"id", "user_id", "community_id", "role_id"}, len(c.members)*rolesPerSet, func(i int) []any {
		member := i / rolesPerSet
		return []any{newID(), c.members[member].id, c.id, c.roles[sets[member%count][i%rolesPerSet]]}
	})
	must(db.Exec(ctx, "VACUUM ANALYZE role, role_assignment"))
}

// addOverrides hides every fifth channel from all but some roles, and lets only some roles write in the others.
func (c *roleCommunity) addOverrides(ctx context.Context) {
	var channels []struct{ ID string }
	check(c.asOwner.Call(ctx, "GET", "/api/channels/community/"+c.id, nil, &channels))
	for i, channel := range channels {
		action := "CREATE_MESSAGE"
		if i%5 == 4 {
			action = "READ_CHANNEL"
		}
		if channel.ID != c.general {
			check(c.asOwner.Call(ctx, "PUT", "/api/channels/"+channel.ID+"/overwrites", c.onlyForRoles(action, i), nil))
		}
	}
}

// onlyForRoles returns a request for overrides that leave an action to three roles, from the role with the index first.
func (c *roleCommunity) onlyForRoles(action string, first int) map[string]any {
	list := []map[string]any{{"targetType": "EVERYONE", "allow": []string{}, "deny": []string{action}}}
	for i := range 3 {
		list = append(list, map[string]any{"targetType": "ROLE", "roleId": c.roles[(first+i)%len(c.roles)], "allow": []string{action}, "deny": []string{}})
	}
	return map[string]any{"preset": "CUSTOM", "overwrites": list}
}

// overriding returns a step that in turn takes an action in the general channel from most members, and gives it back.
func overriding(action string) func(*roleCommunity, context.Context, int) time.Duration {
	return func(c *roleCommunity, ctx context.Context, round int) time.Duration {
		body := map[string]any{"preset": "NORMAL"}
		if round%2 == 0 {
			body = c.onlyForRoles(action, round)
		}
		return timeRequest(ctx, c.asOwner, "PUT", "/api/channels/"+c.general+"/overwrites", body)
	}
}

// reorderRoles reverses the order of the custom roles, which changes the highest role of every member.
func (c *roleCommunity) reorderRoles(ctx context.Context, _ int) time.Duration {
	var list struct{ Roles []struct{ ID string } }
	path := "/api/roles/community/" + c.id
	check(c.asOwner.Call(ctx, "GET", path, nil, &list))
	var order []string
	for _, role := range list.Roles {
		if !slices.Contains(c.roles, role.ID) {
			order = append(order, role.ID)
		}
	}
	slices.Reverse(c.roles)
	return timeRequest(ctx, c.asOwner, "PATCH", path+"/reorder", map[string]any{"roleIds": append(order, c.roles...)})
}
