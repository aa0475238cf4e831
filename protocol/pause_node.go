package protocol

import "time"

// A node pauses a channel whose events none of its sessions needs. The channel's activation then leaves the node out of those
// that only viewers get. Package relay decides when.

// PauseTime is how long an activation keeps a pause. It also forgets it when it stops, and when the members of the cluster change.
const PauseTime = 5 * time.Minute

// PauseChannel begins a pause.
type PauseChannel struct {
	Node  string `json:"n"`
	After Serial `json:"a"` // the event that the node didn't need; a pause that UnpauseChannel has overtaken is ignored
}

// UnpauseChannel ends a pause. The answer is *Unpaused, or *Done if the actor isn't running.
type UnpauseChannel struct {
	Node string `json:"n"`
}

// Unpaused means that the node gets all later events.
type Unpaused struct {
	Last     SeqMark       `json:"l"` // the newest message that was published since the activation's first pause
	QuietFor time.Duration `json:"q"` // the node has missed no event in this time
}

// AwaitUnpaused asks a relay to answer with *Done when the pauses of these topics that it's ending have ended.
type AwaitUnpaused struct {
	Topics []Topic `json:"t"`
}

// NeedsNoStart implements ForRunningActor.
func (*PauseChannel) NeedsNoStart() bool { return true }

// NeedsNoStart implements ForRunningActor.
func (*UnpauseChannel) NeedsNoStart() bool { return true }

// changesChannelList has the events that go to the topic of a private or hidden channel, and to the community otherwise.
// Clients show scheduled events with that list.
var changesChannelList = map[string]bool{
	EventChannelCreated.Name: true, EventChannelUpdated.Name: true, EventChannelDeleted.Name: true,
	EventCategoryUpdated.Name: true, EventCategoryDeleted.Name: true, EventChannelPermissionsUpdated.Name: true,
	EventScheduledEventCreated.Name: true, EventScheduledEventUpdated.Name: true, EventScheduledEventDeleted.Name: true,
}

// ChangesChannelList reports whether focused sessions get an event of a channel that isn't in focus.
func (e *Event) ChangesChannelList() bool { return changesChannelList[e.Name] }

// IsPausable reports whether a pause of the channel Topics[0] holds for an event.
func (e *Event) IsPausable() bool {
	isOfOneChannel := len(e.Topics) == 1 && e.Topics[0].Kind == TopicKindChannel
	return isOfOneChannel && !e.ChangesChannelList() && !e.EndsPauses()
}

// EndsPauses reports whether an event may make a channel read, so that passive sessions need its next message.
func (e *Event) EndsPauses() bool { return e.Name == EventDeleteMessage.Name }
