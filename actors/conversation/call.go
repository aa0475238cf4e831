package conversation

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// Call is the voice call of a conversation. Its methods contact the voice room, the actor that knows who is in the call.
// They do not check the caller's permissions.
type Call struct {
	VoiceRoom    protocol.AnyID // the id of the channel or group
	MayBeRunning bool           // true if a call might be running; then the voice room must learn of changed permissions
}

// RequestVoiceGrant returns an outcome whose reply is a protocol.VoiceGrant, which allows the caller to join the call.
func (c *Call) RequestVoiceGrant(t turn.Turn) turn.Outcome {
	return c.RequestLimitedGrant(t, protocol.ActionSet{})
}

// RequestLimitedGrant is like RequestVoiceGrant for a caller who lacks the blocked actions.
func (c *Call) RequestLimitedGrant(t turn.Turn, blocked protocol.ActionSet) turn.Outcome {
	c.MayBeRunning = true // from now on the caller may start the call
	prepare := &protocol.PrepareVoiceRoom{User: t.Caller.UserID, Session: t.Caller.Session}
	return c.AskVoiceRoom(prepare, func(answer any) any {
		grant, ok := answer.(*protocol.VoiceGrant)
		if !ok {
			return answer
		}
		limited := *grant
		limited.Blocked = blocked
		return &limited
	})
}

// AskVoiceRoom returns the outcome that sends a request to the voice room. convert turns the answer into the reply.
func (c *Call) AskVoiceRoom(msg any, convert func(answer any) any) turn.Outcome {
	return turn.Outcome{
		Asks: []turn.Ask{{Kind: protocol.KindVoiceRoom, ID: c.VoiceRoom.String(), Msg: msg}},
		OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			if err := answers[0].Err; err != nil {
				return turn.Outcome{}, err
			}
			return turn.Outcome{Reply: convert(answers[0].Reply)}, nil
		},
	}
}

// WithPermissionCheck is turn.CheckCalls for this call, if it may be running.
func (c *Call) WithPermissionCheck(out turn.Outcome) turn.Outcome {
	if !c.MayBeRunning {
		return out
	}
	return turn.CheckCalls(out, c.VoiceRoom)
}
