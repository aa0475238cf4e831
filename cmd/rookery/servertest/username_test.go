package servertest

import (
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestChangeUsername(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t) // its own, because the test waits until no account is being deleted or merged
	it := newAccountTrashTest(t, newStage(t, database, startCluster(t, database, 2)...))
	const record = `{"communityId":"$community","userId":"$target"}`
	old, name := it.vars["target.name"], "wren-"+newID().String()[:18]
	it.vars["wren"] = name
	named := func(name string) string { return `{"username":"` + name + `","password":"` + load.Password + `"}` }
	reader := dialNative(t, it.stage.nodes[1], it.tokens["witness"])
	reader.awaitEvent("ready")
	it.sendInGeneral("target", "The nodes now have my old name")

	it.expect(it.must("target", "account.setUsername", named(strings.ToUpper(name))), "username", name, "displayName", "target")
	it.expect(gjson.ParseBytes(reader.awaitEvent(protocol.EventUserProfileUpdated.Name).D), "username", name)
	it.sendInGeneral("target", "Renamed")
	it.expect(gjson.ParseBytes(reader.awaitEvent("newMessage").D), "sender.user.username", name)
	it.expect(it.must("witness", "member.search", `{"communityId":"$community","query":"$wren"}`), "0.userId", "$target")
	it.must("", "session.login", named(name))
	if got := it.try("", "session.login", named(old)); got.status != 401 {
		t.Errorf("a login with the old name: %s", got)
	}
	it.expect(it.must("me", "moderation.member", record), "formerUsernames.0", old)
	it.expect(it.must("owner", "user.adminGet", `{"id":"$target"}`), "formerUsernames.0", old)
	it.must("owner", "account.setUsername", named("o"+name))
	it.expect(it.must("me", "moderation.member", `{"communityId":"$community","userId":"$owner"}`), "formerUsernames", "")
	it.mustFail("witness", "account.setUsername", named(strings.ToUpper(old)), protocol.ReasonUsernameTaken)
	it.mustFail("witness", "account.setUsername", named("a..b"), protocol.ReasonValidationFailed)

	it.must("owner", "user.delete", `{"id":"$target"}`)
	it.stage.awaitAccountDeletions(t)
	it.mustFail("witness", "account.setUsername", named(old), protocol.ReasonUsernameTaken)
	it.must("owner", "user.restore", `{"id":"$target"}`)
	it.awaitSettledAccounts()
	it.expect(it.must("me", "moderation.member", record), "formerUsernames.0", old)
	it.tokens["target"] = it.must("", "session.login", named(name)).Get("accessToken").Str
	it.must("target", "session.reauthenticate", `{"password":"`+load.Password+`"}`)
	it.must("target", "account.setUsername", named(old))
	it.expect(it.must("me", "moderation.member", record), "formerUsernames.#", "1", "formerUsernames.0", name)
}
