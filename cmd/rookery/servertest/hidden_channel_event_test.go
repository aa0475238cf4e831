package servertest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

// news is the text of the messages that a channel gets after the current change.
func (c *watchedCommunity) news(ch *watchedChannel) string {
	return fmt.Sprintf("news %d %s", c.step, ch.secret())
}

// marker is the text of the last event of the current step, which all members receive.
func (c *watchedCommunity) marker() string { return fmt.Sprintf("end of step %d", c.step) }

// channelEvent is an event that causeEvents causes in a channel.
type channelEvent struct{ name, text string }

func (c *watchedCommunity) eventsIn(ch *watchedChannel) []channelEvent {
	if ch.isVoice {
		return []channelEvent{{"voiceChannelUserJoined", ch.id}, {"scheduledEventUpdated", c.news(ch)}}
	}
	news := c.news(ch)
	return []channelEvent{{"newMessage", news}, {"newNotification", news}, {"newThreadReply", news}, {"reactionAdded", ch.id}}
}

func (e channelEvent) isIn(events []receivedEvent) bool {
	return slices.ContainsFunc(events, func(got receivedEvent) bool {
		return got.name == e.name && strings.Contains(string(got.payload), e.text)
	})
}

// causeEvents makes something happen in every channel, and then sends the marker. The events of different actors have no
// order. So the marker waits until the witnesses have them all: by then the relays of both nodes have passed them on.
func (c *watchedCommunity) causeEvents() {
	c.fireReminders()
	var expected []channelEvent
	for _, ch := range c.channels {
		c.manage("PATCH", "/api/channels/"+ch.id, map[string]any{"topic": fmt.Sprint("topic ", c.step)}, nil)
		if ch.isVoice {
			c.rejoinCall(ch)
			c.manage("PATCH", c.eventsPath()+"/"+ch.event, map[string]any{"description": c.news(ch)}, nil)
		} else {
			c.write(ch)
		}
		expected = append(expected, c.eventsIn(ch)...)
	}
	c.awaitWitnesses(expected...)
	await(c.t, "all notifications and pushes are sent or withdrawn", func() bool {
		var isBusy bool
		err := c.stage.db.QueryRow(within(c.t), `SELECT EXISTS (SELECT FROM notice) OR EXISTS (SELECT FROM notification_review)
			OR EXISTS (SELECT FROM notification_event) OR EXISTS (SELECT FROM river.river_job WHERE queue = 'push' AND state <> 'completed')`).Scan(&isBusy)
		return err == nil && !isBusy
	})
	c.manage("PATCH", "/api/community/"+c.id, map[string]any{"description": c.marker()}, nil)
}

// write sends a message that mentions all members, by name or with @channel, and a reply and a reaction.
func (c *watchedCommunity) write(ch *watchedChannel) {
	spans := []map[string]any{{"type": "PLAINTEXT", "text": c.news(ch)}, userMention("manager", c.manager.UserID)}
	for _, m := range c.members {
		spans = append(spans, userMention(m.name, m.id))
	}
	if c.step%2 == 1 {
		spans = append(spans[:1], specialMention("channel"))
	}
	var sent load.Message
	c.call(c.author, "POST", "/api/messages", map[string]any{"channelId": ch.id, "spans": spans, "attachments": []string{}}, &sent)
	c.reply(c.author, ch, c.news(ch))
	c.call(c.author, "POST", "/api/messages/reactions", map[string]any{"messageId": sent.ID, "emoji": "x"}, nil)
}

// rejoinCall has the author leave and join a call. While no media server answers, the server believes what clients say.
func (c *watchedCommunity) rejoinCall(ch *watchedChannel) {
	if c.step > 0 {
		c.call(c.author, "POST", presencePath(ch.id, "leave"), nil, nil)
		await(c.t, "the call is empty", func() bool { return len(voiceUser{api: c.author}.participants(c.t, ch.id)) == 0 })
	}
	c.call(c.author, "POST", presencePath(ch.id, "join"), nil, nil)
}

// awaitWitnesses waits until the sockets of the manager have received the events, and notes the positions in the streams.
func (c *watchedCommunity) awaitWitnesses(expected ...channelEvent) {
	var missing []channelEvent
	defer func() { // also when the wait has ended the test
		if len(missing) > 0 {
			c.t.Logf("the manager has not received %v", missing)
		}
	}()
	for _, witness := range c.witnesses {
		missing = slices.Clone(expected)
		witness.awaitFrame(fmt.Sprint(expected), func(f frame) bool {
			for _, ch := range c.channels {
				if f.Ch == "channel:"+ch.id && f.Ep != 0 {
					ch.position = ch.position.after(f)
				}
			}
			missing = slices.DeleteFunc(missing, func(e channelEvent) bool { return e.isIn([]receivedEvent{{f.Ev, f.D}}) })
			return len(missing) == 0
		})
	}
}

// memberSockets are the clients of a member. All have been connected since before the change.
type memberSockets struct {
	socketIO *socketClient
	native   *nativeClient
	passive  *nativeClient
	parked   *nativeClient // its connection is broken during each change
	session  string        // of parked
	ended    string        // a session that no node knows anymore

	listed map[string]bool // the ids of the channels that a client would list after the events of native
}

func (c *watchedCommunity) connect(m *watchedMember) *memberSockets {
	s := &memberSockets{socketIO: newSocketClient(c.t, m.name, m.id, m.token, m.node), listed: map[string]bool{}}
	dial := func(options map[string]any) (client *nativeClient, session string) {
		client = dialNativeWith(c.t, m.node, m.token, options)
		return client, sessionIn(client, client.awaitEvent("ready"))
	}
	s.native, _ = dial(nil)
	s.passive, _ = dial(map[string]any{"mode": "focused", "passive": true})
	s.parked, s.session = dial(nil)
	s.parked.conn.Close()
	var ended *nativeClient
	ended, s.ended = dial(nil)
	ended.endSession()
	for _, ch := range c.channels {
		s.listed[ch.id] = true
	}
	return s
}

func sessionIn(client *nativeClient, greeting frame) string {
	var d struct{ Session string }
	if err := json.Unmarshal(greeting.D, &d); err != nil {
		client.t.Fatal(err)
	}
	return d.Session
}

func (c *nativeClient) endSession() {
	c.t.Helper()
	if err := wsutil.WriteClientMessage(c.conn, ws.OpClose, ws.NewCloseFrameBody(ws.StatusNormalClosure, "")); err != nil {
		c.t.Fatal(err)
	}
	c.closeCode()
}

// eventsUntilMarker reads the events of the current step. The name of a stream counts as a part of the payload.
func (c *watchedCommunity) eventsUntilMarker(client *nativeClient) (events []receivedEvent) {
	client.awaitFrame(c.marker(), func(f frame) bool {
		events = append(events, receivedEvent{f.Ev, fmt.Appendf(nil, `{"ch":%q,"d":%s}`, f.Ch, f.D)})
		return containsText(f.D, c.marker())
	})
	return events
}

func (c *watchedCommunity) socketIOEvents(client *socketClient) (events []receivedEvent) {
	await(c.t, client.name+" receives "+c.marker(), func() bool { return client.hasReceived("communityUpdated", c.marker()) })
	client.mu.Lock()
	defer client.mu.Unlock()
	events, client.received = client.received, nil
	return events
}

// resume resumes the parked session, on the nodes in turn. It returns what the session has missed, and parks it again.
func (c *watchedCommunity) resume(m *watchedMember) []receivedEvent {
	s := m.sockets
	last := s.parked.lastEvent
	s.parked = dialNativeWith(c.t, c.stage.nodes[c.step/2%2], m.token, map[string]any{"resume": map[string]any{"session": s.session, "n": last}})
	defer s.parked.conn.Close()
	s.parked.lastEvent = last
	greeting := s.parked.readFrame()
	if greeting.Ev != "resumed" {
		c.t.Fatalf("%s resumes and gets %s %s", m.name, greeting.Ev, greeting.D)
	}
	s.session = sessionIn(s.parked, greeting)
	return c.eventsUntilMarker(s.parked)
}

// checkEvents checks what the sockets of a member have received since before the change.
func (c *watchedCommunity) checkEvents(m *watchedMember, before, now sights) {
	s := m.sockets
	native, passive := c.eventsUntilMarker(s.native), c.eventsUntilMarker(s.passive)
	s.passive.call(int64(c.step), "focus", map[string]any{"channels": []string{}, "repeat": true})
	s.applyToList(c, native)
	complete := map[string][]receivedEvent{"native": native, "Socket.IO": c.socketIOEvents(s.socketIO), "resumed": c.resume(m)}
	for _, ch := range c.channels {
		was, is := before[memberAndChannel{m, ch}], now[memberAndChannel{m, ch}]
		if is.lists || !is.isAware() {
			c.expect(m, ch, "the list that follows from events", s.listed[ch.id], is.lists)
		} else { // the member gets channelUpdated without listing the channel, and so no channelDeleted later
			delete(s.listed, ch.id)
		}
		c.checkSilence(m, ch, "passive", passive, was, is)
		if !ch.isVoice {
			c.expect(m, ch, "unread on a passive socket", channelEvent{"unread", ch.id}.isIn(passive), is.reads)
		}
		for kind, events := range complete {
			c.checkSilence(m, ch, kind, events, was, is)
			for _, e := range c.eventsIn(ch) {
				c.expect(m, ch, e.name+" on a "+kind+" socket", e.isIn(events), is.reads)
			}
		}
	}
}

// checkSilence checks that no event at all has the content or the name of a channel that a member may not know.
func (c *watchedCommunity) checkSilence(m *watchedMember, ch *watchedChannel, kind string, events []receivedEvent, was, is sight) {
	for _, e := range events {
		what := fmt.Sprintf("%s %s on a %s socket", e.name, e.payload, kind)
		if strings.Contains(string(e.payload), ch.secret()) {
			c.expect(m, ch, what, true, is.reads)
		} else if strings.Contains(string(e.payload), ch.id) {
			c.expect(m, ch, what, true, was.isAware() || is.isAware())
		}
	}
}

func (s *memberSockets) applyToList(c *watchedCommunity, events []receivedEvent) {
	for _, e := range events {
		var payload struct {
			D struct {
				Channel   protocol.Channel
				ChannelID string
			}
		}
		if !slices.Contains([]string{"channelCreated", "channelUpdated", "channelDeleted"}, e.name) {
			continue
		}
		if err := json.Unmarshal(e.payload, &payload); err != nil {
			c.t.Fatal(err)
		}
		if e.name == "channelDeleted" {
			delete(s.listed, payload.D.ChannelID)
		} else {
			s.listed[payload.D.Channel.ID.String()] = true
		}
	}
}

// positions returns where a client is in each text channel if it has received all events so far.
func (c *watchedCommunity) positions() map[string]streamPosition {
	at := map[string]streamPosition{}
	for _, ch := range c.textChannels() {
		if ch.position != (streamPosition{}) {
			at["channel:"+ch.id] = ch.position
		}
	}
	return at
}

// checkLostSession resumes a session that no node knows. The owners of the streams then supply the missed events.
func (c *watchedCommunity) checkLostSession(m *watchedMember, at map[string]streamPosition, now sights) {
	client := dialNativeWith(c.t, m.node, m.token, map[string]any{"resume": map[string]any{"session": m.sockets.ended, "n": 0, "at": at}})
	defer client.endSession()
	greeting := client.readFrame()
	var resumed struct{ Replayed int }
	if err := json.Unmarshal(greeting.D, &resumed); err != nil {
		c.t.Fatal(err)
	}
	var replayed []receivedEvent
	for range resumed.Replayed {
		f := client.readFrame()
		replayed = append(replayed, receivedEvent{f.Ev, f.D})
	}
	for _, ch := range c.textChannels() {
		if _, isNamed := at["channel:"+ch.id]; isNamed {
			got := slices.ContainsFunc(replayed, func(e receivedEvent) bool { return strings.Contains(string(e.payload), ch.secret()) })
			c.expect(m, ch, "the events of a lost session, after "+greeting.Ev, got, now[memberAndChannel{m, ch}].reads)
		}
	}
}

// checkPushes checks the pushes of the member without sockets.
func (c *watchedCommunity) checkPushes(now sights) {
	c.browser.mu.Lock()
	pushes := fmt.Sprint(c.browser.pushes)
	c.browser.pushes = nil
	c.browser.mu.Unlock()
	for _, ch := range c.channels {
		reads := now[memberAndChannel{c.members[0], ch}].reads
		c.expect(c.members[0], ch, "a push", strings.Contains(pushes, ch.name), reads)
		c.expect(c.members[0], ch, "the push of a message", strings.Contains(pushes, c.news(ch)), reads && !ch.isVoice)
	}
}
