package translate

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// maxAuditEntries is how many of the newest entries of a log a request can reach.
const maxAuditEntries = 1000

// auditActions has the counterpart of each action of the moderation log.
var auditActions = map[string]discord.AuditAction{
	protocol.LogKick: discord.AuditKick, protocol.LogBan: discord.AuditBan, protocol.LogUnban: discord.AuditUnban,
	protocol.LogTimeout: discord.AuditMemberUpdate, protocol.LogRemoveTimeout: discord.AuditMemberUpdate,
	protocol.LogDeleteMessage: discord.AuditMessageDelete, protocol.LogPin: discord.AuditPin, protocol.LogUnpin: discord.AuditUnpin,
}

// AuditQuery selects entries. A zero Action or User selects all.
type AuditQuery struct {
	Action              discord.AuditAction
	User, After, Before discord.Snowflake
	Limit               int
	IsOldestFirst       bool
}

func (q AuditQuery) selects(e discord.AuditEntry) bool {
	return e.ID > q.After && e.ID < q.Before && cmp.Or(q.Action, e.Action) == e.Action && cmp.Or(q.User, e.UserID) == e.UserID
}

// AuditLog reads a page of the audit log.
func (o *Outline) AuditLog(q AuditQuery) (*discord.AuditLog, error) {
	var entries []discord.AuditEntry
	users := map[discord.Snowflake]discord.User{}
	for offset := 0; offset < maxAuditEntries && (len(entries) < q.Limit || q.IsOldestFirst); offset += protocol.MaxPage {
		fields := Fields{"communityId": o.Native.Community.ID, "limit": protocol.MaxPage, "offset": offset}
		log, err := Do[protocol.ModerationLog](o.v, protocol.ModerationLogs, fields)
		if err != nil {
			return nil, err
		}
		recent := slices.DeleteFunc(log.Logs, func(e protocol.ModerationEntry) bool { return e.CreatedAt < q.After.Time() })
		if len(recent) == 0 {
			break
		}
		page, err := o.auditEntries(recent, users)
		if err != nil {
			return nil, err
		}
		entries = append(entries, slices.DeleteFunc(page, func(e discord.AuditEntry) bool { return !q.selects(e) })...)
		if len(recent) < protocol.MaxPage {
			break
		}
	}
	settings, err := o.settingEntries(q, users)
	if err != nil {
		return nil, err
	}
	entries = append(entries, settings...)
	slices.SortFunc(entries, func(a, b discord.AuditEntry) int { return cmp.Compare(b.ID, a.ID) })
	entries = slices.CompactFunc(entries, func(a, b discord.AuditEntry) bool { return a.ID == b.ID }) // new entries shift the pages
	if q.IsOldestFirst {
		slices.Reverse(entries)
	}
	entries = entries[:min(len(entries), q.Limit)]
	maps.DeleteFunc(users, func(id discord.Snowflake, _ discord.User) bool {
		return !slices.ContainsFunc(entries, func(e discord.AuditEntry) bool { return e.UserID == id || e.TargetID == id })
	})
	return &discord.AuditLog{Entries: entries, Users: slices.Collect(maps.Values(users))}, nil
}

// auditTarget returns the user whom an entry is about, or zero.
func auditTarget(e protocol.ModerationEntry) protocol.UserID {
	author := protocol.ValueOr(e.TargetMessage, protocol.MessageRef{}).AuthorID
	return protocol.ValueOr(cmp.Or(e.TargetUserID, author), protocol.UserID{})
}

// auditEntries translates entries, and adds their users to a map. It leaves out those that Discord lacks, and those
// about a message that is purged or in a channel that the bot can't read.
func (o *Outline) auditEntries(log []protocol.ModerationEntry, users map[discord.Snowflake]discord.User) ([]discord.AuditEntry, error) {
	var named []protocol.UserID
	for _, e := range log {
		named = append(named, protocol.ValueOr(e.ModeratorID, protocol.UserID{}), auditTarget(e))
	}
	profiles, err := o.v.Users(named...)
	if err != nil {
		return nil, err
	}
	for _, user := range profiles {
		users[user.ID] = user
	}
	readable, err := Do[[]protocol.Channel](o.v, protocol.ChannelMentionable, Fields{"communityId": o.Native.Community.ID})
	if err != nil && !IsRefusal(err) {
		return nil, err
	}
	var entries []discord.AuditEntry
	for _, e := range log {
		var details protocol.LogDetails
		_ = json.Unmarshal(e.Metadata, &details) // an imported entry can have any metadata
		entry := discord.AuditEntry{
			ID: discord.NewSnowflake(e.CreatedAt, e.ID), Action: auditActions[e.Action], Reason: e.Reason,
			UserID: profiles[protocol.ValueOr(e.ModeratorID, protocol.UserID{})].ID, TargetID: profiles[auditTarget(e)].ID,
		}
		switch m := e.TargetMessage; {
		case entry.Action < discord.AuditMemberUpdate:
		case details.Deafen:
			entry.Changes = []discord.AuditChange{{Key: "deaf", NewValue: e.Action == protocol.LogTimeout}}
		case details.VoiceMute:
			entry.Changes = []discord.AuditChange{{Key: "mute", NewValue: e.Action == protocol.LogTimeout}}
		case entry.Action == discord.AuditMemberUpdate:
			entry.Changes = []discord.AuditChange{{Key: "communication_disabled_until", NewValue: discord.TimeOf(details.ExpiresAt)}}
		case details.MessageCount > 0: // the entry doesn't name the channel
			entry.Action, entry.TargetID, entry.Options = discord.AuditBulkDelete, 0, map[string]string{"count": strconv.Itoa(details.MessageCount)}
		case details.ReactionCount > 0 || m == nil || !slices.ContainsFunc(readable, func(c protocol.Channel) bool { return c.ID == m.Place().Channel }):
			continue
		default:
			entry.Options = map[string]string{
				"channel_id": o.IDs.Of(discord.KindChannel, m.Place().Channel).String(), "count": "1",
				"message_id": discord.MessageID(m.Place(), m.Seq, m.SentAt).String(),
			}
		}
		entries = append(entries, entry)
	}
	return entries, nil
}
