package persistence_test

import (
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Only the pages of a changed message leave the cache. The test has three pages in each of two channels.
func TestPageCache(t *testing.T) {
	t.Parallel()
	var db persistence.DB
	grant := func(cursor int64) protocol.PageGrant { return protocol.PageGrant{Limit: 50, Cursor: cursor} }
	page := func(low, high int64) *persistence.StoredPage {
		return &persistence.StoredPage{Text: json.RawMessage(`{}`), LowestSeq: low, HighestSeq: high, More: true}
	}
	pages, otherPages := db.NewCachedPages(), db.NewCachedPages()
	putAll := func(p *persistence.CachedPages) {
		for _, at := range []int64{10, 20, 30} {
			p.Put(grant(at), page(at-10, at-1), p.Mark())
		}
	}
	check := func(when string, p *persistence.CachedPages, wantCached ...bool) {
		t.Helper()
		for i, at := range []int64{10, 20, 30} {
			if got := p.Get(grant(at)) != nil; got != wantCached[i] {
				t.Errorf("%s: the page before message %d is cached: %v", when, at, got)
			}
		}
	}
	putAll(pages)
	putAll(otherPages)
	check("after Put", pages, true, true, true)
	pages.Changed(30)
	check("a newer message changed", pages, true, true, true)
	pages.Changed(10)
	check("a message of the second page changed", pages, true, false, true)
	check("the same seq in another channel", otherPages, true, true, true)
	check("next activation", db.NewCachedPages(), false, false, false)
	before := pages.Mark()
	pages.Changed(19)
	pages.Put(grant(20), page(10, 19), before)
	check("a message changed while its page was read", pages, true, false, true)
	before = pages.Mark()
	pages.Changed(9)
	pages.Changed(20)
	if pages.Stale(page(10, 19), before) {
		t.Error("a page is stale although only messages before and after it changed")
	}
	pages.Put(grant(10), page(1, 8), before)
	pages.Put(grant(20), page(10, 19), before)
	pages.Put(grant(30), page(21, 29), before)
	check("messages of other pages changed while they were read", pages, true, true, true)
	for range 100 {
		pages.Changed(99)
	}
	if !pages.Stale(page(10, 19), before) {
		t.Error("there were more changes than CachedPages remembers, but the page is not stale")
	}
	before = pages.Mark()
	pages.Clear()
	if !pages.Stale(page(10, 19), before) {
		t.Error("the page was read before Clear, but is not stale")
	}
	check("after Clear", pages, false, false, false)
	check("after Clear of another channel", otherPages, true, true, true)
	before = otherPages.Mark()
	db.DropCachedPages()
	otherPages.Put(grant(10), page(1, 9), before)
	check("page read before DropCachedPages", otherPages, false, false, false)
	for name, g := range map[string]protocol.PageGrant{
		"newest page": {Limit: 50}, "oldest page": {Limit: 50, Newer: true},
	} {
		if otherPages.Put(g, page(1, 9), otherPages.Mark()); otherPages.Get(g) != nil {
			t.Errorf("the %s is cached", name)
		}
	}
	if s := db.PageStats(); s.Pages != 0 || s.Bytes != 0 {
		t.Errorf("cache after DropCachedPages: %+v", s)
	}
}

// When the cache is full, the least recently used pages are dropped. A very large page is not cached.
func TestPageCacheLimit(t *testing.T) {
	t.Parallel()
	var db persistence.DB
	p := db.NewCachedPages()
	const size = 900 << 10
	for i := range int64(100) {
		g := protocol.PageGrant{Limit: 50, Cursor: i + 1}
		p.Put(g, &persistence.StoredPage{Text: make([]byte, size), LowestSeq: i, HighestSeq: i + 1, More: true}, p.Mark())
		p.Get(protocol.PageGrant{Limit: 50, Cursor: 1}) // so that the first page is always recently used
	}
	s := db.PageStats()
	if s.Bytes > 64<<20 || s.Bytes < 63<<20 || s.Pages != s.Bytes/(size+256) {
		t.Errorf("%+v", s)
	}
	for cursor, want := range map[int64]bool{1: true, 2: false, 100: true} {
		if got := p.Get(protocol.PageGrant{Limit: 50, Cursor: cursor}) != nil; got != want {
			t.Errorf("page %d is cached: %v", cursor, got)
		}
	}
	large := protocol.PageGrant{Limit: 100, Cursor: 5}
	if p.Put(large, &persistence.StoredPage{Text: make([]byte, 2<<20), HighestSeq: 1, More: true}, p.Mark()); p.Get(large) != nil {
		t.Error("a very large page is cached")
	}
}
