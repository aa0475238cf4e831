package servertest

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules/undo"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// unrestored has the tables and columns that may differ after a restore.
var unrestored = []string{
	// Records of what has happened
	"audit_entry", "moderation_log", "member_join", "ended_name", "newcomer", "channel.private_periods", "channel.opened_at",
	"channel.hidden_by",
	// Bookkeeping
	"actor_lease", "change_mark", "done_command", "untold_change", "snowflake",
	"search_changed", "search_due", "search_segment", "search_shard",
	// Inboxes are not reset
	"notification", "notification_review", "notification_event", "staff_message",
	// A scheduled job hands a report without a moderator to the server's admins, who keep it
	"report.on_server",
	// Derived, and incomplete in a scene
	"app_user.name_parts", "app_user.folded_name", "message.search_text", "message.last_reply_at", "thread_listing",
	// Given or added again
	"membership.id", "role_assignment.id", "role_assignment.assigned_at", "permission_override.id",
	"channel_membership.id", "channel_membership.joined_at", "channel_membership.added_by", "alias_group_member.id",
	"message.pinned_at", "message.pinned_by", "membership.unasked", "instance_invite_default_community.id",
	// A lifted ban stays as an inactive row, and its roles wait in an item
	"community_ban", "trash_item",
}

// destructiveRequests replace the lines of the matrix that destroy less than they can.
var destructiveRequests = map[string]string{
	"message.delete":     `{"id":"$message"}`,
	"user.delete":        `{"id":"$target"}`,
	"channel.delete":     `{"id":"$general"}`,
	"moderation.kick":    `{"communityId":"$community","userId":"$target","deleteMessageSeconds":604800}`,
	"moderation.timeout": `{"communityId":"$community","userId":"$target","durationSeconds":60,"deleteMessageSeconds":604800}`,
	"moderation.ban":     `{"communityId":"$community","userId":"$target","deleteMessageSeconds":604800}`,
	"role.assignMany":    `{"communityId":"$community","userIds":["$target"],"roleId":"$given","assigned":false}`,
	"channel.update":     `{"id":"$private","name":"x","topic":"y","isPrivate":false,"slowmodeSeconds":5,"slowmodeInThreads":true}`,
	"role.update": `{"communityId":"$community","roleId":"$given","name":"x","actions":["CREATE_MESSAGE"],"color":"#ff0000","hoist":true,
		"mentionable":true}`,
	"community.update": `{"id":"$community","name":"c-$new","language":"fr","description":"Closed","messageRetentionDays":30}`,
	"channel.move":     `{"id":"$general","categoryId":"$lastCategory","syncPermissions":true}`,
	"thread.update":    `{"parentMessageId":"$post","name":"Tides","locked":true,"solved":true,"tagIds":[]}`,
	"webhook.update":   `{"channelId":"$general","webhookId":"$webhook","name":"CD","mentionsEveryone":true,"newChannelId":"$second"}`,
	"scheduledEvent.update": `{"communityId":"$community","eventId":"$event","name":"Quiz","description":"Off","status":"canceled",
		"schedule":{"timeZone":"Asia/Tokyo","start":"2091-01-01T10:00","end":"2091-01-01T11:00"}}`,
	"automod.update": `{"communityId":"$community","ruleId":"$autoModRule",
		"rule":{"name":"Off","kind":"MENTIONS","limit":50,"alert":true}}`,
}

var ofEvents = []string{"scheduled_event.sequence", "scheduled_event.updated_at", "event_reminder"}

// setAnew has what else differs after undoing an operation.
var setAnew = map[string][]string{
	"bot.remove":                   {"role.id", "role.position", "role.created_at", "role_assignment.role_id", "membership.joined_at"},
	"communityInvite.delete":       {"instance_invite.code"},
	"communityInvite.revoke":       {"instance_invite.code"},
	"webhook.delete":               {"webhook.token_hash"},
	"publication.set":              {"channel.earlier_until", "channel.public_periods", "channel.former_publication"},
	"publication.delete":           {"channel.public_periods", "channel.former_publication"},
	"thread.update":                {"message.spans", "message.extra"}, // say when it was named; see threadOf
	"role.reset":                   {"role.position"},
	"override.sync":                {"channel.preset"},
	"guard.choose":                 {"raid_protection.hold_reported_chosen"},
	"raid.updateSettings":          {"raid_protection.hold_reported_chosen"},
	"raid.setLockdown":             {"raid_protection.hold_since"},
	"scheduledEvent.update":        ofEvents,
	"scheduledEvent.setOccurrence": ofEvents,
}

// snapshot returns the rows of all tables that refer to anything in the scene.
func (s *scene) snapshot(t *testing.T, ignored ...string) []string {
	t.Helper()
	var sql string
	err := s.stage.db.QueryRow(within(t), `
		SELECT string_agg(format('SELECT %L || (to_jsonb(r) - %L::text[])::text FROM %I r', tablename,
			ARRAY (SELECT split_part(c, '.', 2) FROM unnest($1::text[]) AS c WHERE split_part(c, '.', 1) = tablename),
			tablename), ' UNION ALL ')
		FROM pg_tables WHERE schemaname = 'public' AND tablename <> ALL ($1::text[])`, slices.Concat(unrestored, ignored)).Scan(&sql)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := persistence.Collect(within(t), s.stage.db, pgx.RowTo[string], sql)
	if err != nil {
		t.Fatal(err)
	}
	inScene := map[string]bool{}
	for _, value := range s.vars {
		inScene[value] = true
	}
	return slices.DeleteFunc(rows, func(r string) bool {
		return !slices.ContainsFunc(strings.Split(r, `"`), func(part string) bool { return inScene[part] })
	})
}

func rowsOnlyIn(rows, others []string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(rows), func(r string) bool { return slices.Contains(others, r) }), "\n")
}

// TestRestorableOperationsRestore walks all operations that change the data of others in a community: snapshot, act, undo,
// compare.
func TestRestorableOperationsRestore(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	matrix := readMatrix(t)
	for name, loss := range undo.Losses {
		if loss != undo.Restorable && loss != undo.Reversible && loss != undo.Kept {
			continue
		}
		if i := slices.IndexFunc(matrix, func(r row) bool { return r.name == name }); i < 0 {
			t.Errorf("the matrix has no line with the plain name %s", name)
		} else if loss != undo.Kept {
			t.Run(name, func(t *testing.T) { checkRestores(stage.newRogueAdmin(t), matrix[i]) })
		} else if op := matrix[i].op; (op.Home == protocol.KindCommunity || op.Home == protocol.KindChannel) && !op.Audit.OnServer {
			t.Run(name, func(t *testing.T) { checkUndoKeeps(stage.newRogueAdmin(t), matrix[i]) })
		}
	}
	expectCleanLogs(t, nodes...)
}

// checkUndoKeeps expects that the preview promises nothing about an act, and that it stays.
func checkUndoKeeps(it *interactionTest, r row) {
	actor := "me"
	if !strings.Contains(r.cells, "A") {
		actor = "owner"
	}
	it.vars["actor"] = it.vars[actor]
	switch r.name {
	case "voice.mute": // needs a call
		r.request = ""
	case "moderation.unmute", "moderation.undeafen":
		it.must("founder", strings.Replace(r.name, ".un", ".", 1), r.request)
	case "community.setOwner":
		session := newID()
		it.tokens[actor] = it.stage.token(it.t, it.id(actor), session)
		it.stage.exec(it.t, `INSERT INTO reauthentication (user_id, session_id, expires_at) VALUES ($1, $2, 'infinity')`,
			it.id(actor), session)
	case "joining.approve":
		it.stage.exec(it.t, `UPDATE membership SET pending = true WHERE community_id = $1 AND user_id = $2`,
			it.id("community"), it.id("target"))
	case "thread.removeFollower":
		it.must("target", "thread.subscribe", `{"parentMessageId":"$post"}`)
	}
	if r.request != "" {
		it.must(actor, r.name, r.request)
		it.expect(it.must("owner", "audit.previewUndo", undoRequest+"}"), `groups.#(state!="MANUAL")`, "")
	}
	it.expectUndone("owner", 0, "")
}

func checkRestores(it *interactionTest, r row) {
	t, name, actor := it.t, r.op.Name, "me"
	if !strings.Contains(r.cells, "A") {
		actor = "owner"
	}
	it.vars["actor"] = it.vars[actor]
	it.stage.exec(t, `UPDATE report SET message_id = $2, user_id = $3 WHERE id = $1`,
		it.id("serverReport"), it.id("reacted"), it.id("target"))
	it.stage.exec(t, `UPDATE member_note SET author_id = $2 WHERE id = $1`, it.id("note"), it.id("witness"))
	switch name {
	case "message.unpin": // bots get a notice of each pin
		it.stage.exec(t, `DELETE FROM app_user WHERE bot AND id IN (SELECT user_id FROM membership WHERE community_id = $1)`,
			it.id("community"))
	case "role.update": // stores the position
		it.must("founder", name, `{"communityId":"$community","roleId":"$given","name":"Crew"}`)
	case "thread.removeName", "thread.update": // stores the text for clients without thread names
		it.must("target", "thread.update", `{"parentMessageId":"$post","name":"Question"}`)
	case "automod.update": // stores all fields
		it.must("founder", name, r.request)
	case "override.sync":
		it.must("founder", "channel.move", `{"id":"$general","categoryId":"$category"}`)
		it.must("founder", "override.set", `{"id":"$general","preset":"READ_ONLY"}`)
	case "publication.delete":
		it.must("founder", "publication.set", `{"id":"$forum","language":"de","includesBots":true}`)
	case "role.reorder": // stores the positions
		it.must("founder", name, r.request)
		it.must("founder", name, `{"communityId":"$community",
			"roleIds":["$adminRole","$moderatorRole","$given","$role","$botRole","$openRole"]}`)
	case "role.reset":
		it.must("founder", "role.update", `{"communityId":"$community","roleId":"$moderatorRole","actions":["KICK_USER"]}`)
	case "guard.choose", "raid.updateSettings", "raid.setLockdown":
		it.must("founder", "guard.choose", `{"communityId":"$community","audience":"APPROVAL"}`)
		it.must("founder", "raid.updateSettings", `{"communityId":"$community","joinThreshold":7,"minMemberSeconds":0}`)
	}
	ignored := setAnew[name]
	threadOf := func() string {
		return it.must("owner", "message.get", `{"id":"$post"}`).Get("extra.thread.[name,namedBy,locked,solved,tagIds,answerId]").Raw
	}
	before := append(it.snapshot(t, ignored...), threadOf())
	it.must(actor, name, cmp.Or(destructiveRequests[name], r.request))
	it.stage.purgeDeleted(t)
	acted := append(it.snapshot(t, ignored...), before[len(before)-1])
	if rowsOnlyIn(before, acted)+rowsOnlyIn(acted, before) == "" && name != "moderation.warn" && name != "thread.update" {
		t.Fatal("the request changes nothing")
	}
	switch name {
	case "user.delete":
		it.must("owner", "user.restore", `{"id":"$target"}`)
	case "community.delete", "community.remove":
		it.must("owner", "community.restore", `{"id":"$community"}`)
	case "report.deleteMessage": // is in the server's log
		it.vars["item"] = it.must("owner", "trash.list", `{"communityId":"$community"}`).Get("items.0.id").Str
		it.must("owner", "trash.restore", `{"communityId":"$community","itemId":"$item"}`)
	default:
		it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), "groups.0.state", "POSSIBLE")
		if undone, failed := it.undoAll("founder"); undone == 0 || failed != "" {
			t.Errorf("undone: %d, failed: %s", undone, failed)
		}
	}
	it.try("founder", "member.add", `{"communityId":"$community","userId":"$target"}`) // after a kick or ban
	it.awaitRestores()
	after := append(it.snapshot(t, ignored...), threadOf())
	if lost, added := rowsOnlyIn(before, after), rowsOnlyIn(after, before); lost+added != "" {
		t.Errorf("before:\n%s\nafter:\n%s", lost, added)
	}
}

func TestAuditLogKeepsHoldersOfServerRole(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	it := newAccountTrashTest(t, sharedStage(t))
	it.must("owner", "instanceRole.delete", `{"roleId":"$givenInstanceRole","force":"true"}`)
	if !it.isTrue(`bool_or(strpos(changes::text, $2) > 0) FROM audit_entry WHERE target_id = $1`,
		it.id("givenInstanceRole"), it.vars["target"]) {
		t.Error("no one can tell who had the role")
	}
}
