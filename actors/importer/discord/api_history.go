package discord

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/access"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const messagesPerPage = 100

// backlog is a channel or thread that has new messages.
type backlog struct {
	*discord.Channel
	after    discord.Snowflake // the last message that was read; 0: none
	requests float64           // an estimate
}

// history reads the messages of a Guild.
type history struct {
	*Guild
	out         importer.HistoryOutput
	converter   *Export
	threadsByID map[importer.Key]*discord.Channel
	done, total float64 // of backlog.requests
}

// ReadHistory implements importer.Remote.
func (g *Guild) ReadHistory(ctx context.Context, out importer.HistoryOutput) error {
	if !g.source.History {
		return nil
	}
	h := &history{Guild: g, out: out, converter: g.newConverter(), threadsByID: map[importer.Key]*discord.Channel{}}
	for i := range g.threads {
		h.threadsByID[keyOf(g.threads[i].ID)] = &g.threads[i]
	}
	backlogs, err := h.plan(ctx)
	for i := 0; err == nil && i < len(backlogs); i++ {
		if err = h.read(ctx, backlogs[i]); rest.IsInaccessible(err) {
			out.LeaveOut(locationOf(backlogs[i].Channel), importer.KindMessage, "their channel was deleted or hidden from the bot during the import")
			err = nil
		}
		h.done += backlogs[i].requests
	}
	return err
}

// newConverter returns an Export that knows the roles and places which messages can mention.
func (g *Guild) newConverter() *Export {
	e := &Export{isRemote: true, options: Options{Public: true}, places: map[string]*place{}, roles: map[string]*knownRole{}, profiled: map[membership]bool{}}
	in := &guild{ID: g.guild.ID.String()}
	for _, r := range g.guild.Roles {
		e.roles[r.ID.String()] = &knownRole{role: role{Name: strings.TrimPrefix(r.Name, "@")}, guild: in.ID}
	}
	add := func(c *discord.Channel, p place) {
		p.file = &file{path: locationOf(c), guild: in, channel: channel{ID: c.ID.String(), Name: string(c.Name)}}
		e.places[c.ID.String()] = &p
	}
	for _, c := range g.channels {
		add(&c, place{isHidden: !g.access.IsOpen(accessOf(&c))})
	}
	for _, c := range g.threads {
		add(&c, place{parent: c.ParentID.String(), isHidden: e.places[c.ParentID.String()].isHidden})
	}
	return e
}

// plan lists channels before threads, as placeReader needs it.
func (h *history) plan(ctx context.Context) (list []backlog, err error) {
	for _, c := range slices.Concat(h.channels, h.threads) {
		if c.Type == discord.ChannelCategory || access.IsForum(c.Type) || h.unreadable[c.ID] {
			continue
		}
		cursor, isOfThisRun, err := h.out.Cursor(keyOf(c.ID))
		if err != nil {
			return nil, err
		}
		b := backlog{Channel: &c}
		if !h.source.Reread || isOfThisRun {
			b.after = discord.Snowflake(numberOf(cursor))
		}
		if isAtRest := c.Thread != nil && c.Metadata.Archived; isAtRest && b.after != 0 && b.after >= c.LastMessageID {
			continue
		}
		if b.requests, err = h.estimate(ctx, b); err != nil && !rest.IsInaccessible(err) {
			return nil, err
		}
		list, h.total = append(list, b), h.total+b.requests
	}
	return list, nil
}

// span returns the range of IDs, and so of time, that the new messages have.
func (b backlog) span() (first discord.Snowflake, length float64) {
	first = max(b.after, b.ID)
	return first, float64(max(b.LastMessageID, first) - first)
}

// estimate samples a channel in the middle of its backlog, because Discord counts only the messages of threads.
func (h *history) estimate(ctx context.Context, b backlog) (requests float64, err error) {
	first, length := b.span()
	if b.Thread != nil && b.after == 0 {
		return 1 + float64(b.MessageCount/messagesPerPage), nil
	} else if b.Thread != nil || length == 0 {
		return 1, nil
	}
	middle := first + discord.Snowflake(length/2)
	sample, err := h.page(ctx, b.ID, middle)
	if len(sample) < messagesPerPage {
		return 1, err
	}
	return max(length/float64(sample[len(sample)-1].ID-middle), 1), nil
}

// page returns the next messages, the oldest first.
func (h *history) page(ctx context.Context, channel, after discord.Snowflake) (page []apiMessage, err error) {
	err = h.client.Get(ctx, fmt.Sprintf("/channels/%s/messages?limit=%d&after=%s", channel, messagesPerPage, after), &page)
	slices.SortFunc(page, func(a, b apiMessage) int { return cmp.Compare(a.ID, b.ID) })
	return slices.DeleteFunc(page, func(m apiMessage) bool { return m.ID <= after }), err
}

func (h *history) read(ctx context.Context, b backlog) error {
	if b.Type == discord.ChannelPrivateThread {
		if err := h.addReaders(ctx, b.Channel, h.out); err != nil {
			return err
		}
	}
	p := h.converter.places[b.ID.String()]
	p.hasFirstMessage = p.hasFirstMessage || b.after != 0
	w := &messageWriter{Output: h.out, history: h}
	w.reader = p.newReader(h.converter, w)
	first, length := b.span()
	for after, isLast := b.after, false; !isLast; {
		page, err := h.page(ctx, b.ID, after)
		if err != nil {
			return err
		}
		for i := range page {
			if err := w.addMessage(ctx, &page[i]); err != nil {
				return err
			}
			after = page[i].ID
		}
		if err := cmp.Or(w.checkContentIntent(ctx), w.endPage()); err != nil {
			return err
		}
		// An empty page proves nothing, so the cursor stays: the bot may have lost its permission. 1 marks a thread as begun.
		isLast = len(page) == 0 || len(page) < messagesPerPage && after >= b.LastMessageID
		if err := h.out.Advance(keyOf(b.ID), max(after, 1).String()); err != nil {
			return err
		}
		share := min(float64(max(after, first)-first)/max(length, 1), 1)
		h.out.Progress(int64(importer.WholeHistory * (h.done + share*b.requests) / h.total))
	}
	return nil
}
