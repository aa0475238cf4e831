package servertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestLockedChannelDelaysNoOther(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newNotificationTest(t, pgtest.URL(t))
	ctx := within(t)
	others := make([]struct{ ID string }, 9)
	for i := range others {
		channel := map[string]any{"name": fmt.Sprint("other-", i), "communityId": s.community, "type": "TEXT", "isPrivate": false}
		s.owner.call("POST", "/api/channels", channel, &others[i])
		s.owner.sendText(others[i].ID, "first")
	}
	first := s.owner.send(load.MessageBody(s.general, "first"))
	tx, err := s.db.Begin(ctx)
	if err == nil {
		defer tx.Rollback(ctx)
		_, err = tx.Exec(ctx, `SELECT FROM channel WHERE id = $1 FOR UPDATE`, s.general)
	}
	if err != nil {
		t.Fatal(err)
	}
	delayed := make(chan error, 2)
	go func() {
		delayed <- s.carol.api.Call(ctx, "POST", "/api/messages", load.MessageBody(s.general, "delayed"), nil)
	}()
	go func() {
		mark := map[string]string{"channelId": s.general, "lastReadMessageId": first}
		delayed <- s.bob.api.Call(ctx, "POST", "/api/read-receipts/mark-read", mark, nil)
	}()
	await(t, "a statement waits for the lock", func() (waits bool) {
		const sql = `SELECT count(*) > 0 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`
		return s.db.QueryRow(ctx, sql).Scan(&waits) == nil && waits
	})

	for _, channel := range others {
		message := s.owner.send(mentionBody(channel.ID, "look", s.bob.mention()))
		s.bob.awaitEvent("newNotification", message)
		s.bob.markRead("channelId", channel.ID, message)
	}
	if len(delayed) > 0 {
		t.Fatalf("a request for the locked channel has ended before the others: %v", <-delayed)
	}
	if err := tx.Rollback(ctx); err != nil {
		t.Fatal(err)
	}
	for range cap(delayed) {
		if err := <-delayed; err != nil {
			t.Error(err)
		}
	}
}
