package user

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// State is a user in memory.
type State struct {
	db    *persistence.DB
	node  *cluster.Node
	id    protocol.UserID
	nodes func() []string // returns the ids of all nodes

	loadedAt      protocol.Instant
	noAccount     bool // there is no such account
	user          protocol.PublicUser
	communities   []protocol.CommunityID // in the order of joining
	topicsVersion int64                  // rises when the topics of the user's sockets may have changed

	sockets        []socket // a slice, because it takes less memory than a map
	sweepScheduled bool     // a timer will call sweepSockets, which removes dead sockets

	// Presence; see presence.go.
	online             bool             // a client is connected, or the grace period runs
	publishingPresence bool             // a publication is in progress
	reportedAt         protocol.Instant // when the user's presence was last reported to the communities
	gracePeriodEnd     protocol.Instant // 0: there is no grace period
	connectionLostAt   protocol.Instant // when a client last lost its connection; 0: no client is expected back
	offlineWhenSettled bool             // publish the user as offline once the activation is settled; a new client clears this
	lastSeenWritten    protocol.Instant // the last value that this activation wrote to last_seen; 0: none
	mayBeOnlineUntil   protocol.Instant // estimated from last_seen at the load; 0 once the activation knows better

	// What others see; see availability.go.
	availability protocol.Availability // that the user has chosen
	published    protocol.Availability // the result of appearance that was last published
	activeAt     protocol.Instant      // when a client was last known to be active
	isAway       bool                  // activeAt is at least awayAfter ago

	positions       []position // recent read positions, oldest first; see position.go
	receiptsVersion int        // rises with each call of forgetReceipts

	receiptsForgottenAt protocol.Instant

	phones          phones
	notifiedFriends map[protocol.UserID]protocol.Instant // when a friend request last notified them; see notifyRecipient
}

// socket is a registered connection.
type socket struct {
	protocol.Connect                  // the message that registered the socket; each heartbeat replaces it
	heartbeatAt      protocol.Instant // when the last heartbeat arrived
	closing          bool             // its login has ended
}

func load(ctx context.Context, db *persistence.DB, id protocol.UserID, now protocol.Instant) (*State, error) {
	rows, err := db.User(ctx, id)
	if err != nil {
		return nil, err
	}
	s := &State{
		db: db, id: id, loadedAt: now, noAccount: rows.User == nil, communities: rows.Communities,
		mayBeOnlineUntil: rows.MayBeOnlineUntil, availability: rows.Availability,
		topicsVersion: int64(now), // starts at the time, so that it differs from the versions of earlier activations
	}
	s.user.ID = id
	s.phones.alerts = rows.PushedAlerts
	if rows.User != nil {
		s.user = *rows.User
	}
	return s, nil
}

func (s *State) findSocket(id protocol.ConnID) *socket {
	for i := range s.sockets {
		if s.sockets[i].Conn == id {
			return &s.sockets[i]
		}
	}
	return nil
}

func (s *State) removeSockets(match func(socket) bool) {
	if s.sockets = slices.DeleteFunc(s.sockets, match); len(s.sockets) == 0 {
		s.sockets = nil // frees the memory
	}
}

// mustStayInMemory reports whether the actor must stay in memory even when nobody sends it messages.
func (s *State) mustStayInMemory() bool {
	return len(s.sockets) > 0 || s.online || s.published != appearsOffline || s.publishingPresence
}

// countClients returns the number of sockets with a connected client, and how many of these clients are not idle.
func (s *State) countClients() (connected, active int) {
	for _, sock := range s.sockets {
		if sock.closing || sock.Parked {
			continue
		}
		connected++
		if !sock.Idle {
			active++
		}
	}
	return connected, active
}

// toDevices addresses an event to the user's own devices.
func (s *State) toDevices(e protocol.Event) protocol.Event {
	return e.To(protocol.UserTopic(s.id))
}

// milliseconds converts a duration, so that it can be added to an Instant or compared with a difference of Instants.
func milliseconds(d time.Duration) protocol.Instant { return protocol.Instant(d.Milliseconds()) }
