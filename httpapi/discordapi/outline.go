package discordapi

import (
	"cmp"
	"errors"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// These routes read the structure and the members of a community.
func init() {
	register(
		route{method: "GET", path: "/guilds/{guild}", handle: getGuild},
		route{method: "GET", path: "/guilds/{guild}/channels", handle: listChannels},
		route{method: "GET", path: "/guilds/{guild}/roles", handle: listRoles},
		route{method: "GET", path: "/guilds/{guild}/roles/{role}", handle: getRole},
		route{method: "GET", path: "/guilds/{guild}/members", handle: listMembers},
		route{method: "GET", path: "/guilds/{guild}/members/search", handle: searchMembers},
		route{method: "GET", path: "/guilds/{guild}/members/{user}", handle: getMember},
		route{method: "GET", path: "/channels/{channel}", handle: getChannel},
	)
}

// countsOf returns nil unless the query asks for the counts.
func (r *request) countsOf(o *translate.Outline) (members, online *int) {
	if !r.queryBool("with_counts") {
		return nil, nil
	}
	return new(o.Native.MemberCount), new(o.Native.OnlineCount)
}

func getGuild(r *request) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	guild, err := o.Guild()
	guild.ApproximateMemberCount, guild.ApproximatePresenceCount = r.countsOf(o)
	return guild, err
}

func listChannels(r *request) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	return o.Channels()
}

func listRoles(r *request) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	return o.Roles(), nil
}

func getRole(r *request) (any, error) {
	id, errID := r.snowflake("role")
	o, err := r.outline()
	if err := cmp.Or(errID, err); err != nil {
		return nil, err
	}
	role, err := o.RoleOf(id)
	if err != nil {
		return nil, err
	}
	return o.Role(role.ID)
}

func listMembers(r *request) (any, error) {
	limit, errLimit := r.pageSize(1, protocol.MaxDescribedMembers)
	after, errAfter := r.queryID("after", 0)
	community, err := r.guild()
	if err := cmp.Or(errLimit, errAfter, err); err != nil {
		return nil, err
	}
	users, err := r.MemberIDs(community, after)
	if err != nil {
		return nil, err
	}
	return r.MemberList(community, users[:min(len(users), limit)])
}

func searchMembers(r *request) (any, error) {
	limit, errLimit := r.pageSize(1, protocol.MaxDescribedMembers)
	community, err := r.guild()
	if err := cmp.Or(errLimit, err); err != nil {
		return nil, err
	}
	return r.SearchMembers(community, r.query("query"), limit)
}

func getMember(r *request) (any, error) {
	community, err := r.guild()
	if err != nil {
		return nil, err
	}
	user, err := r.id("user", discord.KindUser)
	if errors.Is(err, discord.ErrUnknownUser) { // bots have IDs of people who have not come along from Discord
		return nil, discord.ErrUnknownMember
	} else if err != nil {
		return nil, err
	}
	return r.Member(community, protocol.UserID(user))
}

func getChannel(r *request) (any, error) {
	c, err := r.conversation()
	if err != nil {
		return nil, err
	}
	if !c.IsThread() {
		return r.Channel(c)
	}
	// Other routes accept a thread without replies, because an interaction can come from there.
	first, err := translate.Do[protocol.Message](r.View, protocol.MessageGet, translate.Fields{"id": c.Parent})
	if err != nil {
		return nil, err
	}
	if !translate.HasThread(&first) {
		return nil, discord.ErrUnknownChannel
	}
	return r.Thread(first)
}
