package service

import (
	"context"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.ImportDiscordBot, (*Service).checkDiscordBot)
	atEdge(protocol.ImportDiscord, (*Service).createDiscordImport)
}

// DiscordReader is the part of the importer that answers while an owner waits.
type DiscordReader interface {
	Bot(ctx context.Context, token string) (protocol.DiscordBot, error)
	Resolve(ctx context.Context, req protocol.CreateDiscordImport) (source protocol.DiscordSource, name string, err error)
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

func (s *Service) discordError(err error) error {
	if err == nil || isRefusal(err) {
		return err
	}
	s.cfg.Log.Warn("Discord's API can't be read", "error", err)
	return protocol.ErrDiscordUnreachable
}
