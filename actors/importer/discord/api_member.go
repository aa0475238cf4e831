package discord

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const membersPerPage = 1000

func (g *Guild) fetchMembers(ctx context.Context) (err error) {
	if !g.hasAllMembers {
		g.members = []discord.Member{{User: &discord.User{}}}
		return g.client.Get(ctx, g.route("/members/"+g.guild.OwnerID.String()), &g.members[0])
	}
	g.members, err = rest.List(ctx, g.client, g.route("/members?"), membersPerPage,
		func(m *discord.Member) discord.Snowflake { return protocol.ValueOr(m.User, discord.User{}).ID })
	return g.excuse(err, g.guild.Name, importer.KindMember)
}

func (g *Guild) fetchBans(ctx context.Context) error {
	bans, err := rest.List(ctx, g.client, g.route("/bans?"), membersPerPage, func(b *discord.Ban) discord.Snowflake { return b.User.ID })
	if err == nil {
		g.bans = append([]discord.Ban{}, bans...)
	}
	return g.excuse(err, g.guild.Name, importer.KindBan)
}

// fetchOthers finds those who need a placeholder, so that what an overwrite denies them holds if they arrive.
func (g *Guild) fetchOthers(ctx context.Context) error {
	isKnown := map[discord.Snowflake]bool{}
	for _, m := range g.members {
		isKnown[m.User.ID] = true
	}
	for i := range g.channels {
		for _, o := range accessOf(&g.channels[i]).Overwrites {
			if o.Type != discord.OverwriteMember || isKnown[o.ID] {
				continue
			}
			u := discord.DeletedUser(o.ID)
			if err := g.client.Get(ctx, "/users/"+o.ID.String(), &u); err != nil && !rest.IsInaccessible(err) {
				return err
			}
			isKnown[o.ID], g.others = true, append(g.others, u)
		}
	}
	return nil
}

func userRecord(u *discord.User) importer.User {
	return importer.User{Key: keyOf(u.ID), Username: u.Username, DisplayName: protocol.ValueOr(u.GlobalName, ""), Avatar: pictureOf("avatars", u.ID, u.Avatar)}
}

func (w *structureWriter) addUsers() {
	for _, m := range w.members {
		w.addSlow(m.User.Username, userRecord(m.User))
	}
	for _, u := range w.others {
		w.add(u.Username, userRecord(&u))
	}
}

func (w *structureWriter) addMembers() {
	roster := importer.Roster{Community: w.community, Owner: keyOf(w.guild.OwnerID)}
	for _, m := range w.members {
		switch name := m.User.Username; {
		case m.User.Bot:
			w.out.LeaveOut(name, importer.KindMember, "it is a bot, and stays on Discord with its role: the manual says how to run it here")
		case m.Pending:
			w.out.LeaveOut(name, importer.KindMember, "they haven't accepted the rules on Discord")
		default:
			member := importer.Member{
				Community: w.community, User: keyOf(m.User.ID), JoinedAt: optionalTime(m.JoinedAt), Nickname: protocol.ValueOr(m.Nick, ""),
				Details: &importer.MemberDetails{TimedOutUntil: optionalTime(m.TimedOutUntil), IsMuted: m.Mute, IsDeafened: m.Deaf},
			}
			for _, role := range m.Roles {
				member.Roles = append(member.Roles, keyOf(role))
			}
			w.add(name, member)
			w.reportIf(m.Avatar != nil, name, importer.KindMember, "members have the same avatar in all communities here")
			roster.Members = append(roster.Members, member.User)
		}
	}
	if !w.hasAllMembers {
		roster.Members = nil
	}
	if w.guild.OwnerID != 0 {
		w.add("members", roster)
	}
}

func optionalTime(t discord.Time) time.Time {
	if t == 0 {
		return time.Time{}
	}
	return protocol.Instant(t).Time()
}

func (w *structureWriter) addBans() {
	list := importer.BanList{Community: w.community}
	for _, b := range w.bans {
		b.User.Avatar = nil
		w.add(b.User.Username, userRecord(&b.User))
		w.addSlow(b.User.Username, importer.Ban{Community: w.community, User: keyOf(b.User.ID), Reason: protocol.ValueOr(b.Reason, "")})
		list.Users = append(list.Users, keyOf(b.User.ID))
	}
	if w.bans != nil {
		w.add("bans", list)
	}
}
