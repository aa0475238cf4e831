package servertest

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
)

// device is a stock client that counts unread messages and notifications itself. It fetches them
// when it connects and updates them by events. It keeps sets of ids instead of counters, so that a
// failure can name the message.
type device struct {
	name   string
	user   string // user id
	api    load.API
	socket *load.Socket

	mu            sync.Mutex
	conversations map[string]*deviceConversation // by conversation id
	notifications map[string]unreadNotification
	read          map[string]bool // by notification id
	problems      []string
	changed       chan struct{}
}

// deviceConversation is what a device knows of a conversation.
type deviceConversation struct {
	messages   []string // the oldest first
	unread     map[string]bool
	readBefore string // the message that was read before its event came
}

type unreadNotification struct {
	ID, Type, ChannelID, DirectMessageGroupID, MessageID string
}

func (n unreadNotification) isMention() bool {
	return n.Type == "USER_MENTION" || n.Type == "SPECIAL_MENTION" || n.Type == "DIRECT_MESSAGE"
}

// connect dials a node. If the device was connected before, it resumes that session.
func (d *device) connect(t *testing.T, n *node) (resumed bool, err error) {
	t.Helper()
	var old load.Session
	if d.socket != nil {
		old = d.socket.Session()
	}
	socket, err := load.Dial(within(t), n.addr, load.Options{Token: d.api.Token, Resume: old, OnEvent: d.onEvent})
	if err != nil {
		return false, err
	}
	t.Cleanup(socket.Close)
	d.api.Base, d.socket = n.url(), socket
	return socket.Resumed(), nil
}

// onEvent applies an event as the stock client does. Comments name the cases in which the stock
// client shows something else.
func (d *device) onEvent(name string, payload json.RawMessage) {
	var m struct {
		Message              struct{ ID, ChannelID, DirectMessageGroupID, AuthorID string }
		ChannelID            string
		DirectMessageGroupID string
		MessageID            string
		NotificationID       string
		Type                 string
		LastReadMessageID    string
		UserID               string
	}
	if err := json.Unmarshal(payload, &m); err != nil {
		return // not an event that this model uses
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	switch name {
	case "newMessage", "newDirectMessage":
		conversation := d.conversation(m.Message.ChannelID + m.Message.DirectMessageGroupID)
		if slices.Contains(conversation.messages, m.Message.ID) {
			d.problems = append(d.problems, "received twice: "+string(payload))
		}
		if m.Message.ID == conversation.readBefore {
			d.problems = append(d.problems, "received after it was marked as read: "+string(payload))
		}
		conversation.messages = append(conversation.messages, m.Message.ID)
		if m.Message.AuthorID != d.user {
			conversation.unread[m.Message.ID] = true
		}
	case "deleteMessage":
		// The stock client counts a deleted message until the user reads the channel.
		delete(d.conversation(m.ChannelID+m.DirectMessageGroupID).unread, m.MessageID)
	case "readReceiptUpdated":
		if m.UserID != "" && m.UserID != d.user {
			return // The stock client clears its badge although another user has read.
		}
		// The stock client shows 0, even if later messages are unread.
		conversation := d.conversation(m.ChannelID + m.DirectMessageGroupID)
		index := slices.Index(conversation.messages, m.LastReadMessageID)
		for _, id := range conversation.messages[:index+1] {
			delete(conversation.unread, id)
		}
		if index < 0 {
			conversation.readBefore = m.LastReadMessageID
		}
	case "newNotification":
		if d.read[m.NotificationID] {
			break
		}
		if _, known := d.notifications[m.NotificationID]; known {
			d.problems = append(d.problems, "notified twice: "+string(payload))
		}
		d.notifications[m.NotificationID] = unreadNotification{m.NotificationID, m.Type, m.ChannelID, m.DirectMessageGroupID, m.MessageID}
	case "notificationRead":
		// This event can overtake newNotification, which the relay then drops. The stock client then counts one too few.
		if d.read[m.NotificationID] {
			d.problems = append(d.problems, "read twice: "+string(payload))
		}
		d.read[m.NotificationID] = true
		delete(d.notifications, m.NotificationID)
	default:
		return
	}
	select {
	case d.changed <- struct{}{}:
	default:
	}
}

// conversation returns what the device knows of a conversation. The caller holds mu.
func (d *device) conversation(id string) *deviceConversation {
	conversation := d.conversations[id]
	if conversation == nil {
		conversation = &deviceConversation{unread: map[string]bool{}}
		d.conversations[id] = conversation
	}
	return conversation
}

// badge is the number that a client shows at a conversation.
type badge struct{ unread, mentions int }

// badges returns the badges that the device shows, and its number of unread notifications.
func (d *device) badges() (map[string]badge, int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	badges := map[string]badge{}
	for id, conversation := range d.conversations {
		badges[id] = badge{unread: len(conversation.unread)}
	}
	for _, n := range d.notifications {
		if n.isMention() {
			b := badges[n.ChannelID+n.DirectMessageGroupID]
			b.mentions++
			badges[n.ChannelID+n.DirectMessageGroupID] = b
		}
	}
	return badges, len(d.notifications)
}

func (d *device) mustGet(t *testing.T, path string, into any) {
	t.Helper()
	if err := d.api.Call(within(t), "GET", path, nil, into); err != nil {
		t.Fatalf("%s: %v", d.name, err)
	}
}

// fetchCounts returns the counts that the server gives a client that connects.
func (d *device) fetchCounts(t *testing.T) (list []unreadCount, notifications int) {
	t.Helper()
	var count struct{ Count int }
	d.mustGet(t, "/api/read-receipts/unread-counts", &list)
	d.mustGet(t, "/api/notifications/unread-count", &count)
	return list, count.Count
}

// fetch replaces what the device knows by a new snapshot, as clients do when they can't resume. It
// replaces only the given conversations; nil means everything.
func (d *device) fetch(t *testing.T, only map[string]bool) {
	t.Helper()
	list, _ := d.fetchCounts(t)
	conversations := map[string]*deviceConversation{}
	for _, u := range list {
		path := "/api/messages/channel/" + u.ChannelID
		if u.DirectMessageGroupID != "" {
			path = "/api/messages/group/" + u.DirectMessageGroupID
		}
		var page struct {
			Messages []struct{ ID, AuthorID string }
		}
		d.mustGet(t, path+"?limit=100", &page)
		conversation := &deviceConversation{unread: map[string]bool{}}
		read := false
		for _, m := range page.Messages { // the newest comes first
			conversation.messages = append(conversation.messages, m.ID)
			read = read || m.ID == u.LastReadMessageID || len(conversation.unread) == u.UnreadCount // older messages were sent before the user joined
			if !read && m.AuthorID != d.user {
				conversation.unread[m.ID] = true
			}
		}
		slices.Reverse(conversation.messages)
		conversations[u.ChannelID+u.DirectMessageGroupID] = conversation
	}
	var page struct{ Notifications []unreadNotification }
	d.mustGet(t, "/api/notifications?unreadOnly=true&limit=100", &page)
	d.mu.Lock()
	defer d.mu.Unlock()
	if only != nil {
		for id := range only {
			if delete(d.conversations, id); conversations[id] != nil {
				d.conversations[id] = conversations[id]
			}
		}
		return
	}
	d.conversations, d.notifications = conversations, map[string]unreadNotification{}
	for _, n := range page.Notifications {
		d.notifications[n.ID] = n
	}
}

// diffFromFresh describes how the device's badges differ from those of a client that connects now.
func (d *device) diffFromFresh(t *testing.T) (differences string) {
	t.Helper()
	list, count := d.fetchCounts(t)
	shown, notifications := d.badges()
	for _, u := range list {
		id := u.ChannelID + u.DirectMessageGroupID
		if fresh := (badge{u.UnreadCount, u.MentionCount}); shown[id] != fresh {
			differences += fmt.Sprintf("\n%s: %+v, a new client shows %+v", id, shown[id], fresh)
		}
		delete(shown, id)
	}
	for id, b := range shown {
		if b.unread > 0 {
			differences += fmt.Sprintf("\n%s: %+v, a new client shows none", id, b)
		}
	}
	if notifications != count {
		differences += fmt.Sprintf("\n%d notifications, a new client shows %d", notifications, count)
	}
	return differences
}

// awaitFresh waits until the device shows the badges of a client that connects now.
func (d *device) awaitFresh(t *testing.T) {
	t.Helper()
	deadline := time.NewTimer(eventTimeout)
	defer deadline.Stop()
	for {
		difference := d.diffFromFresh(t)
		d.mu.Lock()
		problems := d.problems
		d.mu.Unlock()
		if len(problems) > 0 {
			t.Errorf("%s: %s", d.name, problems)
			return
		}
		if difference == "" {
			return
		}
		select {
		case <-d.changed:
		case <-deadline.C:
			t.Errorf("%s shows other badges than a new client:%s", d.name, difference)
			return
		}
	}
}

// anyNotification returns the id of an unread notification, or an unknown id if there is none.
func (d *device) anyNotification() string {
	d.mu.Lock()
	defer d.mu.Unlock()
	for id := range d.notifications {
		return id
	}
	return newID().String()
}

// markRandomRead marks the newest message or an older one as read.
func (d *device) markRandomRead(t *testing.T, random *rand.Rand, conversation string, direct bool) {
	t.Helper()
	d.mu.Lock()
	messages := slices.Clone(d.conversation(conversation).messages)
	d.mu.Unlock()
	if len(messages) == 0 {
		return
	}
	at := len(messages) - 1
	if random.IntN(4) == 0 {
		at = max(0, at-random.IntN(5))
	}
	body := map[string]string{"lastReadMessageId": messages[at], "channelId": conversation}
	if direct {
		body = map[string]string{"lastReadMessageId": messages[at], "directMessageGroupId": conversation}
	}
	if random.IntN(4) == 0 {
		d.markReadOverREST(t, body)
		return
	}
	if err := d.socket.Emit("markAsRead", body); err != nil {
		t.Errorf("%s: %v", d.name, err)
	}
}

// markReadOverREST marks a message as read without the socket.
func (d *device) markReadOverREST(t *testing.T, body map[string]string) {
	t.Helper()
	err := d.api.Call(within(t), "POST", "/api/read-receipts/mark-read", body, nil)
	if code := status(err); err != nil && code != 400 && code != 403 && code != 404 {
		t.Errorf("%s: mark as read: %v", d.name, err)
	}
}
