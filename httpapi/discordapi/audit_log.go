package discordapi

import (
	"cmp"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() { register(route{method: "GET", path: "/guilds/{guild}/audit-logs", handle: getAuditLog}) }

func (r *request) auditQuery() (q translate.AuditQuery, err error) {
	var errs [4]error
	q.Limit, errs[0] = r.pageSize(protocol.DefaultPage, protocol.MaxPage)
	q.User, errs[1] = r.queryID("user_id", 0)
	q.After, errs[2] = r.queryID("after", 0)
	q.Before, errs[3] = r.queryID("before", translate.Newest)
	action, isNumber := discord.ParseInt(cmp.Or(r.query("action_type"), "0"))
	if !isNumber {
		return q, discord.Invalid("action_type", "Must be a number.")
	}
	q.Action, q.IsOldestFirst = discord.AuditAction(action), r.query("after") != ""
	return q, cmp.Or(errs[:]...)
}

func getAuditLog(r *request) (any, error) {
	q, errQuery := r.auditQuery()
	o, err := r.outline()
	if err := cmp.Or(errQuery, err); err != nil {
		return nil, err
	}
	return o.AuditLog(q)
}
