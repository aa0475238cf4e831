package conversation

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// grantSeqs lets the node of the caller read messages from Postgres, after all queued rows are stored.
func grantSeqs[Req any](s *State, _ turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.SeqGrant{In: s.place, LastSeq: s.lastSeq}, ReplyWhenStored: true}, nil
}
