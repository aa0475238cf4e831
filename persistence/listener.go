package persistence

import (
	"context"
	"sync/atomic"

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

// read does nothing if they are known, or if c is nil.
func (c *ChannelListeners) read(ctx context.Context, q querier) error {
	if c == nil || c.Result() != nil {
		return nil
	}
	var candidates withLevelAll
	row := q.QueryRow(ctx, selectNextWithLevelAll, c.Channel, nil, protocol.MaxNotifiedByDefault+1, NoticeBatch)
	if err := replaceNoRows(row.Scan(fieldPointers(&candidates)...), nil); err != nil {
		return err
	}
	found := Listeners{ChannelName: candidates.ChannelName, IsIncomplete: len(candidates.Users) > protocol.MaxNotifiedByDefault}
	asked := audience{Place: protocol.AnyID(c.Channel)}
	if !found.IsIncomplete {
		asked.Users = candidates.Users
	}
	var alerted []protocol.UserID
	err := readRecipients(ctx, q, protocol.InChannel(c.Channel), []audience{asked}, func(_ int, r *rules.Recipient) {
		switch rules.Notification(&rules.SentMessage{}, r) {
		case protocol.NoticeChannelMessage:
			found.Chosen = append(found.Chosen, r.ID)
		case rules.Alert:
			found.Alerted = append(found.Alerted, *r)
			alerted = append(alerted, r.ID)
		}
	})
	if err == nil {
		found.MayPush, err = anyHasPush(ctx, q, alerted)
	}
	if err == nil {
		c.Found.Store(&found)
	}
	return err
}
