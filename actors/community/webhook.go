package community

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// grantWebhooks grants reading the webhooks of the channels in which the caller may manage them.
func (s *State) grantWebhooks(t turn.Turn, _ protocol.ListCommunityWebhooks) (turn.Outcome, error) {
	grant := &protocol.WebhookGrant{}
	for _, c := range s.channels {
		if rules.CallerActions(t.Caller, s.channelActions(t.Caller, c)).Has(protocol.ActionManageWebhooks) {
			grant.Channels = append(grant.Channels, c.ID)
		}
	}
	switch {
	case len(grant.Channels) == 0 && !s.callerActions(t.Caller).Has(protocol.ActionManageWebhooks):
		return turn.Outcome{}, protocol.ErrForbidden
	case s.notFound:
		return turn.Outcome{}, errNoCommunity
	}
	return turn.Outcome{Reply: grant}, nil
}
