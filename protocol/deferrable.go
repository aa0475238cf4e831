package protocol

import (
	"slices"
)

// Deferrable is implemented by messages between nodes for which nobody may be waiting.
type Deferrable interface {
	// CanWait reports whether the message and its answer may each wait a fifth of a second, to share a write with another
	// message. They keep their order with all messages between the same two nodes.
	CanWait() bool
}

// CanWait implements Deferrable.
func (*Typing) CanWait() bool { return true }

// CanWait implements Deferrable.
func (*RosterChanged) CanWait() bool { return true }

// CanWait implements Deferrable.
func (*PauseChannel) CanWait() bool { return true }

// CanWait implements Deferrable. Alerts reach every node with a member, and come with every message.
func (m *AddedNotifications) CanWait() bool {
	return !slices.ContainsFunc(m.Items, func(n AddedNotification) bool { return !IsAlertID(n.ID) })
}

// CanWait implements Deferrable.
func (m *Heartbeat) CanWait() bool { return m.IsRoutine }

// CanWait implements Deferrable.
func (m *AdvanceReadPosition) CanWait() bool { return !m.WithoutEcho.IsZero() }

// CanWait implements Deferrable.
func (m *MarkReads) CanWait() bool { return !m.IsAwaited }

// CanWait implements Deferrable.
func (m *Fanout) CanWait() bool {
	return m.Name == EventUserTyping.Name || m.Name == EventReadReceiptUpdated.Name && !m.Except.IsZero()
}
