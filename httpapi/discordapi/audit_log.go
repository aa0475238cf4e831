package discordapi

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() { register(route{method: "GET", path: "/guilds/{guild}/audit-logs", handle: getAuditLog}) }

// maxAuditEntries is how many of the newest entries of a log a request can reach.
const maxAuditEntries = 1000

// auditActions has the counterpart of each action of the moderation log.
var auditActions = map[string]discord.AuditAction{
	protocol.LogKick: discord.AuditKick, protocol.LogBan: discord.AuditBan, protocol.LogUnban: discord.AuditUnban,
	protocol.LogTimeout: discord.AuditMemberUpdate, protocol.LogRemoveTimeout: discord.AuditMemberUpdate,
	protocol.LogDeleteMessage: discord.AuditMessageDelete, protocol.LogPin: discord.AuditPin, protocol.LogUnpin: discord.AuditUnpin,
}

// auditQuery selects entries. Zero fields select all.
type auditQuery struct {
	action              discord.AuditAction
	user, after, before discord.Snowflake
	limit               int
	isOldestFirst       bool
}

func (r *request) auditQuery() (q auditQuery, err error) {
	var errs [4]error
	q.limit, errs[0] = r.pageSize(protocol.DefaultPage, protocol.MaxPage)
	q.user, errs[1] = r.queryID("user_id", 0)
	q.after, errs[2] = r.queryID("after", 0)
	q.before, errs[3] = r.queryID("before", translate.Newest)
	action, err := strconv.Atoi(cmp.Or(r.query("action_type"), "0"))
	if err != nil {
		return q, discord.Invalid("action_type", "Must be a number.")
	}
	q.action, q.isOldestFirst = discord.AuditAction(action), r.query("after") != ""
	return q, cmp.Or(errs[:]...)
}

func (q auditQuery) selects(e discord.AuditEntry) bool {
	return e.ID > q.after && e.ID < q.before && cmp.Or(q.action, e.Action) == e.Action && cmp.Or(q.user, e.UserID) == e.UserID
}

func getAuditLog(r *request) (any, error) {
	q, errQuery := r.auditQuery()
	o, err := r.outline()
	if err := cmp.Or(errQuery, err); err != nil {
		return nil, err
	}
	var entries []discord.AuditEntry
	users := map[discord.Snowflake]discord.User{}
	for offset := 0; offset < maxAuditEntries && (len(entries) < q.limit || q.isOldestFirst); offset += protocol.MaxPage {
		fields := translate.Fields{"communityId": r.community, "limit": protocol.MaxPage, "offset": offset}
		log, err := translate.Do[protocol.ModerationLog](r.View, protocol.ModerationLogs, fields)
		if err != nil {
			return nil, err
		}
		page, err := r.auditEntries(o, log.Logs, users)
		if err != nil {
			return nil, err
		}
		entries = append(entries, slices.DeleteFunc(page, func(e discord.AuditEntry) bool { return !q.selects(e) })...)
		if len(log.Logs) < protocol.MaxPage {
			break
		}
	}
	settings, err := r.settingEntries(o, q, users)
	if err != nil {
		return nil, err
	}
	entries = append(entries, settings...)
	slices.SortFunc(entries, func(a, b discord.AuditEntry) int { return cmp.Compare(b.ID, a.ID) })
	entries = slices.CompactFunc(entries, func(a, b discord.AuditEntry) bool { return a.ID == b.ID }) // new entries shift the pages
	if q.isOldestFirst {
		slices.Reverse(entries)
	}
	entries = entries[:min(len(entries), q.limit)]
	maps.DeleteFunc(users, func(id discord.Snowflake, _ discord.User) bool {
		return !slices.ContainsFunc(entries, func(e discord.AuditEntry) bool { return e.UserID == id || e.TargetID == id })
	})
	return discord.AuditLog{Entries: entries, Users: slices.Collect(maps.Values(users))}, nil
}

// auditTarget returns the user whom an entry is about, or zero.
func auditTarget(e protocol.ModerationEntry) protocol.UserID {
	author := protocol.ValueOr(e.TargetMessage, protocol.MessageRef{}).AuthorID
	return protocol.ValueOr(cmp.Or(e.TargetUserID, author), protocol.UserID{})
}

// auditEntries translates entries, and adds their users to a map. It leaves out those that Discord lacks, and those
// about a message that is purged or in a channel that the bot can't read.
func (r *request) auditEntries(o *translate.Outline, log []protocol.ModerationEntry, users map[discord.Snowflake]discord.User) ([]discord.AuditEntry, error) {
	var named []protocol.UserID
	for _, e := range log {
		named = append(named, protocol.ValueOr(e.ModeratorID, protocol.UserID{}), auditTarget(e))
	}
	profiles, err := r.Users(named...)
	if err != nil {
		return nil, err
	}
	for _, user := range profiles {
		users[user.ID] = user
	}
	readable, err := translate.Do[[]protocol.Channel](r.View, protocol.ChannelMentionable, translate.Fields{"communityId": r.community})
	if err != nil && !translate.IsRefusal(err) {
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
		case details.MessageCount > 0: // the log doesn't record the channel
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
