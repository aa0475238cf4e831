package importer

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// loadCutoffs prepares countExpiring for a batch of messages.
func (s *Store) loadCutoffs(ctx context.Context, messages []*MessageRow) (err error) {
	if s.DB == nil {
		return nil
	}
	communities := map[protocol.AnyID]*string{}
	for _, m := range messages {
		if m.ChannelID == nil && m.DirectMessageGroupID == nil { // it is refused later
			continue
		}
		place := m.Place().ID()
		communities[place] = nil
		if s.IsDryRun() {
			communities[place] = s.dryRun.channelCommunities[place.String()]
		}
	}
	s.cutoffs, err = s.DB.RetentionCutoffsIn(ctx, communities)
	return err
}

// countExpiring counts an added message if a retention period will delete it or its files.
func (s *Store) countExpiring(m *MessageRow) {
	switch cutoff := s.cutoffs[m.Place().ID()]; {
	case m.Pinned && m.ChannelID != nil:
	case m.SentAt < cutoff.Messages:
		s.report.of(KindMessage).Expiring++
	case m.SentAt < cutoff.Files:
		s.report.of(KindMessage).LosingFiles++
	}
}

func (r report) expiring() protocol.ImportExpiry {
	return protocol.ImportExpiry{Messages: r.of(KindMessage).Expiring, LosingFiles: r.of(KindMessage).LosingFiles}
}
