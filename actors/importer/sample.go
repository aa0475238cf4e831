package importer

import (
	"context"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// Sampler lets the dry run of a Remote find the channels in which messages would be misplaced.
type Sampler interface {
	// ChannelsWithHistory returns the channels whose messages the import would read.
	ChannelsWithHistory() []Key
	// Sample returns the oldest and the newest messages after a cursor, with only their Key and SentAt.
	Sample(ctx context.Context, channel Key, cursor string) ([]Message, error)
}

func (s *Store) sampleOrder(ctx context.Context, source Remote) error {
	if s.Import == nil {
		return nil
	}
	s.dryRun.isSampled = true
	for _, channel := range source.ChannelsWithHistory() {
		if err := s.sampleChannel(ctx, source, channel); err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) sampleChannel(ctx context.Context, source Remote, key Key) error {
	id := persistence.ImportedID(source.Origin(), "channel", key)
	order, err := s.Import.OrderOf(ctx, []protocol.AnyID{id})
	if err != nil || order[id].Latest == 0 {
		return err
	}
	cursor, _, err := s.Import.State(ctx, "cursor", id)
	if err != nil {
		return err
	}
	sample, err := source.Sample(ctx, key, cursor)
	if err != nil {
		return err
	}
	var misplaced []string
	for _, m := range sample {
		placed := protocol.Message{ChannelID: new(protocol.ChannelID(id)), SentAt: protocol.InstantOf(m.SentAt)}
		if order.Misplaces(&importdb.Message{Message: placed}, id) {
			misplaced = append(misplaced, persistence.ImportedID(source.Origin(), "message", m.Key).String())
		}
	}
	known, err := s.lookUp(ctx, "message", misplaced)
	if count := len(misplaced) - len(known); count > 0 {
		s.dryRun.misplaced[id.String()] = int64(count)
	}
	return err
}
