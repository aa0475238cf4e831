package dispatch

import (
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// AddKnownID caches the id as that of a channel and of a community, so that the dispatcher does not look for them in
// Postgres.
func (d *Dispatcher) AddKnownID(id string) {
	known, err := protocol.ParseID[protocol.AnyID](id)
	if err != nil {
		panic(err)
	}
	d.channels.Add(protocol.ChannelID(known), protocol.CommunityID(known))
	d.communities.Add(protocol.CommunityID(known), protocol.CommunityID(known))
}

func (d *Dispatcher) SetStoreTimeout(timeout time.Duration) { d.storeTimeout = timeout }

const FirstDelay = firstDelay

var ErrUnknownOperation = errUnknownOperation
