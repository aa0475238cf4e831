package discordapi

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	const reactions = "/channels/{channel}/messages/{message}/reactions"
	register(
		route{method: "GET", path: reactions + "/{emoji}", handle: listReactingUsers},
		route{method: "PUT", path: reactions + "/{emoji}/@me", handle: addReaction},
		route{method: "DELETE", path: reactions + "/{emoji}/{user}", handle: removeReaction},
		route{method: "DELETE", path: reactions + "/{emoji}", handle: clearReactions},
		route{method: "DELETE", path: reactions, handle: clearReactions},
	)
}

// reaction resolves {message} and {emoji}. The emoji is empty if the path has none.
func (r *request) reaction() (m protocol.Message, emoji string, err error) {
	if _, m, err = r.message(); err == nil {
		emoji, err = r.Reaction(r.params["emoji"])
	}
	return m, emoji, err
}

// reactingUsers returns who has reacted with an emoji, or with any if it is empty.
func reactingUsers(m *protocol.Message, emoji string) (users []protocol.UserID) {
	for _, reaction := range m.Reactions {
		if emoji == "" || protocol.SameEmoji(reaction.Emoji, emoji) {
			users = append(users, reaction.UserIDs...)
		}
	}
	return users
}

func listReactingUsers(r *request) (any, error) {
	limit, errLimit := r.pageSize(25, protocol.MaxPage)
	after, errAfter := r.queryID("after", 0)
	m, emoji, err := r.reaction()
	var list discord.List[discord.User]
	if err := cmp.Or(errLimit, errAfter, err); err != nil || r.query("type") == "1" /* burst reactions */ {
		return list, err
	}
	ids, err := r.UsersAfter(reactingUsers(&m, emoji), after)
	if err != nil {
		return nil, err
	}
	ids = ids[:min(len(ids), limit)]
	users, err := r.Users(ids...)
	for _, id := range ids {
		list = append(list, users[id])
	}
	return list, err
}

func addReaction(r *request) (any, error) {
	m, emoji, err := r.reaction()
	if err != nil {
		return nil, err
	}
	emoji, isUnicode := discord.QualifiedEmoji(emoji)
	_, isCustom := protocol.ParseCustomReaction(emoji)
	if !isUnicode && !isCustom && len(reactingUsers(&m, emoji)) == 0 { // a bot may join in any text that a person has used
		return nil, discord.ErrUnknownEmoji
	}
	return nil, do(r, protocol.ReactionAdd, translate.Fields{"messageId": m.ID, "emoji": emoji})
}

func removeReaction(r *request) (any, error) {
	user, errUser := r.id("user", discord.KindUser)
	m, emoji, err := r.reaction()
	switch err := cmp.Or(err, errUser); {
	case err != nil:
		return nil, err
	case protocol.UserID(user) == r.Caller.UserID:
		return nil, do(r, protocol.ReactionRemove, translate.Fields{"messageId": m.ID, "emoji": emoji})
	case m.ChannelID == nil:
		return nil, discord.ErrNotInDM
	case !slices.Contains(reactingUsers(&m, emoji), protocol.UserID(user)):
		return nil, nil
	}
	return nil, do(r, protocol.ReactionClear, translate.Fields{"messageId": m.ID, "emoji": emoji, "userId": user})
}

func clearReactions(r *request) (any, error) {
	m, emoji, err := r.reaction()
	switch {
	case err != nil:
		return nil, err
	case m.ChannelID == nil:
		return nil, discord.ErrNotInDM
	case len(reactingUsers(&m, emoji)) == 0:
		return nil, nil
	}
	fields := translate.Fields{"messageId": m.ID}
	if emoji != "" {
		fields["emoji"] = emoji
	}
	return nil, do(r, protocol.ReactionClear, fields)
}
