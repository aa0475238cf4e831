package dm

import (
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// All members learn who has declined the call. Without a call there is no event.
func TestDeclineCall(t *testing.T) {
	s := &State{id: protocol.GroupID{3}, group: &persistence.Group{Members: []protocol.UserID{alice, bob}}}
	decline := func() []protocol.Event {
		t.Helper()
		out, err := s.declineCall(turn.Turn{Caller: protocol.Caller{UserID: bob}}, protocol.DeclineGroupCall{GroupID: s.id})
		if err != nil {
			t.Fatal(err)
		}
		return out.Events
	}
	if events := decline(); len(events) != 0 {
		t.Errorf("without a call: %+v", events)
	}
	s.call.MayBeRunning = true
	events := decline()
	if len(events) != 2 || events[0].Name != "dmVoiceCallDeclined" || events[0].Topics[0] != protocol.GroupTopic(s.id) {
		t.Fatalf("events = %+v", events)
	}
	var got protocol.CallDeclined
	if err := json.Unmarshal(events[0].Payload, &got); err != nil || got != (protocol.CallDeclined{GroupID: s.id, UserID: bob}) {
		t.Errorf("payload = %+v, %v", got, err)
	}
	if s.group.IsGroup = true; events[1].Name != "dmVoiceCallEnded" || len(decline()) != 1 {
		t.Errorf("declining must end a call of two, and no other: %+v", events)
	}
}

func TestLeavingWaitsForTheCall(t *testing.T) {
	s := &State{id: protocol.GroupID{3}, group: &persistence.Group{Members: []protocol.UserID{alice, bob}}}
	s.call.MayBeRunning = true
	out := s.removeMember(bob)
	if err := out.Check(nil); err != nil || len(out.MoveSockets) != 1 || len(out.Asks) == 0 || out.Asks[0].Kind != protocol.KindVoiceRoom {
		t.Errorf("outcome = %+v, %v", out, err)
	}
}
