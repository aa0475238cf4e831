package discordapi

import (
	"cmp"
	"net/http"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/guilds/{guild}/bans", handle: listBans},
		route{method: "GET", path: "/guilds/{guild}/bans/{user}", handle: getBan},
		route{method: "PUT", path: "/guilds/{guild}/bans/{user}", handle: banUser},
		route{method: "DELETE", path: "/guilds/{guild}/bans/{user}", handle: unbanUser},
		route{method: "POST", path: "/guilds/{guild}/bulk-ban", handle: banUsers},
	)
}

const (
	maxListedBans = 100_000 // the newest; each page reads them all, because Discord orders them by user
	maxBulkBans   = 200
)

var errNobodyBanned = discord.NewError(http.StatusBadRequest, 500000, "Failed to ban users")

func listBans(r *request) (any, error) {
	limit, errLimit := r.pageSize(protocol.ModerationPageSize, protocol.ModerationPageSize)
	after, errAfter := r.queryID("after", 0)
	before, errBefore := r.queryID("before", translate.Newest)
	_, err := r.guild()
	if err := cmp.Or(errLimit, errAfter, errBefore, err); err != nil {
		return nil, err
	}
	var users []protocol.UserID
	reasons := map[protocol.UserID]*string{}
	for fields := (translate.Fields{"communityId": r.community}); len(users) < maxListedBans; {
		page, err := translate.Do[[]protocol.Ban](r.View, protocol.ModerationBans, fields)
		if err != nil {
			return nil, err
		}
		for _, ban := range page {
			users, reasons[ban.UserID], fields["continuationToken"] = append(users, ban.UserID), ban.Reason, ban.ID
		}
		if len(page) < protocol.ModerationPageSize {
			break
		}
	}
	if users, err = r.UsersAfter(users, after); err != nil {
		return nil, err
	}
	if before != translate.Newest {
		later, err := r.UsersAfter(users, max(before, 1)-1)
		if err != nil {
			return nil, err
		}
		end := len(users) - len(later)
		users = users[max(end-limit, 0):end]
	}
	users = users[:min(len(users), limit)]
	profiles, err := r.Users(users...)
	bans := make([]discord.Ban, len(users))
	for i, user := range users {
		bans[i] = discord.Ban{User: profiles[user], Reason: reasons[user]}
	}
	return bans, err
}

// banTarget resolves {guild} and {user}, who need not be a member.
func (r *request) banTarget() (protocol.UserID, error) {
	_, errGuild := r.guild()
	user, err := r.id("user", discord.KindUser)
	return protocol.UserID(user), cmp.Or(errGuild, err)
}

func getBan(r *request) (any, error) {
	user, err := r.banTarget()
	if err != nil {
		return nil, err
	}
	ban, err := translate.Do[protocol.Ban](r.View, protocol.ModerationGetBan, r.moderation(user))
	if err != nil {
		return nil, err
	}
	profile, err := r.User(user)
	return discord.Ban{User: profile, Reason: ban.Reason}, err
}

type banRequest struct {
	UserIDs []discord.Snowflake `json:"user_ids"` // only of bulk-ban
	Seconds int                 `json:"delete_message_seconds"`
	Days    int                 `json:"delete_message_days"`
}

// ban bans a user. discord.py and discordgo send the body's fields in the query.
func (r *request) ban(user protocol.UserID, body banRequest) error {
	const day = 24 * 60 * 60
	seconds, _ := discord.ParseInt(r.query("delete_message_seconds")) // 0 if it is absent
	days, _ := discord.ParseInt(r.query("delete_message_days"))
	fields := r.moderation(user)
	fields["deleteMessageSeconds"] = cmp.Or(body.Seconds, seconds, day*body.Days, day*days)
	return do(r, protocol.ModerationBan, fields)
}

func banUser(r *request) (any, error) {
	var body banRequest
	user, err := r.banTarget()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	return nil, r.ban(user, body)
}

func unbanUser(r *request) (any, error) {
	user, err := r.banTarget()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.ModerationUnban, r.moderation(user))
}

func banUsers(r *request) (any, error) {
	var body banRequest
	_, err := r.guild()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	if len(body.UserIDs) == 0 || len(body.UserIDs) > maxBulkBans {
		return nil, discord.Invalid("user_ids", "Must be between 1 and 200 in length.")
	}
	users, err := r.RefsOf([]discord.Kind{discord.KindUser}, body.UserIDs...)
	if err != nil {
		return nil, err
	}
	var banned, failed discord.List[discord.Snowflake]
	for _, id := range body.UserIDs {
		user, isKnown := users[id]
		if isKnown {
			err = r.ban(protocol.UserID(user.ID), body)
		}
		switch {
		case !isKnown || hasReason(err, protocol.ReasonOutranked, protocol.ReasonUserNotFound):
			failed = append(failed, id)
		case err != nil:
			return nil, err
		default:
			banned = append(banned, id)
		}
	}
	if len(banned) == 0 {
		return nil, errNobodyBanned
	}
	return translate.Fields{"banned_users": banned, "failed_users": failed}, nil
}
