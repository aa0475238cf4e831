package voiceroom

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// resumeTime is how long after the end of a call its last users can continue it, if they lost their connections.
const resumeTime = 30 * time.Second

// announceCall brings the message about the call of a group up to date. It changes r.room.callMessage only for steps that
// have succeeded, so the next reconciliation repeats the others.
func (r *reconciliation) announceCall(ctx context.Context) error {
	room, m := &r.room, &r.room.callMessage
	isOver := m.ID.IsZero() || m.EmptySince != 0
	if room.place.Group.IsZero() || isOver && len(r.users) == 0 {
		return nil
	}
	if len(r.users) == 0 {
		return r.announceEnd(ctx)
	}
	users := make([]protocol.UserID, len(r.users))
	for i := range r.users {
		users[i] = r.users[i].ID
	}
	if isOver && !r.resumesCall() { // the id is stored first, so that no later activation posts a second message
		next := persistence.CallMessage{ID: protocol.NewID[protocol.MessageID](), Users: users, SeenAt: r.startedAt}
		if err := room.db.StoreCallMessage(ctx, room.id, next); err != nil {
			return err
		}
		*m = next
	}
	if isConnected := len(users) > len(r.missingSince); isConnected {
		m.SeenAt = r.startedAt
	}
	if isOver || !m.IsPosted || !slices.Equal(users, m.Users) {
		if err := r.sendAnnouncement(ctx, users, nil /* no end */); err != nil {
			return err
		}
		m.Users, m.EmptySince = users, 0
	}
	return room.db.StoreCallMessage(ctx, room.id, *m)
}

func (r *reconciliation) resumesCall() bool {
	m := &r.room.callMessage
	isBack := func(user protocol.UserID) bool { return indexOf(r.users, user) >= 0 }
	isSameCall := slices.ContainsFunc(m.Users, isBack) || slices.ContainsFunc(r.users, r.keptConnection)
	return isSameCall && elapsed(r.startedAt, m.EmptySince) < resumeTime
}

// keptConnection reports whether a user still has their previous connection. On a slow device it outlasts hanging up.
func (r *reconciliation) keptConnection(u protocol.VoiceUser) bool {
	return !r.noParticipants && r.connections[u.ID] == r.room.connections[u.ID]
}

func (r *reconciliation) announceEnd(ctx context.Context) error {
	room, m := &r.room, &r.room.callMessage
	// The time in which the server was down does not count.
	endedAt := min(r.startedAt, m.SeenAt+protocol.Instant(room.cfg.ReconcileInterval.Milliseconds()))
	if err := r.sendAnnouncement(ctx, m.Users, &endedAt); err != nil {
		return err
	}
	m.Users, m.EmptySince = slices.DeleteFunc(slices.Clone(m.Users), room.isLeaving), r.startedAt
	return room.db.StoreCallMessage(ctx, room.id, *m)
}

func (r *reconciliation) sendAnnouncement(ctx context.Context, users []protocol.UserID, endedAt *protocol.Instant) error {
	m := &r.room.callMessage
	request := &protocol.AnnounceCall{Message: m.ID, IsPosted: m.IsPosted, Users: users, EndedAt: endedAt}
	if _, err := r.room.ask(ctx, string(protocol.KindDM), r.room.id.String(), request); err != nil {
		return err
	}
	m.IsPosted = true
	return nil
}
