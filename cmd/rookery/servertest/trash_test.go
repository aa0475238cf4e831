package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// expireTrash ends the time of everything in the trash, and waits until it is purged.
func (s *stage) expireTrash(t *testing.T) {
	t.Helper()
	s.exec(t, `UPDATE channel SET kept_until = kept_until - interval '14 days'`)
	s.exec(t, `UPDATE community SET kept_until = kept_until - interval '14 days'`)
	s.exec(t, `UPDATE trash_item SET kept_until = kept_until - interval '14 days'`)
	runJob(t, s.db, "trash.expire")
	s.purgeDeleted(t)
}

// trashable has the requests that delete and restore something with the channel $general in it.
type trashable struct{ kind, id, deletion, restoration, event string }

func TestTrash(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	begin := func(t *testing.T) *interactionTest {
		s := stage.newScene(t, personaOf('A'))
		stage.exec(t, `UPDATE community SET owner_id = $2 WHERE id = $1`, s.id("community"), s.id("me"))
		it := &interactionTest{scene: s, t: t, tokens: map[string]string{"me": s.token}}
		for _, name := range []string{"founder", "target", "witness", "owner"} {
			session := newID()
			it.tokens[name] = stage.token(t, s.id(name), session)
			stage.exec(t, `INSERT INTO reauthentication (user_id, session_id, expires_at) SELECT $1, $2, 'infinity' WHERE $3`,
				s.id(name), session, name != "target")
		}
		return it
	}
	for _, c := range []trashable{
		{"channel", "general", `{"id":"$general"}`, `{"communityId":"$community","channelId":"$general"}`, "channelCreated"},
		{"community", "community", `{"id":"$community"}`, `{"id":"$community"}`, "memberAddedToCommunity"},
	} {
		t.Run(c.kind+" comes back", func(t *testing.T) { c.checkRestore(begin(t)) })
		t.Run(c.kind+" looks purged", func(t *testing.T) { c.checkLooksPurged(begin(t)) })
		t.Run(c.kind+" gets erasure and retention", func(t *testing.T) { c.checkErasure(begin(t)) })
	}
	t.Run("settings outlast it", func(t *testing.T) { checkSettingsOutlastTrash(begin(t)) })
	t.Run("a removed pin outlasts retention", func(t *testing.T) { checkRemovedPinIsKept(begin(t)) })
	t.Run("who decides", func(t *testing.T) { checkTrashAuthority(begin(t)) })
	expectCleanLogs(t, nodes...)
}

func (it *interactionTest) sendInGeneral(caller, text string) string {
	it.t.Helper()
	request := `{"channelId":"$general","attachments":[],"spans":[{"type":"PLAINTEXT","text":"` + text + `"}]}`
	return it.must(caller, "message.send", request).Get("id").Str
}

func (c trashable) checkRestore(it *interactionTest) {
	t := it.t
	it.sendInGeneral("target", "before")
	views := func() []string {
		return []string{
			it.must("witness", "message.list", `{"channelId":"$general"}`).Get("messages.#.[id,spans,attachments,reactions]").Raw,
			it.must("witness", "search.community", `{"communityId":"$community","q":"before"}`).Get("#.id").Raw,
			it.must("witness", "file.metadata", `{"id":"$shown"}`).Raw,
			it.must("owner", "invite.get", `{"code":"$communityInvite"}`).Get("[disabled,defaultCommunities.#.communityId]").Raw,
			it.must("me", "role.list", `{"communityId":"$community"}`).Raw,
			it.must("target", "channel.list", `{"communityId":"$community"}`).Raw,
		}
	}
	before := views()
	stayed := dialNative(t, it.stage.nodes[0], it.tokens["witness"])
	stayed.awaitEvent("ready")
	it.must("founder", c.kind+".delete", c.deletion)
	runJob(t, it.stage.db, "trash.expire")
	it.stage.purgeDeleted(t)
	came := dialNative(t, it.stage.nodes[1], it.tokens["target"])
	came.awaitEvent("ready")
	it.try("owner", "message.list", `{"channelId":"$general"}`) // starts the actor of the deleted channel

	it.must("me", c.kind+".restore", c.restoration)
	if after := views(); !slices.Equal(before, after) {
		t.Errorf("before: %v\nafter: %v", before, after)
	}
	stayed.awaitEvent(c.event)
	came.awaitEvent(c.event)
	it.sendInGeneral("me", "after")
	stayed.awaitEvent("newMessage")
	came.awaitEvent("newMessage")

	it.must("me", "publication.set", `{"id":"$forum"}`)
	it.vars["general"] = it.vars["forum"]
	it.must("founder", c.kind+".delete", c.deletion)
	it.must("me", c.kind+".restore", c.restoration)
	it.expect(it.must("me", "channel.get", `{"id":"$forum"}`), "name", "forum", "publication", "")
}

// checkSettingsOutlastTrash saves settings as a client sees them while what they name is in the trash.
func checkSettingsOutlastTrash(it *interactionTest) {
	rule := `{"communityId":"$community","ruleId":"$autoModRule","rule":{"name":"Scams","enabled":true,` + blocksScams
	it.must("me", "automod.update", rule+`,"exemptChannelIds":["$general"]}}`)
	it.must("me", "preference.mute", `{"id":"$community","targetId":"$general"}`)
	it.must("me", "channel.delete", `{"id":"$general"}`)
	it.must("me", "automod.update", rule+`}}`)
	it.must("me", "preference.mute", `{"id":"$community","targetId":"$forum"}`)
	it.must("me", "channel.restore", `{"communityId":"$community","channelId":"$general"}`)
	it.sendInGeneral("target", "this scam is still exempt")

	provider := `{"slug":"school","name":"School","issuer":"http://127.0.0.1:1","clientId":"x","enabled":false,"allowsRegistration":false`
	it.must("owner", "sso.saveProvider", provider+`,"roleMappings":[{"claim":"groups","value":"staff","roleId":"$role"}]}`)
	it.must("me", "preference.arrange", `{"communities":[{"communityId":"$community","folder":"Work"}]}`)
	it.must("me", "community.delete", `{"id":"$community"}`)
	it.must("owner", "sso.saveProvider", provider+`}`)
	it.must("me", "preference.arrange", `{"communities":[]}`)
	it.must("me", "community.restore", `{"id":"$community"}`)
	it.expect(it.must("owner", "sso.settings", `{}`), `providers.#(slug=="school").roleMappings.#.value`, `["staff"]`)
	it.expect(it.must("me", "start.get", `{}`), "preferences.0.folder", "Work", "preferences.0.mutes.#", "2")
}

// checkLooksPurged makes every request of the matrix that reads, as an admin and as an owner of the server.
func (c trashable) checkLooksPurged(it *interactionTest) {
	read := func() map[string]answer {
		answers := map[string]answer{}
		for _, r := range readMatrix(it.t) {
			if r.op.Method == http.MethodGet && !strings.HasPrefix(r.op.Name, "trash.") {
				for _, caller := range []string{"me", "owner"} {
					answers[caller+" "+r.name] = it.try(caller, r.op.Name, r.request)
				}
			}
		}
		return answers
	}
	it.must("founder", c.kind+".delete", c.deletion)
	trashed := read()
	it.stage.expireTrash(it.t)
	for name, purged := range read() {
		got := trashed[name]
		showsMore := strings.Count(got.body, it.vars[c.id]) > strings.Count(purged.body, it.vars[c.id])
		if got.status < 300 && (showsMore || purged.status >= 300) {
			it.t.Errorf("%s\nin the trash: %s\npurged: %s", name, got, purged)
		}
	}
	it.mustFail("me", c.kind+".restore", c.restoration, protocol.ReasonNotInTrash)
}

func (c trashable) checkErasure(it *interactionTest) {
	t, stage := it.t, it.stage
	it.vars["erased"] = it.sendInGeneral("witness", "zorble")
	it.must("target", "message.forward", `{"channelId":"$general","messageId":"$erased"}`)
	it.must("witness", "thread.update", `{"parentMessageId":"$erased","name":"zorble"}`)
	it.sendInGeneral("target", "quaffle")
	stage.exec(t, `UPDATE message SET sent_at = sent_at - interval '31 days' WHERE channel_id = $1 AND search_text NOT LIKE '%zorble%'`,
		it.id("general"))
	kept := it.sendInGeneral("target", "kept")
	it.must("founder", c.kind+".delete", c.deletion)

	it.must("witness", "account.erase", `{"currentPassword":"`+load.Password+`"}`)
	runJob(t, stage.db, "account.erase")
	runJob(t, stage.db, "forward.clear")
	if slices.Contains(stage.tablesWith(t, "zorble"), "message") {
		t.Error("an erased message stays")
	}
	stage.exec(t, `UPDATE channel SET message_retention_days = 30
		WHERE id = $1 AND set_config('rookery.apply_retention', 'on', true) = 'on'`, it.id("general"))
	runJob(t, stage.db, "message.expire")
	if slices.Contains(stage.tablesWith(t, "quaffle"), "message") {
		t.Error("an expired message stays")
	}
	it.must("me", c.kind+".restore", c.restoration)
	it.expect(it.must("me", "message.list", `{"channelId":"$general"}`), "messages.0.id", kept)
}

func checkTrashAuthority(it *interactionTest) {
	const community, listed = `{"id":"$community"}`, `items.#(id=="$community").id`
	forbidden := protocol.ErrForbidden.Reason
	name := it.must("me", "community.get", community).Get("name").Str
	it.must("founder", "community.delete", community)
	manager := it.stage.newScene(it.t, personaOf('I'))
	it.tokens["manager"] = manager.token
	it.mustFail("manager", "user.delete", `{"id":"$me"}`, protocol.ReasonTargetIsOwner)
	it.mustFail("manager", "account.resetLink", `{"id":"$silenced"}`, protocol.ReasonLinkNeedsOwner)
	it.expect(it.must("founder", "trash.communities", `{}`), listed, "")
	it.expect(it.must("me", "trash.communities", `{}`), listed, "$community", "items.0.deletedBy", "$founder.name")
	it.mustFail("founder", "community.restore", community, forbidden)
	it.mustFail("founder", "community.purge", community, forbidden)
	it.must("owner", "community.create", `{"name":"`+name+`"}`)
	it.expect(it.must("me", "community.restore", community), "name", name+" 2")
	it.expect(it.must("me", "audit.list", `{"communityId":"$community"}`), "entries.1.kind", "community.delete")

	it.must("owner", "community.remove", community)
	it.mustFail("me", "community.restore", community, forbidden)
	it.mustFail("me", "community.purge", community, forbidden)
	it.must("owner", "community.restore", community)

	it.must("me", "community.setOwner", `{"id":"$community","userId":"$target"}`)
	it.must("me", "community.delete", community)
	it.mustFail("target", "community.purge", community, protocol.ReasonReauthenticationRequired)
	it.must("owner", "trash.configure", `{"days":0}`)
	it.must("target", "community.restore", community)
	it.must("me", "community.delete", community)
	it.mustFail("target", "community.restore", community, protocol.ReasonNotInTrash)
}

func checkRemovedPinIsKept(it *interactionTest) {
	it.must("me", "message.removeMany", `{"channelId":"$general","messageIds":["$pinned","$reacted"]}`)
	it.stage.exec(it.t, `UPDATE message SET sent_at = sent_at - interval '31 days' WHERE channel_id = $1`, it.id("general"))
	it.stage.exec(it.t, `UPDATE channel SET message_retention_days = 30
		WHERE id = $1 AND set_config('rookery.apply_retention', 'on', true) = 'on'`, it.id("general"))
	runJob(it.t, it.stage.db, "message.expire")
	it.vars["item"] = it.must("me", "trash.list", `{"communityId":"$community","targetId":"$pinned"}`).Get("items.0.id").Str
	it.must("me", "trash.restore", `{"communityId":"$community","itemId":"$item"}`)
	it.awaitRestores()
	it.expect(it.must("me", "message.list", `{"channelId":"$general"}`),
		`messages.#(id=="$pinned").pinned`, "true", `messages.#(id=="$reacted")`, "")
}
