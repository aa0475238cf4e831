package discordapi

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/users/@me", handle: getCurrentUser},
		route{method: "PATCH", path: "/users/@me", handle: editCurrentUser},
		route{method: "GET", path: "/users/{user}", handle: getUser},
		route{method: "GET", path: "/users/@me/guilds", handle: listOwnGuilds},
		route{method: "DELETE", path: "/users/@me/guilds/{guild}", handle: leaveGuild},
		route{method: "POST", path: "/users/@me/channels", handle: openDM},
	)
}

func getCurrentUser(r *request) (any, error) { return r.CurrentUser() }

// editCurrentUser takes username for the name that members see, because the usernames of bots never change.
func editCurrentUser(r *request) (any, error) {
	var body struct {
		Username *string                  `json:"username"`
		Avatar   discord.Optional[string] `json:"avatar"`
	}
	old, err := r.CurrentUser()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	fields := translate.Fields{}
	if body.Username != nil && *body.Username != old.Username { // some libraries repeat what stays
		fields["displayName"] = body.Username
	}
	if avatar := body.Avatar.OrZero(); body.Avatar.Given && avatar == "" {
		fields["avatar"] = nil
	} else if avatar != "" && avatar != protocol.ValueOr(old.Avatar, "") {
		purpose := protocol.UploadFile{ResourceType: protocol.FileUserAvatar, ResourceID: r.Caller.UserID.String()}
		if fields["avatar"], err = r.storeImage("avatar", avatar, purpose); err != nil {
			return nil, err
		}
	}
	if err := do(r, protocol.ProfileUpdate, fields); err != nil {
		return nil, err
	}
	return r.CurrentUser()
}

func getUser(r *request) (any, error) {
	id, err := r.id("user", discord.KindUser)
	if err != nil {
		return nil, err
	}
	return r.User(protocol.UserID(id))
}

func listOwnGuilds(r *request) (any, error) {
	page, err := r.pageOfOwnGuilds()
	if err != nil {
		return nil, err
	}
	var guilds discord.List[discord.OwnGuild]
	for _, m := range page {
		o, err := r.Outline(protocol.CommunityID(m.ID))
		if translate.IsRefusal(err) { // the bot was removed a moment ago
			continue
		} else if err != nil {
			return nil, err
		}
		c := o.Native.Community
		g := discord.OwnGuild{ID: o.GuildID, Name: c.Name, Icon: r.PictureHash(c.Avatar), Banner: r.PictureHash(c.Banner), Permissions: o.Permissions()}
		g.ApproximateMemberCount, g.ApproximatePresenceCount = r.countsOf(o)
		guilds = append(guilds, g)
	}
	return guilds, nil
}

// pageOfOwnGuilds returns the communities that the query asks for, by rising snowflake.
func (r *request) pageOfOwnGuilds() (page []discord.Mapping, err error) {
	const maxPage = 200
	limit, errLimit := r.pageSize(maxPage, maxPage)
	after, errAfter := r.queryID("after", 0)
	before, errBefore := r.queryID("before", translate.Newest)
	if err := cmp.Or(errLimit, errAfter, errBefore); err != nil {
		return nil, err
	}
	memberships, err := translate.Do[[]protocol.Membership](r.View, protocol.MemberMine, nil)
	if err != nil {
		return nil, err
	}
	refs := make([]discord.Ref, len(memberships))
	for i, m := range memberships {
		refs[i] = discord.RefTo(discord.KindCommunity, m.CommunityID)
	}
	ids, err := r.IDs(refs...)
	for ref, id := range ids {
		if after < id && id < before {
			page = append(page, discord.Mapping{Ref: ref, Snowflake: id})
		}
	}
	slices.SortFunc(page, func(a, b discord.Mapping) int { return cmp.Compare(a.Snowflake, b.Snowflake) })
	if before != translate.Newest && after == 0 {
		return page[max(len(page)-limit, 0):], err
	}
	return page[:min(len(page), limit)], err
}

func leaveGuild(r *request) (any, error) {
	community, err := r.guild()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.MemberLeave, translate.Fields{"communityId": community})
}

func openDM(r *request) (any, error) {
	var body struct {
		RecipientID discord.Snowflake `json:"recipient_id"`
	}
	if err := r.read(&body); err != nil {
		return nil, err
	}
	user, err := r.Resolve(discord.KindUser, body.RecipientID)
	if err != nil {
		return nil, err
	}
	group, err := translate.Do[protocol.DirectGroup](r.View, protocol.DirectCreate, translate.Fields{"userIds": []protocol.AnyID{user}})
	if protocol.HasCode(err, protocol.CodeForbidden) || protocol.HasCode(err, protocol.CodeBadRequest) { // such as for a placeholder
		return nil, discord.ErrCannotDM
	} else if err != nil {
		return nil, err
	}
	return r.DM(group)
}
