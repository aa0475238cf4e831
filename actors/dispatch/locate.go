package dispatch

import (
	"cmp"
	"context"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/protocol"
)

// locate returns the kind and id of the actor that gets the command of an operation. Operation.Key names the request
// field with an id, and Operation.Locate says how the actor follows from this id:
//
//	channel.get  {"id": channel}         LocateChannel: the community of the channel
//	message.get  {"id": message}         LocateMessage: the place of the message
//	receipt.mark {"channelId": channel}  LocatePlace: the channel, or the group if the request names one instead
//	channel.list {"communityId": ...}    LocateDirect: the actor with this id
//
// For an unknown id, no actor can check the caller's permission. So the caller gets ErrForbidden, which hides whether
// the id exists. Exceptions are the operations in revealsUnknownIDs, and callers who are permitted whatever the id is.
func (c *call) locate(ctx context.Context, req decoded, mayWait bool) (kind protocol.Kind, actor string, err error) {
	d, p, caller := c.d, c.plan, c.caller
	kind = p.op.Home  // the kind of actor that normally handles the operation
	switch p.op.Key { // three special keys name no request field
	case protocol.KeySingleton: // the only actor of its kind
		return kind, protocol.InstanceKey, nil
	case protocol.KeyCaller:
		return kind, caller.UserID.String(), nil
	case protocol.KeyNew: // the actor of the thing that the request creates
		return kind, req.newID.String(), nil
	}
	idText := req.key // what the client has sent in the field that Operation.Key names
	if p.op.Locate == protocol.LocatePlace && idText == "" && req.group != "" {
		kind, idText = protocol.KindDM, req.group // the client has sent a group's id instead
	}
	id, err := protocol.ParseID[protocol.AnyID](idText)
	if err != nil {
		return "", "", p.badIDError(caller, req.fault)
	}
	actor = id.String()
	switch {
	case p.op.Locate == protocol.LocateMessage:
		var place protocol.Place
		place, err = cachedOrLoad(ctx, mayWait, d.messages, protocol.MessageID(id), d.placeOfMessage)
		kind, actor = place.Kind(), place.ID().String()
	case p.op.Locate == protocol.LocateChannel:
		var community protocol.CommunityID
		community, err = cachedOrLoad(ctx, mayWait, d.channels, protocol.ChannelID(id), d.cfg.DB.CommunityOfChannel)
		actor = community.String()
	case p.op.Locate == protocol.LocateAlias && !mayWait: // alias groups have no cache
		err = errMustWait
	case p.op.Locate == protocol.LocateAlias:
		var community protocol.CommunityID
		community, err = d.cfg.DB.CommunityOfAlias(ctx, protocol.AliasGroupID(id))
		actor = community.String()
	// In the remaining cases, id names the actor itself. A client has sent the id, so check that the place or community exists.
	case kind == protocol.KindChannel:
		_, err = cachedOrLoad(ctx, mayWait, d.channels, protocol.ChannelID(id), d.cfg.DB.CommunityOfChannel)
	case kind == protocol.KindDM:
		_, err = cachedOrLoad(ctx, mayWait, d.groups, protocol.GroupID(id), d.cfg.DB.ExistingGroup)
	case kind == protocol.KindCommunity:
		_, err = cachedOrLoad(ctx, mayWait, d.communities, protocol.CommunityID(id), d.cfg.DB.ExistingCommunity)
	}
	if protocol.HasCode(err, protocol.CodeNotFound) {
		if req.fault != nil { // a fault takes precedence over NotFound, as in the replies of actors
			err = req.fault
		}
		err = hideUnless(revealsUnknownIDs[p.op.Name] || permitted(p.op, caller), err)
	}
	return kind, actor, err
}

// revealsUnknownIDs lists the operations that reveal to every caller whether an id exists, as existing clients expect.
var revealsUnknownIDs = map[string]bool{
	protocol.MessageEdit.Name: true, protocol.MessageDelete.Name: true, protocol.AttachmentAdd.Name: true,
	protocol.NotificationOverrideGet.Name: true, protocol.NotificationOverrideSet.Name: true,
	protocol.NotificationOverrideDelete.Name: true,
}

// badIDError returns the error for a request whose key field is missing or malformed. fault may be nil. Most operations
// hide this error, as locate hides unknown ids.
func (p *plan) badIDError(caller protocol.Caller, fault *protocol.Error) error {
	acceptsChannelOrGroup := p.op.Locate == protocol.LocatePlace
	if acceptsChannelOrGroup && p.op.Name != protocol.MessageSend.Name { // these show the error to every caller
		return cmp.Or(fault, protocol.ErrOneContext) // the request must name either a channel or a group
	}
	if fault == nil { // for example, message.send with neither a channel nor a group: its rules make both optional
		name := p.fields[p.keyField].name
		fault = protocol.Invalid([]protocol.FieldError{{Field: name, Rule: "isUuid", Message: name + " must be a UUID"}})
	}
	// Existing clients expect ReceiptPeers to report a malformed id to every caller, although it hides unknown ids.
	isVisible := revealsUnknownIDs[p.op.Name] || p.op.Name == protocol.ReceiptPeers.Name
	return hideUnless(isVisible || permitted(p.op, caller), fault)
}

// hideUnless returns err if the caller may see it, and otherwise ErrForbidden, which does not reveal if an id exists.
func hideUnless(isVisible bool, err error) error {
	if isVisible {
		return err
	}
	return protocol.ErrForbidden
}

// placeOfMessage reads the place of a message, or returns NotFound if the message does not exist. It also tries the
// cache, which this node may fill in the meantime.
func (d *Dispatcher) placeOfMessage(ctx context.Context, id protocol.MessageID) (place protocol.Place, err error) {
	d.retryWhileUnstored(ctx, func() (done bool) {
		place, err = cachedOrLoad(ctx, true /* may wait */, d.messages, id, d.cfg.DB.PlaceOfMessage)
		return !protocol.HasCode(err, protocol.CodeNotFound) || !mayBeUnstored(id)
	})
	return place, err
}

const (
	maxStoreDelay       = 5 * time.Second        // a message older than this is either stored or does not exist
	firstDelay          = 10 * time.Millisecond  // before the second lookup; each further delay is twice as long
	defaultStoreTimeout = 300 * time.Millisecond // for Dispatcher.storeTimeout
)

// retryWhileUnstored repeats a lookup that may find nothing because a message is still unstored: clients use messages
// and their files as soon as they receive them. It returns when lookup returns true, or after storeTimeout.
func (d *Dispatcher) retryWhileUnstored(ctx context.Context, lookup func() (done bool)) {
	ctx, cancel := context.WithTimeout(ctx, d.storeTimeout)
	defer cancel()
	for delay := firstDelay; !lookup() && ctx.Err() == nil; delay *= 2 {
		select {
		case <-ctx.Done():
		case <-time.After(delay):
		}
	}
}

// mayBeUnstored reports whether a message is so new that it may be unstored. Its id contains the time of its creation.
// Without Abs, an id with a time far in the future would count as new until that time.
func mayBeUnstored(id protocol.MessageID) bool { return time.Since(id.Time()).Abs() <= maxStoreDelay }

// cachedOrLoad returns the value of a key from the cache, or loads it. load returns NotFound for a key that does not
// exist. NotFound is not cached, because the key may be created a moment later.
func cachedOrLoad[K comparable, V any](
	ctx context.Context, mayWait bool, cache *lru.Cache[K, V], key K, load func(context.Context, K) (V, error),
) (V, error) {
	if v, ok := cache.Get(key); ok {
		return v, nil
	} else if !mayWait {
		return v, errMustWait
	}
	v, err := load(ctx, key)
	if err == nil {
		cache.Add(key, v)
	}
	return v, err
}
