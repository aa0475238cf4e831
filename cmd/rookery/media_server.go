package main

import (
	"context"
	_ "embed"

	"github.com/rookery-chat/rookery/actors/media"
	"github.com/rookery-chat/rookery/actors/media/sfu"
)

// mediaBundle is the compressed media server of a tarball for Linux, see deploy/package/bundle.sh. In other builds it is empty.
//
//go:embed rookery-media.gz
var mediaBundle string

// mediaCommand returns the command of the built-in media server. It is nil if the settings don't ask for one.
func (c *config) mediaCommand(ctx context.Context) ([]string, error) {
	if c.livekitURL != "" || c.voice != "on" {
		return nil, nil
	}
	return sfu.FindCommand(ctx, mediaBundle)
}

// findMediaServer sets s.mediaCommand. Chat works without a media server, so a missing one is only a warning.
func (s *server) findMediaServer(ctx context.Context) {
	var err error
	if s.mediaCommand, err = s.cfg.mediaCommand(ctx); err != nil {
		s.mediaRemedy = err.Error()
		s.log.Warn("this server carries no calls, because it has no media server", "remedy", s.mediaRemedy)
	}
}

// mediaLabels tells other nodes whether this one can carry their calls.
func (s *server) mediaLabels() []string {
	switch {
	case s.cfg.livekitURL != "":
		return nil
	case s.mediaCommand == nil:
		return []string{media.LabelAbsent}
	}
	return []string{media.LabelPresent}
}
