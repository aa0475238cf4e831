package translate

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// addLastMessages sets LastMessageID in channels, DMs or threads. ids has their UUIDs in the same order, or zero to skip one.
func (v *View) addLastMessages(channels []discord.Channel, ids ...protocol.AnyID) error {
	wanted := slices.DeleteFunc(slices.Clone(ids), protocol.AnyID.IsZero)
	if len(wanted) == 0 {
		return nil
	}
	found, err := v.t.cfg.Store.LastMessages(v.Ctx, v.Caller.UserID, wanted)
	newest := keyed(found, func(m protocol.MessageRef) protocol.AnyID {
		return cmp.Or(protocol.AnyID(orZero(m.ParentMessageID)), m.Place().ID())
	})
	for i, id := range ids {
		if m, exists := newest[id]; exists {
			channels[i].LastMessageID = messageIDOf(m)
		}
	}
	return err
}

func (v *View) withLastMessage(channel discord.Channel, id [16]byte) (discord.Channel, error) {
	list := []discord.Channel{channel}
	err := v.addLastMessages(list, id)
	return list[0], err
}
