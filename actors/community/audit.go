package community

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// grantAudit lets the edge read the audit log, with details only about the channels and categories that the caller can see.
func (s *State) grantAudit(t turn.Turn, _ protocol.ListAudit) (turn.Outcome, error) {
	if s.notFound {
		return turn.Outcome{}, errNoCommunity
	}
	return turn.Outcome{Reply: s.auditGrant(t)}, nil
}

func (s *State) grantModerationLog(t turn.Turn, _ protocol.ListModerationLog) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.TimedGrant{Audit: s.auditGrant(t)}}, nil
}

func (s *State) auditGrant(t turn.Turn) *protocol.AuditGrant {
	grant := &protocol.AuditGrant{ListsAll: rules.ListsChannel(s.callerAsMember(t.Caller), rules.Channel{Private: true})}
	for _, c := range s.listedChannels(t.Caller) {
		grant.Listed = append(grant.Listed, protocol.AnyID(c.ID))
		if s.channelActions(t.Caller, c).Has(protocol.ActionReadMessage) {
			grant.Readable = append(grant.Readable, c.ID)
		}
	}
	for _, k := range s.listedCategories(t.Caller) {
		grant.Listed = append(grant.Listed, protocol.AnyID(k.ID))
	}
	return grant
}

func (s *State) afterAudit() []turn.Message { return turn.NotifyBotsOfAudit(s.id, s.hasBots()) }

// loggedMemberChange makes an outcome log a change of a member that no operation of this actor has caused.
func (s *State) loggedMemberChange(out turn.Outcome, user protocol.UserID, record *protocol.AuditRecord) turn.Outcome {
	record.Community, record.User, record.Subject = s.id, user, protocol.AuditMember
	return turn.Audit{Record: record, WhenStored: s.afterAudit()}.AddTo(out)
}
