package servertest

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
)

// view is a part of what a client shows: its name, the REST path that returns it, and the group of views
// that clients fetch again together.
type view struct{ name, refetchGroup, path string }

// views are all parts of a community that clients show.
var views = []view{
	{"mine", "mine", "/api/community/mine"},
	{"me", "people", "/api/users/profile"},
	{"target", "people", "/api/users/$target"},
	{"community", "community", "/api/community/$community"},
	{"channels", "channels", "/api/channels/community/$community"},
	{"categories", "categories", "/api/categories/community/$community"},
	{"emoji", "emoji", "/api/custom-emoji/community/$community"},
	{"stickers", "stickers", "/api/stickers/community/$community"},
	{"sounds", "sounds", "/api/soundboard/community/$community"},
	{"events", "events", "/api/events/community/$community"},
	{"webhooks", "webhooks", "/api/channels/$general/webhooks"},
	{"mentionable", "channels", "/api/channels/community/$community/mentionable"},
	{"general", "channels", "/api/channels/$general"},
	{"private", "channels", "/api/channels/$private"},
	{"hidden", "channels", "/api/channels/$hidden"},
	{"members", "members", "/api/membership/community/$community"},
	{"channelMembers", "members", "/api/channel-membership/channel/$private"},
	{"roles", "roles", "/api/roles/community/$community"},
	{"myRoles", "roles", "/api/roles/my/community/$community"},
	{"targetRoles", "roles", "/api/roles/user/$target/community/$community"},
	{"bans", "moderation", "/api/moderation/bans/$community"},
	{"timeouts", "moderation", "/api/moderation/timeouts/$community"},
	{"timeoutStatus", "moderation", "/api/moderation/timeout-status/$community/$target"},
	{"aliases", "aliases", "/api/alias-groups/community/$community"},
	{"notices", "notices", "/api/notifications?limit=50"},
	{"noticeSettings", "noticeSettings", "/api/notifications/settings"},
	{"noticeLevel", "noticeLevel", "/api/notifications/channels/$general/override"},
	{"lastRead", "receipts", "/api/read-receipts/last-read?channelId=$general"},
	{"pins", "pins", "/api/moderation/pins/$general"},
	{"dms", "dms", "/api/direct-messages"},
	{"friends", "friends", "/api/friends"},
	{"friendRequests", "friends", "/api/friends/requests"},
	{"blocked", "friends", "/api/users/blocked"},
	{"directMessages", "directMessages", "/api/messages/group/$dm?limit=50"},
	{"thread", "messages", "/api/threads/$message/replies?limit=50"},
	{"voters", "polls", "/api/polls/$poll/voters?answer=0"},
	{"messages", "messages", "/api/messages/channel/$general?limit=50"},
	{"privateMessages", "messages", "/api/messages/channel/$private?limit=50"},
	{"hiddenMessages", "messages", "/api/messages/channel/$hidden?limit=50"},
}

// refetchedGroups lists the groups of views that clients fetch again after an event. Clients apply most
// events about messages to their model instead: see applyToMessages and applyUnreportedChanges.
var refetchedGroups = map[string][]string{
	"memberAddedToCommunity": {"all"},
	"communityUpdated":       {"mine", "community"},
	"communityDeleted":       {"all"},
	"channelCreated":         {"channels", "events", "members", "messages", "pins", "polls"}, // a newly visible channel opens
	"channelUpdated":         {"channels", "events", "members", "messages", "pins", "polls"},
	"channelDeleted":         {"channels", "events", "members", "messages", "pins", "polls"},
	"channelsReordered":      {"channels"},
	"categoryCreated":        {"categories"},
	"categoryUpdated":        {"categories"},
	"categoryDeleted":        {"categories"},
	"customEmojiCreated":     {"emoji"},
	"customEmojiUpdated":     {"emoji"},
	"customEmojiDeleted":     {"emoji"},
	"stickerChanged":         {"stickers"},
	"stickerDeleted":         {"stickers"},
	"soundboardSoundCreated": {"sounds"},
	"soundboardSoundUpdated": {"sounds"},
	"soundboardSoundDeleted": {"sounds"},
	"scheduledEventCreated":  {"events"},
	"scheduledEventUpdated":  {"events"},
	"scheduledEventDeleted":  {"events"},
	"scheduledEventInterest": {"events"},
	"webhookCreated":         {"webhooks"},
	"webhookUpdated":         {"webhooks"},
	"webhookDeleted":         {"webhooks"},
	"roleCreated":            {"roles"},
	"roleUpdated":            {"all"}, // what a user may see depends on roles
	"roleDeleted":            {"roles"},
	"roleAssigned":           {"all"},
	"roleUnassigned":         {"all"},
	"roleMembersChanged":     {"all"},
	"userBanned":             {"all"},
	"userKicked":             {"all"},
	"userTimedOut":           {"moderation"},
	"userUnbanned":           {"moderation"},
	"timeoutRemoved":         {"moderation"},
	"userProfileUpdated":     {"people", "members", "moderation", "pins", "dms", "friends"},
	"nicknameChanged":        {"members"},
	"newDirectMessage":       {"dms"},
	"dmGroupUpdated":         {"dms", "directMessages"},
	"friendshipUpdated":      {"friends"},
	"blockUpdated":           {"friends"},
	"newNotification":        {"notices"},

	"notificationSettingsUpdated": {"noticeSettings"},
	"notificationLevelUpdated":    {"noticeLevel"},

	"readReceiptUpdated": {"receipts"},
	"unreadUpdated":      {"receipts"},
	"messagePinned":      {"pins"},
	"messageUnpinned":    {"pins"},

	"pollUpdated":   {"polls"},
	"deleteMessage": {"polls"},
}

// receivedEvent is an event that a client received.
type receivedEvent struct {
	name    string
	payload json.RawMessage
}

// viewer is a client that keeps a model of what it shows. It fetches snapshots and applies the events that
// follow.
type viewer struct {
	name   string
	api    load.API
	scene  *scene
	socket *load.Socket
	model  map[string]any // by name of the view; nil if the user may not see it

	mu           sync.Mutex
	events       []receivedEvent // received and not applied yet
	eventArrived chan struct{}
}

// newViewer connects a viewer and fetches its first snapshot.
func newViewer(t *testing.T, name string, n *node, scene *scene, token string) *viewer {
	t.Helper()
	v := connectViewer(t, name, n, scene, token)
	v.model = v.fetchViews(t, "all")
	return v
}

// connectViewer connects a viewer that has no model yet.
func connectViewer(t *testing.T, name string, n *node, scene *scene, token string) *viewer {
	t.Helper()
	v := &viewer{name: name, api: n.api().WithToken(token), scene: scene, eventArrived: make(chan struct{}, 1)}
	var err error
	if v.socket, err = load.Dial(within(t), n.addr, load.Options{Token: token, OnEvent: v.receive}); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	t.Cleanup(v.socket.Close)
	return v
}

func (v *viewer) receive(name string, payload json.RawMessage) {
	eventShapes.add(name, payload)
	if name == "userOnline" || name == "userOffline" {
		return // other viewers connect during the test; no view shows presence
	}
	v.mu.Lock()
	v.events = append(v.events, receivedEvent{name, slices.Clone(payload)})
	v.mu.Unlock()
	select {
	case v.eventArrived <- struct{}{}:
	default:
	}
}

// isDisconnected reports whether the server closed the connection. The client shows its login page then.
func (v *viewer) isDisconnected() bool {
	select {
	case <-v.socket.Done():
		return true
	default:
		return false
	}
}

// fetchViews fetches the views of the given groups, or of all groups for "all".
func (v *viewer) fetchViews(t *testing.T, groups ...string) map[string]any {
	t.Helper()
	got := map[string]any{}
	for _, view := range views {
		if !slices.Contains(groups, view.refetchGroup) && !slices.Contains(groups, "all") {
			continue
		}
		path := variable.ReplaceAllStringFunc(view.path, func(name string) string { return v.scene.vars[name[1:]] })
		var body any
		err := v.api.Call(within(t), "GET", path, nil, &body)
		switch status(err) {
		case 0:
			if err != nil {
				t.Fatalf("%s as %s: %v", view.name, v.name, err)
			}
		case 500, 502, 503:
			t.Errorf("%s as %s: %v", view.name, v.name, err)
		}
		got[view.name] = withoutUnannounced(body)
	}
	return got
}

// withoutUnannounced removes from a JSON value what changes without an event of its own: lastSeen, and the quote of an
// inline reply, which clients derive from the events about its original.
func withoutUnannounced(body any) any {
	switch b := body.(type) {
	case map[string]any:
		for _, key := range []string{"lastSeen", "replyTo", "replyToId", "replyToDeleted"} {
			delete(b, key)
		}
		for k := range b {
			b[k] = withoutUnannounced(b[k])
		}
	case []any:
		for i := range b {
			b[i] = withoutUnannounced(b[i])
		}
	}
	return body
}

// takeEvents returns the events that arrived since the last call.
func (v *viewer) takeEvents() []receivedEvent {
	v.mu.Lock()
	defer v.mu.Unlock()
	list := v.events
	v.events = nil
	return list
}

// apply updates the model with events as clients do. It fetches each view at most once for all events.
func (v *viewer) apply(t *testing.T, events []receivedEvent) {
	t.Helper()
	var refetch []string
	for _, e := range events {
		var m messageEvent
		if err := json.Unmarshal(e.payload, &m); err != nil {
			t.Errorf("%s: event %s %s: %v", v.name, e.name, e.payload, err)
		}
		refetch = append(refetch, refetchedGroups[e.name]...)
		v.applyUnreportedChanges(e.name, m)
		v.applyToMessages(e.name, m)
	}
	if len(refetch) > 0 {
		maps.Copy(v.model, v.fetchViews(t, refetch...))
	}
}

// messageEvent has the fields of all events about messages.
type messageEvent struct {
	ChannelID      string
	GroupID        string `json:"directMessageGroupId"`
	MessageID      string
	Message        map[string]any
	Reaction       map[string]any
	Reactions      []any
	ParentID       string         `json:"parentMessageId"`
	Reply          map[string]any // in a thread
	ReplyID        string
	ReplyCount     *float64 `json:"replyCount"`
	LastReplyAt    any      `json:"lastReplyAt"`
	PinnedBy       string
	PinnedAt       string
	NotificationID string `json:"notificationId"`
}

// applyUnreportedChanges updates the views that clients leave stale after an event, until they fetch them
// again for another reason. Without it, the comparison with a fresh client would report these known
// differences.
func (v *viewer) applyUnreportedChanges(event string, m messageEvent) {
	isDeleted := func(id any) bool { return id != nil && id == any(m.MessageID) }
	switch event {
	case "updateMessage", "reactionAdded", "reactionRemoved", "threadReplyCountUpdated":
		// Clients apply these events to lists of messages only. They fetch the contents of pins when the
		// user opens the list and at least every 30 s. Which messages are pinned must be up to date.
		v.applyToPins(event, m)
		// Clients fetch notifications when the user opens the list and after a reconnect. Until then they
		// show the old quote.
		v.updateNotifications(func(n map[string]any) bool {
			if quoted, _ := n["message"].(map[string]any); quoted != nil && m.Message != nil && quoted["id"] == m.Message["id"] {
				quoted["spans"] = withoutUnannounced(m.Message["spans"])
				delete(quoted, "attachments")
				if files, _ := m.Message["attachments"].([]any); len(files) > 0 {
					quoted["attachments"] = files
				}
			}
			return true
		})
	case "deleteMessage":
		// No event removes the notifications of a deleted message or of replies to it.
		v.updateNotifications(func(n map[string]any) bool { return !isDeleted(n["messageId"]) && !isDeleted(n["parentMessageId"]) })
		// No event moves the read position back: readReceiptUpdated would reset the unread count.
		if last, ok := v.model["lastRead"].(map[string]any); ok && isDeleted(last["lastReadMessageId"]) {
			last["lastReadMessageId"] = v.previousMessage(m.MessageID)
		}
	case "channelDeleted":
		// No event removes the notifications of a deleted channel.
		v.updateNotifications(func(n map[string]any) bool { return n["channelId"] != any(m.ChannelID) })
		// The read position belongs to a channel that clients do not show any more.
		if m.ChannelID == v.scene.vars["general"] {
			v.model["lastRead"] = nil
		}
	case "notificationRead":
		v.updateNotifications(func(n map[string]any) bool {
			if n["id"] == m.NotificationID {
				n["read"] = true
			}
			return true
		})
	}
}

// withoutWithdrawn returns a page of notifications without those whose message no longer mentions the user, or is
// hidden from them. The server deletes these a moment after the change, so a client that fetches the page at once may
// still get them. It then learns only that they are not unread any more.
func withoutWithdrawn(view string, body any) any {
	page, ok := body.(map[string]any)
	if view != "notices" || !ok {
		return body
	}
	kept, unread := []any{}, 0
	list, _ := page["notifications"].([]any)
	for _, entry := range list {
		n, _ := entry.(map[string]any)
		quoted, _ := n["message"].(map[string]any)
		isEditedOut := n["type"] == "USER_MENTION" && quoted != nil && !mentionsUser(quoted["spans"], n["userId"])
		isHidden := n["messageId"] != nil && quoted == nil
		if isEditedOut || isHidden && n["read"] == true {
			continue
		}
		kept = append(kept, entry)
		if n["read"] == false {
			unread++
		}
	}
	return map[string]any{"notifications": kept, "total": len(kept), "unreadCount": unread}
}

// mentionsUser reports whether the spans of a message mention a user.
func mentionsUser(spans, user any) bool {
	list, _ := spans.([]any)
	return slices.ContainsFunc(list, func(s any) bool {
		span, _ := s.(map[string]any)
		return span["userId"] == user
	})
}

// updateNotifications calls keep for each notification, which may change it, and removes those for which
// keep returns false.
func (v *viewer) updateNotifications(keep func(n map[string]any) bool) {
	page, ok := v.model["notices"].(map[string]any)
	if !ok {
		return
	}
	list, _ := page["notifications"].([]any)
	list = slices.DeleteFunc(list, func(n any) bool { return !keep(n.(map[string]any)) })
	unread := 0
	for _, n := range list {
		if n.(map[string]any)["read"] == false {
			unread++
		}
	}
	page["notifications"], page["total"], page["unreadCount"] = list, float64(len(list)), float64(unread)
}

// previousMessage returns the id of the message before the given one, or nil if that is the first.
func (v *viewer) previousMessage(id string) any {
	list := v.shown("messages")
	for i, m := range list[:max(0, len(list)-1)] {
		if m["id"] == id {
			return list[i+1]["id"]
		}
	}
	return nil
}

// applyToPins updates the contents of a pinned message.
func (v *viewer) applyToPins(event string, m messageEvent) {
	list, _ := v.model["pins"].([]any)
	id := cmp.Or(m.MessageID, m.ParentID)
	if m.Message != nil {
		id, _ = m.Message["id"].(string)
	}
	at := slices.IndexFunc(list, func(x any) bool { return x.(map[string]any)["id"] == id })
	switch {
	case at < 0:
	case event == "updateMessage":
		changed := maps.Clone(m.Message)
		changed["author"] = list[at].(map[string]any)["author"]
		list[at] = withoutUnannounced(any(changed))
	default:
		applyToMessage(list[at].(map[string]any), event, m)
	}
}

// applyToMessages updates the lists of messages as clients do.
func (v *viewer) applyToMessages(event string, m messageEvent) {
	v.applyToThread(event, m)
	channel := m.ChannelID + m.GroupID // one of them is empty
	if m.Message != nil {
		channel, _ = m.Message["channelId"].(string)
		if channel == "" {
			channel, _ = m.Message["directMessageGroupId"].(string)
		}
		m.MessageID, _ = m.Message["id"].(string)
	}
	if event == "threadReplyCountUpdated" {
		m.MessageID = m.ParentID
	}
	name := map[string]string{v.scene.vars["general"]: "messages", v.scene.vars["private"]: "privateMessages", v.scene.vars["hidden"]: "hiddenMessages", v.scene.vars["dm"]: "directMessages"}[channel]
	page, ok := v.model[name].(map[string]any)
	if !ok {
		return
	}
	list, _ := page["messages"].([]any)
	at := slices.IndexFunc(list, func(x any) bool { return x.(map[string]any)["id"] == m.MessageID })
	switch {
	case (event == "newMessage" || event == "newDirectMessage") && at < 0:
		list = append([]any{withoutUnannounced(any(m.Message))}, list...)
	case at < 0:
	case event == "updateMessage":
		list[at] = withoutUnannounced(any(m.Message))
	case event == "deleteMessage":
		list = slices.Delete(list, at, at+1)
	default:
		applyToMessage(list[at].(map[string]any), event, m)
	}
	page["messages"] = list
}

// applyToThread updates the replies as a client does that shows the thread.
func (v *viewer) applyToThread(event string, m messageEvent) {
	page, ok := v.model["thread"].(map[string]any)
	if !ok {
		return
	}
	if event == "deleteMessage" && m.MessageID == v.scene.vars["message"] { // deletes the thread as well
		v.model["thread"] = nil
		return
	}
	if m.ParentID != v.scene.vars["message"] {
		return
	}
	list, _ := page["replies"].([]any)
	if m.Reply != nil {
		m.ReplyID, _ = m.Reply["id"].(string)
	}
	if event == "reactionAdded" || event == "reactionRemoved" {
		m.ReplyID = m.MessageID
	}
	at := slices.IndexFunc(list, func(x any) bool { return x.(map[string]any)["id"] == m.ReplyID })
	switch {
	case event == "newThreadReply" && at < 0:
		list = append(list, withoutUnannounced(any(m.Reply)))
	case at < 0:
	case event == "updateThreadReply":
		list[at] = withoutUnannounced(any(m.Reply))
	case event == "deleteThreadReply":
		list = slices.Delete(list, at, at+1)
	case m.MessageID != "":
		applyToMessage(list[at].(map[string]any), event, m)
	}
	page["replies"] = list
}

func applyToMessage(message map[string]any, event string, m messageEvent) {
	switch event {
	case "reactionAdded":
		reactions, _ := message["reactions"].([]any)
		at := slices.IndexFunc(reactions, func(x any) bool { return x.(map[string]any)["emoji"] == m.Reaction["emoji"] })
		if at < 0 {
			message["reactions"] = append(reactions, any(m.Reaction))
		} else {
			reactions[at] = m.Reaction
		}
	case "reactionRemoved":
		message["reactions"] = m.Reactions
	case "threadReplyCountUpdated":
		message["replyCount"], message["lastReplyAt"] = *m.ReplyCount, m.LastReplyAt
	case "messagePinned":
		message["pinned"], message["pinnedAt"], message["pinnedBy"] = true, m.PinnedAt, m.PinnedBy
	case "messageUnpinned":
		message["pinned"], message["pinnedAt"], message["pinnedBy"] = false, nil, nil
	}
}

// eventTimeout is how long a viewer waits for an event after the request that caused it was answered.
// Only failing tests wait that long.
const eventTimeout = time.Minute

// awaitFreshModel applies events until the model equals what a client that connects now would fetch. It fails the
// test and names the views that still differ after eventTimeout. It does not compare views for which
// mayDiffer returns true.
func (v *viewer) awaitFreshModel(t *testing.T, mayDiffer func(view string) bool) {
	t.Helper()
	timeout := time.NewTimer(eventTimeout)
	defer timeout.Stop()
	var received []string
	for {
		events := v.takeEvents()
		for _, e := range events {
			received = append(received, e.name)
		}
		v.apply(t, events)
		fresh := v.fetchViews(t, "all")
		var different []string
		for name := range fresh {
			if !mayDiffer(name) && !reflect.DeepEqual(withoutWithdrawn(name, v.model[name]), withoutWithdrawn(name, fresh[name])) {
				different = append(different, name)
			}
		}
		if len(different) == 0 {
			return
		}
		select {
		case <-v.eventArrived:
		case <-timeout.C:
			slices.Sort(different)
			t.Errorf("%s received [%s], but its views differ from those of a fresh client: %s", v.name, strings.Join(received, " "), strings.Join(different, ", "))
			for _, name := range different {
				shown, fresh := firstDifference(v.model[name], fresh[name])
				t.Logf("%s of %s\nshown %s\nfresh %s", name, v.name, shown, fresh)
			}
			return
		}
	}
}

// firstDifference returns excerpts of two values as JSON, from shortly before the first difference.
func firstDifference(a, b any) (shown, fresh string) {
	x, y := encodeJSON(a), encodeJSON(b)
	at := 0
	for at < len(x) && at < len(y) && x[at] == y[at] {
		at++
	}
	at = max(0, at-60)
	return x[at:min(len(x), at+300)], y[at:min(len(y), at+300)]
}

func encodeJSON(v any) string {
	raw, err := json.Marshal(v)
	if err != nil {
		return err.Error()
	}
	return string(raw)
}
