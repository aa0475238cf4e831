package service

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// detailsTimeout lets readers have the messages from memory while Postgres is down.
const detailsTimeout = 3 * time.Second

// pageReader is a caller who has requested a page of messages. The details of the page come from the operations that the
// caller could use instead, so the same permissions apply.
type pageReader struct {
	*Service
	caller  protocol.Caller
	place   protocol.Place
	details string // see protocol.DetailsPeople
	limit   int
}

// read returns the granted page with the requested details. It leaves out those that fail; the client then asks for them.
func (r pageReader) read(ctx context.Context, grant *protocol.PageGrant) (any, error) {
	page, err := r.messagePage(ctx, r.place, grant)
	if err != nil || r.details == "" {
		return page, err
	}
	ctx, cancel := context.WithTimeout(ctx, detailsTimeout)
	defer cancel()
	var details protocol.PageDetails
	if r.details == protocol.DetailsUnread && !r.caller.Bot { // bots have no read positions
		details.Unread = r.countUnread(ctx)
		if around, hasNewer := r.aroundLastRead(ctx, details.Unread); around != nil {
			page, details.HasNewer = around, hasNewer
		}
	}
	if compressed, ok := page.(*protocol.CompressedPage); ok {
		return compressed.WithDetails(r.encodeWithPeople(ctx, details, compressed.Users)), nil
	}
	text := page.(json.RawMessage)
	encoded := r.encodeWithPeople(ctx, details, protocol.UsersOfPage(text))
	return slices.Concat(text[:len(text)-len("}")], json.RawMessage(`,"details":`), encoded, json.RawMessage("}")), nil
}

// do runs an operation as the reader.
func (r pageReader) do(ctx context.Context, op *protocol.Operation, request any) (any, error) {
	body, err := json.Marshal(request)
	if err != nil {
		return nil, err
	}
	return r.dispatcher.Do(ctx, op, r.caller, protocol.Input{Body: body})
}

// countUnread is receipt.count, which also prepares the user's actor for the mark that follows.
func (r pageReader) countUnread(ctx context.Context) *protocol.Unread {
	request := protocol.GetUnread{ChannelID: r.place.Channel.Ptr(), DirectMessageGroupID: r.place.Group.Ptr()}
	count := &protocol.Command[protocol.GetUnread]{Caller: r.caller, Req: request}
	grant, err := cluster.ReplyAs[protocol.ReadGrant](dispatch.AskPlace(ctx, r.cfg.Cluster, r.place, count))
	if err != nil {
		return nil
	}
	unread, opened, err := r.cfg.DB.UnreadAtOpening(ctx, r.caller.UserID, r.place, grant.UnstoredPosition)
	if err != nil {
		return nil
	}
	if opened.NotifiedSeq > opened.Stored.Seq {
		// Without it, the mark is written through.
		r.cfg.Cluster.AskAsync(string(protocol.KindUser), r.caller.UserID.String(), &opened, detailsTimeout, func(any, error) {})
	}
	return &unread
}

// aroundLastRead returns a MessagePage, or nil if the newest page will do.
func (r pageReader) aroundLastRead(ctx context.Context, unread *protocol.Unread) (page json.RawMessage, hasNewer bool) {
	if unread == nil || unread.UnreadCount <= protocol.MaxUnreadInPage || unread.LastReadMessageID == nil {
		return nil, false
	}
	op, field := &protocol.MessageAround.Operation, "channelId"
	if r.place.Kind() == protocol.KindDM {
		op, field = &protocol.MessageAroundInGroup.Operation, "groupId"
	}
	reply, err := r.do(ctx, op, map[string]any{field: r.place.ID(), "messageId": unread.LastReadMessageID, "limit": r.limit})
	if err != nil {
		return nil, false
	}
	page = bytes.Replace(reply.(json.RawMessage), []byte(`,"olderContinuationToken":`), []byte(`,"continuationToken":`), 1)
	if page, _, hasNewer = bytes.Cut(page, []byte(`,"newerContinuationToken":`)); hasNewer { // the last field
		page = append(page, '}')
	}
	return page, hasNewer
}

func (r pageReader) encodeWithPeople(ctx context.Context, details protocol.PageDetails, users []protocol.UserID) json.RawMessage {
	details.Users = r.pageUsers(ctx, users)
	if community, isKnown := r.dispatcher.KnownCommunityOf(r.place.Channel); isKnown && len(users) > 0 {
		details.CommunityID = &community
		details.Nicknames = r.nicknames(ctx, community, users)
		request := protocol.ListMemberRoleIDs{CommunityID: community, UserIDs: users}
		details.Members, _ = cluster.ReplyAs[[]protocol.MemberRoleIDs](r.do(ctx, &protocol.RoleOfMembers.Operation, request))
	}
	encoded, _ := json.Marshal(details) // cannot fail for this type
	return encoded
}

func (r pageReader) nicknames(ctx context.Context, community protocol.CommunityID, users []protocol.UserID) *[]protocol.Nickname {
	ids := make([]string, len(users))
	for i, user := range users {
		ids[i] = user.String()
	}
	request := protocol.ListNicknames{CommunityID: community, UserIDs: strings.Join(ids, ",")}
	list, err := cluster.ReplyAs[protocol.Nicknames](r.do(ctx, &protocol.NicknameList.Operation, request))
	if err != nil {
		return nil
	}
	return new(slices.DeleteFunc(list.Nicknames, func(n protocol.Nickname) bool { return !slices.Contains(users, n.UserID) }))
}
