package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMemberListFollowsChanges keeps a long member list open. The server sends its changes, also on a new websocket,
// and the client asks only when it needs another window.
func TestMemberListFollowsChanges(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.RunOnLoad(`
		globalThis.reads = 0;
		const send = WebSocket.prototype.send;
		WebSocket.prototype.send = function (text) {
			globalThis.lastSocket = this;
			if (/"member\.(window|roster)"/.test(text)) reads++;
			send.call(this, text);
		};
		globalThis.listed = () => [...document.querySelectorAll("aside li b")].slice(0, 3).map((b) => b.textContent).join();`)
	bea.SetUpInstance("bea", "Heron & Hull")
	server.ExecSQL(t, `
		WITH u AS (INSERT INTO app_user (id, username, password_hash)
			SELECT gen_random_uuid(), 'crowd' || n, 'x' FROM generate_series(100, 399) AS n RETURNING id)
		INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), u.id, c.id FROM u, community c`)
	bea.Open("/")
	bea.See("general")
	bea.Click("Members")
	bea.Until(`listed() === "bea,crowd100,crowd101"`)
	code := bea.Invite()
	bea.Register("ada", code)
	bea.Until(`listed() === "bea,ada,crowd100"`)
	if reads := webtest.Eval[int](bea, `reads`); reads != 1 {
		t.Errorf("the client asked for the list %d times, want once", reads)
	}

	bea.Until(`(lastSocket.close(3000), true)`)
	bea.Until(`reads === 2`)
	bea.Register("abel", code)
	bea.Until(`listed() === "bea,abel,ada"`)

	bea.Until(`document.querySelector("aside li").parentElement.parentElement.scrollTop = 1e6`)
	bea.See("crowd399")
}
