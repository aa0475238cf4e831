package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// forwardToChannels notifies the channels that a user now wants notifications for all messages. While nobody wants that, a
// channel may skip the notifications for messages without a mention.
func (s *State) forwardToChannels(turn.Turn, *protocol.AllMessagesMayNotify) (turn.Outcome, error) {
	return turn.Outcome{Messages: s.turnOffNoticeFilters()}, nil
}

func (s *State) turnOffNoticeFilters() (messages []turn.Message) {
	m := &protocol.AllMessagesMayNotify{IsPassedOn: true}
	for id := range s.cachingChannels { // the channels in use: those that have asked for rights
		messages = append(messages, turn.Message{Kind: protocol.KindChannel, ID: id.String(), Msg: m})
	}
	return messages
}

// announceDefaultLevel informs the channels and the members if every message notifies by default. Call it when that may have
// begun: the level has changed, or the community has shrunk to the limit.
func (s *State) announceDefaultLevel() []turn.Message {
	if s.row.DefaultNotificationLevel != protocol.LevelAll || len(s.roster.members) > protocol.MaxNotifiedByDefault {
		return nil
	}
	messages, m := s.turnOffNoticeFilters(), &protocol.AllMessagesMayNotify{IsPassedOn: true}
	for user := range s.roster.members {
		messages = append(messages, toUser(user, m))
	}
	return messages
}
