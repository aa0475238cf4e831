package servertest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// staffAct is a request of a random series, with the tables that may differ if undoing lists its kind as failed.
type staffAct struct{ kind, tables, request string }

const (
	ofWho          = `{"communityId":"$community","userId":"$who"`
	withCleanup    = `,"deleteMessageSeconds":604800}`
	overrideTables = "permission_override channel channel_membership category"
)

// In staffActs, $who, $where, $which and $what stand for a random member, channel, role and message.
var staffActs = []staffAct{
	{"moderation.ban", "", ofWho + withCleanup},
	{"moderation.ban", "", ofWho + `,"expiresAt":"2090-01-01T00:00:00Z"}`},
	{"moderation.kick", "", ofWho + withCleanup},
	{"moderation.timeout", "", ofWho + `,"durationSeconds":600` + withCleanup},
	{"moderation.mute", "", ofWho + `}`},
	{"member.remove", "", ofWho + `}`},
	{"raid.ban", "", `{"communityId":"$community","userIds":["$target","$witness"],"deleteMessagesSince":"$since"}`},
	{"nickname.set", "", ofWho + `,"nickname":"n$new"}`},
	{"message.remove", "", `{"messageId":"$what"}`},
	{"message.removeMany", "", `{"channelId":"$general","messageIds":["$message","$what"]}`},
	{"message.pin", "", `{"messageId":"$what"}`},
	{"message.unpin", "", `{"messageId":"$pinned"}`},
	{"reaction.clear", "", `{"messageId":"$reacted"}`},
	{"thread.remove", "", `{"parentMessageId":"$message"}`},
	{"channel.delete", "", `{"id":"$where"}`},
	{"channel.delete", "", `{"id":"$general"}`},
	{"channel.update", "", `{"id":"$where","name":"n$new","topic":"t$new","slowmodeSeconds":5}`},
	{"channel.update", "", `{"id":"$where","archived":true}`},
	{"channel.update", overrideTables, `{"id":"$where","isPrivate":true}`},
	{"channel.update", overrideTables, `{"id":"$private","isPrivate":false}`},
	{"channel.move", "", `{"id":"$where","categoryId":"$lastCategory"}`},
	{"channelmember.remove", "", `{"channelId":"$private","userId":"$who"}`},
	{"category.delete", "", `{"communityId":"$community","id":"$category"}`},
	{"category.delete", "", `{"communityId":"$community","id":"$lastCategory"}`},
	{"category.rename", "", `{"communityId":"$community","id":"$category","name":"n$new"}`},
	{"role.forceDelete", "", `{"communityId":"$community","roleId":"$which"}`},
	{"role.update", "", `{"communityId":"$community","roleId":"$which","name":"n$new","actions":["KICK_USER"],"color":"#ff0000"}`},
	{"role.assign", "", ofWho + `,"roleId":"$which"}`},
	{"role.unassign", "", ofWho + `,"roleId":"$given"}`},
	{"role.setOfMember", "", ofWho + `,"roleIds":["$which"]}`},
	{"role.assignMany", "", `{"communityId":"$community","userIds":["$target"],"roleId":"$given","assigned":false}`},
	{"override.set", overrideTables, `{"id":"$where","preset":"READ_ONLY"}`},
	{"override.change", overrideTables, `{"id":"$where",
		"overwrites":[{"targetType":"ROLE","roleId":"$which","allow":[],"deny":["SPEAK"]}]}`},
	{"override.change", overrideTables, `{"id":"$where",
		"overwrites":[{"targetType":"MEMBER","userId":"$who","allow":["SPEAK"],"deny":[]}]}`},
	{"override.setOfCategory", overrideTables, `{"communityId":"$community","id":"$category","preset":"READ_ONLY"}`},
	{"alias.delete", "", `{"groupId":"$alias"}`},
	{"alias.removeMember", "", `{"groupId":"$alias","userId":"$target"}`},
	{"emoji.delete", "", `{"communityId":"$community","emojiId":"$customEmoji"}`},
	{"scheduledEvent.delete", "", `{"communityId":"$community","eventId":"$event"}`},
	{"community.update", "", `{"id":"$community","name":"n$new","language":"fr"}`},
	{"community.update", "", `{"id":"$community","description":"d$new","defaultNotificationLevel":"all"}`},
	{"channel.create", "", `{"communityId":"$community","name":"made$new","type":"TEXT","isPrivate":false,"categoryId":"$category"}`},
	{"channel.moveDown", "", `{"communityId":"$community","id":"$where"}`},
	{"category.create", "", `{"communityId":"$community","name":"n$new"}`},
	{"category.move", "", `{"communityId":"$community","id":"$lastCategory","beforeId":"$category"}`},
	{"role.create", "", `{"communityId":"$community","name":"n$new","actions":["READ_MESSAGE"]}`},
	{"role.reorder", "", `{"communityId":"$community","roleIds":["$adminRole","$role","$given","$moderatorRole","$openRole"]}`},
	{"automod.delete", "", `{"communityId":"$community","ruleId":"$autoModRule"}`},
	{"joining.update", "", `{"communityId":"$community","rules":"r$new"}`},
}

// TestUndoRandomActs checks that undoing a random series of acts gives the earlier state, or lists what differs.
func TestUndoRandomActs(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	const series, actsInSeries = 24, 14
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 1)
	stage := newStage(t, database, nodes...)
	seed := testSeed(t)
	for n := range uint64(series) {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			checkUndoesSeries(stage.newRogueAdmin(t), rand.New(rand.NewPCG(seed, n)), actsInSeries)
		})
	}
	expectCleanLogs(t, nodes...)
}

// comparableState has the order of things in place of their positions. It leaves out what has no effect: the list of a public
// channel, and what a series has created and undoing has moved to the trash.
func (it *interactionTest) comparableState() []string {
	it.stage.exec(it.t, `DELETE FROM channel_membership m USING channel c WHERE c.id = m.channel_id AND NOT c.is_private`)
	it.stage.exec(it.t, `DELETE FROM channel WHERE name LIKE 'made%' AND deleted_at IS NOT NULL`)
	order := func(operation, path string) string { return it.must("founder", operation, inCommunity).Get(path).Raw }
	return append(it.snapshot(it.t, "trash_row", "channel.position", "role.position"),
		"channel order{"+order("channel.list", "#.name")+"}", "role order{"+order("role.list", "roles.#.name")+"}")
}

func checkUndoesSeries(it *interactionTest, random *rand.Rand, length int) {
	t := it.t
	it.stage.exec(t, `DELETE FROM app_user WHERE bot AND id IN (SELECT user_id FROM membership WHERE community_id = $1)`,
		it.id("community")) // they get a notice of each pin
	it.must("founder", "role.reorder",
		`{"communityId":"$community","roleIds":["$adminRole","$moderatorRole","$given","$role","$openRole"]}`)
	it.must("founder", "channel.move", `{"id":"$second","categoryId":"$category"}`)
	it.must("target", "scheduledEvent.setInterest", `{"communityId":"$community","eventId":"$event","isInterested":true}`)
	before := it.comparableState()

	pick := func(names ...string) string { return "$" + names[random.IntN(len(names))] }
	var listed []string
	for range length {
		act := staffActs[random.IntN(len(staffActs))]
		if act.kind == "channel.delete" { // it leaves a gap in the positions, after which channels can come back next to their place
			listed = []string{"channel order"}
		}
		request := strings.NewReplacer("$who", pick("target", "witness"), "$where", pick("general", "second", "private"),
			"$which", pick("given", "role"), "$what", pick("message", "pinned", "reacted", "othersReply")).Replace(act.request)
		t.Log(act.kind, request, it.try("me", act.kind, request).status) // an earlier act may be in its way
	}

	it.undoAll("founder")
	for _, member := range []string{"target", "witness"} {
		it.try(member, "member.rejoin", inCommunity)
	}
	_, failed := it.undoAll("founder") // what was done to members before their removal
	it.awaitRestores()
	after := it.comparableState()

	for _, act := range staffActs {
		if strings.Count(failed, act.kind+"=") > strings.Count(failed, act.kind+"=GONE") {
			listed = append(listed, strings.Fields(act.tables)...)
		}
	}
	lost, added := rowsOnlyIn(before, after), rowsOnlyIn(after, before)
	for row := range strings.Lines(strings.TrimSpace(lost + "\n" + added)) {
		if table, _, _ := strings.Cut(row, "{"); !slices.Contains(listed, table) {
			t.Fatalf("failed: %s\nbefore:\n%s\nafter:\n%s", failed, lost, added)
		}
	}
	if lost+added == "" && strings.Count(failed, "=") > strings.Count(failed, "=GONE") {
		t.Errorf("all is back, but these have failed: %s", failed)
	}
}
