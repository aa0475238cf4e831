package dispatch

import (
	"cmp"
	"context"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/actors/dispatch/validate"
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
func (c *call) locate(ctx context.Context, req validate.Result, mayWait bool) (kind protocol.Kind, actor string, err error) {
	d, r, caller := c.d, c.route, c.caller
	kind = r.op.Home  // the kind of actor that normally handles the operation
	switch r.op.Key { // three special keys name no request field
	case protocol.KeySingleton: // the only actor of its kind
		return kind, protocol.InstanceKey, nil
	case protocol.KeyCaller:
		return kind, caller.UserID.String(), nil
	case protocol.KeyNew: // the actor of the thing that the request creates
		return kind, req.NewID.String(), nil
	}
	idText := req.Key // what the client has sent in the field that Operation.Key names
	if r.op.Locate == protocol.LocatePlace && idText == "" && req.Group != "" {
		kind, idText = protocol.KindDM, req.Group // the client has sent a group's id instead
	}
	id, err := protocol.ParseID[protocol.AnyID](idText)
	if err != nil {
		return "", "", r.badIDError(caller, req.Invalid)
	}
	actor = id.String()
	switch {
	case r.op.Locate == protocol.LocateMessage:
		var place protocol.Place
		place, err = cachedOrLoad(ctx, mayWait, d.messages, protocol.MessageID(id), d.placeOfMessage)
		kind, actor = place.Kind(), place.ID().String()
	case r.op.Locate == protocol.LocateChannel:
		var community protocol.CommunityID
		community, err = cachedOrLoad(ctx, mayWait, d.channels, protocol.ChannelID(id), d.cfg.DB.CommunityOfChannel)
		actor = community.String()
	case (r.op.Locate == protocol.LocateAlias || r.op.Locate == protocol.LocateTrash) && !mayWait: // they have no cache
		err = errMustWait
	case r.op.Locate == protocol.LocateTrash:
		err = d.cfg.DB.CheckLiveOrTrashed(ctx, protocol.CommunityID(id))
	case r.op.Locate == protocol.LocateAlias:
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
		if req.Invalid != nil { // a validation error takes precedence over NotFound, as in the replies of actors
			err = req.Invalid
		}
		err = hideUnless(revealsUnknownIDs[r.op.Name] || permitted(r.op, caller), err)
	}
	return kind, actor, err
}

// revealsUnknownIDs lists the operations that reveal to every caller whether an id exists, as existing clients expect.
var revealsUnknownIDs = map[string]bool{
	protocol.MessageEdit.Name: true, protocol.MessageDelete.Name: true, protocol.AttachmentAdd.Name: true,
	protocol.NotificationOverrideGet.Name: true, protocol.NotificationOverrideSet.Name: true,
	protocol.NotificationOverrideDelete.Name: true,
}

// badIDError returns the error for a request whose key field is missing or malformed. invalid may be nil. Most operations
// hide this error, as locate hides unknown ids.
func (r *route) badIDError(caller protocol.Caller, invalid *protocol.Error) error {
	acceptsChannelOrGroup := r.op.Locate == protocol.LocatePlace
	if acceptsChannelOrGroup && r.op.Name != protocol.MessageSend.Name { // these show the error to every caller
		return cmp.Or(invalid, protocol.ErrOneContext) // the request must name either a channel or a group
	}
	if invalid == nil { // for example, message.send with neither a channel nor a group: its rules make both optional
		name := string(r.op.Key)
		invalid = protocol.Invalid([]protocol.FieldError{{Field: name, Rule: "isUuid", Message: name + " must be a UUID"}})
	}
	// Existing clients expect ReceiptPeers to report a malformed id to every caller, although it hides unknown ids.
	isVisible := revealsUnknownIDs[r.op.Name] || r.op.Name == protocol.ReceiptPeers.Name
	return hideUnless(isVisible || permitted(r.op, caller), invalid)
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
	RetryWhileUnstored(ctx, d.storeTimeout, func() (done bool) {
		place, err = cachedOrLoad(ctx, true /* may wait */, d.messages, id, d.cfg.DB.PlaceOfMessage)
		return !protocol.HasCode(err, protocol.CodeNotFound) || !MayBeUnstored(id)
	})
	return place, err
}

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

// KnownCommunityOf returns the community of a channel that a recent request has named.
func (d *Dispatcher) KnownCommunityOf(channel protocol.ChannelID) (protocol.CommunityID, bool) {
	return d.channels.Get(channel)
}
