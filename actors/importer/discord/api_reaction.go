package discord

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// unfetchedReactions lists the requests for the users who have reacted to the message at route.
func (g *Guild) unfetchedReactions(route string, m *apiMessage) (list []importer.UnfetchedReaction) {
	for _, r := range m.Reactions[:min(len(m.Reactions), maxReactions)] {
		u, name := importer.UnfetchedReaction{Emoji: r.Emoji.Name}, r.Emoji.Name
		if r.Emoji.ID != 0 {
			name = cmp.Or(name, "deleted")
			u.Emoji, u.Custom = ":"+name+":", emojiKey(g.guild.ID.String(), r.Emoji.ID.String())
			name += ":" + r.Emoji.ID.String()
		}
		for reactionType, count := range []int{r.Count - r.CountDetails.Burst, r.CountDetails.Burst} {
			if count > 0 && name != "" {
				u.Path = fmt.Sprintf("%s/reactions/%s?type=%d&", route, url.PathEscape(name), reactionType)
				list = append(list, u)
			}
		}
	}
	return list
}

// FetchReactors implements importer.Remote.
func (g *Guild) FetchReactors(ctx context.Context, path string) ([]importer.User, error) {
	users, err := g.fetchUsers(ctx, path)
	switch {
	case rest.IsForbidden(err), errors.Is(err, importer.ErrUnavailable):
		return nil, importer.ErrUnavailable
	case rest.IsInaccessible(err): // the message or the emoji was deleted
		return nil, nil
	}
	return convertAll(users, func(u discord.User) importer.User { return userRecord(&u) }), err
}

// fetchVoters sets m.voters.
func (g *Guild) fetchVoters(ctx context.Context, channel discord.Snowflake, m *apiMessage) error {
	for i := 0; m.Poll != nil && i < min(len(m.Poll.Answers), protocol.MaxPollAnswers); i++ {
		voters, err := g.fetchUsers(ctx, fmt.Sprintf("/channels/%s/polls/%s/answers/%d?", channel, m.ID, m.Poll.Answers[i].ID))
		if err != nil && !rest.IsInaccessible(err) {
			return err
		}
		m.voters = append(m.voters, voters)
	}
	return nil
}

func (g *Guild) fetchUsers(ctx context.Context, route string) ([]discord.User, error) {
	return rest.List(ctx, g.client, route, 100, func(u *discord.User) discord.Snowflake { return u.ID })
}
