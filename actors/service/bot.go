package service

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func init() {
	atEdge(protocol.BotList, (*Service).listBots)
	atEdge(protocol.BotCreate, (*Service).createBot)
	beforeActor(protocol.BotUpdate, (*Service).checkOwnsBot)
	atEdge(protocol.BotResetToken, (*Service).resetBotToken)
	atEdge(protocol.BotCurrent, (*Service).currentBot)
	atEdge(protocol.BotRefusals, (*Service).botRefusals)
	atEdge(protocol.BotOfferGet, (*Service).botOffer)
	afterActor(protocol.BotListInCommunity, (*Service).communityBots)
}

// replaceTokenTimeout bounds the replacement of a token, which goes on if the client disconnects.
const replaceTokenTimeout = 30 * time.Second

func (s *Service) listBots(c command[protocol.None]) ([]protocol.Bot, error) {
	return s.cfg.DB.BotsOf(c, c.Caller.UserID)
}

func (s *Service) currentBot(c command[protocol.None]) (protocol.Bot, error) {
	return s.cfg.DB.Bot(c, c.Caller.UserID)
}

func (s *Service) communityBots(c command[protocol.ListCommunityBots], grant *protocol.MembersGrant) ([]protocol.CommunityBot, error) {
	return s.cfg.DB.CommunityBots(c, grant.CommunityID)
}

func (s *Service) checkOwnsBot(c command[protocol.UpdateBot]) error {
	_, err := s.cfg.DB.OwnBot(c, c.Req.BotID, c.Caller.UserID)
	return err
}

func (s *Service) botRefusals(c command[protocol.ListBotRefusals]) ([]protocol.BotRefusal, error) {
	if _, err := s.cfg.DB.OwnBot(c, c.Req.BotID, c.Caller.UserID); err != nil {
		return nil, err
	}
	return s.cfg.DB.BotRefusals(c, c.Req.BotID)
}

func (s *Service) createBot(c command[protocol.CreateBot]) (protocol.BotWithToken, error) {
	err := s.cfg.DB.CreateBot(c, persistence.NewBot{
		ID: c.Req.ID, Owner: c.Caller.UserID, Name: c.Req.Name, Usernames: rules.BotUsernames(c.Req.Name, c.Req.ID), At: now(),
	})
	if err != nil {
		return protocol.BotWithToken{}, err
	}
	return s.replaceBotToken(c, c.Req.ID, c.Caller.UserID)
}

func (s *Service) resetBotToken(c command[protocol.ResetBotToken]) (protocol.BotWithToken, error) {
	return s.replaceBotToken(c, c.Req.BotID, c.Caller.UserID)
}

// replaceBotToken closes the bot's sockets only after all nodes refuse the old token, so that none can reconnect.
func (s *Service) replaceBotToken(ctx context.Context, id, owner protocol.UserID) (protocol.BotWithToken, error) {
	bot, err := s.cfg.DB.OwnBot(ctx, id, owner)
	if err != nil {
		return protocol.BotWithToken{}, err
	}
	snowflake, err := s.cfg.DB.Snowflake(ctx, discord.RefTo(discord.KindUser, id))
	if err != nil {
		return protocol.BotWithToken{}, err
	}
	token, hash := protocol.NewBotToken(id, int64(snowflake))
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), replaceTokenTimeout)
	defer cancel()
	endOthers := &protocol.EndSessions{Except: hash.Session(), Reason: protocol.EndRevoked}
	_, err = s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), id.String(), &protocol.SetBotToken{Hash: hash})
	if err == nil || protocol.HasReason(err, protocol.ReasonNotConfirmed) {
		_, endErr := s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), id.String(), endOthers)
		err = cmp.Or(err, endErr)
	}
	if err != nil {
		return protocol.BotWithToken{}, err
	}
	bot.TokenUsedAt = nil
	return protocol.BotWithToken{Bot: bot, Token: token}, nil
}

func (s *Service) botOffer(c command[protocol.GetBotOffer]) (protocol.BotOffer, error) {
	id, err := s.parseBotID(c, c.Req.BotID)
	if err != nil {
		return protocol.BotOffer{}, err
	}
	bot, err := s.cfg.DB.OfferedBot(c, id, c.Caller.UserID)
	if err != nil {
		return protocol.BotOffer{}, err
	}
	owner, err := s.cfg.DB.PublicUser(c, *bot.OwnerID)
	bits, _ := strconv.ParseUint(c.Req.Permissions, 10, 64) // 0 if there are none
	actions := discord.Permissions(bits).Actions()
	if discord.Permissions(bits).Has(discord.Administrator) {
		actions = rules.AdministratorActions()
	}
	return protocol.BotOffer{User: bot.User, Owner: owner, Actions: actions.Names()}, err
}

// parseBotID accepts a UUID or an ID of the Discord API. It returns the zero ID, which no bot has, for an unknown one.
func (s *Service) parseBotID(ctx context.Context, text string) (protocol.UserID, error) {
	if snowflake, err := discord.ParseSnowflake(text); err == nil {
		refs, err := s.cfg.DB.RefsOf(ctx, []discord.Kind{discord.KindUser}, []discord.Snowflake{snowflake})
		return protocol.UserID(refs[snowflake].ID), err
	}
	id, _ := protocol.ParseID[protocol.UserID](text)
	return id, nil
}
