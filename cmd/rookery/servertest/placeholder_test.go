package servertest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// importedScene has a server with messages of the placeholder ghost in #general, which the server has not loaded yet.
type importedScene struct {
	n     *node
	db    *pgxpool.Pool
	owner *load.Owner
	ghost protocol.UserID
}

const importedCount = 1000

func newImportedScene(t *testing.T) *importedScene {
	t.Helper()
	database := pgtest.URL(t)
	s := &importedScene{n: startNode(t, "--database-url", database), ghost: protocol.UserID(newID())}
	var err error
	if s.owner, err = s.n.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	if err := s.n.stop(); err != nil {
		t.Fatal(err)
	}
	s.db = connectPool(t, database)
	s.exec(t, `INSERT INTO app_user (id, username, display_name, password_hash, placeholder) VALUES ($1, 'ghost', 'Ghost', '', true)`, s.ghost)
	s.exec(t, `INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, s.ghost, s.owner.Community)
	s.exec(t, `INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, community_id, id FROM role WHERE community_id = $2 AND name = 'Member'`,
		s.ghost, s.owner.Community)
	s.exec(t, `INSERT INTO message (id, channel_id, seq, author_id, search_text, spans)
		SELECT gen_random_uuid(), $1, 100 + i, $2, 'of ghost', '[]' FROM generate_series(1, $3::int) AS i`, s.owner.General, s.ghost, importedCount)
	return s
}

func (s *importedScene) exec(t *testing.T, sql string, args ...any) {
	t.Helper()
	if _, err := s.db.Exec(within(t), sql, args...); err != nil {
		t.Fatal(err)
	}
}

// importMessage stores a message with an embed, as an importer does, and returns it as JSON for clients.
func (s *importedScene) importMessage(t *testing.T) (id string, extra []byte) {
	t.Helper()
	message := protocol.MessageID(newID())
	e := rules.FitExtra(protocol.MessageExtra{
		Name: "Harbour watch", Bot: true, Embeds: []protocol.Embed{{Title: "Build failed", URL: "https://ci.test/7", Description: "3 tests"}},
		Stickers: []protocol.Sticker{{Name: "owl"}},
	})
	spans := rules.AddFallback(message, nil, e)
	s.exec(t, `INSERT INTO message (id, channel_id, seq, author_id, search_text, spans, extra) VALUES ($1, $2, 5000, $3, $4, $5, $6)`,
		message, s.owner.General, s.ghost, rules.SearchText(spans), protocol.AppendSpans(nil, spans), e.AppendJSON(nil))
	return message.String(), e.AppendJSON(nil)
}

// claimLink makes a link for ghost.
func (s *importedScene) claimLink(t *testing.T) (token string) {
	t.Helper()
	var link protocol.ClaimLink
	if err := s.n.api().WithToken(s.owner.Token).Call(within(t), "POST", "/api/users/admin/"+s.ghost.String()+"/claim-link", nil, &link); err != nil {
		t.Fatal(err)
	}
	return link.Token
}

// A message that is only an embed has text for clients that do not know embeds. All protocols and both ways to read it, from
// memory and from Postgres, return the same rich form, also after a change.
func TestImportedMessageOverAllProtocols(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newImportedScene(t)
	id, extra := s.importMessage(t)
	s.n.start()
	const text = "Build failed (https://ci.test/7)\n3 tests\nSticker: owl\n— Harbour watch"
	check := func(how string, raw json.RawMessage) {
		t.Helper()
		var m struct {
			ID    string
			Spans []struct{ Type, Text string }
			Extra json.RawMessage
		}
		if err := json.Unmarshal(raw, &m); err != nil {
			t.Fatalf("%s: %v in %s", how, err, raw)
		}
		if m.ID != id || len(m.Spans) != 1 || m.Spans[0].Type != "PLAINTEXT" || m.Spans[0].Text != text || !bytes.Equal(m.Extra, extra) {
			t.Errorf("%s: %s, want the text %q and %s", how, raw, text, extra)
		}
	}
	owner := newSocketClient(t, "owner", s.owner.UserID, s.owner.Token, s.n)
	native := dialNative(t, s.n, s.owner.Token)
	native.awaitEvent("ready")

	var page struct{ Messages []json.RawMessage }
	owner.call("GET", "/api/messages/channel/"+s.owner.General+"?limit=1", nil, &page)
	check("REST, newest page", page.Messages[0])
	owner.call("GET", "/api/messages/channel/"+s.owner.General+"/around/"+id+"?limit=3", nil, &page)
	check("REST, from Postgres", page.Messages[0])
	var single json.RawMessage
	owner.call("GET", "/api/messages/"+id, nil, &single)
	check("REST, one message", single)
	check("native", native.call(1, "message.get", map[string]any{"id": id}).OK)
	var found []json.RawMessage
	owner.call("GET", "/api/messages/search/channel/"+s.owner.General+"?q=owl", nil, &found)
	if len(found) != 1 {
		t.Fatalf("the search for a text of the embed finds %d messages, want 1", len(found))
	}
	check("search", found[0])

	// An old client changes the text of an ordinary message: no field appears. Then a file is announced for the imported one.
	plain := owner.send(load.MessageBody(s.owner.General, "plain"))
	owner.call("GET", "/api/messages/"+plain, nil, &single)
	if strings.Contains(string(single), "extra") {
		t.Errorf("an ordinary message is %s", single)
	}
	owner.call("POST", "/api/moderation/pin/"+id, map[string]any{}, nil)
	owner.call("GET", "/api/messages/"+id, nil, &single)
	check("after a change", single)
	expectCleanLogs(t, s.n)
}

// authors returns the authors of the newest messages in #general.
func (s *importedScene) authors(c *socketClient) (list []string) {
	var page struct{ Messages []struct{ AuthorID string } }
	c.call("GET", "/api/messages/channel/"+s.owner.General, nil, &page)
	for _, m := range page.Messages {
		list = append(list, m.AuthorID)
	}
	return slices.Compact(list)
}

// register creates an account without using the link.
func (s *importedScene) register(t *testing.T, name string) (id, token string) {
	t.Helper()
	id, token, err := s.n.api().Register(within(t), name, s.owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	return id, token
}

func (s *importedScene) claim(t *testing.T, caller, token string) error {
	t.Helper()
	return s.n.api().WithToken(caller).Call(within(t), "POST", "/api/placeholder/claim", map[string]any{"token": token}, nil)
}

// awaitDeletion waits until the placeholder does not exist any more.
func (s *importedScene) awaitDeletion(t *testing.T) {
	t.Helper()
	await(t, "the placeholder is deleted", func() bool {
		var left int
		return s.db.QueryRow(within(t), `SELECT count(*) FROM app_user WHERE id = $1`, s.ghost).Scan(&left) == nil && left == 0
	})
}

// countMessages returns how many messages a user has written.
func (s *importedScene) countMessages(t *testing.T, user string) (n int) {
	t.Helper()
	if err := s.db.QueryRow(within(t), `SELECT count(*) FROM message WHERE author_id = $1`, user).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

// Clients that show messages of a placeholder get the account that has claimed them as the new author.
func TestClaimIsPublished(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newImportedScene(t)
	s.n.start()
	bob, bobToken := s.register(t, "bob")
	owner := newSocketClient(t, "owner", s.owner.UserID, s.owner.Token, s.n)
	if got := s.authors(owner); !slices.Equal(got, []string{s.ghost.String()}) {
		t.Fatalf("authors %q, want the placeholder", got)
	}
	if err := s.claim(t, bobToken, s.claimLink(t)); err != nil {
		t.Fatal(err)
	}
	owner.awaitEvent("updateMessage", bob)
	if got := s.authors(owner); !slices.Equal(got, []string{bob}) {
		t.Errorf("authors %q, want bob", got)
	}
	s.awaitDeletion(t)
	expectCleanLogs(t, s.n)
}

// TestCrashWhileClaiming kills the server while it moves the messages of a placeholder to an account. After the restart the rest
// moves, too. Requests may be repeated, but nobody else can use the link.
func TestCrashWhileClaiming(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newImportedScene(t)
	s.n.start()
	bob, bobToken := s.register(t, "bob")
	_, eveToken := s.register(t, "eve")
	token := s.claimLink(t)
	lock := lockTable(t, s.db, "sound", "SHARE") // sounds move after messages, so the server cannot finish, but it can read
	for range 2 {
		if err := s.claim(t, bobToken, token); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.claim(t, eveToken, token); status(err) != http.StatusBadRequest {
		t.Errorf("the link used by another account: %v, want 400", err)
	}
	await(t, "the messages have moved", func() bool { return s.countMessages(t, bob) == importedCount })
	s.n.crash()
	if err := lock.Rollback(within(t)); err != nil {
		t.Fatal(err)
	}
	s.exec(t, `UPDATE message SET author_id = $1 WHERE seq >= 1000`, s.ghost) // as if the crash had been earlier
	s.n.start()
	owner := newSocketClient(t, "owner", s.owner.UserID, s.owner.Token, s.n)
	s.awaitDeletion(t)
	if n := s.countMessages(t, bob); n != importedCount {
		t.Errorf("bob has written %d messages, want %d", n, importedCount)
	}
	if got := s.authors(owner); !slices.Equal(got, []string{bob}) {
		t.Errorf("authors %q, want bob", got)
	}
	if err := s.claim(t, bobToken, token); status(err) != http.StatusBadRequest {
		t.Errorf("the link after the end: %v, want 400", err)
	}
	expectCleanLogs(t, s.n)
}

// TestClaimByRegistration registers with the link of a placeholder. Nobody could log in as the placeholder before.
func TestClaimByRegistration(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newImportedScene(t)
	s.n.start()
	for _, password := range []string{"", load.Password} {
		if err := s.n.api().Call(within(t), "POST", "/api/auth/login", map[string]any{"username": "ghost", "password": password}, nil); status(err) != http.StatusUnauthorized {
			t.Errorf("login as a placeholder: %v, want 401", err)
		}
	}
	token := s.claimLink(t)
	id, access, err := s.n.api().Register(within(t), "casper", token)
	if err != nil || id != s.ghost.String() {
		t.Fatalf("registered %s, %v, want the id of the placeholder", id, err)
	}
	casper := newSocketClient(t, "casper", id, access, s.n)
	var page struct{ Messages []load.Message }
	casper.call("GET", "/api/messages/channel/"+s.owner.General+"?limit=1", nil, &page)
	mine := page.Messages[0].ID
	casper.call("PATCH", "/api/messages/"+mine, map[string]any{"spans": load.MessageBody(s.owner.General, "changed")["spans"]}, nil)
	casper.awaitEvent("updateMessage", mine)
	if n := casper.unreadCounts()[s.owner.General].UnreadCount; n != 0 {
		t.Errorf("%d imported messages count as unread, want none", n)
	}
	if _, _, err := s.n.api().Register(within(t), "thief", token); status(err) != http.StatusNotFound {
		t.Errorf("second use of the link: %v, want 404", err)
	}
	expectCleanLogs(t, s.n)
}
