package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) grantRetentionPreview(t turn.Turn, req protocol.PreviewChannelRetention) (turn.Outcome, error) {
	if _, err := s.managedChannel(t.Caller, req.ChannelID); err != nil {
		return turn.Outcome{}, err
	}
	return grantWithCurrentTime(s, t, req)
}
