package relay

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// updateInterval is the shortest time between two "unread" events about one channel, and between two notifications
// that the member list of one community has changed. It is in nanoseconds, like socket.Now.
const updateInterval = int64(time.Second)

// Limits of the events that the shard keeps for one session in focused mode.
const (
	maxSentFrames = 1024
	maxSentBytes  = 1 << 20
	maxIdleSent   = 64 // an empty list of these events is freed if its capacity is larger
)

// focusState belongs to a session in focused mode. Such a session receives messages only of the channels in focus,
// which are those that the client shows. Of every other channel it receives the event "unread" at most once a second,
// with the number of messages and mentions since the channel was last in focus.
//
// Sessions in one audience therefore receive different events, and a session cannot resume from the audience's history. Instead,
// focusState keeps the session's own events until the client acknowledges them.
type focusState struct {
	channels  []protocol.Topic           // in focus; usually one, and at most 20
	community protocol.Topic             // the community in focus
	passive   bool                       // see passive.go
	unread    map[protocol.Topic]*unread // empty for a passive session

	sent      []*socket.Frame // events that the client has not acknowledged, oldest first
	sentBytes int             // size of their payloads

	messageEndsTyping bool
	authorField       []byte // `"authorId":"<the user's id>"`, to recognize the JSON of the user's own messages
}

// unread is the state of a channel that is not in focus.
type unread struct {
	protocol.UnreadOutOfFocus

	sentAt int64 // socket.Now() of the last "unread" event
	due    bool  // the counts have changed, and a timer will send them
}

// recordSent keeps an event until the client acknowledges it. Beyond the limits it drops the oldest events, but never
// the newest one, which may have any size. A client that has missed a dropped event cannot resume.
func (fs *focusState) recordSent(f *socket.Frame) {
	fs.sent = append(fs.sent, f)
	fs.sentBytes += len(f.Event().Payload)
	for len(fs.sent) > maxSentFrames || (fs.sentBytes > maxSentBytes && len(fs.sent) > 1) {
		fs.sentBytes -= len(fs.sent[0].Event().Payload)
		fs.sent = withoutFirst(fs.sent) // does not move the remaining events, so it takes constant time
	}
}

func (fs *focusState) dropOldest(n int) {
	for _, f := range fs.sent[:n] {
		fs.sentBytes -= len(f.Event().Payload)
	}
	fs.sent = slices.Delete(fs.sent, 0, n)
	if len(fs.sent) == 0 && cap(fs.sent) > maxIdleSent {
		fs.sent = nil
	}
}

// lastSent returns the last n events of the session. complete is false when fewer are in memory.
func (fs *focusState) lastSent(n int64) (list []protocol.MissedEvent, complete bool) {
	if n > int64(len(fs.sent)) {
		return nil, false
	}
	for _, f := range fs.sent[len(fs.sent)-int(n):] {
		list = append(list, missedEvent(f.Event()))
	}
	return list, true
}

// setFocus changes the focus, and resets the unread counts of the channels that are now in focus.
func (fs *focusState) setFocus(f *protocol.Focus) {
	fs.channels = f.Channels
	for _, t := range f.Channels {
		delete(fs.unread, t)
	}
	fs.community = protocol.CommunityTopic(f.Community)
}

func (fs *focusState) shows(channel protocol.Topic) bool {
	return slices.Contains(fs.channels, channel)
}

// receives reports whether the session receives an event. There are only two restrictions. The events in a channel
// need the channel to be in focus. A presence event (userOnline, userOffline) needs one of these topics:
//   - a community that is in focus or that the connection watches;
//   - the topic of the session's own user, which means that the event is about a friend;
//   - a direct message group that the subscriber is in.
func (fs *focusState) receives(sub *subscriber, d *delivery) bool {
	isPresence := d.name == protocol.EventUserOnline.Name || d.name == protocol.EventUserOffline.Name
	return slices.ContainsFunc(d.topics, func(t protocol.Topic) bool {
		switch t.Kind {
		case protocol.TopicKindChannel:
			return fs.shows(t) || d.changesList
		case protocol.TopicKindCommunity:
			return !isPresence || t == fs.community || sub.watches(t)
		case protocol.TopicKindUser:
			return !isPresence || t.ID == sub.caller.UserID
		default: // a direct message group or an alias group
			return !isPresence || sub.isIn(t)
		}
	})
}

// passesFocus reports whether a session in focused mode receives an event. It also updates the unread counts of
// channels that are not in focus, and sends them to the client.
func (s *shard) passesFocus(sub *subscriber, d *delivery, now int64) bool {
	if !sub.focus.receives(sub, d) {
		isNewMessage := d.frame.Event().Seq != 0 && len(d.topics) == 1 // its only topic is its channel
		if sub.focus.passive && len(d.topics) == 1 {
			s.announceHeldBack(sub, d, now) // deliver does not visit a passive subscriber after its greeting
		} else if isNewMessage {
			s.countUnread(sub, d, now)
		}
		return false
	}
	switch d.name {
	case protocol.EventReadReceiptUpdated.Name:
		s.clearRead(sub, d)
	case protocol.EventNewNotification.Name:
		s.countMention(sub, d)
	}
	return true
}

// countUnread counts a message of a channel that is not in focus, and sends the "unread" event now or later. The user's
// own messages and replies in threads do not count as unread.
func (s *shard) countUnread(sub *subscriber, d *delivery, now int64) {
	focus, ev, channel := sub.focus, d.frame.Event(), d.topics[0]
	u := focus.unread[channel]
	if u == nil {
		u = &unread{sentAt: now - updateInterval} // the first "unread" event need not wait
		focus.unread[channel] = u
	}
	u.LastSeq = max(u.LastSeq, ev.Seq)
	if isOwn := bytes.Contains(ev.Payload, focus.authorField); !isOwn && d.name != protocol.EventNewThreadReply.Name {
		u.Unread++
	}
	if now-u.sentAt >= updateInterval {
		s.sendUnread(sub, channel, u, now)
	} else if !u.due {
		u.due = true
		s.updateLater(sub)
	}
}

// countMention counts a mention of the user in a message that the session did not receive. d is the user's notification.
// The message itself does not say whom it notifies: it may mention a group, and users may have muted the channel.
func (s *shard) countMention(sub *subscriber, d *delivery) {
	if len(sub.focus.unread) == 0 {
		return
	}
	var n struct {
		Type      string             `json:"type"`
		ChannelID protocol.ChannelID `json:"channelId"`
	}
	if json.Unmarshal(d.frame.Event().Payload, &n) != nil || n.Type != protocol.NoticeUserMention {
		return
	}
	channel := protocol.ChannelTopic(n.ChannelID)
	if u := sub.focus.unread[channel]; u != nil { // nil: the client shows the channel, or the user has read it
		u.Mentions++
		u.due = true
		s.updateLater(sub)
	}
}

// clearRead resets the unread counts of a channel that the user has read on another device.
func (s *shard) clearRead(sub *subscriber, d *delivery) {
	if len(sub.focus.unread) == 0 && !sub.focus.passive {
		return
	}
	var receipt struct {
		UserID    protocol.UserID    `json:"userId"` // who has read; missing when it is the receiver
		ChannelID protocol.ChannelID `json:"channelId"`
	}
	err := json.Unmarshal(d.frame.Event().Payload, &receipt)
	if err == nil && (receipt.UserID.IsZero() || receipt.UserID == sub.caller.UserID) {
		channel := protocol.ChannelTopic(receipt.ChannelID)
		delete(sub.focus.unread, channel)
		s.waitAgain(sub, channel)
	}
}

func (s *shard) sendUnread(sub *subscriber, channel protocol.Topic, u *unread, now int64) {
	u.sentAt, u.due = now, false
	s.push(sub, unreadFrame(channel, u.UnreadOutOfFocus), now)
}

func unreadFrame(channel protocol.Topic, counts protocol.UnreadOutOfFocus) *socket.Frame {
	return channelFrame(channel, protocol.EventUnread.With(counts))
}

// channelFrame returns the frame of an event about a channel out of focus.
func channelFrame(channel protocol.Topic, e protocol.Event) *socket.Frame {
	return socket.NewFrame(socket.Event{Name: e.Name, Payload: e.Payload, Stream: channel.String(), Seq: -1}) // no seq: sockets use -1, not 0
}

// updateLater adds a subscriber to the next run of sendUpdates. It starts a timer for that run if none is running.
func (s *shard) updateLater(sub *subscriber) {
	s.updatesDue[sub] = true
	s.startTimer(&s.updateTimerRuns, time.Duration(updateInterval), (*shard).sendUpdates)
}

// sendUpdates sends the "unread" events, and the notifications of changed member lists, that are due.
func (s *shard) sendUpdates() {
	now := socket.Now()
	for sub := range s.updatesDue {
		s.sendDueUnread(sub, now)
		s.notifyDueMemberLists(sub, now)
	}
	clear(s.updatesDue)
}

func (s *shard) sendDueUnread(sub *subscriber, now int64) {
	if sub.focus == nil {
		return
	}
	for channel, u := range sub.focus.unread {
		if u.due {
			s.sendUnread(sub, channel, u, now)
		}
	}
}

// unreadCounts returns the counts for the session's next socket, which passes them to restoreUnread.
func (fs *focusState) unreadCounts() (list []protocol.OutOfFocusCount) {
	for channel, u := range fs.unread {
		list = append(list, protocol.OutOfFocusCount{Topic: channel, LastSeq: u.LastSeq, Unread: u.Unread, Mentions: u.Mentions})
	}
	return list
}

// restoreUnread sets the counts to those of the session's last socket.
func (fs *focusState) restoreUnread(list []protocol.OutOfFocusCount, now int64) {
	for _, u := range list {
		if !fs.shows(u.Topic) && !fs.passive {
			fs.unread[u.Topic] = &unread{
				LastSeq: u.LastSeq, Unread: u.Unread, Mentions: u.Mentions,
				sentAt: now - updateInterval,
			}
		}
	}
}

// setFocus implements Relay.SetFocus, and returns the topics in which the session may have been silent until now. A session that
// has entered focused mode stays in it.
func (s *shard) setFocus(sock *socket.Socket, focus *protocol.Focus) (needed []protocol.Topic) {
	sub := s.audiences.subscribers[sock]
	if sub == nil {
		return nil
	}
	if sub.focus == nil && focus.Only { // Only: the client wants no messages of other channels
		authorField := []byte(`"authorId":"` + sub.caller.UserID.String() + `"`)
		sub.focus = &focusState{passive: focus.Passive, messageEndsTyping: focus.MessageEndsTyping, unread: map[protocol.Topic]*unread{}, authorField: authorField}
	}
	if sub.focus != nil {
		sub.focus.setFocus(focus)
		sub.updateSections(focus.Repeat)
	}
	for _, j := range sub.joined {
		if focus.Repeat || slices.Contains(focus.Channels, j.audience.topic) {
			needed = append(needed, j.audience.topic)
		}
	}
	return needed
}

// acknowledge removes the events up to a number from memory, because the client has processed them.
func (s *shard) acknowledge(sock *socket.Socket, number int64) {
	sub := s.audiences.subscribers[sock]
	if sub == nil || sub.focus == nil {
		return
	}
	if unacknowledged, isKnown := sub.keptAfter(min(number, sub.lastNumber)); isKnown {
		sub.focus.dropOldest(max(len(sub.focus.sent)-int(unacknowledged), 0))
	}
}
