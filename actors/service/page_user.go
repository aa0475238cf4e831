package service

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxCachedUsers = 20_000 // at about 300 bytes each
	// cachedUserLifetime matters only if the node has missed an invalidation.
	cachedUserLifetime = time.Minute
)

type cachedUser struct {
	user       protocol.PageUser
	generation uint32 // of the account, before it was read
}

// pageUsers returns those of the users who exist. If Postgres fails, it returns only the cached ones.
func (s *Service) pageUsers(ctx context.Context, ids []protocol.UserID) []protocol.PageUser {
	users, missing := make([]protocol.PageUser, 0, len(ids)), map[protocol.UserID]uint32{}
	for _, id := range ids {
		generation := s.cfg.AccountGeneration(id)
		if cached, ok := s.cachedUsers.Get(id); ok && cached.generation == generation {
			users = append(users, cached.user)
		} else {
			missing[id] = generation
		}
	}
	if len(missing) == 0 {
		return users
	}
	profiles, _ := s.cfg.DB.Profiles(ctx, slices.Collect(maps.Keys(missing)))
	for _, p := range profiles {
		author := protocol.Author{ID: p.ID, Username: p.Username, DisplayName: p.DisplayName, AvatarID: p.AvatarID}
		sender := protocol.SenderProfile{Author: author, Role: p.Role, Bot: p.Bot}
		user := protocol.PageUser{SenderProfile: sender, Placeholder: p.Placeholder}
		users = append(users, user)
		if !p.Placeholder { // imports and claims change placeholders without an invalidation
			s.cachedUsers.Add(p.ID, cachedUser{user, missing[p.ID]})
		}
	}
	return users
}
