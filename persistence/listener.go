package persistence

import (
	"context"
	"sync/atomic"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Listeners are the users whom a plain message in a channel notifies. The channel keeps them in memory.
type Listeners struct {
	ChannelName  string
	Alerted      []rules.Recipient // follow the community's default level, and get no rows
	Chosen       []protocol.UserID // have chosen the level "all"
	IsIncomplete bool              // too many have chosen it
	MayPush      bool              // an alerted user has a push subscription
}

// ChannelListeners has the Listeners once a NotifyRow has read them. So the channel accepts messages while Postgres is unreachable.
type ChannelListeners struct {
	Channel protocol.ChannelID
	Found   atomic.Pointer[Listeners]
}

// Result returns nil until they are read, or if c is nil. Any goroutine may call it.
func (c *ChannelListeners) Result() *Listeners {
	if c == nil {
		return nil
	}
	return c.Found.Load()
}

var selectAnyHasPush = query(`SELECT EXISTS (SELECT FROM push_subscription WHERE user_id = ANY ($1::uuid[]))`)

func anyHasPush(ctx context.Context, q querier, users []protocol.UserID) (has bool, err error) {
	if len(users) > 0 {
		err = q.QueryRow(ctx, selectAnyHasPush, users).Scan(&has)
	}
	return has, err
}

// readListeners reads those that are unknown.
func readListeners(ctx context.Context, conn *pgx.Conn, unknown []*ChannelListeners) error {
	if len(unknown) == 0 {
		return nil
	}
	candidates := make([]withLevelAll, len(unknown))
	b := &pgx.Batch{}
	for i, c := range unknown {
		queueRowOrZero(b, &candidates[i], selectNextWithLevelAll, c.Channel, nil, protocol.MaxNotifiedByDefault+1, NoticeBatch)
	}
	if err := conn.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	found := make([]Listeners, len(unknown))
	list := make([]audience, len(unknown))
	for i, c := range candidates {
		found[i] = Listeners{ChannelName: c.ChannelName, IsIncomplete: len(c.Users) > protocol.MaxNotifiedByDefault}
		if !found[i].IsIncomplete {
			list[i] = audience{Place: protocol.AnyID(unknown[i].Channel), Users: c.Users}
		}
	}
	alerted := make([][]protocol.UserID, len(unknown))
	err := readRecipients(ctx, conn, protocol.InChannel(unknown[0].Channel), list, func(i int, r *rules.Recipient) {
		switch rules.Notification(&rules.SentMessage{}, r) {
		case protocol.NoticeChannelMessage:
			found[i].Chosen = append(found[i].Chosen, r.ID)
		case rules.Alert:
			found[i].Alerted = append(found[i].Alerted, *r)
			alerted[i] = append(alerted[i], r.ID)
		}
	})
	if err != nil {
		return err
	}
	for i, c := range unknown {
		found[i].MayPush, err = anyHasPush(ctx, conn, alerted[i])
		if err != nil {
			return err
		}
		c.Found.Store(&found[i])
	}
	return nil
}
