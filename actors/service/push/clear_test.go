package push

import (
	"maps"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// phoneOf subscribes the app of a new user at the service. It returns the user and the ID of the subscription.
func phoneOf(t *testing.T, s *Sender, at protocol.PushSubscription) (protocol.UserID, protocol.AnyID) {
	t.Helper()
	user, db := protocol.UserID{1}, s.cfg.DB
	const insertUser = `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'bob', 'x')`
	if _, err := db.Pool().Exec(t.Context(), insertUser, user); err != nil {
		t.Fatal(err)
	}
	app := protocol.Subscribe{Endpoint: at.Endpoint, Keys: at.Keys, UserAgent: new("Semaphore-Android/0.19.1")}
	if err := db.SubscribeToPushes(t.Context(), user, protocol.SessionID{1}, app, 1); err != nil {
		t.Fatal(err)
	}
	list, err := db.PushSubscriptions(t.Context(), user)
	if err != nil {
		t.Fatal(err)
	}
	return user, list[0].ID
}

// A user's actor that starts later still knows which alerts to clear, and they are cleared once.
func TestPushedAlertsOutlastTheActor(t *testing.T) {
	t.Parallel()
	var pushes atomic.Int32
	s, at, logged := service(t, func(http.ResponseWriter, *http.Request) { pushes.Add(1) })
	user, phone := phoneOf(t, s, at)
	channel := protocol.ChannelID{2}
	for _, seq := range []int64{7, 5} {
		d := persistence.Delivery{Channel: &channel, AlertSeq: seq, At: 1}
		d.Subscription = protocol.PushSubscription{ID: phone, UserAgent: new("Semaphore-Android/")}
		if err := s.recordShown(t.Context(), &d); err != nil {
			t.Fatal(err)
		}
	}
	for _, step := range []struct {
		readSeq int64
		pushes  int32
		left    map[protocol.ChannelID]int64
	}{{6, 0, map[protocol.ChannelID]int64{channel: 7}}, {7, 1, nil}, {8, 1, nil}} {
		s.ClearAlerts(protocol.PushedAlert{User: user, Channel: channel, Seq: step.readSeq})
		s.clearing.Wait()
		rows, err := s.cfg.DB.User(t.Context(), user)
		if err != nil || !maps.Equal(rows.PushedAlerts, step.left) || pushes.Load() != step.pushes {
			t.Errorf("%+v: %d pushes, alerts %v, %v %s", step, pushes.Load(), rows.PushedAlerts, err, logged)
		}
	}
}

func TestRepeatedFriendRequestIsPushedOnce(t *testing.T) {
	t.Parallel()
	var pushes atomic.Int32
	s, at, logged := service(t, func(http.ResponseWriter, *http.Request) { pushes.Add(1) })
	s.cfg.Cluster = activeUser{}
	user, _ := phoneOf(t, s, at)
	change := func(sql string, id protocol.FriendshipID) {
		t.Helper()
		if _, err := s.cfg.DB.Pool().Exec(t.Context(), sql, id, user); err != nil {
			t.Fatal(err)
		}
		s.Friendship(id)
		s.reporting.Wait()
	}
	for _, id := range []protocol.FriendshipID{{3}, {4}} {
		change(`WITH ada AS (
				INSERT INTO app_user (id, username, password_hash) VALUES (md5('ada')::uuid, 'ada', 'x') ON CONFLICT DO NOTHING)
			INSERT INTO friendship (id, user_a_id, user_b_id, status) VALUES ($1, md5('ada')::uuid, $2, 'PENDING')`, id)
		change(`DELETE FROM friendship WHERE id = $1 AND user_b_id = $2`, id)
		if pushes.Load() != 2 {
			t.Errorf("%d pushes, want the first request and its withdrawal; logged: %s", pushes.Load(), logged)
		}
	}
}

func TestAppGetsNothingThatItDrops(t *testing.T) {
	t.Parallel()
	s, to, _ := service(t, func(http.ResponseWriter, *http.Request) {})
	words := locales.Match("en").Push()
	for _, p := range []payload{
		reportPayload(words, protocol.ReportsChanged{}, ""), decisionPayload(words, protocol.StaffMessage{}),
		reminderPayload(words, protocol.Reminder{Event: &protocol.RemindedEvent{}}), // it has no channel
	} {
		for agent, want := range map[string]bool{"Firefox": true, "Semaphore-Android/0.19.1": false} {
			to.UserAgent = &agent
			if sent, err := s.send(t.Context(), &to, p); err != nil || sent != want {
				t.Errorf("%v to %s: sent = %v, %v", p.Data, agent, sent, err)
			}
		}
	}
}
