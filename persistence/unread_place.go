package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// selectChannelPlaces returns one row for each element of $1, which may be null, in the same order.
var selectChannelPlaces = query(`
	SELECT c.community_id, coalesce(c.type, '') FROM unnest($1::uuid[]) WITH ORDINALITY AS wanted (id, n)
	LEFT JOIN channel c ON c.id = wanted.id ORDER BY wanted.n`)

// PlaceUnread adds the community and the type of each channel to unread counts.
func (db *DB) PlaceUnread(ctx context.Context, counts []protocol.Unread) ([]protocol.PlacedUnread, error) {
	channels := make([]*protocol.ChannelID, len(counts))
	for i := range counts {
		channels[i] = counts[i].ChannelID
	}
	type place struct {
		Community *protocol.CommunityID
		Type      string
	}
	places, err := listRows(ctx, db, "find communities of channels", scanStruct[place], selectChannelPlaces, channels)
	placed := make([]protocol.PlacedUnread, len(places))
	for i, p := range places {
		placed[i] = protocol.PlacedUnread{Unread: counts[i], CommunityID: p.Community, ChannelType: p.Type}
	}
	return placed, err
}
