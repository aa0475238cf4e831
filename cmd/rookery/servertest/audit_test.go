package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	auditLog    = "GET /api/audit-log/community/$our_community?"
	newestAudit = auditLog + "limit=1"
	noID        = "00000000-0000-0000-0000-000000000000"
)

func auditedMessage(channel string) string {
	return `{"channelId":"$our_` + channel + `","attachments":[],"spans":[{"type":"PLAINTEXT","text":"confidential"}]}`
}

func TestAuditLogHasWhoWhatAndWhy(t *testing.T) {
	testenv.Part(t, "server")
	const role, webhook = "/api/roles/community/$our_community/$our_role", "/api/channels/$our_general/webhooks"
	newManagedGuild(t).run([]manageStep{
		{"founder", newestAudit, "", "200; entries.0.kind=bot.add; entries.0.actorId=$our_founder; entries.0.userId=$our_plain"},

		{"manager", "POST /guilds/$guild/roles", `{"name":"Crew","permissions":"2"}`, "200; @role=id"},
		{"founder", auditLog + "kinds=role.create", "", "200; entries.#=1; entries.0.actorId=$our_manager; entries.0.reason=too loud; @our_role=entries.0.targetId"},
		{"founder", "PUT " + role, `{"name":"Mates","actions":["TIMEOUT_USER"],"exactActions":true}`, "200"},
		{"founder", "PUT " + role, `{"name":"Mates"}`, "200"},
		{"founder", "PUT " + role, `{"name":"Moderator"}`, "409"},
		{"target", "PUT " + role, `{"name":"Mine"}`, "403"},
		{"founder", auditLog + "kinds=role.update&actorId=$our_founder", "", `200; entries.#=1; entries.0.targetName=Mates; ` +
			`entries.0.changes.0={"field":"name","before":"Crew","after":"Mates"}; entries.0.changes.1.after=["TIMEOUT_USER"]`},
		{"manager", "PUT /guilds/$guild/members/$witness/roles/$role", "", "204"},
		{"manager", "DELETE /guilds/$guild/roles/$role", "", "204"},
		{"founder", auditLog + "userId=$our_witness", "", `200; entries.#.changes=[[{"field":"roles","after":["$our_role"]}]]; names.$our_role=Mates; users.#=2`},
		{"manager", "GET /guilds/$guild/audit-logs?action_type=32", "", `200; audit_log_entries.#.target_id=["$role"]; audit_log_entries.0.user_id=$manager`},
		{"manager", "GET /guilds/$guild/audit-logs?action_type=25", "", `200; audit_log_entries.0.target_id=$witness; audit_log_entries.0.changes.0.new_value.0.id=$role`},

		{"founder", "PUT /api/roles/community/$our_community/$our_moderatorRole", `{"actions":["KICK_USER"]}`, "200"},
		{"founder", "POST /api/roles/community/$our_community/reset-defaults", "", "200"},
		{"founder", newestAudit, "", `200; entries.0.kind=role.reset; entries.0.changes.#(of=="$our_moderatorRole").field=permissions`},

		{"founder", "POST " + webhook, `{"name":"CI"}`, "201; @our_webhook=id"},
		{"founder", "PATCH " + webhook + "/$our_webhook", `{"secret":"a shared secret"}`, "200"},
		{"founder", newestAudit, "", `200; entries.0.changes=[{"field":"signingSecret","after":"********"}]; @next=continuationToken`},
		{"founder", newestAudit + "&continuationToken=$next", "", `200; entries.#.kind=["webhook.create"]`},
		{"founder", newestAudit + "&continuationToken=x", "", `200; entries=[]`},

		{"founder", "POST /api/moderation/kick/$our_community/$our_witness", `{"reason":"spam"}`, "200"},
		{"founder", auditLog + "kinds=moderation.kick", "", `200; entries.#.reason=["spam"]`},
		{"founder", "GET /api/moderation/logs/$our_community?action=KICK_USER", "", `200; logs.0.reason=spam`},
	}...)
}

func TestAuditLogOfMessages(t *testing.T) {
	testenv.Part(t, "server")
	newManagedGuild(t).run([]manageStep{
		{"target", "POST /api/messages", auditedMessage("general"), "201; @our_own=id"},
		{"target", "POST /api/messages", auditedMessage("general"), "201; @our_one=id"},
		{"target", "DELETE /api/messages/$our_own", "", "204"},
		{"target", "PATCH /api/threads/$our_one", `{"name":"Tides"}`, "200"},
		{"founder", auditLog + "actorId=$our_target", "", "200; entries=[]"},

		{"founder", "PATCH /api/threads/$our_one", `{"locked":true}`, "200"},
		{"founder", "PATCH /api/threads/$our_one", `{"locked":true}`, "200"},
		{"founder", "POST /api/moderation/pin/$our_one", `{}`, "200"},
		{"founder", "DELETE /api/messages/$our_one", "", "204"},
		{"founder", auditLog + "userId=$our_target&actorId=$our_founder&limit=3", "", `200; entries.#.kind=["message.delete","message.pin","thread.update"]; ` +
			`entries.#.changes=[[],[],[{"field":"locked","before":false,"after":true}]]; entries.0.channelId=$our_general; names.$our_general=general`},
	}...)
}

// The bot "manager" lists the hidden channel without reading it, and the witness may only read the log.
func TestAuditLogHidesChannels(t *testing.T) {
	testenv.Part(t, "server")
	const isHidden = "200; entries.0.hidden=true; entries.0.actorId=$our_founder; entries.0.channelId=; entries.0.targetId=; " +
		"entries.0.targetName=; entries.0.userId=; entries.0.reason=; entries.0.changes=[]; names={}"
	const roles, webhooks = "POST /api/roles/community/$our_community", "/api/channels/$our_general/webhooks"
	newManagedGuild(t).run([]manageStep{
		{"founder", roles, `{"name":"Auditor","actions":["VIEW_MODERATION_LOGS"]}`, "201; @our_role=id"},
		{"founder", roles + "/assign", `{"userId":"$our_witness","roleId":"$our_role"}`, "204"},

		{"founder", "PATCH /api/channels/$our_hidden", `{"topic":"Plans"}`, "200"},
		{"witness", newestAudit, "", isHidden},
		{"manager", newestAudit, "", "200; entries.0.changes.0.after=Plans"},

		{"founder", "POST /api/messages", auditedMessage("hidden"), "201; @our_secret=id"},
		{"founder", "POST /api/moderation/pin/$our_secret", `{}`, "200"},
		{"manager", newestAudit, "", isHidden},
		{"manager", auditLog + "userId=$our_founder", "", "200; entries=[]"},

		{"founder", "POST " + webhooks, `{"name":"CI"}`, "201; @our_webhook=id"},
		{"founder", "PATCH " + webhooks + "/$our_webhook", `{"newChannelId":"$our_hidden"}`, "200"},
		{"witness", newestAudit, "", "200; entries.0.changes.0.after=" + noID + "; names.$our_hidden="},

		{"founder", "DELETE /api/channels/$our_hidden", "", "204"},
		{"witness", newestAudit, "", isHidden},
		{"witness", auditLog + "kinds=webhook.update", "", "200; entries.0.changes.0.after=" + noID + "; names.$our_hidden="},
		{"manager", newestAudit, "", "200; entries.0.targetName=hidden"},
		{"manager", auditLog + "kinds=message.pin&limit=1", "", isHidden},
		{"founder", "DELETE /api/channels/$our_second", "", "204"},
		{"witness", newestAudit, "", "200; entries.0.targetName=second"},
	}...)
}
