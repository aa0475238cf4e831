package user

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// phones keeps what the user's phones show up to date. The zero value does nothing.
type phones struct {
	env *turn.Env
	// alerts has the seq of the newest alert that a phone shows, by channel. With it, other read marks cost no query.
	alerts map[protocol.ChannelID]int64
}

func (p *phones) addAlert(a protocol.PushedAlert) {
	if p.alerts == nil {
		p.alerts = map[protocol.ChannelID]int64{}
	}
	p.alerts[a.Channel] = max(p.alerts[a.Channel], a.Seq)
}

// clearAlerts removes the alerts of a channel once the user has read all of them.
func (p *phones) clearAlerts(user protocol.UserID, channel protocol.ChannelID, readSeq int64) {
	if seq, isShown := p.alerts[channel]; !isShown || seq > readSeq {
		return
	}
	delete(p.alerts, channel)
	if p.env != nil && p.env.ClearAlerts != nil {
		p.env.ClearAlerts(protocol.PushedAlert{User: user, Channel: channel, Seq: readSeq})
	}
}

// updateFriendRequest shows a new friend request, or removes one that has ended.
func (p *phones) updateFriendRequest(id protocol.FriendshipID) {
	if p.env != nil && p.env.PushFriendship != nil {
		p.env.PushFriendship(id)
	}
}
