package service

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func init() { atEdge(protocol.DiscordIDGet, (*Service).getDiscordID) }

func (s *Service) getDiscordID(c command[protocol.GetDiscordID]) (protocol.DiscordID, error) {
	found, err := s.findDiscordTarget(c)
	switch {
	case protocol.HasCode(err, protocol.CodeNotFound): // hidden and missing look the same
		return protocol.DiscordID{}, protocol.ErrForbidden
	case err != nil:
		return protocol.DiscordID{}, err
	case c.Req.Kind == "message": // has no row
		return protocol.DiscordID{ID: found.Snowflake.String()}, nil
	}
	ids, err := s.cfg.DB.Snowflakes(c, []discord.Mapping{found})
	return protocol.DiscordID{ID: ids[found.Ref].String()}, err
}

// findDiscordTarget fails unless the caller can read what the request names.
func (s *Service) findDiscordTarget(c command[protocol.GetDiscordID]) (found discord.Mapping, err error) {
	read := func(op *protocol.Operation, parameter string) (any, error) {
		return s.dispatcher.Do(c, op, c.Caller, protocol.Input{Path: map[string]string{parameter: c.Req.ID.String()}})
	}
	switch found.ID = c.Req.ID; c.Req.Kind {
	case "user":
		found.Kind = discord.KindUser
		_, err = read(&protocol.UserGet.Operation, "id")
	case "community":
		found.Kind = discord.KindCommunity
		_, err = read(&protocol.CommunityGet.Operation, "id")
	case "channel":
		found.Kind = discord.KindChannel
		_, err = read(&protocol.ChannelGet.Operation, "id")
	case "webhook":
		found.Kind = discord.KindWebhook
		_, err = read(&protocol.WebhookGet.Operation, "webhookId")
	case "message", "thread":
		var m *protocol.Message
		if m, err = cluster.ReplyAs[protocol.Message](read(&protocol.MessageGet.Operation, "id")); err != nil {
			return found, err
		}
		if c.Req.Kind == "thread" && (m.ChannelID == nil || m.ParentMessageID != nil) {
			return found, errNoSuchMessage
		}
		found.Kind, found.Snowflake = discord.KindThread, discord.MessageID(m.Place(), m.Seq, m.SentAt)
	default:
		found.Ref, err = s.findRoleOrCategory(c)
	}
	return found, err
}

func (s *Service) findRoleOrCategory(c command[protocol.GetDiscordID]) (discord.Ref, error) {
	labels, err := s.cfg.DB.Labels(c, []protocol.AnyID{c.Req.ID})
	if len(labels) == 0 || string(labels[0].Kind) != c.Req.Kind {
		return discord.Ref{}, cmp.Or[error](err, protocol.ErrForbidden)
	}
	label := labels[0]
	in := protocol.Input{Path: map[string]string{"communityId": label.Community.String()}}
	if label.Kind == discord.KindCategory {
		listed, err := cluster.ReplyAs[[]protocol.Category](s.dispatcher.Do(c, &protocol.CategoryList.Operation, c.Caller, in))
		if err == nil && !slices.ContainsFunc(*listed, func(k protocol.Category) bool { return protocol.AnyID(k.ID) == label.ID }) {
			err = protocol.ErrForbidden
		}
		return label.Ref, err
	}
	roles, err := cluster.ReplyAs[[]protocol.RoleSummary](s.dispatcher.Do(c, &protocol.RoleSummaries.Operation, c.Caller, in))
	isEveryone := func(r protocol.RoleSummary) bool {
		return protocol.AnyID(r.ID) == label.ID && r.Kind == protocol.RoleMember
	}
	if err == nil && slices.ContainsFunc(*roles, isEveryone) {
		return discord.RefTo(discord.KindCommunity, label.Community), nil
	}
	return label.Ref, err
}
