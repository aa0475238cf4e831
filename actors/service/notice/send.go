package notice

import (
	"context"
	"encoding/binary"
	"math"
	"slices"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	relayName     = "relay"   // the actor that sends events to the sockets of a node
	confirmerName = "notices" // the actor that confirms that the events of a sender have arrived

	// arrivalTimeout is how long the sender waits for the confirmations of all nodes.
	arrivalTimeout = time.Second

	// After it has sent events for fewer than smallBatch notifications, the sender waits, so that the next ones share a transaction.
	smallBatch = 100
	sendDelay  = 50 * time.Millisecond
)

func (s *Service) startSender() {
	confirm := actor.PropsFromFunc(func(ctx actor.Context) {
		if m, ok := ctx.Message().(*protocol.ConfirmNotices); ok {
			cluster.Reply(ctx, m)
		}
	})
	if _, err := s.cfg.Node.Spawn(confirmerName, confirm); err != nil {
		s.cfg.Log.Warn("cannot start the actor that confirms notification events; they may arrive out of order", "error", err)
	}
	s.goroutines.Go(func() {
		s.dropEventsIfAlone()
		s.loop(s.wakeSender, s.sendStep)
	})
}

// sendStep sends the oldest events and reports whether there may be more.
func (s *Service) sendStep() (more bool) {
	ctx, cancel := context.WithTimeout(s.stepContext, stepTimeout)
	defer cancel()
	notifications := 0
	more, err := s.cfg.DB.SendNotificationEvents(ctx, func(ctx context.Context, list []persistence.NotificationEvent) {
		notifications = s.sendEvents(ctx, list)
	})
	if notifications > 0 && notifications < smallBatch {
		time.Sleep(sendDelay)
	}
	if err != nil && s.stepContext.Err() == nil && !persistence.IsUnreachable(err) { // the server reports an outage
		s.cfg.Log.Warn("cannot send notification events; they will be sent later", "error", err)
	}
	return more
}

// dropEventsIfAlone runs at startup. If this is the only node, clients must reconnect and fetch their counts anyway.
func (s *Service) dropEventsIfAlone() {
	defer panics.Log(s.cfg.Log, "drop notification events")
	if len(s.cfg.Node.View().Members) > 1 || !s.cfg.Node.IsServing() {
		return
	}
	ctx, cancel := context.WithTimeout(s.stepContext, stepTimeout)
	defer cancel()
	if err := s.cfg.DB.DropNotificationEvents(ctx); err != nil && s.stepContext.Err() == nil {
		s.cfg.Log.Warn("cannot drop old notification events; clients may get outdated ones", "error", err)
	}
}

// sendEvents sends events to the relays of their users and waits until they have arrived, so that the next sender cannot
// overtake them. It returns about how many notifications they concern.
func (s *Service) sendEvents(ctx context.Context, list []persistence.NotificationEvent) int {
	if s.cfg.OnEvents != nil {
		s.cfg.OnEvents(list)
	}
	var allUsers []cluster.Key
	publish := func(users []cluster.Key, msg any) {
		s.cfg.Node.Publish(users, relayName, msg)
		allUsers = append(allUsers, users...)
	}
	for i := range list {
		e := &list[i]
		if e.Added != nil {
			publish(e.Added.Users(), e.Added)
		}
		for items := range slices.Chunk(e.NoLongerUnread, persistence.NoticeBatch) { // read, dismissed or deleted notifications
			users := make([]cluster.Key, len(items))
			for i := range users {
				users[i] = items[i].User
			}
			publish(users, &protocol.NotificationsWithdrawn{Items: items})
		}
		if e.Receipt != nil && len(e.NoLongerUnread) > 0 { // receiptEvent needs a notification to find the user
			publish([]cluster.Key{e.NoLongerUnread[0].User}, receiptEvent(e))
		}
		if e.StaffMessage != nil {
			publish([]cluster.Key{e.StaffMessage.User}, staffMessageEvent(e))
		}
	}
	// Messages between two nodes keep their order, so a node that answers has received all events. A node that does not
	// answer in time has probably failed.
	ctx, cancel := context.WithTimeout(ctx, arrivalTimeout)
	defer cancel()
	s.cfg.Node.AskNodes(ctx, s.cfg.Node.InterestedNodes(allUsers), confirmerName, &protocol.ConfirmNotices{})
	return len(allUsers)
}

// receiptEvent returns the event that informs a user's devices that the user has read messages and their notifications.
// After a crash, another node may send it again. Every node must compute the same eventID, so that relays drop the duplicate.
func receiptEvent(e *persistence.NotificationEvent) *protocol.Fanout {
	first := &e.NoLongerUnread[0]
	topics := []protocol.Topic{protocol.UserTopic(first.User)}
	eventID := binary.LittleEndian.Uint64(first.ID[:8]) // first half, because the notification's own events use the second
	return &protocol.Fanout{
		Event: protocol.EventReadReceiptUpdated.WithEncoded(e.Receipt).To(topics...),
		// N = MaxUint64 signals to the relay that the event is about a notification, and that From is the id of the event.
		Serial: protocol.Serial{From: eventID, N: math.MaxUint64},
	}
}

// staffMessageEvent has a serial like that of receiptEvent, and for the same reason.
func staffMessageEvent(e *persistence.NotificationEvent) *protocol.Fanout {
	return &protocol.Fanout{
		Event:  protocol.EventStaffMessageUpdated.With(e.StaffMessage.Message).To(protocol.UserTopic(e.StaffMessage.User)),
		Serial: protocol.Serial{From: binary.LittleEndian.Uint64(e.StaffMessage.ID[:8]) + uint64(e.ID), N: math.MaxUint64},
	}
}
