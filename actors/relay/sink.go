package relay

import "github.com/rookery-chat/rookery/protocol"

// A subscriber with a sink is the session of a bot (socket.Sink). The sink gets every event at once, also while the
// session is parked, and keeps it as long as necessary. So the relay neither numbers nor collects events for it. It still
// ensures that the next socket of the session gets each later event exactly once.

// sinkHeldBackFactor raises Config.MaxHeldBack for sinks, because a bot cannot reload what it has missed.
const sinkHeldBackFactor = 32

func (s *subscriber) passToSink(d *delivery) {
	ev := d.frame.Event()
	s.socket.Sink().OnEvent(protocol.Event{
		Name: d.name, Topics: d.topics, Payload: ev.Payload, Stream: d.stream, Epoch: ev.Epoch, Seq: ev.Seq, Rev: ev.Rev,
	}, d.position)
}
