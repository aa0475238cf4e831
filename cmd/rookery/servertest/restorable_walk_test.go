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
)

// unrestored has the tables and columns that may differ after a restore.
var unrestored = []string{
	// Records of what has happened
	"audit_entry", "moderation_log", "member_join", "ended_name", "newcomer", "channel.private_periods", "channel.opened_at",
	// Bookkeeping
	"actor_lease", "change_mark", "done_command", "untold_change", "snowflake",
	"search_changed", "search_due", "search_segment", "search_shard",
	// Inboxes are not reset
	"notification", "notification_review", "notification_event", "staff_message",
	// Derived, and incomplete in a scene
	"app_user.name_parts", "app_user.folded_name", "message.search_text", "message.last_reply_at", "thread_listing",
	// Given or added again
	"membership.id", "membership.joined_at", "role_assignment.id", "role_assignment.assigned_at", "permission_override.id",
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
}

// snapshot returns the rows of all tables that refer to anything in the scene.
func (s *scene) snapshot(t *testing.T) []string {
	t.Helper()
	var sql string
	err := s.stage.db.QueryRow(within(t), `
		SELECT string_agg(format('SELECT %L || (to_jsonb(r) - %L::text[])::text FROM %I r', tablename,
			ARRAY (SELECT split_part(c, '.', 2) FROM unnest($1::text[]) AS c WHERE split_part(c, '.', 1) = tablename),
			tablename), ' UNION ALL ')
		FROM pg_tables WHERE schemaname = 'public' AND tablename <> ALL ($1::text[])`, unrestored).Scan(&sql)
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

// TestRestorableOperationsRestore walks all operations that are declared as restorable: snapshot, act, restore, compare.
func TestRestorableOperationsRestore(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	matrix := readMatrix(t)
	for name, loss := range undo.Losses {
		if loss != undo.Restorable {
			continue
		}
		if i := slices.IndexFunc(matrix, func(r row) bool { return r.name == name }); i < 0 {
			t.Errorf("the matrix has no line with the plain name %s", name)
		} else {
			t.Run(name, func(t *testing.T) { checkRestores(stage.newRogueAdmin(t), matrix[i]) })
		}
	}
	expectCleanLogs(t, nodes...)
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
	case "member.remove", "moderation.kick", "moderation.ban", "raid.kick", "raid.ban": // mention groups don't wait for the return
		it.must("founder", "alias.removeMember", `{"groupId":"$alias","userId":"$target"}`)
	case "message.unpin": // bots get a notice of each pin
		it.stage.exec(t, `DELETE FROM app_user WHERE bot AND id IN (SELECT user_id FROM membership WHERE community_id = $1)`,
			it.id("community"))
	case "role.update": // stores the position
		it.must("founder", name, `{"communityId":"$community","roleId":"$given","name":"Crew"}`)
	case "thread.removeName": // stores the text for clients without thread names
		it.must("target", "thread.update", `{"parentMessageId":"$post","name":"Question"}`)
	}
	before := it.snapshot(t)
	it.must(actor, name, cmp.Or(destructiveRequests[name], r.request))
	it.stage.purgeDeleted(t)
	if acted := it.snapshot(t); rowsOnlyIn(before, acted)+rowsOnlyIn(acted, before) == "" {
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
	it.try("founder", "member.add", `{"communityId":"$community","userId":"$target"}`)         // after a kick or ban
	it.stage.exec(t, `DELETE FROM channel_membership WHERE channel_id = $1`, it.id("general")) // from joining, and without effect
	it.awaitRestores()
	after := it.snapshot(t)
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
