package service

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.ReportCreateForMessage, (*Service).reportMessage)
	atEdge(protocol.ReportCreateForUser, (*Service).reportUser)
	atEdge(protocol.ReportCounts, (*Service).countReports)
	atEdge(protocol.ReportListOnServer, (*Service).listServerReports)
	afterActor(protocol.ReportList, (*Service).listReports)
}

var (
	errOwnReport    = protocol.BadRequest(protocol.ReasonTargetIsSelf, "Cannot report yourself")
	errNoThreadName = protocol.NotFound(protocol.ReasonMessageNotFound, "The thread has no name")
)

// reportMessage reads the message as the caller, so the evidence is genuine, and only a reader can disclose it.
func (s *Service) reportMessage(c command[protocol.ReportMessage]) (protocol.None, error) {
	get := protocol.Input{Path: map[string]string{"id": c.Req.MessageID.String()}}
	m, err := cluster.ReplyAs[protocol.Message](s.dispatcher.Do(c, &protocol.MessageGet.Operation, c.Caller, get))
	if err == nil {
		m, err = reportedPart(m, c.Req.ThreadName)
	}
	if err != nil {
		return protocol.None{}, err
	}
	complaint := persistence.NewComplaint{
		Category: c.Req.Category, Comment: c.Req.Comment,
		Channel: m.ChannelID, Message: m.ID, Accused: protocol.ValueOr(m.AuthorID, protocol.UserID{}), OfThreadName: c.Req.ThreadName,
	}
	if complaint.Evidence, err = s.copyMessage(c, m); err != nil {
		return protocol.None{}, err
	}
	if err := s.share(c, c.Caller.UserID, &complaint, c.Req.SharedCommunityID, m.ChannelID != nil); err != nil {
		return protocol.None{}, err
	}
	if m.ChannelID != nil {
		if complaint.Community, err = s.cfg.DB.CommunityOfChannel(c, *m.ChannelID); err != nil {
			return protocol.None{}, err
		}
	}
	return protocol.None{}, s.addComplaint(c, c.Caller.UserID, complaint)
}

// reportedPart returns a message with one author's words: those of its own author, or only the name of its thread.
func reportedPart(m *protocol.Message, isThreadName bool) (*protocol.Message, error) {
	thread := m.Thread()
	switch {
	case !isThreadName:
		return rules.AsWritten(m), nil
	case thread == nil || thread.Name == "":
		return nil, errNoThreadName
	}
	return &protocol.Message{
		ID: m.ID, ChannelID: m.ChannelID, AuthorID: m.ThreadNamer().Ptr(), SentAt: protocol.ValueOr(thread.NamedAt, m.SentAt),
		Extra: &protocol.MessageExtra{Thread: &protocol.NamedThread{Name: thread.Name}},
	}, nil
}

func (s *Service) copyMessage(ctx context.Context, m *protocol.Message) (protocol.Evidence, error) {
	e := protocol.Evidence{At: protocol.ValueOr(m.EditedAt, m.SentAt), Spans: m.Spans, Files: m.Attachments}
	if m.Extra != nil {
		e.Name = m.Extra.Name
	}
	if thread := m.Thread(); thread != nil && !thread.Automatic {
		e.Text = thread.Name
	}
	if m.AuthorID == nil {
		return e, nil
	}
	author, err := s.cfg.DB.PublicUser(ctx, *m.AuthorID)
	e.Name = cmp.Or(e.Name, author.Username)
	return e, err
}

func (s *Service) reportUser(c command[protocol.ReportUser]) (protocol.None, error) {
	community := protocol.ValueOr(c.Req.CommunityID, protocol.CommunityID{})
	if c.Req.CommunityID != nil {
		get := protocol.Input{Path: map[string]string{"id": community.String()}}
		if _, err := s.dispatcher.Authorize(c, &protocol.CommunityGet.Operation, c.Caller, get); err != nil {
			return protocol.None{}, err
		}
	}
	profile, hasJoined, err := s.cfg.DB.ProfileEvidence(c, c.Req.UserID, community)
	if err != nil {
		return protocol.None{}, err
	}
	profile.At = now()
	complaint := persistence.NewComplaint{
		Category: c.Req.Category, Comment: c.Req.Comment, Accused: c.Req.UserID, Evidence: profile,
	}
	if err := s.share(c, c.Caller.UserID, &complaint, c.Req.SharedCommunityID, c.Req.CommunityID != nil); err != nil {
		return protocol.None{}, err
	}
	if hasJoined {
		complaint.Community = community
	}
	return protocol.None{}, s.addComplaint(c, c.Caller.UserID, complaint)
}

func (s *Service) addComplaint(ctx context.Context, reporter protocol.UserID, c persistence.NewComplaint) error {
	if c.Accused == reporter {
		return errOwnReport
	}
	c.ReporterID, c.CreatedAt = &reporter, now()
	changes, err := s.cfg.DB.AddComplaint(ctx, c)
	if err != nil {
		return err
	}
	s.announceReports(ctx, changes)
	return nil
}

func (s *Service) announceReports(ctx context.Context, changes protocol.AnnounceReports) {
	if _, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindInstance), protocol.InstanceKey, &changes); err != nil {
		s.cfg.Log.Warn("a report is stored, but its reviewers may not have been notified", "error", err)
	}
}

func (s *Service) countReports(c command[protocol.None]) ([]protocol.ReportCount, error) {
	return s.cfg.DB.ReportCounts(c, c.Caller.UserID)
}

func (s *Service) listReports(c command[protocol.ListReports], _ *protocol.TimedGrant) (protocol.ReportPage, error) {
	return s.readQueue(c, c.Caller.UserID, c.Req)
}

func (s *Service) listServerReports(c command[protocol.ListServerReports]) (protocol.ReportPage, error) {
	return s.readQueue(c, c.Caller.UserID, protocol.ListReports{Status: c.Req.Status, UserID: c.Req.UserID, ContinuationToken: c.Req.ContinuationToken})
}

// readQueue reads the server's queue if req has no community.
func (s *Service) readQueue(ctx context.Context, viewer protocol.UserID, req protocol.ListReports) (protocol.ReportPage, error) {
	before, ok := parseOptionalID[protocol.AnyID](req.ContinuationToken)
	if !ok {
		return protocol.ReportPage{Reports: []protocol.Report{}}, nil
	}
	return s.cfg.DB.Reports(ctx, persistence.ReportQueue{Viewer: viewer, Community: req.CommunityID},
		persistence.ReportFilter{Status: req.Status, Part: req.Part, Accused: req.UserID, Before: before})
}

// evidenceOr returns a file that the user could not otherwise read if it belongs to a report that they see, or else refusal.
func (s *Service) evidenceOr(ctx context.Context, refusal error, user protocol.UserID, id protocol.FileID) (protocol.FileGrant, error) {
	grant, err := s.cfg.DB.EvidenceFile(ctx, id, user)
	if grant == nil {
		return protocol.FileGrant{}, cmp.Or(err, refusal)
	}
	return *grant, nil
}
