package turn

import (
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const callCheckTimeout = 4500 * time.Millisecond // longer than a room waits for its media server, shorter than other asks

// CheckCalls delays the reply of out until the voice rooms have checked their participants' logins and permissions, and
// fails with protocol.ErrNotConfirmed if one can't. Besides its reply, out may only have the fields that Outcome allows
// with Asks.
func CheckCalls(out Outcome, rooms ...protocol.AnyID) Outcome {
	if len(rooms) == 0 {
		return out
	}
	for _, room := range rooms {
		hint := &protocol.VoiceHint{AskAtOnce: true, Await: true}
		out.Asks = append(out.Asks, Ask{Kind: protocol.KindVoiceRoom, ID: room.String(), Msg: hint, Timeout: callCheckTimeout})
	}
	out.OnAnswers = ConfirmThen(out.Asks, Outcome{Reply: out.Reply, Stop: out.Stop}).OnAnswers
	out.Reply, out.Stop = nil, false
	return out
}
