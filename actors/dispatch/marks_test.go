package dispatch

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// askLog records the number of marks in each ask, and 0 for a command.
type askLog struct {
	Asker
	mu    sync.Mutex
	sizes []int
}

func (l *askLog) AskAsync(_, _ string, msg any, _ time.Duration, _ func(any, error)) func() {
	l.mu.Lock()
	defer l.mu.Unlock()
	batch, _ := msg.(*protocol.MarkReads)
	l.sizes = append(l.sizes, len(protocol.ValueOr(batch, protocol.MarkReads{}).Marks))
	return nil
}

func TestMarksAreCollected(t *testing.T) {
	mark, count := []*protocol.Operation{&protocol.ReceiptMark.Operation}, []*protocol.Operation{&protocol.ReceiptCount.Operation}
	for name, c := range map[string]struct {
		requests              []*protocol.Operation // spread over almost a second
		isLocal, isAnOwner    bool
		wantsEcho, isStopping bool
		want                  []int
	}{
		"few readers":  {requests: slices.Repeat(mark, 10), want: []int{1, 5, 4}},
		"many readers": {requests: slices.Repeat(mark, 800), want: []int{1, 444, 355}},
		"a full batch": {requests: slices.Repeat(mark, 1000), want: []int{1, 500, 55, 444}},
		"with an echo": {requests: slices.Repeat(mark, 4), wantsEcho: true, want: []int{1, 1, 1, 1}},
		"stopping":     {requests: slices.Repeat(mark, 4), isStopping: true, want: []int{1, 1, 1, 1}},
		"order":        {requests: slices.Concat(mark, mark, count, mark, count), want: []int{1, 1, 0, 1, 0}},
		"on this node": {requests: slices.Repeat(mark, 3), isLocal: true, want: []int{0, 0, 0}},
		"an owner":     {requests: slices.Repeat(mark, 3), isAnOwner: true, want: []int{0, 0, 0}},
	} {
		channel, user, asks := protocol.NewID[protocol.ChannelID](), protocol.NewID[protocol.UserID](), &askLog{}
		d := New(Config{Cluster: asks, RunsHere: func(protocol.Kind, string) bool { return c.isLocal }})
		d.channels.Add(channel, protocol.CommunityID{})
		in := protocol.Input{Body: fmt.Appendf(nil, `{"channelId":"%s","lastReadMessageId":"%[1]s","echo":%t}`, channel, c.wantsEcho)}
		synctest.Test(t, func(t *testing.T) {
			for _, op := range c.requests {
				d.Start(op, protocol.Caller{UserID: user, Owner: c.isAnOwner}, in, func(_ any, err error) { t.Error(err) })
				if c.isStopping {
					d.FlushMarks()
				}
				time.Sleep(900 * time.Millisecond / time.Duration(len(c.requests)))
			}
			time.Sleep(time.Minute)
			synctest.Wait()
			if !slices.Equal(asks.sizes, c.want) || len(d.marks.batches) > 0 || d.CollectedMarks() != 0 {
				t.Errorf("%s: got %v, want %v; %d channels remain", name, asks.sizes, c.want, len(d.marks.batches))
			}
		})
	}
}
