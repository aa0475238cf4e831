package service

import (
	"github.com/rookery-chat/rookery/actors/rules/schedule"
	"github.com/rookery-chat/rookery/protocol"
)

const shownOccurrences = 10

func init() {
	afterActor(protocol.ScheduledEventList, (*Service).listEvents)
	afterActor(protocol.ScheduledEventGet, (*Service).getEvent)
	afterActor(protocol.ScheduledEventInterested, (*Service).listInterested)
}

func (s *Service) listEvents(c command[protocol.ListEvents], _ *protocol.TimedGrant) ([]protocol.ShownEvent, error) {
	return s.cfg.DB.ShownEvents(c, c.Caller.UserID, c.Req.CommunityID)
}

func (s *Service) getEvent(c command[protocol.GetEvent], grant *protocol.TimedGrant) (protocol.ShownEvent, error) {
	e, err := s.cfg.DB.ShownEvent(c, c.Caller.UserID, c.Req.CommunityID, c.Req.EventID)
	if err == nil && e.IsOpen() {
		e.Upcoming = schedule.Occurrences(e.Schedule, e.Exceptions, min(grant.Now, e.Current.StartsAt-1), shownOccurrences)
	}
	return e, err
}

func (s *Service) listInterested(c command[protocol.ListInterested], _ *protocol.TimedGrant) (protocol.InterestedPage, error) {
	if _, err := s.cfg.DB.ShownEvent(c, c.Caller.UserID, c.Req.CommunityID, c.Req.EventID); err != nil {
		return protocol.InterestedPage{}, err
	}
	limit := max(1, min(c.Req.Limit, protocol.MaxPage))
	users, err := readPage(c.Req.ContinuationToken, func(after protocol.UserID) ([]protocol.Author, error) {
		return s.cfg.DB.InterestedUsers(c, c.Req.EventID, after, limit+1) // one more shows that there is a next page
	})
	if len(users) > limit {
		return protocol.InterestedPage{Users: users[:limit], ContinuationToken: users[limit-1].ID.String()}, err
	}
	return protocol.InterestedPage{Users: append([]protocol.Author{}, users...)}, err
}
