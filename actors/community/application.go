package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// approvedMemberTimer publishes one of the members that a decision has added.
type approvedMemberTimer struct{ user protocol.UserID }

func (s *State) configureApproval(t turn.Turn, req protocol.SetApprovalSettings) (turn.Outcome, error) {
	var settings protocol.ApprovalSettings
	return turn.Await(func(ctx context.Context) error {
		if err := t.Base.MergeRead(&req, func() (any, error) { return s.db.ApprovalSettings(ctx, s.id) }); err != nil {
			return err
		}
		questions, err := rules.ApplicationQuestions(req.Questions)
		if err != nil {
			return err
		}
		settings = protocol.ApprovalSettings{Required: req.Required, Questions: questions}
		return s.db.SetApprovalSettings(ctx, t.Lease, s.id, settings)
	}, func(turn.Turn) (turn.Outcome, error) {
		out := turn.Outcome{Reply: &settings}
		if s.row.Audience != "" && req.Required != (s.row.Audience == protocol.AudienceApproval) {
			s.row.Audience = "" // the other guards no longer match any choice
			out.Events = []protocol.Event{s.communityUpdatedEvent()}
		}
		return out, nil
	})
}

func (s *State) approveApplications(t turn.Turn, req protocol.ApproveApplications) (turn.Outcome, error) {
	member := s.newMember(t, protocol.AnyID{}, protocol.UserID{})
	member.AddedBy = protocol.UserID{} // they have asked to join
	d := persistence.ApplicationDecision{Reports: req.ReportIDs, Reason: req.Reason, Member: &member, Force: req.Force}
	d.AfterAll = req.AfterAll
	return s.decideApplications(t, d)
}

func (s *State) declineApplications(t turn.Turn, req protocol.DeclineApplications) (turn.Outcome, error) {
	return s.decideApplications(t, persistence.ApplicationDecision{Reports: req.ReportIDs, Reason: req.Reason})
}

func (s *State) decideApplications(t turn.Turn, d persistence.ApplicationDecision) (turn.Outcome, error) {
	if !s.callerActions(t.Caller).Has(protocol.ActionReviewReports) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	d.Community, d.By, d.At = s.id, t.Caller.UserID, t.Now
	d.Name = s.row.Name
	d.Reason = protocol.CleanAuditReason(d.Reason)
	return turn.AwaitResult(func(ctx context.Context) (persistence.DecidedApplications, error) {
		return s.db.DecideApplications(ctx, t.Lease, d)
	}, func(_ turn.Turn, result persistence.DecidedApplications) (turn.Outcome, error) {
		announce := turn.Ask{Kind: protocol.KindInstance, ID: protocol.InstanceKey, Msg: &protocol.AnnounceReports{Changed: result.Decided}}
		out := turn.AskThen([]turn.Ask{announce}, turn.Outcome{Reply: &result.ApplicationDecisions})
		for i, added := range result.Members {
			user := result.Users[i]
			out.Events = append(out.Events, s.recordMember(user, d.Member.Role, added)...)
			if added.Newcomer != nil { // not recordNewcomer, which would take many approvals for a raid
				s.newcomers[user] = *added.Newcomer
				s.allowances.AddJoin(added.Newcomer.JoinedAt)
			}
			out.Timers = append(out.Timers, turn.Timer{Msg: &approvedMemberTimer{user}})
		}
		return out, nil
	})
}

func (s *State) publishApprovedMember(_ turn.Turn, m *approvedMemberTimer) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		s.expectSocketsOf(ctx, m.user)
		return nil
	}, func(t turn.Turn) (turn.Outcome, error) {
		if !s.roster.has(m.user) { // removed in the meantime
			return turn.Outcome{}, nil
		}
		out, err := s.publishMember(t, m.user, nil /* reply */)
		out.Messages = slices.Concat(out.Messages, s.requestNameScreening(m.user), s.announceJoin(m.user, t.Now))
		return out, err
	})
}
