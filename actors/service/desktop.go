package service

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// PublishDesktopSignIn tells a user's devices that an app has logged in. A failure doesn't stop the login.
func (s *Service) PublishDesktopSignIn(ctx context.Context, user protocol.UserID, event protocol.DesktopSignIn) {
	ctx, cancel := context.WithTimeout(ctx, linkEventTimeout)
	defer cancel()
	if _, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), user.String(), &event); err != nil {
		s.cfg.Log.Warn("devices of a user were not notified of a desktop login", "user", user, "error", err)
	}
}
