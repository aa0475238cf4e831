package user

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Clients count down by one for each notification that was read, and set the counter to 0 upon
// readReceiptUpdated. In the other order the counter would be negative, so the user's own event is
// published together with the notifications'. The event for other users is not.
func TestReceiptFollowsNotifications(t *testing.T) {
	t.Parallel()
	group, message := protocol.GroupID{1}, protocol.MessageID{2}
	for name, tt := range map[string]struct {
		seen int64
		want int
	}{"notified": {2, 1}, "not notified": {0, 2}} {
		done := persistence.AdvanceResult{Receipt: protocol.Receipt{LastReadMessageID: &message}, Moved: true, MarkedNotifications: tt.seen}
		out := (&State{}).publishRead(turn.Turn{},
			&protocol.AdvanceReadPosition{In: protocol.InGroup(group), Message: message}, done, protocol.ReadReceiptUpdated{})
		if len(out.Events) != tt.want || out.Events[len(out.Events)-1].Topics[0] != protocol.InGroup(group).Topic() {
			t.Errorf("%s: %+v", name, out.Events)
		}
	}
}

// The event is published even if the message up to which the user read was deleted.
func TestReadUpToDeletedMessage(t *testing.T) {
	t.Parallel()
	in, message := protocol.InChannel(protocol.ChannelID{1}), protocol.MessageID{2}
	if e := (&persistence.AdvanceResult{}).Event(persistence.ReadProgress{In: in, Message: message}); e.LastReadMessageID != message || *e.ChannelID != in.Channel {
		t.Errorf("%+v", e)
	}
}

func TestMarkWithoutEcho(t *testing.T) {
	own, other := socket{}, socket{}
	own.Conn, other.Conn = protocol.NewID[protocol.ConnID](), protocol.NewID[protocol.ConnID]()
	for name, c := range map[string]struct {
		sockets     []socket
		age         time.Duration
		withoutEcho protocol.ConnID
		events      int
	}{
		"the only socket":       {[]socket{own}, deadAfter, own.Conn, 0},
		"with an echo":          {[]socket{own}, deadAfter, protocol.ConnID{}, 1},
		"another device":        {[]socket{own, other}, deadAfter, own.Conn, 1},
		"others may be unknown": {[]socket{own}, 0, own.Conn, 1},
	} {
		s, mark := &State{sockets: c.sockets}, &protocol.AdvanceReadPosition{WithoutEcho: c.withoutEcho}
		events := s.eventsOfMark(turn.Turn{Now: milliseconds(c.age)}, mark, protocol.ReadReceiptUpdated{})
		if len(events) != c.events || c.events > 0 && events[0].Except != c.withoutEcho {
			t.Errorf("%s: got %+v", name, events)
		}
	}
}
