package servertest

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestPasswordChangeEndsSessions changes a password. This ends all sessions of the user on every node,
// because their access tokens may be stolen. The answer contains tokens of a new session.
func TestPasswordChangeEndsSessions(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	ctx := within(t)
	lease := stage.newOwner(t)
	name := unique("ada")
	_, otherToken, err := nodes[0].api().Register(ctx, name, lease.Invite)
	if err != nil {
		t.Fatal(err)
	}
	ownToken, err := nodes[0].api().Login(ctx, name)
	if err != nil {
		t.Fatal(err)
	}
	oldTokens := map[string]string{"another session": otherToken, "the session that changes the password": ownToken}
	sockets := map[string]*load.Socket{}
	for session, token := range oldTokens {
		if sockets[session], err = load.Dial(ctx, nodes[1].addr, load.Options{Token: token}); err != nil {
			t.Fatal(err)
		}
	}
	var tokens struct{ AccessToken string }
	err = nodes[0].api().WithToken(ownToken).Call(ctx, "PATCH", "/api/account/password",
		map[string]string{"currentPassword": load.Password, "newPassword": load.Password + " now"}, &tokens)
	if err != nil {
		t.Fatal(err)
	}
	for session, token := range oldTokens {
		mustClose(t, sockets[session], session)
		if err := nodes[1].api().WithToken(token).Call(ctx, "GET", "/api/users/profile", nil, nil); status(err) != http.StatusUnauthorized {
			t.Errorf("a request with the token of %s: %v, want 401", session, err)
		}
		if s, err := load.Dial(ctx, nodes[1].addr, load.Options{Token: token}); err == nil {
			s.Close()
			t.Errorf("the server accepted a socket with the token of %s", session)
		}
	}
	socket, err := load.Dial(ctx, nodes[1].addr, load.Options{Token: tokens.AccessToken})
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	if _, err := socket.SendMessage(ctx, lease.General, "still here"); err != nil {
		t.Errorf("the new token can't send a message: %v", err)
	}
	changePasswordOverSocket(t, nodes, tokens.AccessToken)
}

// mustClose waits until the server closes a socket.
func mustClose(t *testing.T, s *load.Socket, name string) {
	t.Helper()
	select {
	case <-s.Done():
	case <-time.After(testTimeout):
		t.Fatalf("the server does not close the socket of %s", name)
	}
}

// changePasswordOverSocket changes the password back over the native protocol. The reply must arrive before
// the server closes the connection.
func changePasswordOverSocket(t *testing.T, nodes []*node, token string) {
	t.Helper()
	native := dialNative(t, nodes[1], token)
	native.awaitEvent("ready")
	f := native.call(1, "account.password", map[string]string{"currentPassword": load.Password + " now", "newPassword": load.Password})
	var tokens struct{ AccessToken string }
	if err := json.Unmarshal(f.OK, &tokens); err != nil || f.Err != nil {
		t.Fatalf("account.password returned %s %+v, %v, want new tokens", f.OK, f.Err, err)
	}
	if code := native.closeCode(); code != 4003 {
		t.Errorf("the server closed the connection with %d, want 4003", code)
	}
	if err := nodes[0].api().WithToken(tokens.AccessToken).Call(within(t), "GET", "/api/users/profile", nil, nil); err != nil {
		t.Errorf("a request with the new token: %v", err)
	}
}

// TestSessionsEndWithoutBroadcast stores a ban and a revoked session in the database, as a node does that
// crashes before it informs the others. The other node must close the sockets of these sessions, and no
// others.
func TestSessionsEndWithoutBroadcast(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2)
	ctx := within(t)
	owner, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	dial := func(token string, err error) *load.Socket {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		s, err := load.Dial(ctx, nodes[1].addr, load.Options{Token: token})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.Close)
		return s
	}
	bannedUser, bannedToken, err := nodes[0].api().Register(ctx, "ada", owner.Invite)
	banned := dial(bannedToken, err)
	loggedOutUser, revokedToken, err := nodes[0].api().Register(ctx, "bob", owner.Invite)
	revoked := dial(revokedToken, err)
	valid := dial(nodes[0].api().Login(ctx, "bob"))

	db := connectDatabase(t, url)
	for sql, user := range map[string]string{
		`UPDATE app_user SET banned = true, banned_at = now() WHERE id = $1`: bannedUser,
		`INSERT INTO revoked_token (id, user_id, expires_at)
			SELECT family_id, user_id, now() + interval '1 hour' FROM refresh_token WHERE user_id = $1 ORDER BY created_at LIMIT 1`: loggedOutUser,
	} {
		if changed, err := db.Exec(ctx, sql, user); err != nil || changed.RowsAffected() != 1 {
			t.Fatal(changed, err)
		}
	}
	nodes[0].crash()
	mustClose(t, banned, "the banned user")
	mustClose(t, revoked, "the revoked session")
	if _, err := valid.SendMessage(ctx, owner.General, "still here"); err != nil {
		t.Errorf("the socket of the user's other session: %v", err)
	}
}

// TestParkedSessionsEnd ends login sessions on one node. The other node keeps the connection state of
// disconnected clients, so that they can resume. It must delete the state of the ended sessions.
func TestParkedSessionsEnd(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2)
	ctx := within(t)
	owner, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	admin := nodes[0].api().WithToken(owner.Token)
	for _, test := range []struct {
		name string
		end  func(id, token string) error
	}{
		{"logout", func(_, token string) error {
			return nodes[0].api().WithToken(token).Call(ctx, "POST", "/api/auth/logout", nil, nil)
		}},
		{"ban", func(id, _ string) error {
			return admin.Call(ctx, "PATCH", "/api/users/admin/"+id+"/ban", map[string]bool{"banned": true}, nil)
		}},
		{"deleted", func(id, _ string) error {
			return admin.Call(ctx, "DELETE", "/api/users/admin/"+id, nil, nil)
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			id, token, err := nodes[0].api().Register(ctx, test.name+"ed", owner.Invite)
			if err != nil {
				t.Fatal(err)
			}
			s, err := load.Dial(ctx, nodes[1].addr, load.Options{Token: token})
			if err != nil {
				t.Fatal(err)
			}
			s.Close()
			parked := func(n int) func() bool {
				return func() bool {
					f, err := nodes[1].stats()
					return err == nil && f.Sessions.Parked == n && f.Relay.Parked == int64(n)
				}
			}
			await(t, "the node keeps the session of the disconnected client", parked(1))
			if err := test.end(id, token); err != nil {
				t.Fatal(err)
			}
			await(t, "the node deletes the session", parked(0))
		})
	}
}
