package importer

import (
	"context"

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
	if s.Import == nil || s.previewsDeleted() {
		return nil
	}
	s.dryRun.isSampled = true
	w, err := newRecordWriter(ctx, s, source)
	if err != nil {
		return err
	}
	for _, channel := range source.ChannelsWithHistory() {
		if err := w.sampleChannel(channel); err != nil {
			return err
		}
	}
	return nil
}

func (w *recordWriter) sampleChannel(key Key) error {
	chat, err := w.chatOf(key)
	if err != nil {
		return err
	}
	id := w.idOf("channel", chat)
	order, err := w.Import.OrderOf(w.ctx, []protocol.AnyID{id})
	if err != nil || order[id].Latest == 0 {
		return err
	}
	cursor, _, err := w.Import.State(w.ctx, "cursor", w.idOf("channel", key))
	if err != nil {
		return err
	}
	sample, err := w.remote.Sample(w.ctx, key, cursor)
	if err != nil {
		return err
	}
	var misplaced []string
	for _, m := range sample {
		placed := protocol.Message{ChannelID: new(protocol.ChannelID(id)), SentAt: protocol.InstantOf(m.SentAt)}
		if order.Misplaces(&importdb.Message{Message: placed}, id) {
			misplaced = append(misplaced, w.idOf("message", m.Key).String())
		}
	}
	known, err := w.lookUp(w.ctx, "message", misplaced)
	if count := len(misplaced) - len(known); count > 0 {
		w.dryRun.misplaced[id.String()] = int64(count)
	}
	return err
}
