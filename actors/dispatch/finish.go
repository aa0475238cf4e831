package dispatch

import (
	"context"
	"encoding/json"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// addFinishers registers the finishers: the functions that complete the replies of actors. Most take the typed command and
// grant. Those that serve several operations or reply types take both as any, and go into d.handlers directly.
func (d *Dispatcher) addFinishers() {
	db := d.cfg.DB
	d.handlers[protocol.MessageSend.Name] = d.finishSend
	d.handlers[protocol.DirectSend.Name] = d.finishSend
	d.handlers[protocol.ThreadReply.Name] = d.finishSend
	d.handlers[protocol.MessageGet.Name] = d.finishMessage
	addFinisher(d, protocol.MessageList, func(c command[protocol.ListMessages], g *protocol.PageGrant) (json.RawMessage, error) {
		return d.messagePage(c, protocol.InChannel(c.Req.ChannelID), g)
	})
	addFinisher(d, protocol.DirectHistory, func(c command[protocol.ListGroupMessages], g *protocol.PageGrant) (json.RawMessage, error) {
		return d.messagePage(c, protocol.InGroup(c.Req.GroupID), g)
	})
	addFinisher(d, protocol.DirectMessages, func(c command[protocol.GetDirectMessages], g *protocol.PageGrant) (json.RawMessage, error) {
		return d.messagePage(c, protocol.InGroup(c.Req.ID), g)
	})
	addFinisher(d, protocol.MessageAround, pageOfGrant[protocol.AroundMessage])
	addFinisher(d, protocol.MessageAroundInGroup, pageOfGrant[protocol.AroundGroupMessage])
	addFinisher(d, protocol.ThreadList, d.threadReplies)
	addFinisher(d, protocol.ThreadGet, d.threadMetadata)

	d.handlers[protocol.DirectCreate.Name] = d.finishGroup
	d.handlers[protocol.DirectGet.Name] = d.finishGroup
	d.handlers[protocol.DirectAdd.Name] = d.finishGroup
	d.handlers[protocol.DirectUpdate.Name] = d.finishGroup

	addFinisher(d, protocol.SearchInChannel, d.searchChannel)
	addFinisher(d, protocol.SearchInGroup, d.searchGroup)
	addFinisher(d, protocol.SearchInCommunity, d.searchCommunity)

	addFinisher(d, protocol.VoiceTokenGet, func(c command[protocol.GetVoiceToken], g *protocol.VoiceGrant) (protocol.VoiceToken, error) {
		return d.voiceToken(c, c.Caller.UserID, protocol.AnyID(c.Req.RoomID), c.Req.TTL, g)
	})
	addFinisher(d, protocol.VoiceTokenGroup, func(c command[protocol.GetGroupVoiceToken], g *protocol.VoiceGrant) (protocol.VoiceToken, error) {
		return d.voiceToken(c, c.Caller.UserID, protocol.AnyID(c.Req.RoomID), c.Req.TTL, g)
	})

	addFinisher(d, protocol.MemberRoster, d.completeRoster)
	addFinisher(d, protocol.MemberList, func(c command[protocol.ListMembers], _ *protocol.MembersGrant) ([]protocol.Membership, error) {
		return db.Members(c, c.Req.CommunityID, protocol.ParseMemberCursor(c.Req.After), c.Req.Limit)
	})
	addFinisher(d, protocol.MemberSearch, func(c command[protocol.SearchMembers], _ *protocol.MembersGrant) ([]protocol.Membership, error) {
		return readPage(c.Req.ContinuationToken, func(after protocol.UserID) ([]protocol.Membership, error) {
			return db.SearchMembers(c, c.Req.CommunityID, c.Req.Query, after, c.Req.Limit)
		})
	})
	addFinisher(d, protocol.MemberGet, func(c command[protocol.GetMember], _ *protocol.MembersGrant) (protocol.Membership, error) {
		return db.Membership(c, c.Req.CommunityID, c.Req.UserID)
	})
	addFinisher(d, protocol.PlaceholderMemberLink, func(c command[protocol.MakeMemberClaimLink], _ *protocol.ClaimLinkGrant) (protocol.ClaimLink, error) {
		return d.createClaimLink(c, c.Caller.UserID, c.Req.UserID, c.Req.CommunityID)
	})
	addFinisher(d, protocol.ChannelMemberList, func(c command[protocol.ListChannelMembers], _ *protocol.ChannelMembersGrant) ([]protocol.ChannelMembership, error) {
		return db.ChannelMembers(c, c.Req.ChannelID, protocol.ParseMemberCursor(c.Req.After), c.Req.Limit)
	})
	addFinisher(d, protocol.ChannelMemberGet, func(c command[protocol.GetChannelMember], _ *protocol.ChannelMembersGrant) (protocol.ChannelMembership, error) {
		return db.ChannelMembership(c, c.Req.ChannelID, c.Req.UserID)
	})
	addFinisher(d, protocol.RoleUsers, func(c command[protocol.ListRoleUsers], g *protocol.RoleUsersGrant) ([]protocol.RoleHolder, error) {
		return d.roleHolders(c, g.RoleID, c.Req.ContinuationToken)
	})

	const pageSize = protocol.ModerationPageSize // of bans, timeouts and pins
	addFinisher(d, protocol.ModerationBans, func(c command[protocol.ListBans], g *protocol.TimedGrant) ([]protocol.Ban, error) {
		return readPage(c.Req.ContinuationToken, func(after protocol.AnyID) ([]protocol.Ban, error) {
			return db.Bans(c, c.Req.CommunityID, g.Now, after, pageSize) // without bans that ended before g.Now
		})
	})
	addFinisher(d, protocol.ModerationTimeouts, func(c command[protocol.ListTimeouts], g *protocol.TimedGrant) ([]protocol.Timeout, error) {
		return readPage(c.Req.ContinuationToken, func(after protocol.AnyID) ([]protocol.Timeout, error) {
			return db.Timeouts(c, c.Req.CommunityID, g.Now, after, pageSize)
		})
	})
	addFinisher(d, protocol.ModerationTimeoutStatus, d.timeoutStatus)
	addFinisher(d, protocol.ModerationLogs, func(c command[protocol.ListModerationLog], _ *protocol.TimedGrant) (protocol.ModerationLog, error) {
		return db.ModerationLog(c, c.Req.CommunityID, c.Req.Action, c.Req.Limit, c.Req.Offset)
	})
	addFinisher(d, protocol.PinList, func(c command[protocol.ListPins], _ *protocol.TimedGrant) ([]protocol.PinnedMessage, error) {
		return readPage(c.Req.ContinuationToken, func(after protocol.MessageID) ([]protocol.PinnedMessage, error) {
			return db.Pins(c, c.Req.ChannelID, after, pageSize)
		})
	})
	addFinisher(d, protocol.AliasList, func(c command[protocol.ListAliases], _ *protocol.AliasGrant) ([]protocol.AliasSummary, error) {
		return db.Aliases(c, c.Req.CommunityID)
	})
	addFinisher(d, protocol.AliasGet, func(c command[protocol.GetAlias], _ *protocol.AliasGrant) (*protocol.AliasGroup, error) {
		return db.Alias(c, c.Req.GroupID)
	})
	addFinisher(d, protocol.CommunityInviteList, d.communityInvites)

	d.handlers[protocol.StartGet.Name] = d.finishFirstScreen
	d.handlers[protocol.ReceiptCounts.Name] = d.finishUnreadCounts
	addFinisher(d, protocol.ReceiptMark, d.markRead)
	addFinisher(d, protocol.ReceiptMarkUnread, d.markUnread)
	addFinisher(d, protocol.ReceiptCount, func(c command[protocol.GetUnread], g *protocol.ReadGrant) (protocol.Unread, error) {
		return db.UnreadIn(c, c.Caller.UserID, g.In, g.UnstoredPosition) // g.In is the place
	})
	addFinisher(d, protocol.ReceiptLast, func(c command[protocol.GetLastRead], g *protocol.ReadGrant) (protocol.LastReadMessage, error) {
		id, err := db.LastRead(c, c.Caller.UserID, g.In, g.UnstoredPosition)
		return protocol.LastReadMessage{LastReadMessageID: id.Ptr()}, err
	})
	addFinisher(d, protocol.ReceiptPeers, func(c command[protocol.ListPeerReads], g *protocol.ReadGrant) ([]protocol.PeerRead, error) {
		return db.PeerReads(c, g.In.Group, c.Caller.UserID)
	})
	addFinisher(d, protocol.ReceiptReaders, d.readers)

	addFinisher(d, protocol.NotificationOverrideGet, func(c command[protocol.GetChannelOverride], _ *protocol.OverrideGrant) (*protocol.ChannelOverride, error) {
		return db.ChannelOverride(c, c.Caller.UserID, c.Req.ChannelID)
	})
	addFinisher(d, protocol.NotificationOverrideSet, d.setNotificationLevel)
	addFinisher(d, protocol.NotificationOverrideDelete, d.deleteNotificationLevel)
}

// finishSend runs if the request was a retry of an old send, and the actor no longer has the message in memory.
func (d *Dispatcher) finishSend(ctx context.Context, _, reply any) (any, error) {
	if m, ok := reply.(*protocol.MessageNotInMemory); ok {
		return toReply(d.cfg.DB.Message(ctx, m.ID)) // toReply converts a typed result to the form that Do returns
	}
	return reply, nil
}

// finishMessage reads a message from Postgres. It runs if the actor has replied with a grant and not with the message.
func (d *Dispatcher) finishMessage(ctx context.Context, cmd, _ any) (any, error) {
	get := cmd.(*protocol.Command[protocol.GetMessage])
	m, err := d.cfg.DB.Message(ctx, get.Req.ID)
	if protocol.HasCode(err, protocol.CodeNotFound) && !get.Caller.Owner { // only instance owners may learn that it does not exist
		return nil, protocol.ErrForbidden
	}
	return toReply(m, err)
}

// pageOfGrant finishes operations whose grant always contains the page.
func pageOfGrant[Req any](_ command[Req], grant *protocol.PageGrant) (json.RawMessage, error) {
	return grant.Page, nil
}

// messagePage returns a page of messages: from the grant if the actor had them all in memory, otherwise from Postgres.
func (d *Dispatcher) messagePage(ctx context.Context, place protocol.Place, grant *protocol.PageGrant) (json.RawMessage, error) {
	if grant.Page != nil {
		return grant.Page, nil
	}
	page, err := d.cfg.DB.MessagePage(ctx, place, *grant)
	if err != nil {
		return nil, err
	}
	return page.Text, nil // the page, encoded as JSON
}

func (d *Dispatcher) threadReplies(c command[protocol.ListReplies], grant *protocol.ThreadGrant) (json.RawMessage, error) {
	if grant.Empty { // the continuation token is invalid
		return json.RawMessage(`{"replies":[]}`), nil
	}
	page, err := d.cfg.DB.ThreadPage(c, *grant)
	if err != nil {
		return nil, err
	}
	return page.Text, nil
}

func (d *Dispatcher) threadMetadata(c command[protocol.GetThread], grant *protocol.ThreadGrant) (protocol.ThreadMetadata, error) {
	subscribed, err := d.cfg.DB.IsSubscribedToThread(c, c.Caller.UserID, grant.Parent)
	return protocol.ThreadMetadata{
		ParentMessageID: grant.Parent, ReplyCount: grant.ReplyCount, LastReplyAt: grant.LastReplyAt, IsSubscribed: subscribed,
	}, err
}

// finishGroup reads a group from Postgres, after its actor has created it, changed it or allowed the caller to read it.
func (d *Dispatcher) finishGroup(ctx context.Context, _, reply any) (any, error) {
	grant, err := cluster.ReplyAs[protocol.DirectGrant](reply, nil) // a checked type assertion; nil: no earlier error
	if err != nil {
		return nil, err
	}
	return toReply(d.cfg.DB.DirectGroup(ctx, grant.ID))
}

// finishFirstScreen completes the user actor's data for a client's first screen (protocol.Start). It makes the unread counts
// include unstored messages. Then it adds the users in each voice call, and the server's time and version.
func (d *Dispatcher) finishFirstScreen(ctx context.Context, cmd, reply any) (any, error) {
	start, err := cluster.ReplyAs[protocol.Start](d.finishUnreadCounts(ctx, cmd, reply))
	if err != nil {
		return nil, err
	}
	var asks sync.WaitGroup
	for i := range start.Calls {
		asks.Go(func() {
			defer panics.Log(d.cfg.Log, "list the users of a call")
			call := &start.Calls[i]
			place, _ := protocol.PlaceOf(call.ChannelID, call.DirectMessageGroupID) // a call has one of the two ids
			answer, _ := d.cfg.Cluster.Ask(ctx, string(protocol.KindVoiceRoom), place.ID().String(), &protocol.AskVoice{})
			if view, ok := answer.(*protocol.VoiceView); ok { // otherwise the call is omitted below
				call.Users = view.Users
			}
		})
	}
	asks.Wait()
	// Omit calls that have ended or whose actor did not answer. If such a call is running, its next event informs the client.
	start.Calls = slices.DeleteFunc(start.Calls, func(c protocol.StartCall) bool { return len(c.Users) == 0 })
	start.ServerTime, start.Version = now(), d.cfg.Version
	return start, nil
}

func (d *Dispatcher) searchChannel(c command[protocol.SearchChannel], _ *protocol.SearchGrant) ([]protocol.Message, error) {
	return d.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Channels: []protocol.ChannelID{c.Req.ChannelID}, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
}

func (d *Dispatcher) searchGroup(c command[protocol.SearchGroup], _ *protocol.SearchGrant) ([]protocol.Message, error) {
	return d.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Group: c.Req.GroupID, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
}

// searchCommunity searches the channels of a community that the caller may read. The grant has their ids and names.
func (d *Dispatcher) searchCommunity(c command[protocol.SearchCommunity], grant *protocol.SearchGrant) ([]protocol.FoundMessage, error) {
	list, err := d.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Channels: grant.Channels, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
	if err != nil {
		return nil, err
	}
	names := make(map[protocol.ChannelID]string, len(grant.Channels))
	for i, channel := range grant.Channels {
		names[channel] = grant.Names[i]
	}
	found := make([]protocol.FoundMessage, len(list))
	for i, m := range list {
		found[i] = protocol.FoundMessage{Message: m, ChannelName: names[*m.ChannelID]}
	}
	return found, nil
}

// withFilters adds the optional filters to q and clamps its limit and offset. An empty hasAttachment means no filter.
func withFilters(q persistence.MessageSearch, author *protocol.UserID, hasAttachment string) persistence.MessageSearch {
	q.Author = protocol.ValueOr(author, protocol.UserID{})
	if hasAttachment != "" {
		q.HasAttachment = new(hasAttachment == "true")
	}
	q.Limit = max(1, min(q.Limit, protocol.MaxPage))
	q.Offset = max(0, min(q.Offset, protocol.MaxSearchOffset))
	return q
}
