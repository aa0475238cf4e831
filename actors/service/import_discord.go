package service

import (
	"context"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	beforeActor(protocol.CommunityCreate, (*Service).readDiscordTemplate)
	atEdge(protocol.ImportDiscordBot, (*Service).checkDiscordBot)
	atEdge(protocol.ImportDiscord, (*Service).createDiscordImport)
}

// DiscordReader is the part of the importer that answers while a user waits.
type DiscordReader interface {
	Bot(ctx context.Context, token string) (protocol.DiscordBot, error)
	Resolve(ctx context.Context, req protocol.CreateDiscordImport) (source protocol.DiscordSource, name string, err error)
	Blueprint(ctx context.Context, linkOrJSON string) (*protocol.Blueprint, error)
}

func (s *Service) checkDiscordBot(c command[protocol.CheckDiscordBot]) (protocol.DiscordBot, error) {
	bot, err := s.cfg.DiscordReader.Bot(c, c.Req.Token)
	return bot, s.discordError(err)
}

func (s *Service) createDiscordImport(c command[protocol.CreateDiscordImport]) (protocol.Import, error) {
	source, name, err := s.cfg.DiscordReader.Resolve(c, c.Req)
	if err != nil {
		return protocol.Import{}, s.discordError(err)
	}
	return importdb.CreateDiscordTask(c, s.cfg.DB, protocol.NewID[protocol.AnyID](), source, name, c.Req.Token)
}

// readDiscordTemplate reads one template at a time, because any creator of communities can ask for that work.
func (s *Service) readDiscordTemplate(c command[protocol.CreateCommunity]) (err error) {
	mayCreate := c.Caller.Owner || c.Caller.Actions.Has(protocol.CommunityCreate.Permission)
	if c.Req.DiscordTemplate == nil || c.Invalid != nil || !mayCreate {
		return nil // the actor decides
	}
	select {
	case s.templateSlot <- struct{}{}:
		defer func() { <-s.templateSlot }()
	case <-c.Done():
		return c.Err()
	}
	c.Req.Blueprint, err = s.cfg.DiscordReader.Blueprint(c, *c.Req.DiscordTemplate)
	return s.discordError(err)
}

func (s *Service) discordError(err error) error {
	if err == nil || isRefusal(err) {
		return err
	}
	s.cfg.Log.Warn("Discord's API can't be read", "error", err)
	return protocol.ErrDiscordUnreachable
}
