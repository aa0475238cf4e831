package translate

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// knownInvites are the usable invites of a guild, as the bot would have listed them.
type knownInvites struct {
	CreatedAt map[string]protocol.Instant `json:"createdAt"` // by code
	CanRunOut bool                        `json:"canRunOut"` // a new member may have used one up

	askedAt time.Time
}

// readInvites returns none for a bot that doesn't get their events.
func (s *step) readInvites(o *Outline) (known knownInvites, list []protocol.Invite, err error) {
	if !s.wants(discord.EventInviteCreate) || !o.Permissions().Has(discord.ManageGuild) {
		return known, nil, nil
	}
	known = knownInvites{CreatedAt: map[string]protocol.Instant{}, askedAt: time.Now()}
	if list, err = s.UsableInvites(o.Native.Community.ID, ""); IsRefusal(err) {
		return knownInvites{}, nil, nil
	}
	for _, i := range list {
		known.CreatedAt[inviteCodeOf(i)], known.CanRunOut = i.CreatedAt, known.CanRunOut || i.MaxUses != nil
	}
	return known, list, err
}

// invitesToCompare reads the invites unless they are known. old may be nil.
func (s *step) invitesToCompare(old *knownGuild, o *Outline) (known knownInvites, err error) {
	if known = orZero(old).Invites; known.CreatedAt == nil {
		known, _, err = s.readInvites(o)
	}
	return known, err
}

// invitesChanged sends how the list differs from the known one. So an invite that has expired is reported with the next change.
func (s *step) invitesChanged(e protocol.ListChanged) error {
	known, err := s.guild(e.CommunityID)
	if known == nil || s.isCoveredBy(known.Invites.askedAt) {
		return err
	}
	o, err := s.Outline(e.CommunityID)
	if err != nil || len(o.Native.Channels) == 0 { // the events must name a channel
		return err
	}
	updated := *known
	var list []protocol.Invite
	if updated.Invites, list, err = s.readInvites(o); err != nil {
		return err
	}
	if put(s, s.feed.state.Guilds, e.CommunityID, &updated); updated.Invites.CreatedAt == nil {
		return nil
	}
	at := discord.Location{GuildID: known.ID, ChannelID: o.IDs.Of(discord.KindChannel, o.Native.Channels[0].ID)}
	for code, createdAt := range known.Invites.CreatedAt {
		isBeyondList := len(list) == protocol.MaxInvitePage && createdAt <= list[len(list)-1].CreatedAt
		if updated.Invites.CreatedAt[code] == 0 && !isBeyondList {
			s.send(discord.EventInviteDelete, discord.InviteDelete{Location: at, Code: code})
		}
	}
	created, err := o.Invites(protocol.AnyID{}, slices.DeleteFunc(list, func(i protocol.Invite) bool {
		return known.Invites.CreatedAt[inviteCodeOf(i)] != 0 || i.CreatedAt < e.At-maxCommitDelay
	})...)
	for _, invite := range slices.Backward(created) {
		s.send(discord.EventInviteCreate, discord.InviteCreate{Invite: invite, ChannelID: at.ChannelID})
	}
	return err
}
