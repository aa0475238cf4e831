package translate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func (v *View) profiles(ids []protocol.UserID) (map[protocol.UserID]protocol.PublicUser, error) {
	return detailsOf(v, v.t.users).getAll(ids, func(missing []protocol.UserID) (map[protocol.UserID]protocol.PublicUser, error) {
		list, err := v.t.cfg.Store.PublicUsers(v.Ctx, missing)
		return keyed(list, func(u protocol.PublicUser) protocol.UserID { return u.ID }), err
	})
}

func (v *View) userOf(id discord.Snowflake, u protocol.PublicUser) discord.User {
	if u.ID.IsZero() {
		return discord.DeletedUser(cmp.Or(id, discord.DeletedUserID))
	}
	return discord.User{
		ID: id, Username: u.Username, Discriminator: "0", GlobalName: u.DisplayName, Avatar: v.PictureHash(u.AvatarID), Bot: u.Bot,
	}
}

// Users returns a user for each of the IDs. For a deleted account or the zero ID, that is a discord.DeletedUser.
func (v *View) Users(ids ...protocol.UserID) (map[protocol.UserID]discord.User, error) {
	snowflakes, err := v.IDs(Refs(discord.KindUser, ids...)...)
	if err != nil {
		return nil, err
	}
	profiles, err := v.profiles(slices.DeleteFunc(slices.Clone(ids), protocol.UserID.IsZero))
	users := make(map[protocol.UserID]discord.User, len(ids))
	for _, id := range ids {
		users[id] = v.userOf(snowflakes.Of(discord.KindUser, id), profiles[id])
	}
	return users, err
}

// User returns one user, like Users.
func (v *View) User(id protocol.UserID) (discord.User, error) {
	users, err := v.Users(id)
	return users[id], err
}

// CurrentUser returns the caller.
func (v *View) CurrentUser() (discord.CurrentUser, error) {
	user, err := v.User(v.Caller.UserID)
	return discord.CurrentUser{User: user, Locale: discord.Locale, Verified: true}, err
}

type memberKey struct {
	community protocol.CommunityID
	user      protocol.UserID
}

// Members returns those of the users who are members of a community.
func (v *View) Members(community protocol.CommunityID, users ...protocol.UserID) (map[protocol.UserID]discord.Member, error) {
	keys := make([]memberKey, len(users))
	for i, user := range users {
		keys[i] = memberKey{community, user}
	}
	details, err := detailsOf(v, v.t.members).getAll(keys, v.describeMembers)
	if err != nil {
		return nil, err
	}
	var refs []discord.Ref
	for _, d := range details {
		refs = append(append(refs, discord.RefTo(discord.KindUser, d.User.ID)), Refs(discord.KindRole, d.RoleIDs...)...)
	}
	ids, err := v.IDs(refs...)
	var profiles map[protocol.UserID]protocol.PublicUser
	if err == nil && v.usesCaches { // ForgetUser doesn't reach the profiles in cached members
		profiles, err = v.profiles(users)
	}
	members := make(map[protocol.UserID]discord.Member, len(details))
	for key, d := range details {
		m := discord.Member{
			User: new(v.userOf(ids.Of(discord.KindUser, key.user), cmp.Or(profiles[key.user], d.User))), Nick: d.Nickname,
			JoinedAt: discord.Time(d.JoinedAt), Pending: d.Pending, TimedOutUntil: discord.TimeOf(d.TimedOutUntil),
		}
		for _, role := range d.RoleIDs {
			m.Roles = append(m.Roles, ids.Of(discord.KindRole, role))
		}
		members[key.user] = m
	}
	return members, err
}

// describeMembers reads members of one community.
func (v *View) describeMembers(keys []memberKey) (map[memberKey]protocol.MemberDetails, error) {
	details, community := map[memberKey]protocol.MemberDetails{}, keys[0].community
	for chunk := range slices.Chunk(keys, protocol.MaxDescribedMembers) {
		users := make([]protocol.UserID, len(chunk))
		for i, key := range chunk {
			users[i] = key.user
		}
		list, err := Do[[]protocol.MemberDetails](v, protocol.MemberDescribe, Fields{"communityId": community, "userIds": users})
		if err != nil {
			return nil, err
		}
		for _, d := range list {
			details[memberKey{community, d.User.ID}] = d
		}
	}
	return details, nil
}

// Member returns one member, or discord.ErrUnknownMember.
func (v *View) Member(community protocol.CommunityID, user protocol.UserID) (discord.Member, error) {
	members, err := v.Members(community, user)
	member, exists := members[user]
	if err == nil && !exists {
		err = discord.ErrUnknownMember
	}
	return member, err
}

// MemberList is like Members, but keeps the order of the users.
func (v *View) MemberList(community protocol.CommunityID, users []protocol.UserID) (discord.List[discord.Member], error) {
	members, err := v.Members(community, users...)
	var list discord.List[discord.Member]
	for _, user := range users {
		if m, exists := members[user]; exists {
			list = append(list, m)
		}
	}
	return list, err
}

// MemberIDs returns the members of a community whose snowflakes are above after, in the order of these.
func (v *View) MemberIDs(community protocol.CommunityID, after discord.Snowflake) ([]protocol.UserID, error) {
	users, err := Do[[]protocol.UserID](v, protocol.MemberIDs, Fields{"communityId": community})
	if err != nil {
		return nil, err
	}
	return v.UsersAfter(users, after)
}

// UsersAfter returns those of the users whose snowflakes are above after, in the order of these.
func (v *View) UsersAfter(users []protocol.UserID, after discord.Snowflake) ([]protocol.UserID, error) {
	const batch = 5000 // keeps each statement, and each time that the cache is locked, short
	var mappings []discord.Mapping
	for chunk := range slices.Chunk(users, batch) {
		ids, err := v.IDs(Refs(discord.KindUser, chunk...)...)
		if err != nil {
			return nil, err
		}
		for ref, id := range ids {
			if id > after {
				mappings = append(mappings, discord.Mapping{Ref: ref, Snowflake: id})
			}
		}
	}
	slices.SortFunc(mappings, func(a, b discord.Mapping) int { return cmp.Compare(a.Snowflake, b.Snowflake) })
	sorted := make([]protocol.UserID, len(mappings))
	for i, m := range mappings {
		sorted[i] = protocol.UserID(m.ID)
	}
	return sorted, nil
}

// SearchMembers returns up to limit members with a name that begins with prefix. It looks among the first 1,000 whose
// names contain it.
func (v *View) SearchMembers(community protocol.CommunityID, prefix string, limit int) (discord.List[discord.Member], error) {
	const maxPages = 10
	begins := func(name *string) bool {
		return name != nil && strings.HasPrefix(strings.ToLower(*name), strings.ToLower(prefix))
	}
	var users []protocol.UserID
	request := Fields{"communityId": community, "query": prefix, "limit": protocol.MaxPage}
	for range maxPages {
		page, err := Do[[]protocol.Membership](v, protocol.MemberSearch, request)
		if err != nil {
			return nil, err
		}
		for _, m := range page {
			if begins(&m.User.Username) || begins(m.User.DisplayName) || begins(m.Nickname) {
				users = append(users, m.UserID)
			}
			request["continuationToken"] = m.UserID
		}
		if len(page) < protocol.MaxPage || len(users) >= limit {
			break
		}
	}
	return v.MemberList(community, users[:min(len(users), limit)])
}
