package discordapi

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(route{method: "GET", path: "/guilds/{guild}/scheduled-events/{event}/users", handle: listEventUsers})
}

// maxListedInterested bounds the users of an event. Each page reads them all, because Discord orders them by their snowflakes.
const maxListedInterested = 5000

func listEventUsers(r *request) (any, error) {
	e, err := r.event()
	if err != nil {
		return nil, err
	}
	ids, err := r.pageOfInterested(e)
	if err != nil {
		return nil, err
	}
	event, errID := r.snowflake("event")
	users, errUsers := r.Users(ids...)
	var members map[protocol.UserID]discord.Member
	if r.queryBool("with_member") {
		members, err = r.Members(e.CommunityID, ids...)
	}
	list := make([]discord.EventUser, len(ids))
	for i, id := range ids {
		list[i] = discord.EventUser{EventID: event, UserID: users[id].ID, User: new(users[id])}
		if member, exists := members[id]; exists {
			list[i].Member = &member
		}
	}
	return list, cmp.Or(errID, errUsers, err)
}

// pageOfInterested is in ascending order. As on Discord, "before" wins over "after".
func (r *request) pageOfInterested(e protocol.ScheduledEvent) ([]protocol.UserID, error) {
	limit, errLimit := r.pageSize(protocol.MaxPage, protocol.MaxPage)
	after, errAfter := r.queryID("after", 0)
	before, err := r.queryID("before", 0)
	if err := cmp.Or(errLimit, errAfter, err); err != nil {
		return nil, err
	}
	users, err := r.interested(e)
	if err != nil {
		return nil, err
	}
	if before == 0 {
		users, err = r.UsersAfter(users, after)
		return users[:min(len(users), limit)], err
	}
	ids, errIDs := r.IDs(translate.Refs(discord.KindUser, users...)...)
	users, err = r.UsersAfter(slices.DeleteFunc(users, func(u protocol.UserID) bool { return ids.Of(discord.KindUser, u) >= before }), 0)
	return users[max(len(users)-limit, 0):], cmp.Or(errIDs, err)
}

func (r *request) interested(e protocol.ScheduledEvent) (users []protocol.UserID, err error) {
	fields := eventFields(e)
	fields["limit"] = protocol.MaxPage
	for hasMore := true; hasMore && len(users) < maxListedInterested; {
		page, err := translate.Do[protocol.InterestedPage](r.View, protocol.ScheduledEventInterested, fields)
		if err != nil {
			return nil, err
		}
		for _, user := range page.Users {
			users = append(users, user.ID)
		}
		fields["continuationToken"], hasMore = page.ContinuationToken, page.ContinuationToken != ""
	}
	return users, nil
}
