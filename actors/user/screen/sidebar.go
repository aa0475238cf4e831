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
		answers := make([]*protocol.Sidebar, len(ids))
		var asks errgroup.Group
		for i, id := range ids {
			asks.Go(func() (err error) {
				defer panics.Recover(&err)
				if answers[i], err = r.askSidebar(ctx, id); protocol.HasCode(err, protocol.CodeForbidden) {
					return nil // the user is just joining or leaving, which an event tells the client
				}
				return err
			})
		}
		if err := asks.Wait(); err != nil {
			return err
		}
		for i, id := range ids {
			r.sidebars[id] = nil
			if answer := answers[i]; answer != nil {
				r.channels += len(answer.Channels)
				r.sidebars[id] = &sidebar{answer, r.omitsChannels(id)}
				r.Query.Readable = append(r.Query.Readable, answer.Readable...)
			}
		}
	}
	return nil
}

func (r *Request) omitsChannels(id protocol.CommunityID) bool {
	return r.channels > protocol.MaxStartChannels && id != r.Query.Shown
}

func (r *Request) askSidebar(ctx context.Context, id protocol.CommunityID) (*protocol.Sidebar, error) {
	if r.Node.View().LowestRevision() < protocol.FirstScreenRevision {
		return r.askOlderNode(ctx, id)
	}
	ask := &protocol.AskSidebar{Caller: r.Caller, OmitChannels: r.omitsChannels(id)}
	return cluster.ReplyAs[protocol.Sidebar](r.Node.Ask(ctx, string(protocol.KindCommunity), id.String(), ask))
}

// askOlderNode derives a sidebar from the community's outline and the user's topics.
func (r *Request) askOlderNode(ctx context.Context, id protocol.CommunityID) (*protocol.Sidebar, error) {
	ask := &protocol.Command[protocol.GetOutline]{Caller: r.Caller, Req: protocol.GetOutline{CommunityID: id}}
	outline, err := cluster.ReplyAs[protocol.Outline](r.Node.Ask(ctx, string(protocol.KindCommunity), id.String(), ask))
	if err != nil {
		return nil, err
	}
	topics, err := r.DB.Topics(ctx, r.Caller.UserID)
	s, isJoined := &protocol.Sidebar{Community: outline.Community}, setOf(topics)
	for _, k := range outline.Categories {
		s.Categories = append(s.Categories, k.Category)
	}
	for _, c := range outline.Channels {
		s.Channels = append(s.Channels, c.Channel)
		if isJoined[protocol.ChannelTopic(c.ID)] {
			s.Readable = append(s.Readable, c.ID)
		}
		if c.ArchivedAt != nil {
			s.Archived = append(s.Archived, c.ID)
		}
	}
	return s, err
}
