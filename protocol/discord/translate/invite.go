package translate

import (
	"cmp"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// UsableInvites returns everyone's invites to a community, newest first, if the caller manages it. search may be empty.
func (v *View) UsableInvites(community protocol.CommunityID, search string) ([]protocol.Invite, error) {
	page, err := Do[protocol.InvitePage](v, protocol.CommunityInviteListAll,
		Fields{"communityId": community, "search": search, "status": "usable", "limit": protocol.MaxInvitePage})
	return page.Invites, err
}

// inviteCodeOf replaces a shortened code with the invite's ID, because bots tell invites apart and delete them by code.
func inviteCodeOf(i protocol.Invite) string {
	if strings.HasSuffix(i.Code, "…") {
		return i.ID.String()
	}
	return i.Code
}

// inviteChannel returns a channel, or for zero the first one that the caller sees.
func (o *Outline) inviteChannel(id protocol.AnyID) (discord.InviteChannel, error) {
	if id.IsZero() && len(o.Native.Channels) > 0 {
		id = protocol.AnyID(o.Native.Channels[0].ID)
	}
	shown, err := o.Channel(id)
	return discord.InviteChannel{ID: shown.ID, Type: shown.Type, Name: string(shown.Name)}, err
}

// Invites translates invites. They name the channel, or for zero the first one that the caller sees.
func (o *Outline) Invites(channel protocol.AnyID, list ...protocol.Invite) (invites discord.List[discord.Invite], err error) {
	if len(list) == 0 {
		return nil, nil
	}
	creators := make([]protocol.UserID, len(list))
	for i := range list {
		creators[i] = orZero(list[i].CreatedByID)
	}
	users, errUsers := o.v.Users(creators...)
	shown, err := o.inviteChannel(channel)
	c := o.Native.Community
	guild := discord.InviteGuild{ID: o.GuildID, Name: c.Name, Description: c.Description, Icon: o.v.PictureHash(c.Avatar), Banner: o.v.PictureHash(c.Banner)}
	for _, i := range list {
		invite := discord.Invite{
			Code: inviteCodeOf(i), GuildID: o.GuildID, Guild: guild, Channel: shown, MaxUses: orZero(i.MaxUses), Uses: i.Uses,
			CreatedAt: discord.Time(i.CreatedAt), ExpiresAt: discord.TimeOf(i.ValidUntil),
		}
		if i.ValidUntil != nil {
			invite.MaxAge = int(i.ValidUntil.Time().Sub(i.CreatedAt.Time()).Round(time.Minute).Seconds())
		}
		if i.CreatedByID != nil {
			invite.Inviter = new(users[*i.CreatedByID])
		}
		invites = append(invites, invite)
	}
	return invites, cmp.Or(errUsers, err)
}

// Invite translates one invite, like Invites.
func (o *Outline) Invite(channel protocol.AnyID, i protocol.Invite) (discord.Invite, error) {
	invites, err := o.Invites(channel, i)
	return invites[0], err
}
