package screen

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	nodeTimeout   = 500 * time.Millisecond // a slower node's unstored messages aren't counted
	storeTimeout  = 2 * time.Second        // likewise for a slower conversation
	othersTimeout = 5 * time.Second        // the channels of slower communities are omitted, unless the client shows them
)

// Request is one user's request for a first screen.
type Request struct {
	DB   *persistence.DB
	Node *cluster.Node

	Caller      protocol.Caller
	Communities []protocol.CommunityID   // as far as the user's actor knows
	Query       persistence.OwnRowsQuery // Read fills in Readable and Recent
	WithScreen  bool

	sidebars       map[protocol.CommunityID]*sidebar // nil for a community that doesn't know the user
	channels       int                               // in all sidebars so far
	othersDeadline time.Time
}

// Read returns the first screen.
func (r *Request) Read(ctx context.Context) (*protocol.Start, error) {
	r.sidebars, r.othersDeadline = map[protocol.CommunityID]*sidebar{}, time.Now().Add(othersTimeout)
	if err := r.addSidebars(ctx, r.Communities); err != nil {
		return nil, err
	}
	r.Query.Recent = r.recentMessages(ctx)
	own, err := r.DB.OwnRows(ctx, r.Query)
	if err != nil {
		return nil, err
	}
	asked := len(r.sidebars)
	if err = r.addSidebars(ctx, own.Communities); err != nil {
		return nil, err
	}
	if r.awaitUnstored(own) || len(r.sidebars) > asked {
		r.Query.Recent = nil
		if own, err = r.DB.OwnRows(ctx, r.Query); err != nil {
			return nil, err
		}
	}
	return r.assemble(own), nil
}

// recentMessages returns the messages that clients may have received before Postgres has them.
func (r *Request) recentMessages(ctx context.Context) (recent []protocol.RecentMessage) {
	ctx, cancel := context.WithTimeout(ctx, nodeTimeout)
	defer cancel()
	readable, isListed := setOf(r.Query.Readable), map[protocol.RecentMessage]bool{}
	readers := append(cluster.KeysOf(r.Communities), r.Caller.UserID)
	question := &protocol.AskUnstored{User: r.Caller.UserID, Unchecked: true, Readers: readers}
	for _, answer := range r.Node.AskAllNodes(ctx, protocol.NodeActor, question) {
		reply, ok := answer.Reply.(*protocol.Unstored)
		if !ok {
			continue
		}
		for _, m := range reply.Recent {
			if (readable[m.In.Channel] || !m.In.Group.IsZero()) && !isListed[m] {
				recent, isListed[m] = append(recent, m), true
			}
		}
	}
	return recent
}

// awaitUnstored waits for the unstored messages that may change a count, and reports whether there were any.
func (r *Request) awaitUnstored(own *persistence.OwnRows) (waited bool) {
	var asks sync.WaitGroup
	for place := range setOf(own.Unstored) {
		isAtLimit := func(u protocol.Unread) bool {
			return *u.ChannelID == place.Channel && u.UnreadCount >= r.Query.MaxUnread
		}
		if slices.ContainsFunc(own.UnreadChannels, isAtLimit) {
			continue
		}
		waited = true
		asks.Add(1)
		// The actor replies once its messages are stored.
		count := &protocol.Command[protocol.GetUnread]{
			Caller: r.Caller, Req: protocol.GetUnread{ChannelID: place.Channel.Ptr(), DirectMessageGroupID: place.Group.Ptr()},
		}
		r.Node.AskAsync(string(place.Kind()), place.ID().String(), count, storeTimeout, func(any, error) { asks.Done() })
	}
	asks.Wait()
	return waited
}

func setOf[T comparable](list []T) map[T]bool {
	set := make(map[T]bool, len(list))
	for _, v := range list {
		set[v] = true
	}
	return set
}
