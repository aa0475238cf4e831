package servertest

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/undo"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// undoRequest lacks its closing brace.
const undoRequest = `{"communityId":"$community","actorId":"$actor","since":"$since"`

// newRogueAdmin returns a scene whose caller is an admin in the founder's community.
func (s *stage) newRogueAdmin(t *testing.T) *interactionTest {
	t.Helper()
	it := &interactionTest{scene: s.newScene(t, personaOf('A')), t: t}
	s.exec(t, `UPDATE community SET owner_id = $2 WHERE id = $1`, it.id("community"), it.id("founder"))
	it.tokens = map[string]string{"me": it.token}
	for _, name := range []string{"founder", "target", "witness", "owner"} {
		it.tokens[name] = s.token(t, it.id(name), newID())
	}
	it.vars["actor"], it.vars["since"] = it.vars["me"], time.Now().Add(-time.Hour).UTC().Format(time.RFC3339)
	return it
}

// undoAll returns the failures as kind=state.
func (it *interactionTest) undoAll(caller string) (undone int64, failed string) {
	it.t.Helper()
	for token := ""; ; {
		progress := it.must(caller, "audit.undo", undoRequest+`,"continuationToken":"`+token+`"}`)
		undone += progress.Get("undone").Int()
		for _, group := range progress.Get("failed").Array() {
			failed += " " + group.Get("kind").Str + "=" + group.Get("state").Str
		}
		if token = progress.Get("continuationToken").Str; token == "" {
			return undone, strings.TrimSpace(failed)
		}
	}
}

func (it *interactionTest) expectUndone(caller string, want int64, wantFailed string) {
	it.t.Helper()
	if undone, failed := it.undoAll(caller); undone != want || failed != wantFailed {
		it.t.Errorf("undone: %d, failed: %q; want %d and %q", undone, failed, want, wantFailed)
	}
}

func (it *interactionTest) awaitRestores() {
	it.t.Helper()
	await(it.t, "the end of all restores", func() bool {
		return it.stage.countRows(it.t, `SELECT count(*) FROM trash_item WHERE restoring`) == 0
	})
}

func TestUndo(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 1)
	stage := newStage(t, database, nodes...)
	for name, check := range map[string]func(*interactionTest){
		"a rampage": checkUndoesRampage, "later changes stay": checkUndoKeepsLaterChanges, "no escalation": checkUndoGrantsNothing,
		"an accomplice": checkUndoDisarmsAccomplice, "accounts in the trash": checkUndoReachesTrashedAccounts,
		"waiting roles": checkUndoSparesHigherWaitingRoles, "a part of a ban": checkUndoReportsRemainingBan,
		"opened channels": checkUndoHidesOpenedChannels, "forum tags": checkUndoReturnsTags, "holders": checkUndoneHoldersAreGone,
		"hidden channels": checkUndoKeepsUsedChannelsHidden, "a deleted rogue": checkUndoesDeletedRogue,
		"links": checkUndoRenewsLinks, "posts of a webhook": checkUndoRemovesPosts, "timeouts by a rule": checkUndoEndsTimeoutsOfRule,
		"someone appointed": checkUndoListsAppointed, "the icon": checkUndoReturnsIcon, "rejoining": checkRejoins,
		"a granted appeal": checkGrantsAppeal, "an appeal of a raid ban": checkGrantsOneOfMany, "a granted warning": checkWithdrawsWarning,
		"who decides": checkOthersDecide, "own messages": checkRestoresNoOwnMessages, "the status": checkClosingChoosesStatus,
		"a declined application": checkApprovesAfterAll, "the audience of a private channel": checkUndoReturnsAudience,
		"an allow from before it was private": checkUndoOpensNoPrivateChannel,
		"messages in a hidden channel":        checkUndoReportsHiddenMessages, "first values": checkUndoRemovesFirstValues,
		"personal overrides":        checkUndoListsLostOverrides,
		"an appeal after the trash": checkGrantReportsExpiredItems,
		"a repeated ban":            checkUndoesRepeatedBan, "bans after a deleted channel": checkUndoReachesDeletedChannel,
		"purged messages": checkUndoListsPurgedMessages, "an appeal after a purge": checkGrantReportsPurgedMessages,
		"two at once": checkUndoesConcurrently, "an earlier timeout": checkUndoKeepsEarlierTimeout,
	} {
		t.Run(name, func(t *testing.T) { check(stage.newRogueAdmin(t)) })
	}
	for _, r := range readMatrix(t) {
		_, hasInverse := undo.InverseOf(protocol.AuditEntry{Kind: r.name})
		if hasInverse && undo.Losses[r.name] == undo.Nothing || r.name == "role.assignMany" {
			t.Run(r.name, func(t *testing.T) {
				it := stage.newRogueAdmin(t)
				it.must("me", r.name, r.request)
				it.expectUndone("founder", 1, "")
			})
		}
	}
	expectCleanLogs(t, nodes...)
}

func checkUndoesRampage(it *interactionTest) {
	view := func() string {
		return it.must("witness", "channel.list", `{"communityId":"$community"}`).Get("#.[id,name]").Raw +
			it.must("witness", "message.list", `{"channelId":"$general"}`).Get("messages.#.[id,pinned,replyCount,reactions]").Raw
	}
	before := view()
	it.must("me", "message.removeMany", `{"channelId":"$general","messageIds":["$message","$pinned"]}`)
	it.must("me", "webhook.delete", `{"channelId":"$general","webhookId":"$webhook"}`)
	it.must("me", "channel.update", `{"id":"$general","name":"once"}`)
	it.must("me", "channel.update", `{"id":"$general","name":"twice"}`)
	it.must("me", "channel.delete", `{"id":"$general"}`)
	it.must("me", "channel.create", `{"communityId":"$community","name":"general","type":"TEXT","isPrivate":false}`)
	it.must("me", "moderation.unban", `{"communityId":"$community","userId":"$banned"}`)
	it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), "groups.#.count", "[1,1,1,2,1,1]", "groups.4.names", `["webhook"]`,
		"groups.#.state", `["MANUAL","POSSIBLE","POSSIBLE","POSSIBLE","POSSIBLE","POSSIBLE"]`, "messages", "2")
	it.expectUndone("founder", 6, "")
	it.awaitRestores()
	if after := view(); after != before {
		it.t.Errorf("before: %s\nafter: %s", before, after)
	}
	it.expectUndone("founder", 0, "")
	it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), `groups.#(state=="POSSIBLE")`, "")
	it.vars["since"] = "yesterday"
	it.mustFail("founder", "audit.undo", undoRequest+"}", protocol.ReasonValidationFailed)
}

func checkUndoKeepsLaterChanges(it *interactionTest) {
	it.must("me", "channel.update", `{"id":"$general","name":"spam","topic":"spam"}`)
	it.must("founder", "channel.update", `{"id":"$general","name":"lobby"}`)
	it.must("me", "moderation.timeout", `{"communityId":"$community","userId":"$target","durationSeconds":60}`)
	it.must("founder", "moderation.timeout", `{"communityId":"$community","userId":"$target","durationSeconds":600}`)
	it.must("me", "role.assignMany", `{"communityId":"$community","userIds":["$target","$witness"],"roleId":"$given","assigned":true}`)
	it.expectUndone("founder", 2, "moderation.timeout=GONE")
	it.expect(it.must("founder", "channel.get", `{"id":"$general"}`), "name", "lobby", "topic", "")
	if !it.holds("target", "given") || it.holds("witness", "given") {
		it.t.Error("only the earlier holder must keep the role")
	}
}

func (it *interactionTest) holds(user, role string) bool {
	return it.stage.countRows(it.t, `SELECT count(*) FROM role_assignment WHERE user_id = $1 AND role_id = $2`,
		it.id(user), it.id(role)) > 0
}

func checkUndoGrantsNothing(it *interactionTest) {
	it.must("me", "role.update", `{"communityId":"$community","roleId":"$role","actions":["VIEW_MODERATION_LOGS","UPDATE_MEMBER"]}`)
	it.must("me", "role.assign", `{"communityId":"$community","userId":"$witness","roleId":"$role"}`)
	it.must("founder", "channel.update", `{"id":"$hidden","name":"plot"}`)
	it.must("founder", "role.unassign", `{"communityId":"$community","userId":"$me","roleId":"$adminRole"}`)
	it.vars["actor"] = it.vars["founder"]
	it.expect(it.must("witness", "audit.previewUndo", undoRequest+"}"), "groups.1.state", "REFUSED", "groups.1.names", "[]")
	it.expectUndone("witness", 0, "role.unassign=REFUSED channel.update=REFUSED")
}

func checkUndoDisarmsAccomplice(it *interactionTest) {
	const target = `{"communityId":"$community","userId":"$target"`
	it.must("me", "role.assign", target+`,"roleId":"$moderatorRole"}`)
	it.must("me", "role.unassign", target+`,"roleId":"$given"}`)
	it.must("me", "moderation.kick", target+"}")
	it.expectUndone("founder", 1, "role.unassign=MANUAL role.assign=GONE")
	it.must("founder", "member.add", target+"}")
	if it.holds("target", "moderatorRole") {
		it.t.Error("the role that was given before the kick is back")
	}
	if it.undoAll("founder"); !it.holds("target", "given") {
		it.t.Error("the role that was taken before the kick is lost")
	}
}

// letWitnessUndo makes the witness a moderator who can read the audit log.
func (it *interactionTest) letWitnessUndo() {
	it.must("owner", "role.update", `{"communityId":"$community","roleId":"$role","actions":["VIEW_MODERATION_LOGS"]}`)
	it.must("owner", "role.setOfMember", `{"communityId":"$community","userId":"$witness","roleIds":["$role","$moderatorRole"]}`)
}

func checkUndoSparesHigherWaitingRoles(it *interactionTest) {
	const target = `{"communityId":"$community","userId":"$target"`
	it.letWitnessUndo()
	it.must("founder", "role.assign", target+`,"roleId":"$adminRole"}`)
	it.must("owner", "moderation.kick", target+"}")
	it.vars["item"] = it.must("owner", "trash.list", `{"communityId":"$community","targetId":"$target"}`).Get("items.0.id").Str
	it.must("owner", "trash.restore", restoreItem)
	it.vars["actor"] = it.vars["founder"]
	it.undoAll("witness")
	if it.must("founder", "member.add", target+"}"); !it.holds("target", "adminRole") {
		it.t.Error("a moderator has taken an admin's role")
	}
}

func checkUndoReportsRemainingBan(it *interactionTest) {
	it.letWitnessUndo()
	it.must("me", "moderation.ban", `{"communityId":"$community","userId":"$target","deleteMessageSeconds":3600}`)
	it.expect(it.must("witness", "audit.previewUndo", undoRequest+"}"), "groups.#.state", `["POSSIBLE","REFUSED"]`)
	it.expectUndone("witness", 0, "moderation.ban=REFUSED")
	it.must("witness", "message.get", `{"id":"$message"}`)
}

func checkUndoReturnsAudience(it *interactionTest) {
	const forAdmins = `"includesView":true,"overwrites":[{"targetType":"ROLE","roleId":"$adminRole","allow":["READ_CHANNEL"],"deny":[]}]}`
	it.must("founder", "override.change", `{"id":"$private",`+forAdmins)
	audience := func() string {
		return it.must("founder", "override.get", `{"id":"$private"}`).Get("[isPrivate,overwrites]").Raw +
			it.must("founder", "channelmember.list", `{"channelId":"$private"}`).Get("#").Raw
	}
	before := audience()
	it.must("me", "override.set", `{"id":"$private","preset":"NORMAL","includesView":true,"unlistedIds":["$witness"]}`)
	it.must("me", "override.set", `{"id":"$private","preset":"NORMAL","isPrivate":false}`)
	if _, failed := it.undoAll("founder"); failed != "" || audience() != before {
		it.t.Errorf("failed: %s\nbefore: %s\nafter: %s", failed, before, audience())
	}
}

func checkUndoOpensNoPrivateChannel(it *interactionTest) {
	const forMembers = `,"overwrites":[{"targetType":"ROLE","roleId":"$memberRole","allow":["READ_CHANNEL"],"deny":[]}]}`
	it.must("founder", "override.change", `{"id":"$general"`+forMembers)
	it.must("me", "override.set", `{"id":"$general","preset":"NORMAL"}`)
	it.must("founder", "channel.update", `{"id":"$general","isPrivate":true}`)
	it.undoAll("founder")
	if got := it.try("witness", "message.list", `{"channelId":"$general"}`); got.status != http.StatusForbidden {
		it.t.Errorf("an allow from before has opened the channel: %.100s", got)
	}
}

func checkUndoHidesOpenedChannels(it *interactionTest) {
	const overrides = `,"overwrites":[{"targetType":"EVERYONE","allow":[],"deny":["READ_CHANNEL"]},
		{"targetType":"ROLE","roleId":"$adminRole","allow":["READ_CHANNEL"],"deny":[]},
		{"targetType":"MEMBER","userId":"$target","allow":["READ_CHANNEL"],"deny":["CREATE_REACTION"]}]}`
	it.must("founder", "override.change", `{"id":"$general"`+overrides)
	it.must("founder", "override.change", `{"id":"$second"`+overrides)
	it.must("me", "override.set", `{"id":"$general","preset":"NORMAL","includesView":true}`)
	it.must("me", "channel.move", `{"id":"$second","categoryId":"$category","syncPermissions":true,"includesView":true}`)
	it.must("witness", "message.list", `{"channelId":"$general"}`)
	it.must("me", "moderation.kick", `{"communityId":"$community","userId":"$target"}`)
	it.undoAll("founder")
	for _, channel := range []string{"$general", "$second"} {
		if got := it.try("witness", "message.list", `{"channelId":"`+channel+`"}`); got.status != http.StatusForbidden {
			it.t.Errorf("%s stays open: %.100s", channel, got)
		}
	}
}

func checkUndoKeepsUsedChannelsHidden(it *interactionTest) {
	const hidden = `,"preset":"MODS_ONLY"}`
	it.must("me", "override.set", `{"id":"$second"`+hidden)
	it.must("me", "override.set", `{"id":"$general"`+hidden)
	it.must("me", "override.setOfCategory", `{"communityId":"$community","id":"$category"`+hidden)
	const channel = `{"communityId":"$community","categoryId":"$category","name":"plans","type":"TEXT","isPrivate":false}`
	it.vars["plans"] = it.must("founder", "channel.create", channel).Get("id").Str
	it.sendInGeneral("founder", "confidential")
	it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), "groups.#.state", `["MANUAL","MANUAL","POSSIBLE"]`)
	it.expectUndone("founder", 1, "")
	for channel, want := range map[string]int{"$second": http.StatusOK, "$general": http.StatusForbidden, "$plans": http.StatusForbidden} {
		if got := it.try("witness", "message.list", `{"channelId":"`+channel+`"}`); got.status != want {
			it.t.Errorf("%s: got %.100s, want %d", channel, got, want)
		}
	}
}

func checkUndoesDeletedRogue(it *interactionTest) {
	it.must("founder", "role.assign", `{"communityId":"$community","userId":"$witness","roleId":"$adminRole"}`)
	it.must("me", "message.remove", `{"messageId":"$message"}`)
	it.must("me", "channel.delete", `{"id":"$general"}`)
	it.must("witness", "channel.delete", `{"id":"$second"}`)
	entry := it.must("founder", "audit.list", `{"communityId":"$community","actorId":"$me"}`).Get("entries.0.id").Str
	it.deleteAccounts("owner", "me", "witness")
	it.vars["actor"] = entry
	it.expectUndone("founder", 2, "")
	it.awaitRestores()
	it.must("target", "message.get", `{"id":"$message"}`)
	it.expect(it.must("founder", "channel.list", inCommunity), `#(id=="$second")`, "")
	it.vars["actor"] = protocol.UserID{}.String() // all deleted accounts
	it.expectUndone("founder", 1, "")
}

func checkUndoReachesDeletedChannel(it *interactionTest) {
	it.vars["remark"] = it.sendInGeneral("witness", "hello")
	await(it.t, "the message", func() bool { return it.isShown("remark") })
	it.must("me", "channel.delete", `{"id":"$general"}`)
	for _, member := range []string{"$target", "$witness"} {
		it.must("me", "moderation.ban", `{"communityId":"$community","userId":"`+member+`","deleteMessageSeconds":604800}`)
	}
	await(it.t, "the cleanups", func() bool { return !it.isShown("message") && !it.isShown("remark") })
	it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), "groups.#.state", `["POSSIBLE","POSSIBLE"]`)
	it.expectUndone("founder", 3, "")
	it.awaitRestores()
	it.must("founder", "message.get", `{"id":"$remark"}`)
	if !it.isShown("message") {
		it.t.Error("a message has stayed in the trash")
	}
}

func checkUndoReportsHiddenMessages(it *interactionTest) {
	it.letWitnessUndo()
	it.must("founder", "channelmember.remove", `{"channelId":"$private","userId":"$witness"}`)
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":600,"deleteMessageSeconds":604800}`)
	await(it.t, "the cleanup", func() bool { return !it.isShown("confided") })
	it.expect(it.must("witness", "audit.previewUndo", undoRequest+"}"), "groups.#.state", `["POSSIBLE","REFUSED"]`)
	it.expectUndone("witness", 0, "moderation.timeout=REFUSED")
	it.expectUndone("founder", 1, "")
}

// purgeCleanup sanctions the target with a cleanup, and permanently deletes the messages of one channel.
func (it *interactionTest) purgeCleanup(operation, fields string) {
	it.must("me", operation, ofTarget+fields+withCleanup)
	await(it.t, "the cleanup", func() bool { return !it.isShown("message") && !it.isShown("confided") })
	it.stage.exec(it.t, `DELETE FROM cleanup WHERE community_id = $1`, it.id("community"))
	it.vars["item"] = it.must("owner", "trash.list", inCommunity).Get(`items.#(kind=="MESSAGES").id`).Str
	session := newID()
	it.stage.exec(it.t, `INSERT INTO reauthentication (user_id, session_id, expires_at) VALUES ($1, $2, 'infinity')`,
		it.id("owner"), session)
	it.tokens["owner"] = it.stage.token(it.t, it.id("owner"), session)
	it.must("owner", "trash.purge", restoreItem)
}

func checkUndoListsPurgedMessages(it *interactionTest) {
	it.purgeCleanup("moderation.ban", "")
	for range 2 { // before and after the item's row is deleted
		it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), "groups.#.state", `["POSSIBLE","FINAL"]`)
		it.stage.purgeDeleted(it.t)
	}
	it.expectUndone("founder", 0, "moderation.ban=FINAL")
	it.must("target", "member.rejoin", inCommunity)
}

func checkGrantReportsPurgedMessages(it *interactionTest) {
	it.purgeCleanup("moderation.timeout", `,"durationSeconds":600`)
	it.appeal("timeout")
	it.expect(it.must("founder", "report.grant", ofAppeal), "isPartial", "true")
	it.expectUndone("founder", 0, "")
}

func checkUndoesConcurrently(it *interactionTest) {
	it.must("me", "message.unpin", `{"messageId":"$pinned"}`)
	it.must("me", "message.pin", `{"messageId":"$reacted"}`)
	it.must("me", "role.assign", `{"communityId":"$community","userId":"$witness","roleId":"$role"}`)
	it.must("me", "role.unassign", ofTarget+`,"roleId":"$given"}`)
	it.must("me", "channelmember.remove", `{"channelId":"$private","userId":"$witness"}`)
	it.must("me", "moderation.mute", ofTarget+`}`)
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":600}`)
	it.must("me", "moderation.warn", ofTarget+`,"reason":"Be kind"}`)
	it.must("me", "alias.delete", `{"groupId":"$alias"}`)
	it.must("me", "emoji.delete", `{"communityId":"$community","emojiId":"$customEmoji"}`)
	it.must("me", "message.remove", `{"messageId":"$message"}`)
	it.must("me", "channel.delete", `{"id":"$second"}`)
	var both sync.WaitGroup
	for _, caller := range []string{"founder", "owner"} {
		both.Go(func() {
			if _, failed := it.undoAll(caller); strings.Count(failed, "=") > strings.Count(failed, "=GONE") {
				it.t.Errorf("all is back, but these have failed for the %s: %s", caller, failed)
			}
		})
	}
	both.Wait()
}

func checkUndoKeepsEarlierTimeout(it *interactionTest) {
	it.must("founder", "moderation.timeout", ofTarget+`,"durationSeconds":600,"reason":"Spam"}`)
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":6000,"reason":"Revenge"}`)
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":9000}`)
	it.expectUndone("founder", 1, "moderation.timeout=GONE")
	if !it.isTrue(`count(*) = 1 FROM community_timeout WHERE community_id = $1 AND reason = 'Spam'
		AND expires_at BETWEEN now() AND now() + interval '601 seconds'`, it.id("community")) {
		it.t.Error("the earlier timeout isn't back")
	}

	it.must("founder", "moderation.removeTimeout", ofTarget+`}`)
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":600}`)
	it.undoAll("founder")
	it.sendInGeneral("target", "the earlier timeout was removed")
}

func checkUndoRemovesFirstValues(it *interactionTest) {
	name := it.must("founder", "community.get", `{"id":"$community"}`).Get("name").Str
	it.must("me", "community.update", `{"id":"$community","name":"c-$new","language":"fr"}`)
	it.must("me", "thread.update", `{"parentMessageId":"$message","name":"Spam","locked":true}`)
	it.must("me", "raid.updateSettings", `{"communityId":"$community","joinThreshold":7,"windowSeconds":5}`)
	await(it.t, "the log", func() bool {
		return it.isTrue(`count(*) > 0 FROM audit_entry WHERE community_id = $1 AND kind = 'thread.update'`, it.id("community"))
	})
	it.expectUndone("founder", 3, "")
	it.expect(it.must("founder", "community.get", `{"id":"$community"}`), "name", name, "language", "")
	it.expect(it.must("founder", "message.get", `{"id":"$message"}`), "extra.thread.name", "")

	it.must("me", "guard.choose", `{"communityId":"$community","audience":"OPEN"}`) // no request takes the answer back
	if _, failed := it.undoAll("founder"); failed != "guard.choose=MANUAL" {
		it.t.Errorf("failed: %q", failed)
	}
}

func checkUndoesRepeatedBan(it *interactionTest) {
	for range 2 {
		it.must("me", "moderation.ban", ofTarget+`,"deleteMessageSeconds":604800}`)
	}
	it.expectUndone("founder", 1, "")
	it.must("target", "member.rejoin", inCommunity)
	if it.isTrue(`count(*) > 0 FROM cleanup WHERE community_id = $1`, it.id("community")) {
		it.t.Error("the second cleanup would remove the restored messages again")
	}
}

func checkUndoListsLostOverrides(it *interactionTest) {
	it.must("founder", "override.change",
		`{"id":"$second","overwrites":[{"targetType":"MEMBER","userId":"$target","allow":["SPEAK"],"deny":[]}]}`)
	it.must("me", "moderation.kick", ofTarget+`}`)
	it.expectUndone("founder", 1, "override.change=FINAL")
}

func checkUndoReturnsTags(it *interactionTest) {
	const tagged = `{"id":"$forum","guidelines":"Search first","tagRequired":true,"tags":[{"name":"Hull"},{"name":"Mast"}]}`
	before := it.must("founder", "forum.update", tagged).Get("forum").Raw
	it.must("me", "forum.update", `{"id":"$forum","guidelines":"","tagRequired":false,"tags":[]}`)
	it.must("me", "forum.update", `{"id":"$forum","defaultSort":"CREATION","tags":[{"name":"Spam"}]}`)
	it.expectUndone("founder", 2, "")
	it.expect(it.must("founder", "channel.get", `{"id":"$forum"}`), "forum", before)
}

func checkUndoneHoldersAreGone(it *interactionTest) {
	it.must("me", "role.assignMany", `{"communityId":"$community","userIds":["$target"],"roleId":"$given","assigned":false}`)
	it.expectUndone("founder", 1, "")
	it.expect(it.must("founder", "audit.previewUndo", undoRequest+"}"), "groups.#.state", `["GONE"]`)
	it.expectUndone("founder", 0, "")
}

func checkUndoReachesTrashedAccounts(it *interactionTest) {
	it.must("founder", "role.assign", `{"communityId":"$community","userId":"$witness","roleId":"$role"}`)
	it.must("witness", "reaction.add", `{"messageId":"$message","emoji":"👍"}`)
	it.must("me", "role.forceDelete", `{"communityId":"$community","roleId":"$role"}`)
	it.must("me", "moderation.ban", `{"communityId":"$community","userId":"$target","deleteMessageSeconds":3600}`)
	it.deleteAccounts("owner", "target", "witness")
	it.undoAll("founder")
	it.awaitRestores()
	it.restoreAccount("target")
	it.restoreAccount("witness")
	it.expectUndone("founder", 1, "")
	it.must("founder", "member.add", `{"communityId":"$community","userId":"$target"}`)
	if !it.holds("target", "given") || !it.holds("witness", "role") {
		it.t.Error("a role is lost")
	}
	if !it.isTrue(`count(*) = 1 FROM message m JOIN message_reaction r ON r.message_id = m.id WHERE m.id = $1 AND m.author_id = $2`,
		it.id("message"), it.id("target")) {
		it.t.Error("the first message of a thread has lost its author or its reaction")
	}
}
