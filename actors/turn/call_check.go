package turn

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const callCheckTimeout = 4 * time.Second // a media server that does not answer must not make the request fail

// CheckCalls delays the reply of out until the voice rooms have checked their participants' logins and permissions. If a
// media server fails, the next reconciliation does that. But a room that can't be reached is an error, because it doesn't
// know of the change. Besides its reply, out may only have the fields that Outcome allows with Asks.
func CheckCalls(out Outcome, rooms ...protocol.AnyID) Outcome {
	if len(rooms) == 0 {
		return out
	}
	for _, room := range rooms {
		hint := &protocol.VoiceHint{AskAtOnce: true, Await: true}
		check := Ask{Kind: protocol.KindVoiceRoom, ID: room.String(), Msg: hint, Timeout: callCheckTimeout}
		probe := check
		probe.Msg = &protocol.Activate{}
		out.Asks = append(out.Asks, check, probe)
	}
	done := Outcome{Reply: out.Reply}
	out.Reply = nil
	out.OnAnswers = func(_ Turn, answers []Answer) (Outcome, error) {
		for room := range slices.Chunk(answers, 2) {
			if check, probe := room[0], room[1]; check.Err != nil && probe.Err != nil {
				return Outcome{}, protocol.ErrNotConfirmed
			}
		}
		return done, nil
	}
	return out
}
