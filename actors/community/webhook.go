package community

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// grantWebhooks grants reading the webhooks of the channels in which the caller may manage them.
func (s *State) grantWebhooks(t turn.Turn, _ protocol.ListCommunityWebhooks) (turn.Outcome, error) {
	grant := s.webhookGrant(t.Caller, protocol.ActionManageWebhooks)
	switch {
	case len(grant.Channels) == 0 && !s.callerActions(t.Caller).Has(protocol.ActionManageWebhooks):
		return turn.Outcome{}, protocol.ErrForbidden
	case s.notFound:
		return turn.Outcome{}, errNoCommunity
	}
	return turn.Outcome{Reply: grant}, nil
}

func (s *State) grantWebhooksForBan(t turn.Turn, _ protocol.ListWebhooksForBan) (turn.Outcome, error) {
	if s.notFound {
		return turn.Outcome{}, errNoCommunity
	}
	return turn.Outcome{Reply: s.webhookGrant(t.Caller, protocol.ActionReadMessage)}, nil
}

// webhookGrant has the channels in which the caller has a permission.
func (s *State) webhookGrant(caller protocol.Caller, permission protocol.Action) *protocol.WebhookGrant {
	grant := &protocol.WebhookGrant{}
	for _, c := range s.channels {
		if rules.CallerActions(caller, s.channelActions(caller, c)).Has(permission) {
			grant.Channels = append(grant.Channels, c.ID)
		}
	}
	return grant
}
