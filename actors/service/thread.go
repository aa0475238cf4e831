package service

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.ThreadFollowed, func(s *Service, c command[protocol.None]) ([]protocol.FollowedThread, error) {
		return s.cfg.DB.FollowedThreads(c, c.Caller.UserID)
	})
	afterActorUntyped(protocol.ThreadReply, (*Service).loadResentMessage)
	afterActor(protocol.ThreadList, (*Service).threadReplies)
	afterActor(protocol.ThreadGet, (*Service).threadMetadata)
	afterActor(protocol.ThreadsInChannel, (*Service).listThreads)
	afterActor(protocol.ThreadsInCommunity, (*Service).listCommunityThreads)
	afterActor(protocol.ThreadFollowers, (*Service).listFollowers)
	afterActor(protocol.ThreadAddFollower, (*Service).addFollower)
}

func (s *Service) threadReplies(c command[protocol.ListReplies], grant *protocol.ThreadGrant) (json.RawMessage, error) {
	if grant.Empty { // the continuation token is invalid
		return json.RawMessage(`{"replies":[]}`), nil
	}
	page, err := s.cfg.DB.ThreadPage(c, *grant)
	if err == nil && c.Caller.UsesFlags { // such a client has no other request that says that its user has opened a thread
		_, err = s.cfg.DB.ReadThreadNotifications(c, c.Caller.UserID, grant.Parent)
	}
	if err != nil {
		return nil, err
	}
	return page.Text, nil
}

func (s *Service) threadMetadata(c command[protocol.GetThread], grant *protocol.ThreadGrant) (protocol.ThreadMetadata, error) {
	subscribed, err := s.cfg.DB.IsSubscribedToThread(c, c.Caller.UserID, grant.Parent)
	return protocol.ThreadMetadata{
		ParentMessageID: grant.Parent, ReplyCount: grant.ReplyCount, LastReplyAt: grant.LastReplyAt, IsSubscribed: subscribed,
	}, err
}

func (s *Service) listThreads(c command[protocol.ListThreads], _ *protocol.TimedGrant) (protocol.ChannelThreads, error) {
	page := protocol.ChannelThreads{Threads: []protocol.Message{}}
	after, ok := parseThreadPosition(c.Req.ContinuationToken)
	if !ok {
		return page, nil
	}
	threads, err := s.cfg.DB.Threads(c, c.Req.ChannelID, after, protocol.ThreadsPerPage+1) // an extra row reveals a next page
	if len(threads) > protocol.ThreadsPerPage {
		threads = threads[:protocol.ThreadsPerPage]
		last := threads[len(threads)-1]
		page.ContinuationToken = fmt.Sprintf("%d_%s", int64(*last.LastReplyAt), last.ID)
	}
	page.Threads = append(page.Threads, threads...)
	return page, err
}

// parseThreadPosition parses a continuation token of listThreads. The token has the time as well as the ID, because
// the thread may get a reply or be deleted before the next page is read.
func parseThreadPosition(token string) (position persistence.ThreadPosition, ok bool) {
	if token == "" {
		return position, true
	}
	const timeBits = 47 // until the year 6429; Postgres refuses the largest 64-bit times
	timeText, idText, _ := strings.Cut(token, "_")
	at, err := strconv.ParseUint(timeText, 10, timeBits)
	id, ok := parseOptionalID[protocol.MessageID](idText)
	return persistence.ThreadPosition{LastReplyAt: protocol.Instant(at), ID: id}, ok && err == nil && !id.IsZero()
}

func (s *Service) listCommunityThreads(c command[protocol.ListCommunityThreads], g *protocol.SearchGrant) ([]protocol.Message, error) {
	before, limit := protocol.ValueOr(c.Req.Before, 0), protocol.ValueOr(c.Req.Limit, protocol.MaxListedThreads)
	return s.cfg.DB.ActiveThreads(c, g.Channels, c.Req.Solved, before, limit)
}

func (s *Service) listFollowers(c command[protocol.ListFollowers], _ *protocol.TimedGrant) ([]protocol.Follower, error) {
	return s.cfg.DB.Followers(c, c.Req.ParentMessageID)
}

var errFollowerCannotRead = protocol.NotFound(protocol.ReasonMemberNotFound, "The user is not a member who can read this channel")

func (s *Service) addFollower(c command[protocol.AddFollower], g *protocol.FollowerGrant) (*protocol.None, error) {
	if g.IsOwnThread {
		persistence.AuditOf(c).Skip()
	}
	canRead, err := s.cfg.DB.AddFollower(c, c.Req.ParentMessageID, c.Req.UserID, g.Now)
	if err == nil && !canRead {
		err = errFollowerCannotRead
	}
	return nil, err
}
