package dm

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errNamedThread = protocol.Forbidden(protocol.ReasonNotPossibleInDM, "Only channels have named threads and posts")

// refuseNamedThreads registers the operations on named threads that find their actor by a message, which may be in a group.
func refuseNamedThreads(k *turn.Kind[State]) {
	turn.On(k, protocol.ThreadUpdate, refuse[protocol.UpdateThread](errNamedThread))
	turn.On(k, protocol.ThreadRemove, refuse[protocol.RemoveThread](errNamedThread))
	turn.On(k, protocol.ThreadRemoveName, refuse[protocol.RemoveThreadName](errNamedThread))
	turn.On(k, protocol.ThreadFollowers, refuse[protocol.ListFollowers](errNamedThread))
	turn.On(k, protocol.ThreadAddFollower, refuse[protocol.AddFollower](errNamedThread))
	turn.On(k, protocol.ThreadRemoveFollower, refuse[protocol.RemoveFollower](errNamedThread))
	turn.On(k, protocol.PostGet, refuse[protocol.GetPost](errNamedThread))
	turn.On(k, protocol.PostMarkRead, refuse[protocol.MarkPostRead](errNamedThread))
}

// Forum implements conversation.Rules.
func (s *State) Forum() *protocol.Forum { return nil }
