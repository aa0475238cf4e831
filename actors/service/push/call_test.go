package push

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// activeUser answers for the actors of users: only this one is using a client.
type activeUser protocol.UserID

func (a activeUser) Ask(_ context.Context, _, id string, _ any) (any, error) {
	isActive := id == protocol.UserID(a).String()
	return &protocol.IsOnline{Online: isActive, Active: isActive}, nil
}

// TestRing starts a call in a group. Only one user has no reason to be spared.
func TestRing(t *testing.T) {
	t.Parallel()
	var mu sync.Mutex
	var got []string
	s, browser, logged := service(t, func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		got = append(got, strings.Join([]string{r.URL.Path, r.Header.Get("Urgency"), r.Header.Get("TTL")}, " "))
		w.WriteHeader(http.StatusCreated)
	})
	exec := func(sql string, args ...any) {
		t.Helper()
		if _, err := s.cfg.DB.Pool().Exec(t.Context(), sql, args...); err != nil {
			t.Fatal(err)
		}
	}
	group, users := protocol.GroupID{1}, map[string]protocol.UserID{}
	exec(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
	for i, name := range []string{"caller", "asleep", "active", "undisturbed", "muting", "mutedGroup", "dnd", "blocking", "banned", "outsider"} {
		id := protocol.UserID{byte(i + 1)}
		users[name] = id
		exec(`INSERT INTO app_user (id, username, password_hash, banned) VALUES ($1, $2, 'x', $3)`, id, name, name == "banned")
		if name != "outsider" {
			exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, group, id)
		}
		subscription := protocol.Subscribe{Endpoint: browser.Endpoint + "/" + name, Keys: browser.Keys}
		if err := s.cfg.DB.SubscribeToPushes(t.Context(), id, protocol.SessionID{1}, subscription, 1); err != nil {
			t.Fatal(err)
		}
	}
	exec(`INSERT INTO user_notification_settings (id, user_id, do_not_disturb, dm_notifications)
		VALUES (gen_random_uuid(), $1, true, true), (gen_random_uuid(), $2, false, false)`, users["undisturbed"], users["muting"])
	exec(`INSERT INTO user_block (id, blocker_id, blocked_id) VALUES (gen_random_uuid(), $1, $2)`, users["blocking"], users["caller"])
	exec(`UPDATE direct_message_group_member SET muted_until = CASE user_id WHEN $1 THEN 'infinity' ELSE now() - interval '1 hour' END`, users["mutedGroup"])
	exec(`UPDATE app_user SET availability = 'dnd' WHERE id = $1`, users["dnd"])
	s.cfg.Cluster = activeUser(users["active"])

	s.Ring(protocol.CallStarted{GroupID: group, StartedBy: users["caller"], Starter: protocol.Starter{Username: "caller"}})
	s.ringing.Wait()
	if want := []string{"/secret/asleep high 30"}; !slices.Equal(got, want) {
		t.Errorf("pushes = %q, want %q; logged: %s", got, want, logged)
	}
}
