package discordapi

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// The members of a thread are those who follow it.
func init() {
	register(
		route{method: "GET", path: "/channels/{channel}/thread-members", handle: listThreadMembers},
		route{method: "GET", path: "/channels/{channel}/thread-members/{user}", handle: getThreadMember},
		route{method: "PUT", path: "/channels/{channel}/thread-members/{user}", handle: addThreadMember},
		route{method: "DELETE", path: "/channels/{channel}/thread-members/{user}", handle: removeThreadMember},
	)
}

// thread resolves {channel}, which must be a thread.
func (r *request) thread() (translate.Conversation, error) {
	c, err := r.conversation()
	if err == nil && !c.IsThread() {
		err = discord.ErrChannelType
	}
	return c, err
}

// threadMembers returns up to limit members of {channel} whose IDs are above after, in the order of these.
func (r *request) threadMembers(after discord.Snowflake, limit int) (list discord.List[discord.ThreadMember], err error) {
	c, err := r.thread()
	if err != nil {
		return nil, err
	}
	followers, err := translate.Do[[]protocol.Follower](r.View, protocol.ThreadFollowers, translate.Fields{"parentMessageId": c.Parent})
	if err != nil {
		return nil, err
	}
	users := make([]protocol.UserID, len(followers))
	for i, f := range followers {
		users[i] = f.UserID
	}
	members, err := r.Members(c.Community, users...)
	for _, f := range followers {
		if m, isMember := members[f.UserID]; isMember && m.User.ID > after {
			entry := discord.ThreadMember{ID: c.ID, UserID: m.User.ID, JoinedAt: discord.Time(f.Since)}
			if r.queryBool("with_member") {
				entry.Member = &m
			}
			list = append(list, entry)
		}
	}
	slices.SortFunc(list, func(a, b discord.ThreadMember) int { return cmp.Compare(a.UserID, b.UserID) })
	return list[:min(len(list), limit)], err
}

func listThreadMembers(r *request) (any, error) {
	limit, errLimit := r.pageSize(protocol.MaxListedFollowers, protocol.MaxListedFollowers)
	after, err := r.queryID("after", 0)
	if err := cmp.Or(errLimit, err); err != nil {
		return nil, err
	}
	return r.threadMembers(after, limit)
}

func getThreadMember(r *request) (any, error) {
	user, err := r.id("user", discord.KindUser)
	if err != nil {
		return nil, err
	}
	id, err := r.ID(discord.KindUser, user)
	if err != nil {
		return nil, err
	}
	list, err := r.threadMembers(id-1, 1)
	if err != nil || len(list) == 0 || list[0].UserID != id {
		return nil, cmp.Or[error](err, discord.ErrUnknownMember)
	}
	return list[0], nil
}

// follower resolves a thread and {user}.
func (r *request) follower() (fields translate.Fields, isCaller bool, err error) {
	c, errThread := r.thread()
	user, err := r.id("user", discord.KindUser)
	return translate.Fields{"parentMessageId": c.Parent, "userId": user}, protocol.UserID(user) == r.Caller.UserID, cmp.Or(errThread, err)
}

func addThreadMember(r *request) (any, error) {
	fields, isCaller, err := r.follower()
	switch {
	case err != nil:
		return nil, err
	case isCaller:
		return nil, do(r, protocol.ThreadSubscribe, fields)
	}
	return nil, do(r, protocol.ThreadAddFollower, fields)
}

func removeThreadMember(r *request) (any, error) {
	fields, isCaller, err := r.follower()
	switch {
	case err != nil:
		return nil, err
	case isCaller:
		return nil, do(r, protocol.ThreadUnsubscribe, fields)
	}
	return nil, do(r, protocol.ThreadRemoveFollower, fields)
}
