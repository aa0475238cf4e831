package relay

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// A passive session is a focused one without counts. Of a channel out of focus it receives one "unread" event, and then
// nothing until the channel may have been read or has lost its last message. The members of an audience are ordered
// by their section, so a message costs nothing for those who are silent.
//
// Sections do not move with a session. After a resume it waits in all channels again, which at worst repeats an event.

// section is a part of audience.members.
type section uint8

const (
	sectionBots    section = iota // active bots; an event for bots costs nothing for the people behind them
	sectionActive                 // shard.deliver visits these members for every other event
	sectionWaiting                // passive members who get "unread" for the next message
	sectionSilent                 // passive members who have got it
)

// sectionIn returns the section in which a subscriber begins in an audience. Before the greeting, it is active everywhere,
// so that its events are held back.
func (s *subscriber) sectionIn(t protocol.Topic) section {
	if s.greeted && s.focus != nil && s.focus.passive && t.Kind == protocol.TopicKindChannel && !s.focus.shows(t) {
		return sectionWaiting
	}
	if s.caller.Bot {
		return sectionBots
	}
	return sectionActive
}

// updateSections applies the focus of a subscriber to its audiences. It stays silent in channels that stay out of focus,
// unless repeat is true.
func (s *subscriber) updateSections(repeat bool) {
	for _, j := range s.joined {
		to := s.sectionIn(j.audience.topic)
		if repeat || to <= sectionActive || j.audience.sectionOf(j.memberIndex) <= sectionActive {
			j.audience.moveTo(j.memberIndex, to)
		}
	}
}

// waitAgain lets a passive subscriber receive another "unread" event for a channel that its user has read.
func (s *shard) waitAgain(sub *subscriber, channel protocol.Topic) {
	if j, isMember := sub.joinedTo(channel); isMember && j.isSilent() {
		j.audience.moveTo(j.memberIndex, sectionWaiting)
		s.need([]protocol.Topic{channel}, false /* isPatient */, nil)
	}
}

func (j joinedAudience) isSilent() bool { return j.audience.sectionOf(j.memberIndex) == sectionSilent }

func (r *audience) sectionOf(i uint32) section {
	switch {
	case i < r.sectionEnds[sectionBots]:
		return sectionBots
	case i < r.sectionEnds[sectionActive]:
		return sectionActive
	case i < r.sectionEnds[sectionWaiting]:
		return sectionWaiting
	default:
		return sectionSilent
	}
}

// moveTo moves r.members[i] into a section. On the way to a later section, members before index i stay where they are.
func (r *audience) moveTo(i uint32, to section) {
	from := r.sectionOf(i)
	for ; from < to; from++ { // it becomes the first member of the next section
		r.sectionEnds[from]--
		i = r.swap(i, r.sectionEnds[from])
	}
	for ; from > to; from-- { // it becomes the last member of the previous section
		i = r.swap(i, r.sectionEnds[from-1])
		r.sectionEnds[from-1]++
	}
	r.hasListeners.Store(r.sectionEnds[sectionWaiting] > 0)
}

// eachActive is like eachSubscriber, but may skip passive subscribers, who receive no events of a channel out of focus.
func (rs *audiences) eachActive(d *delivery, visit func(*subscriber)) {
	if len(d.topics) != 1 || d.changesList { // they may receive the event because of another topic
		rs.eachSubscriber(d.topics, visit)
	} else if r := rs.byTopic[d.topics[0]]; r != nil {
		last := sectionActive
		if d.botsOnly {
			last = sectionBots
		}
		for _, m := range r.members[:r.sectionEnds[last]] {
			visit(m.subscriber)
		}
	}
}

// makesUnread reports whether an event is a new message of one conversation, other than a reply in a thread.
func (d *delivery) makesUnread() bool {
	return len(d.topics) == 1 && d.frame.Event().Seq != 0 && d.name != protocol.EventNewThreadReply.Name
}

// announceToWaiting announces a new message or a deletion to the passive members of its channel, and returns how many it visited.
func (s *shard) announceToWaiting(d *delivery, now int64) (visits uint64) {
	if !d.makesUnread() {
		return s.announceDeletion(d, now)
	}
	r := s.audiences.byTopic[d.topics[0]]
	if r == nil {
		return 0
	}
	first, end := r.sectionEnds[sectionActive], r.sectionEnds[sectionWaiting]
	s.announce(d, r, first, end, now)
	return uint64(end - first)
}

// announceHeldBack is announceToWaiting for an event that has waited for the greeting of one subscriber.
func (s *shard) announceHeldBack(sub *subscriber, d *delivery, now int64) {
	j, isMember := sub.joinedTo(d.topics[0])
	if !isMember {
		return
	}
	if frame := d.lastMessageDeletedFrame(); frame != nil {
		s.push(sub, frame, now)
		s.waitAgain(sub, d.topics[0])
	} else if d.makesUnread() && j.audience.sectionOf(j.memberIndex) == sectionWaiting {
		s.announce(d, j.audience, j.memberIndex, j.memberIndex+1, now)
	}
}

// announce sends "unread" to the waiting members r.members[first:end], who become silent. They all share one frame. The
// author of the message goes on waiting.
func (s *shard) announce(d *delivery, r *audience, first, end uint32, now int64) {
	if first == end {
		return
	}
	ev := d.frame.Event()
	var published struct {
		Message struct{ AuthorID protocol.UserID }
	}
	_ = json.Unmarshal(ev.Payload, &published) // without an author, the message is unread for everyone
	frame := unreadFrame(r.topic, protocol.UnreadOutOfFocus{LastSeq: ev.Seq, Unread: 1, AuthorID: published.Message.AuthorID.Ptr()})
	for i := end; i > first; i-- { // backwards, see moveTo
		sub := r.members[i-1].subscriber
		if sub.caller.UserID != published.Message.AuthorID && !sub.resumption.received(d) {
			s.push(sub, frame, now)
			r.moveTo(i-1, sectionSilent)
		}
	}
}

// announceDeletion sends "lastMessageDeleted" to all passive members of a channel, who then wait again.
func (s *shard) announceDeletion(d *delivery, now int64) (visits uint64) {
	frame := d.lastMessageDeletedFrame()
	if frame == nil {
		return 0
	}
	r := s.audiences.byTopic[d.topics[0]]
	if r == nil {
		return 0
	}
	passive := r.members[r.sectionEnds[sectionActive]:]
	for _, m := range passive {
		s.push(m.subscriber, frame, now)
	}
	r.sectionEnds[sectionWaiting] = uint32(len(r.members))
	r.hasListeners.Store(true)
	return uint64(len(passive))
}

// lastMessageDeletedFrame returns nil unless an event is the deletion of a channel's last message.
func (d *delivery) lastMessageDeletedFrame() *socket.Frame {
	if d.name != protocol.EventDeleteMessage.Name || len(d.topics) != 1 {
		return nil
	}
	var deleted protocol.MessageDeleted
	if json.Unmarshal(d.frame.Event().Payload, &deleted) != nil || deleted.LastSeq == nil {
		return nil
	}
	return channelFrame(d.topics[0], protocol.EventLastMessageDeleted.With(protocol.LastMessageDeleted{LastSeq: *deleted.LastSeq}))
}
