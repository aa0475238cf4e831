package discordapi

import (
	"cmp"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(route{method: "PATCH", path: "/guilds/{guild}/channels", handle: reorderChannels})
}

// channelPlace says where a request puts a channel or category.
type channelPlace struct {
	Position         *int                                `json:"position"`
	ParentID         discord.Optional[discord.Snowflake] `json:"parent_id"`
	SyncsPermissions discord.Bool                        `json:"lock_permissions"`
}

// categoryOf returns nil for the ID 0.
func (r *request) categoryOf(id discord.Snowflake) (*protocol.CategoryID, error) {
	if id == 0 {
		return nil, nil
	}
	category, err := r.Resolve(discord.KindCategory, id)
	return new(protocol.CategoryID(category)), err
}

func reorderChannels(r *request) (any, error) {
	var body []struct {
		ID discord.Snowflake `json:"id"`
		channelPlace
	}
	o, err := r.outline()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	listed := map[discord.Snowflake]protocol.AnyID{}
	for ref, id := range o.IDs {
		if ref.Kind == discord.KindChannel || ref.Kind == discord.KindCategory {
			listed[id] = ref.ID
		}
	}
	places := map[protocol.AnyID]channelPlace{}
	for _, entry := range body {
		id, isListed := listed[entry.ID]
		if !isListed {
			return nil, discord.ErrUnknownChannel
		}
		places[id] = entry.channelPlace
	}
	return nil, r.moveChannels(o, places)
}

// moveChannels first moves channels to the ends of their new categories, and then sets the positions.
func (r *request) moveChannels(o *translate.Outline, places map[protocol.AnyID]channelPlace) error {
	for _, c := range o.Native.Channels {
		place := places[protocol.AnyID(c.ID)]
		if !place.ParentID.Given || place.ParentID.OrZero() == o.IDs.Of(discord.KindCategory, protocol.ValueOr(c.CategoryID, protocol.CategoryID{})) {
			continue
		}
		category, err := r.categoryOf(place.ParentID.OrZero())
		if err == nil {
			err = do(r, protocol.ChannelMove, translate.Fields{"id": c.ID, "categoryId": category, "syncPermissions": place.SyncsPermissions})
		}
		if err != nil {
			return err
		}
	}
	positions := map[protocol.AnyID]int{}
	for id, place := range places {
		if place.Position != nil {
			positions[id] = *place.Position
		}
	}
	if len(positions) == 0 {
		return nil
	}
	return r.setPositions(o.Native.Community.ID, positions)
}

// setPositions orders the categories, and the channels of each type in each category.
func (r *request) setPositions(community protocol.CommunityID, positions map[protocol.AnyID]int) error {
	o, err := r.Outline(community)
	if err != nil {
		return err
	}
	type group struct {
		channelType string
		category    protocol.CategoryID
	}
	groups := map[group][]placed{}
	for _, c := range o.Native.Channels {
		g := group{c.Type, protocol.ValueOr(c.CategoryID, protocol.CategoryID{})}
		groups[g] = append(groups[g], placed{protocol.AnyID(c.ID), c.Position})
	}
	for g, channels := range groups {
		err := rearrange(channels, positions, func(id protocol.AnyID, before *protocol.AnyID) error {
			fields := translate.Fields{"id": id, "beforeId": before}
			if !g.category.IsZero() {
				fields["categoryId"] = g.category
			}
			return do(r, protocol.ChannelMove, fields)
		})
		if err != nil {
			return err
		}
	}
	var categories []placed
	for _, k := range o.Native.Categories {
		categories = append(categories, placed{protocol.AnyID(k.ID), k.Position})
	}
	return rearrange(categories, positions, func(id protocol.AnyID, before *protocol.AnyID) error {
		return do(r, protocol.CategoryMove, translate.Fields{"communityId": community, "id": id, "beforeId": before})
	})
}
