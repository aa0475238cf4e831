package screen

import (
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// parallelAsks also limits how many communities send channels beyond protocol.MaxStartChannels.
const parallelAsks = 16

type sidebar struct {
	*protocol.Sidebar
	omitsChannels bool
}

// addSidebars asks the communities that haven't been asked yet, beginning with the one that the client shows.
func (r *Request) addSidebars(ctx context.Context, communities []protocol.CommunityID) error {
	var missing []protocol.CommunityID
	for _, id := range communities {
		switch _, isAsked := r.sidebars[id]; {
		case isAsked:
		case id == r.Query.Shown:
			missing = slices.Insert(missing, 0, id)
		default:
			missing = append(missing, id)
		}
	}
	for ids := range slices.Chunk(missing, parallelAsks) {
		answers := make([]*sidebar, len(ids))
		var asks errgroup.Group
		for i, id := range ids {
			asks.Go(func() (err error) {
				defer panics.Recover(&err)
				answers[i], err = r.askSidebar(ctx, id)
				return err
			})
		}
		if err := asks.Wait(); err != nil {
			return err
		}
		for i, id := range ids {
			r.sidebars[id] = answers[i]
			if answer := answers[i]; answer != nil {
				r.channels += len(answer.Channels)
				answer.omitsChannels = answer.omitsChannels || r.omitsChannels(id)
				r.Query.Readable = append(r.Query.Readable, answer.Readable...)
			}
		}
	}
	return nil
}

func (r *Request) omitsChannels(id protocol.CommunityID) bool {
	return r.channels > protocol.MaxStartChannels && id != r.Query.Shown
}

// askSidebar returns nil if the user is just joining or leaving, which an event tells the client.
func (r *Request) askSidebar(ctx context.Context, id protocol.CommunityID) (*sidebar, error) {
	limited := ctx
	if id != r.Query.Shown {
		var cancel context.CancelFunc
		limited, cancel = context.WithDeadline(ctx, r.othersDeadline)
		defer cancel()
	}
	question := &protocol.AskSidebar{Caller: r.Caller, OmitChannels: r.omitsChannels(id)}
	answer, err := cluster.ReplyAs[protocol.Sidebar](r.Node.Ask(limited, string(protocol.KindCommunity), id.String(), question))
	if protocol.HasCode(err, protocol.CodeForbidden) {
		return nil, nil
	}
	isUnavailable := err != nil && id != r.Query.Shown // that must not keep the user from the other communities
	if isUnavailable {
		answer, err = r.DB.SidebarWithoutChannels(ctx, r.Caller.UserID, id)
	}
	if answer == nil || err != nil {
		return nil, err
	}
	return &sidebar{answer, isUnavailable}, nil
}
