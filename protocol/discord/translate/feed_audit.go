package translate

import (
	"math"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// maxCommitDelay is how much older than its event a new entry or invite can be. Several actors write to the log, so entries
// don't appear in the order of their IDs.
const maxCommitDelay protocol.Instant = 30_000

// knownLog is what a bot has received of an audit log.
type knownLog struct {
	Since protocol.Instant    `json:"since"` // older entries are not sent anymore
	Sent  []discord.Snowflake `json:"sent"`  // the newer ones, ascending

	askedAt time.Time
}

// auditLogChanged reads the log as the bot, so that events have the same entries as the route, and hide the same.
func (s *step) auditLogChanged(e protocol.ListChanged) error {
	known, err := s.guild(e.CommunityID)
	if known == nil || s.isCoveredBy(known.Log.askedAt) {
		return err
	}
	updated := *known
	updated.Log = knownLog{Since: max(known.Log.Since, e.At-maxCommitDelay), askedAt: time.Now()}
	o, err := s.Outline(e.CommunityID)
	if err != nil {
		return err
	}
	after := discord.NewSnowflake(updated.Log.Since, protocol.AnyID{})
	log, err := o.AuditLog(AuditQuery{After: after, Before: Newest, Limit: math.MaxInt, IsOldestFirst: true})
	if err != nil {
		return err
	}
	for _, entry := range log.Entries {
		if _, wasSent := slices.BinarySearch(known.Log.Sent, entry.ID); !wasSent {
			s.send(discord.EventAuditEntryCreate, discord.AuditEntryCreate{AuditEntry: entry, GuildID: known.ID})
		}
		updated.Log.Sent = append(updated.Log.Sent, entry.ID)
	}
	put(s, s.feed.state.Guilds, e.CommunityID, &updated)
	return nil
}
