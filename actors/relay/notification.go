package relay

import (
	"encoding/binary"
	"math"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// notificationSerial marks events about notifications. An ordinary event has Serial{From: its publisher, N: a counter}.
// An event about a notification has Serial{From: its own id, N: notificationSerial}.
const notificationSerial = math.MaxUint64

// maxRecentNotifications covers the half minute of events that arrives twice after a crash, at 2,000 events a second.
const maxRecentNotifications = 1 << 16

// sendNotifications delivers new notifications, each to its user only.
func (f *front) sendNotifications(m *protocol.AddedNotifications) {
	for i := range m.Items {
		n := &m.Items[i]
		id := shortID(n.ID)
		switch {
		case f.recentNotifications.Contains(^id): // its withdrawal has overtaken it
		case m.Age > 0:
			f.repeatNotification(m, i)
		case f.isFirstEvent(n.User, id):
			f.sendToUser(n.User, id, protocol.EventNewNotification.WithEncoded(m.Payload(i)))
			if protocol.IsAlertID(n.ID) && f.isFirstEvent(n.User, ^id) { // released clients count every notification
				f.sendToUser(n.User, ^id, notificationRead(n.ID))
			}
		}
	}
}

// repeatNotification delivers an item only if its user was connected when it was made. Otherwise the client has loaded it.
func (f *front) repeatNotification(m *protocol.AddedNotifications, i int) {
	user, madeAt := m.Items[i].User, socket.Now()-int64(m.Age)
	f.sendToShardOf(user, &shardTask{run: func(s *shard) {
		wasConnected := false
		s.audiences.eachSubscriber([]protocol.Topic{protocol.UserTopic(user)}, func(sub *subscriber) {
			wasConnected = wasConnected || sub.subscribedAt < madeAt
		})
		if wasConnected {
			s.root.Send(s.front, &protocol.AddedNotifications{Tail: m.Tail, Items: m.Items[i : i+1], RepliedUser: m.RepliedUser})
		}
	}})
}

// sendNotificationsRead notifies the devices of users that notifications were read or deleted.
func (f *front) sendNotificationsRead(m *protocol.NotificationsWithdrawn) {
	for _, n := range m.Items {
		if id := ^shortID(n.ID); f.isFirstEvent(n.User, id) { // inverted, to differ from the id of the newNotification event
			f.sendToUser(n.User, id, notificationRead(n.ID))
		}
	}
}

func notificationRead(id protocol.AnyID) protocol.Event {
	return protocol.EventNotificationRead.With(protocol.NotificationWasRead{NotificationID: id})
}

// shortID makes an event id from the random second half of a notification's id. Package notice uses the first half.
func shortID(id protocol.AnyID) uint64 { return binary.LittleEndian.Uint64(id[8:]) }

// isFirstEvent reports whether the user may be connected, and the event with this id is new. Events are sent again after a crash,
// and clients would count them twice.
func (f *front) isFirstEvent(user protocol.UserID, id uint64) bool {
	if !f.shardOf(user).mayHaveSubscribers(protocol.UserTopic(user)) {
		return false
	}
	isRepeated, _ := f.recentNotifications.ContainsOrAdd(id, struct{}{})
	return !isRepeated
}

func (f *front) sendToUser(user protocol.UserID, id uint64, event protocol.Event) {
	f.sendToShardOf(user, f.newDelivery(&protocol.Fanout{
		Event:  event.To(protocol.UserTopic(user)),
		Serial: protocol.Serial{From: id, N: notificationSerial},
	}))
}
