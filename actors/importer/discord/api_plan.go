package discord

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/access"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// backlog is a channel or thread that has new messages.
type backlog struct {
	*discord.Channel
	after          discord.Snowflake // the last message that was read before; 0: none
	requests, done float64           // estimates
	sample         importer.Workload
	isComplete     bool // it was provably read to its end
}

func (b *backlog) isPublicThread() bool {
	return b.Thread != nil && b.Type != discord.ChannelPrivateThread
}

// span returns the range of IDs, and so of time, that the new messages have.
func (b *backlog) span() (first discord.Snowflake, length float64) {
	first = max(b.after, b.ID)
	return first, float64(max(b.LastMessageID, first) - first)
}

// HistoryOptions implements importer.Remote.
func (g *Guild) HistoryOptions() importer.HistoryOptions {
	s := g.source
	return importer.HistoryOptions{Reactions: s.History && !s.SkipReactions, Reread: s.Reread, RemoveDeleted: s.RemoveDeleted}
}

// PlanHistory implements importer.Remote.
func (g *Guild) PlanHistory(ctx context.Context, cursorOf func(place importer.Key) (string, error)) (all importer.Workload, _ error) {
	g.backlogs = nil
	for _, c := range slices.Concat(g.channels, g.threads) {
		if !g.source.History || c.Type == discord.ChannelCategory || access.IsForum(c.Type) || g.unreadable[c.ID] {
			continue
		}
		cursor, err := cursorOf(keyOf(c.ID))
		if err != nil {
			return all, err
		}
		b := &backlog{Channel: &c, after: discord.Snowflake(numberOf(cursor)), requests: 1}
		if isAtRest := c.Thread != nil && c.Metadata.Archived; !isAtRest || b.after <= begun && g.source.Reread || !b.isAtEnd() {
			g.backlogs = append(g.backlogs, b)
		}
	}
	err := importer.InParallel(ctx, g.backlogs, g.estimate)
	// The longest go first, so that they don't run alone at the end.
	slices.SortStableFunc(g.backlogs, func(a, b *backlog) int { return cmp.Compare(b.requests, a.requests) })
	for _, b := range g.backlogs {
		all.Pages, all.Messages = all.Pages+b.requests, all.Messages+b.requests*b.sample.Messages
		all.Files, all.Reactions = all.Files+b.requests*b.sample.Files, all.Reactions+b.requests*b.sample.Reactions
		all.LargestShare = g.backlogs[0].requests / all.Pages
	}
	return all, err
}

func (b *backlog) isAtEnd() bool { return b.after != 0 && b.after >= b.LastMessageID }

// estimate samples a channel in the middle of its backlog, because Discord counts only the messages of threads.
func (g *Guild) estimate(ctx context.Context, b *backlog) error {
	first, length := b.span()
	if b.Thread != nil && b.after == 0 {
		b.requests += float64(b.MessageCount / messagesPerPage)
		b.sample.Messages = float64(b.MessageCount) / b.requests
	}
	if b.Thread != nil || length == 0 {
		return nil
	}
	middle := first + discord.Snowflake(length/2)
	page, err := g.page(ctx, b.ID, middle)
	if rest.IsInaccessible(err) { // ReadHistory reports it
		return nil
	}
	for i := range page {
		b.requests = max(length/float64(page[i].ID-middle), 1)
		b.sample.Messages++
		b.sample.Files += float64(len(page[i].Attachments) + len(page[i].Embeds))
		b.sample.Reactions += float64(len(page[i].Reactions))
	}
	if len(page) < messagesPerPage { // it has the whole second half
		b.requests = 2
	}
	return err
}
