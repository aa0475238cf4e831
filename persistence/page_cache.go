package persistence

import (
	"container/list"
	"encoding/json"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxPageCacheBytes = 64 << 20 // of all cached pages of a node
	// maxPageBytes limits a single cached page, because a very long one would displace many ordinary pages.
	maxPageBytes = maxPageCacheBytes / 64
	pageOverhead = 256 // about how many bytes a cached page uses besides its text
)

// pageCache keeps pages of messages, as JSON for clients, for the conversations whose actors run on this node. If it
// needs space, it drops the least recently used pages. Only the actor of a conversation knows which pages are still
// correct. So a page belongs to the activation that has cached it, and the next activation begins with no pages.
type pageCache struct {
	mu           sync.Mutex
	bytes        int
	recent       list.List // of *cachedPage, the most recently used first
	fullDrops    uint64    // how often all pages were dropped at once
	hits, misses uint64
}

// pageKey identifies a page of a conversation: up to limit messages whose seq is below cursor, or above it if newer is set.
type pageKey struct {
	cursor int64
	limit  int
	newer  bool
}

// pageKeyOf returns the key of the page that g describes. A PageGrant is the actor's answer to a request for a page.
func pageKeyOf(g protocol.PageGrant) pageKey { return pageKey{g.Cursor, g.Limit, g.Newer} }

type cachedPage struct {
	*StoredPage  // the JSON text and the range of seqs that it covers
	conversation *CachedPages
	key          pageKey
}

func (p *cachedPage) size() int { return len(p.Text) + pageOverhead }

// PageStats are the statistics of a node's page cache. Their names are part of the server's JSON statistics.
type PageStats struct {
	Pages, Bytes int
	Hits, Misses uint64
}

// PageStats returns the current statistics of the page cache.
func (db *DB) PageStats() PageStats {
	c := &db.pages
	c.mu.Lock()
	defer c.mu.Unlock()
	return PageStats{Pages: c.recent.Len(), Bytes: c.bytes, Hits: c.hits, Misses: c.misses}
}

// DropCachedPages drops all cached pages of this node. Call it after a change that can affect any message without the actors
// of the conversations knowing, such as the deletion of an alias group.
func (db *DB) DropCachedPages() {
	c := &db.pages
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fullDrops++
	for c.recent.Len() > 0 {
		c.drop(c.recent.Back())
	}
}

// drop removes a page. The caller holds the lock.
func (c *pageCache) drop(e *list.Element) {
	p := c.recent.Remove(e).(*cachedPage)
	c.bytes -= p.size()
	delete(p.conversation.pages, p.key)
}

// CachedPages are the cached pages of one activation of a conversation's actor. Only this actor may call the methods.
//
// A page is read from the database while the actor continues, so messages may change in the meantime. Therefore the
// actor calls Mark before the read and passes the mark to Put, which ignores the page if a message of it has changed.
type CachedPages struct {
	cache   *pageCache                // its lock protects pages
	pages   map[pageKey]*list.Element // in cache.recent
	highest int64                     // upper bound of the seqs in the cached pages

	changes     uint64                      // number of changed messages so far
	changedSeqs [maxRememberedChanges]int64 // ring buffer: the seq of change n is at n % maxRememberedChanges
}

// maxRememberedChanges is the size of changedSeqs. If more messages change while a page is read, the page counts as stale.
const maxRememberedChanges = 64

// NewCachedPages returns the page cache for a new activation.
func (db *DB) NewCachedPages() *CachedPages {
	return &CachedPages{cache: &db.pages, pages: map[pageKey]*list.Element{}}
}

// Get returns the cached page that g describes, or nil.
func (p *CachedPages) Get(g protocol.PageGrant) json.RawMessage {
	c := p.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	e := p.pages[pageKeyOf(g)]
	if e == nil {
		c.misses++
		return nil
	}
	c.hits++
	c.recent.MoveToFront(e)
	return e.Value.(*cachedPage).Text
}

// PageMark is a snapshot of two counters. They later show whether cached data may have changed since the snapshot.
type PageMark struct{ changes, fullDrops uint64 }

// Mark returns the mark for the present moment. Call it before a page is read from the database.
func (p *CachedPages) Mark() PageMark {
	p.cache.mu.Lock()
	defer p.cache.mu.Unlock()
	return PageMark{p.changes, p.cache.fullDrops}
}

// Stale reports whether a message of the page has changed since the mark. The actor may then read the page again.
func (p *CachedPages) Stale(page *StoredPage, since PageMark) bool {
	if p.changes-since.changes > maxRememberedChanges {
		return true
	}
	for n := since.changes; n < p.changes; n++ {
		if page.covers(p.changedSeqs[n%maxRememberedChanges]) {
			return true
		}
	}
	return false
}

// Put caches a page that was read after the mark, unless the page is unsuitable for the cache or stale.
func (p *CachedPages) Put(g protocol.PageGrant, page *StoredPage, since PageMark) {
	hasNoKey := g.Cursor == 0         // a pageKey needs a seq, but this page begins at a message ID or an end of the history
	isNewest := g.Newer && !page.More // no page follows, so each new message would change it
	isEmpty := page.HighestSeq == 0
	if hasNoKey || isNewest || isEmpty || len(page.Text) > maxPageBytes || p.Stale(page, since) {
		return
	}
	p.highest = slices.Max(append([]int64{p.highest, page.HighestSeq}, page.quotedSeqs...))
	c := p.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	if since.fullDrops != c.fullDrops { // DropCachedPages was called during the read
		return
	}
	entry := &cachedPage{StoredPage: page, conversation: p, key: pageKeyOf(g)}
	if old := p.pages[entry.key]; old != nil { // two requests have read the page at the same time
		c.drop(old)
	}
	p.pages[entry.key] = c.recent.PushFront(entry)
	c.bytes += entry.size()
	for c.bytes > maxPageCacheBytes {
		c.drop(c.recent.Back())
	}
}

// Changed drops the cached pages to which the message with this seq belongs. Call it after every change of a message,
// and for each new message, because a page that is being read may lack it.
func (p *CachedPages) Changed(seq int64) {
	p.changedSeqs[p.changes%maxRememberedChanges] = seq
	p.changes++
	if seq <= p.highest { // otherwise no cached page has the message
		p.dropIf(func(page *cachedPage) bool { return page.covers(seq) })
	}
}

func (p *CachedPages) dropIf(condition func(*cachedPage) bool) {
	p.cache.mu.Lock()
	defer p.cache.mu.Unlock()
	for _, e := range p.pages {
		if condition(e.Value.(*cachedPage)) {
			p.cache.drop(e)
		}
	}
}

// Clear drops all cached pages of the conversation. Pages that are being read from the database become stale. Call
// Clear after a change that may concern any message.
func (p *CachedPages) Clear() {
	p.changes += maxRememberedChanges + 1 // so Stale returns true for all earlier marks
	p.highest = 0
	p.dropIf(func(*cachedPage) bool { return true })
}
