package service

import (
	"strings"

	"github.com/rookery-chat/rookery/actors/rules/calendar"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.CalendarFeedGet, (*Service).getCalendarFeed)
	atEdge(protocol.CalendarFeedCreate, (*Service).createCalendarFeed)
	atEdge(protocol.CalendarFeedRevoke, (*Service).revokeCalendarFeed)
	atEdge(protocol.CalendarFeedDownload, (*Service).downloadCalendar)
}

func (s *Service) getCalendarFeed(c command[protocol.None]) (protocol.CalendarFeed, error) {
	createdAt, err := s.cfg.DB.CalendarFeedCreatedAt(c, c.Caller.UserID)
	return protocol.CalendarFeed{CreatedAt: createdAt.Ptr()}, err
}

func (s *Service) createCalendarFeed(c command[protocol.None]) (protocol.CalendarFeed, error) {
	secret := newLinkToken()
	createdAt, err := s.cfg.DB.CreateCalendarFeed(c, c.Caller.UserID, secret)
	path := strings.Replace(protocol.CalendarFeedDownload.Path, "{secret}", secret, 1)
	return protocol.CalendarFeed{CreatedAt: &createdAt, Path: path}, err
}

func (s *Service) revokeCalendarFeed(c command[protocol.None]) (protocol.None, error) {
	return protocol.None{}, s.cfg.DB.RevokeCalendarFeed(c, c.Caller.UserID)
}

func (s *Service) downloadCalendar(c command[protocol.DownloadCalendar]) (protocol.CalendarFile, error) {
	events, err := s.cfg.DB.CalendarEvents(c, c.Req.Secret, calendar.MaxEvents)
	if err != nil {
		return protocol.CalendarFile{}, err
	}
	origin := protocol.PeerOf(c).Origin
	_, host, _ := strings.Cut(origin, "://")
	return protocol.CalendarFile{Text: calendar.Feed{Name: host, Origin: origin, Events: events}.Encode(now())}, nil
}
