package conversation

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// maxPageReads limits how often readPage reads a page whose messages keep changing during the read. At the limit, the
// client may get an outdated message, even after it has received the event about the change.
const maxPageReads = 3

func (s *State) listMessages(t turn.Turn, req protocol.ListMessages) (turn.Outcome, error) {
	return s.List(t, req.Limit, req.ContinuationToken, req.Direction)
}

// List replies with a page of messages from memory or Postgres. The page runs towards newer messages if
// direction is "newer", otherwise towards older ones. It starts after the position in token; without a token it starts at
// the oldest or newest message. If token is the id of a message that is not in memory, the caller's node reads the page.
func (s *State) List(t turn.Turn, limit int, token, direction string) (turn.Outcome, error) {
	// The grant first describes the wanted page. grant.Page then gets its JSON, or stays nil if the caller's node reads it.
	grant := protocol.PageGrant{Limit: max(1, min(limit, protocol.MaxPage)), Newer: direction == "newer"}
	if since, isTime := protocol.ReadTimeToken(token); isTime && grant.Newer {
		return s.pageSince(t, since, grant.Limit), nil
	}
	kind, cursor, messageID := protocol.ReadToken(s.place, token)
	switch kind {
	case protocol.TokenNone: // most requests are for the first page, which s.firstPage keeps until a recent message changes
		if t.Caller.AcceptsCompressedPages && grant.Limit == protocol.CompressedPageSize && !grant.Newer {
			if grant.Compressed = s.compressedPage(t.Caller.UserID); grant.Compressed != nil {
				return turn.Outcome{Reply: &grant}, nil
			}
		}
		if p := s.firstPage; p != nil && p.Limit == grant.Limit && p.Newer == grant.Newer {
			return turn.Outcome{Reply: p}, nil
		}
	case protocol.TokenInvalid:
		grant.Page = []byte(`{"messages":[]}`) // the token is malformed
		return turn.Outcome{Reply: &grant}, nil
	case protocol.TokenCursor: // the token contains a seq
		grant.Cursor = cursor.Seq
	case protocol.TokenMessage: // the token is a message id
		e := s.byID[messageID]
		if e == nil {
			grant.CursorID = messageID // the caller's node looks for it in Postgres, so the queued rows must be stored first
			return turn.Outcome{Reply: &grant, ReplyWhenStored: true}, nil
		}
		grant.Cursor = e.msg.Seq
	}
	if grant.Page = s.pageFromMemory(grant); grant.Page == nil {
		return s.storedPage(t, grant), nil
	}
	if kind == protocol.TokenNone {
		s.firstPage = &grant
	}
	return turn.Outcome{Reply: &grant}, nil
}

// storedPage replies with a page from Postgres, or with the cached result of an earlier read.
func (s *State) storedPage(t turn.Turn, grant protocol.PageGrant) turn.Outcome {
	if grant.Page = s.storage.pageCache.Get(grant); grant.Page != nil {
		return turn.Outcome{Reply: &grant}
	}
	query := func(ctx context.Context) (*persistence.StoredPage, error) {
		return s.storage.db.MessagePage(ctx, s.place, grant)
	}
	return s.readPage(t, pageRequest{query: query, cacheAs: &grant})
}

// pageSince replies with the page that begins with the earliest message that was sent at a time or later.
func (s *State) pageSince(t turn.Turn, since protocol.Instant, limit int) turn.Outcome {
	return s.readPage(t, pageRequest{query: func(ctx context.Context) (*persistence.StoredPage, error) {
		return s.storage.db.MessagePageSince(ctx, s.place, since, limit)
	}})
}

type pageRequest struct {
	query   func(ctx context.Context) (*persistence.StoredPage, error) // returns nil if there is no such page
	cacheAs *protocol.PageGrant                                        // the cache key for the page; nil: do not cache it
	reads   int                                                        // how often readPage has read the page
}

// readPage replies with a page from Postgres. If one of its messages changes during the read, it reads the page again.
func (s *State) readPage(t turn.Turn, request pageRequest) turn.Outcome {
	beforeRead := s.storage.pageCache.Mark() // lets the cache detect changes from this moment on
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		if err := s.storage.flush(ctx); err != nil { // waits until the queued rows are stored
			return nil, err
		}
		page, readErr := request.query(ctx)
		request.reads++
		laterTurn := func(turn.Turn) (turn.Outcome, error) {
			if err := s.checkStillAllowed(t.Caller, protocol.MessageList.Permission); err != nil {
				return turn.Outcome{}, err
			}
			if page == nil {
				return turn.Outcome{}, errNoMessage
			}
			if request.reads < maxPageReads && s.storage.pageCache.Stale(page, beforeRead) {
				return s.readPage(t, request), nil
			}
			if request.cacheAs != nil {
				s.storage.pageCache.Put(*request.cacheAs, page, beforeRead)
			}
			return turn.Outcome{Reply: &protocol.PageGrant{Page: page.Text}}, nil
		}
		return laterTurn, readErr // with an error, laterTurn does not run
	}}
}

// pageFromMemory encodes a page of recent messages. It returns nil if the page isn't all in memory.
func (s *State) pageFromMemory(grant protocol.PageGrant) []byte {
	list, cursor, isInMemory := s.recent.page(grant)
	if !isInMemory {
		return nil
	}
	return s.encodePage(list, cursor)
}

// encodePage returns a page as JSON, newest message first. The next page starts after cursor, a seq; 0: no next page.
func (s *State) encodePage(list []*entry, cursor int64) []byte {
	size := 96 // estimated bytes of JSON around the messages
	for _, e := range list {
		size += len(e.encoded()) + len(",")
	}
	page := append(make([]byte, 0, size), `{"messages":[`...)
	for i, e := range slices.Backward(list) {
		page = append(page, e.encoded()...)
		if i > 0 {
			page = append(page, ',')
		}
	}
	page = append(page, ']')
	if cursor != 0 {
		page = append(page, `,"continuationToken":"`+protocol.Cursor{In: s.place, Seq: cursor}.Token()+`"`...)
	}
	return append(page, '}')
}

func (s *State) aroundMessage(t turn.Turn, req protocol.AroundMessage) (turn.Outcome, error) {
	return s.Around(t, req.MessageID, req.Limit)
}

// Around replies with a page of at most limit messages, centered on the given message or, for a reply, on its parent.
func (s *State) Around(t turn.Turn, message protocol.MessageID, limit int) (turn.Outcome, error) {
	half := (max(1, min(limit, protocol.MaxPage)) - 1) / 2 // messages on each side
	if e := s.byID[message]; e != nil && e.isRecent {
		if page := s.aroundFromMemory(e, half); page != nil {
			return turn.Outcome{Reply: &protocol.PageGrant{Page: page}}, nil
		}
	}
	query := func(ctx context.Context) (*persistence.StoredPage, error) {
		return s.storage.db.MessagesAround(ctx, s.place, message, half)
	}
	return s.readPage(t, pageRequest{query: query}), nil
}

// aroundFromMemory encodes a page with up to half messages on each side of the recent message e. It returns nil if the
// page may extend to evicted messages.
func (s *State) aroundFromMemory(e *entry, half int) []byte {
	list := s.recent.list
	index := s.recent.indexAfter(e.msg.Seq) - 1 // the index of e
	from, to := max(0, index-half), min(len(list), index+half+1)
	if from == 0 && s.recent.evictedSeq != 0 {
		return nil
	}
	page := protocol.Around{In: s.place} // Older and Newer are the cursors of the adjacent pages; 0: no such page
	if from > 0 {
		page.Older = list[from].msg.Seq
	}
	if to < len(list) {
		page.Newer = list[to-1].msg.Seq
	}
	for i := to - 1; i >= from; i-- { // newest first
		page.Add(list[i].encoded())
	}
	return page.Text()
}

// Search replies with a grant for a search in Postgres, after all queued messages are stored.
func (s *State) Search() turn.Outcome {
	return turn.Outcome{Reply: &protocol.SearchGrant{}, ReplyWhenStored: true}
}

func (s *State) searchChannel(turn.Turn, protocol.SearchChannel) (turn.Outcome, error) {
	return s.Search(), nil
}
