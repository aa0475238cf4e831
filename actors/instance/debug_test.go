package instance

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// TestEmitEvent sends a debug event to a user's room, and to a room that cannot exist.
func TestEmitEvent(t *testing.T) {
	t.Parallel()
	s := &State{}
	id := protocol.NewID[protocol.AnyID]()
	out, err := s.emitEvent(turn.Turn{}, protocol.EmitEvent{Event: "ping", RoomType: "user", RoomID: id.String(), Payload: []byte(`{"a":1}`)})
	if err != nil || len(out.Events) != 1 || out.Events[0].Name != "ping" || out.Events[0].Topics[0] != protocol.UserTopic(protocol.UserID(id)) ||
		*out.Reply.(*protocol.Emitted) != (protocol.Emitted{Success: true, Room: "user:" + id.String(), Event: "ping"}) {
		t.Errorf("outcome = %+v, %v", out, err)
	}
	out, err = s.emitEvent(turn.Turn{}, protocol.EmitEvent{Event: "ping", RoomType: "channel", RoomID: "x"})
	if err != nil || len(out.Events) != 0 {
		t.Errorf("outcome = %+v, %v", out, err)
	}
}
