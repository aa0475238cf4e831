package discord

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	messagesPerPage = 100
	// begun is the cursor of a thread that was read, but had no messages.
	begun = 1
)

// history reads the messages of a Guild, from several channels at once.
type history struct {
	*Guild
	threadsByID map[importer.Key]*discord.Channel

	mu          sync.Mutex
	out         importer.HistoryOutput
	converter   *Export
	done, total float64 // of backlog.requests
	err         error
}

// ReadHistory implements importer.Remote.
func (g *Guild) ReadHistory(ctx context.Context, out importer.HistoryOutput) error {
	h := &history{Guild: g, out: out, converter: g.newConverter(), threadsByID: map[importer.Key]*discord.Channel{}}
	for i := range g.threads {
		h.threadsByID[keyOf(g.threads[i].ID)] = &g.threads[i]
	}
	var channels, threads []*backlog
	for _, b := range g.backlogs {
		if h.total += b.requests; b.isPublicThread() {
			threads = append(threads, b)
		} else {
			channels = append(channels, b)
		}
	}
	read := func(ctx context.Context, b *backlog) error {
		if err := h.read(ctx, b); !rest.IsInaccessible(err) {
			return err
		}
		return h.write(func() error {
			out.LeaveOut(locationOf(b.Channel), importer.KindMessage, "their channel was deleted or hidden from the bot during the import")
			return nil
		})
	}
	if err := importer.InParallel(ctx, channels, read); err != nil { // before their threads, as placeReader needs it
		return err
	}
	return importer.InParallel(ctx, threads, read)
}

// write gives f the output and the converter. Nothing follows a failure, or it would store a part of the failed page.
func (h *history) write(f func() error) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.err == nil {
		h.err = f()
	}
	return h.err
}

// newConverter returns an Export that knows the roles and places which messages can mention.
func (g *Guild) newConverter() *Export {
	e := &Export{isRemote: true, options: Options{Public: true}, places: map[string]*place{}, roles: map[string]*knownRole{}, profiled: map[membership]bool{}}
	in := &guild{ID: g.guild.ID.String()}
	for _, r := range g.guild.Roles {
		e.roles[r.ID.String()] = &knownRole{Name: strings.TrimPrefix(r.Name, "@"), guild: in.ID}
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

// page returns the next messages, the oldest first.
func (g *Guild) page(ctx context.Context, channel, after discord.Snowflake) (page []apiMessage, err error) {
	err = g.client.Get(ctx, fmt.Sprintf("/channels/%s/messages?limit=%d&after=%s", channel, messagesPerPage, after), &page)
	slices.SortFunc(page, func(a, b apiMessage) int { return cmp.Compare(a.ID, b.ID) })
	return slices.DeleteFunc(page, func(m apiMessage) bool { return m.ID <= after }), err
}

func (h *history) read(ctx context.Context, b *backlog) error {
	w := &messageWriter{Output: h.out, history: h}
	err := h.write(func() error {
		p := h.converter.places[b.ID.String()]
		p.hasFirstMessage = p.hasFirstMessage || b.after != 0
		if w.reader = p.newReader(h.converter, w); b.Type == discord.ChannelPrivateThread {
			return h.addReaders(ctx, b.Channel, h.out)
		}
		return nil
	})
	var page []apiMessage
	after := b.after
	for isLast := false; err == nil && !isLast; {
		if page, err = h.page(ctx, b.ID, after); err != nil {
			return err
		}
		for i := range page {
			if err := h.fetchVoters(ctx, b.ID, &page[i]); err != nil {
				return err
			}
			after = page[i].ID
		}
		isLast = len(page) == 0 || len(page) < messagesPerPage && after >= b.LastMessageID
		err = h.write(func() error { return w.addPage(ctx, b, page, after) })
	}
	if b.isComplete = err == nil && len(page) > 0; err == nil && !b.isComplete && h.source.Reread {
		b.isComplete, err = h.endsWith(ctx, b.Channel, after)
	}
	return err
}

// addPage stores a page with its cursor. That is last, which an empty page doesn't move: the bot may have lost its permission.
func (w *messageWriter) addPage(ctx context.Context, b *backlog, page []apiMessage, last discord.Snowflake) error {
	for i := range page {
		if err := w.addMessage(&page[i]); err != nil {
			return err
		}
	}
	if err := cmp.Or(w.checkContentIntent(ctx), w.endPage()); err != nil {
		return err
	}
	first, length := b.span()
	done := b.requests * min(float64(max(last, first)-first)/max(length, 1), 1)
	w.done, b.done = w.done+done-b.done, done
	w.out.Progress(int64(importer.WholeHistory * w.done / w.total))
	return w.out.Advance(importer.Page{
		Place: keyOf(b.ID), Cursor: max(last, begun).String(), IsThread: b.isPublicThread(),
		Messages: convertAll(page, func(m apiMessage) importer.Key { return keyOf(m.ID) }),
	})
}
