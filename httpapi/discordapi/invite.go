package discordapi

import (
	"cmp"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// An invite leads to a community and not to a channel.
func init() {
	register(
		route{method: "POST", path: "/channels/{channel}/invites", handle: createInvite, unapplied: unappliedOfInvite},
		route{method: "GET", path: "/channels/{channel}/invites", handle: listChannelInvites},
		route{method: "GET", path: "/guilds/{guild}/invites", handle: listGuildInvites},
		route{method: "GET", path: "/invites/{code}", handle: getInvite},
		route{method: "DELETE", path: "/invites/{code}", handle: deleteInvite},
	)
}

func createInvite(r *request) (any, error) {
	const day = 24 * 60 * 60
	var body struct {
		MaxAge  *int32 `json:"max_age"`
		MaxUses int    `json:"max_uses"`
	}
	c, err := r.managedChannel()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	if len(r.files) > 0 { // target_users_file
		return nil, discord.Unsupported("invites that only some users can accept")
	}
	fields := translate.Fields{"communityId": c.outline.Native.Community.ID}
	if seconds := protocol.ValueOr(body.MaxAge, day); seconds != 0 {
		fields["validUntil"] = protocol.InstantOf(time.Now().Add(time.Duration(seconds) * time.Second))
	}
	if body.MaxUses != 0 {
		fields["maxUses"] = body.MaxUses
	}
	invite, err := translate.Do[protocol.Invite](r.View, protocol.CommunityInviteCreate, fields)
	if err != nil {
		return nil, err
	}
	return c.outline.Invite(c.id, invite)
}

// openInvites returns the invites to a community that can still be used: everyone's if the bot manages the community, and
// otherwise its own. search only narrows the former.
func (r *request) openInvites(community protocol.CommunityID, search string) (list []protocol.Invite, isManager bool, err error) {
	list, err = r.UsableInvites(community, search)
	if !translate.IsRefusal(err) {
		return list, true, err
	}
	list, err = translate.Do[[]protocol.Invite](r.View, protocol.CommunityInviteList, translate.Fields{"communityId": community})
	return slices.DeleteFunc(list, func(i protocol.Invite) bool { return !i.IsOpen(protocol.InstantOf(time.Now())) }), false, err
}

func (r *request) listInvites(o *translate.Outline, channel protocol.AnyID) (any, error) {
	list, _, err := r.openInvites(o.Native.Community.ID, "")
	if err != nil {
		return nil, err
	}
	return o.Invites(channel, list...)
}

func listChannelInvites(r *request) (any, error) {
	c, err := r.managedChannel()
	if err != nil {
		return nil, err
	}
	return r.listInvites(c.outline, c.id)
}

func listGuildInvites(r *request) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	return r.listInvites(o, protocol.AnyID{})
}

// invite finds {code} among the openInvites of the bot's communities, and sets r.community. remove deletes the invite.
func (r *request) invite() (invite discord.Invite, remove func() error, err error) {
	communities, err := translate.Do[[]protocol.Community](r.View, protocol.CommunityMine, translate.Fields{})
	if err != nil {
		return invite, nil, err
	}
	code := r.params["code"]
	for _, community := range communities {
		list, isManager, err := r.openInvites(community.ID, code)
		if err != nil && !translate.IsRefusal(err) {
			return invite, nil, err
		}
		i := slices.IndexFunc(list, func(i protocol.Invite) bool { return i.Code == code || i.ID.String() == code })
		if i < 0 {
			continue
		}
		r.community = community.ID
		o, err := r.Outline(community.ID)
		if err == nil {
			invite, err = o.Invite(protocol.AnyID{}, list[i])
		}
		return invite, func() error {
			if isManager {
				return do(r, protocol.CommunityInviteRevoke, translate.Fields{"communityId": community.ID, "inviteId": list[i].ID})
			}
			return do(r, protocol.CommunityInviteDelete, translate.Fields{"communityId": community.ID, "code": list[i].Code})
		}, err
	}
	return invite, nil, discord.ErrUnknownInvite
}

func getInvite(r *request) (any, error) {
	invite, _, err := r.invite()
	return invite, err
}

func deleteInvite(r *request) (any, error) {
	invite, remove, err := r.invite()
	if err != nil {
		return nil, err
	}
	return invite, remove()
}
