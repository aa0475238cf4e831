package persistence

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// A search of messages has three steps:
//
//  1. searchUnindexed reads the messages that are not in the index yet, and those that have changed since they were
//     indexed, and compares them with the query.
//  2. searchSegments goes through the segments of the index (ranges of messages), newest first. Each segment yields
//     candidates: messages that probably match. The search reads the candidates and compares them with the query.
//  3. loadMessages reads the best matches as clients get them.
//
// A message is a fulltext.WholeMatch if it has all words of the query as whole words. If some are only parts of longer
// words, it is a fulltext.PartMatch, which is worse. The search stops when no other candidate can be a result.
// If it reaches a limit first, it returns a continuation, with which another request does step 2 for the remaining segments.

// Limits of a search, which hardly any search reaches.
const (
	maxSearches         = 4       // at the same time on a node
	maxUnindexedRows    = 131_072 // messages to read that are not in the index yet, in all conversations together
	sharedUnindexedRows = 65_536  // divided by the number of conversations, this gives the limit for each one
	minUnindexedShare   = 4096    // but the limit for one conversation is never lower than this
	maxChangedRows      = 20_000  // messages to read that have changed since they were indexed
	maxCandidateRows    = 30_000  // candidates to read
	continuedBatchRows  = 8192    // most candidates in a batch of a continued search, which no limit interrupts
	candidatesPerRead   = 128     // most candidates of each segment that one query reads
	segmentsPerRead     = 64      // segments that one query reads
)

// These are variables, because tests set longer timeouts, to find all matches on slow machines.
var (
	searchTimeout     = 3 * time.Second         // of each statement
	searchSoftTimeout = 1500 * time.Millisecond // after this, the search returns what it has found
)

const codeCanceled = "57014" // SQLSTATE after statement_timeout

var (
	errTooManySearches = protocol.Unavailable(protocol.ReasonServerBusy, "Too many searches at once, please retry")
	errSlowSearch      = protocol.Unavailable(protocol.ReasonSearchTooSlow, "The search took too long, please narrow it")
)

// MessageSearch is a request for messages.
type MessageSearch struct {
	Query    string
	AnyText  bool                 // instead of a Query: every message that passes the filters is a WholeMatch
	Exclude  string               // see fulltext.ParseExclusion
	Channels []protocol.ChannelID // to search in; the caller has checked that the user may read them
	Group    protocol.GroupID     // if not zero, this group is searched instead of Channels

	Authors       []protocol.UserID // nil: any
	Mentions      protocol.UserID   // zero: any
	HasLink       *bool             // nil: any
	Pinned        *bool             // nil: any
	HasAttachment *bool             // nil: any
	FileType      string            // of one of the attachments, as in protocol.SearchMessages; empty: any
	After, Before protocol.Instant  // between which the message was sent; 0: any time
	Limit, Offset int               // the page to return from the matches, which are ranked best first; Limit is at least 1
	Continuation  string            // from the SearchResult of the same search, to examine what that did not; may be empty
}

// SearchResult is what a search has found.
type SearchResult struct {
	Messages []protocol.Message

	// The other fields are set if the search has reached its limit of time or rows.
	SearchedBackTo protocol.Instant // it has examined all messages that were sent at this time or later
	Continuation   string           // for MessageSearch.Continuation
}

// SearchMessages returns the best matches, and prefers newer messages if several match equally well. It sorts the
// result by time, newest first. It also finds messages that were committed immediately before the call.
func (db *DB) SearchMessages(ctx context.Context, q MessageSearch) (result SearchResult, err error) {
	query := fulltext.Parse(q.Query)
	conversations := anyIDs(q.Channels)
	if !q.Group.IsZero() {
		conversations = []protocol.AnyID{protocol.AnyID(q.Group)}
	}
	exclusion, err := fulltext.ParseExclusion(q.Exclude)
	if err != nil {
		return result, protocol.BadRequest(protocol.ReasonValidationFailed, "exclude: "+err.Error())
	}
	from, err := parseContinuation(q.Continuation)
	if err != nil || (query.Empty() && !q.AnyText) || len(conversations) == 0 {
		return result, err
	}
	timeout := searchTimeout + time.Second // longer, so that Postgres ends a slow statement first
	select {
	case db.searchSlots <- struct{}{}:
	case <-time.After(timeout):
		return result, errTooManySearches
	case <-ctx.Done():
		return result, errTooManySearches
	}
	defer func() { <-db.searchSlots }()

	// All queries need one snapshot, because a job may replace segments during the search.
	err = db.readPreferringReplica(ctx, timeout, func(ctx context.Context, tx pgx.Tx) (err error) {
		s := newSearch(q, query, conversations)
		s.tx, s.from, s.exclusion, s.softTimeout = tx, from, exclusion, db.searchSoftTimeout
		result, err = s.run(ctx)
		if pe, ok := errors.AsType[*pgconn.PgError](err); ok && pe.Code == codeCanceled {
			return errSlowSearch // final: the slowest searches are the ones that a replica should keep from the primary
		}
		return err
	})
	return result, TranslateError(err, "search messages")
}

type search struct {
	tx            pgx.Tx
	request       MessageSearch
	from          *continuation // nil: the search begins with the newest messages
	query         fulltext.Query
	exclusion     fulltext.Exclusion
	conversations []protocol.AnyID // IDs of channels, or of one group
	sql           searchStatements
	filters       []any // the request's filters, such as the author: $1 to $8 of the statements in sql

	terms map[int]*searchTerms // the keys to look up in the index, by the version of the segment

	started     time.Time
	softTimeout time.Duration
	rowsRead    int       // candidates that were read so far
	segments    []segment // that were not searched yet, newest first

	wanted int                            // number of matches to find: MessageSearch.Offset + Limit
	hits   [fulltext.WholeMatch + 1][]hit // indexed by fulltext.Match; each list has up to s.wanted hits, newest first
	isHit  map[messageKey]struct{}        // the messages in hits
}

type messageKey struct {
	conversation protocol.AnyID
	seq          int64
}

type hit struct {
	messageKey
	id     protocol.MessageID
	sentAt protocol.Instant
}

// newSearch prepares a search. The caller must set its tx and softTimeout.
func newSearch(q MessageSearch, query fulltext.Query, conversations []protocol.AnyID) *search {
	return &search{
		request: q, query: query, conversations: conversations, wanted: q.Offset + q.Limit, started: time.Now(),
		terms:   map[int]*searchTerms{fulltext.Version: new(q.terms(query))},
		isHit:   map[messageKey]struct{}{},
		sql:     searches.forPlace(protocol.InGroup(q.Group)), // the statements for channels if q.Group is zero
		filters: []any{q.Authors, q.After.Ptr(), q.Before.Ptr(), q.HasAttachment, q.fileTypes(), q.HasLink, q.Pinned, q.Mentions},
	}
}

func (s *search) run(ctx context.Context) (result SearchResult, err error) {
	if err := s.searchUnindexed(ctx); err != nil {
		return result, err
	}
	var newestIndexed protocol.Instant
	if len(s.segments) > 0 {
		newestIndexed = s.segments[0].newest
	}
	if s.from != nil {
		s.segments = slices.DeleteFunc(s.segments, s.from.hasSearched)
	}
	isComplete, err := s.searchSegments(ctx)
	if err != nil {
		return result, err
	}
	if !isComplete {
		next := &s.segments[0]
		result.Continuation = continuation{next.segmentPosition, newestIndexed}.String()
		result.SearchedBackTo = min(next.newest+1, cmp.Or(s.request.Before, math.MaxInt64))
	}
	result.Messages, err = s.loadMessages(ctx)
	return result, err
}

// searchUnindexed searches messages that are new or have changed since they were indexed, unless an earlier part of the
// search has done that. It also lists the segments.
func (s *search) searchUnindexed(ctx context.Context) error {
	addHits := func(rows pgx.Rows) error { return s.addHits(rows, nil /* takenFrom: they are not candidates */) }
	b := &pgx.Batch{}
	b.Queue(setSearchTimeout, fmt.Sprint(searchTimeout.Milliseconds()))
	if s.listsFiles() { // no segment is read
		b.Queue(selectNewestWithFiles, append(slices.Clone(s.filters), s.conversations[0], s.wanted)...).Query(addHits)
		return s.tx.SendBatch(ctx, b).Close()
	}
	if s.request.Mentions != (protocol.UserID{}) || protocol.ValueOr(s.request.Pinned, false) { // Postgres has an index for each, so no segment is read
		limit := maxCandidateRows
		if s.request.AnyText && len(s.exclusion) == 0 {
			limit = s.wanted
		}
		b.Queue(s.sql.marked, append(slices.Clone(s.filters), s.conversations, limit)...).Query(addHits)
		return s.tx.SendBatch(ctx, b).Close()
	}
	if s.from == nil {
		perConversation := max(minUnindexedShare, sharedUnindexedRows/len(s.conversations))
		b.Queue(s.sql.unindexed, append(slices.Clone(s.filters), s.conversations, perConversation, maxUnindexedRows)...).Query(addHits)
		b.Queue(s.sql.changed, append(slices.Clone(s.filters), s.conversations, maxChangedRows)...).Query(addHits)
	}
	queueList(b, &s.segments, s.scanSegment, selectSearchSegments, s.conversations, s.request.After.Ptr(), s.request.Before.Ptr())
	return s.tx.SendBatch(ctx, b).Close()
}

// addHits compares the messages in rows with the query and keeps the best matches in s.hits. If the messages are
// candidates, takenFrom maps each one to its set of candidates, and addHits lowers the time of the set's newest candidate.
func (s *search) addHits(rows pgx.Rows, takenFrom map[messageKey]*candidates) error {
	var h hit
	var text string
	var positionAt protocol.Instant // see PositionTime
	_, err := pgx.ForEachRow(rows, []any{&h.conversation, &h.seq, &h.id, &h.sentAt, &positionAt, &text}, func() error {
		if set := takenFrom[h.messageKey]; set != nil {
			// Candidates are read from the end, so those that remain in the set come before this one.
			set.newest = min(set.newest, positionAt)
		}
		if _, known := s.isHit[h.messageKey]; known { // a changed message may also be a candidate
			return nil
		}
		if match := s.match(text); match != fulltext.NoMatch {
			s.isHit[h.messageKey] = struct{}{}
			s.hits[match] = append(s.hits[match], h)
		}
		return nil
	})
	for match, hits := range s.hits {
		slices.SortFunc(hits, newestFirst)
		keep := min(len(hits), s.wanted)
		for _, dropped := range hits[keep:] {
			delete(s.isHit, dropped.messageKey)
		}
		s.hits[match] = hits[:keep]
	}
	return err
}

func (s *search) match(text string) fulltext.Match {
	if s.request.AnyText && len(s.exclusion) == 0 {
		return fulltext.WholeMatch
	}
	match, folded := fulltext.WholeMatch, fulltext.Fold(text)
	if !s.request.AnyText {
		match = s.query.Match(folded)
	}
	if match != fulltext.NoMatch && s.exclusion.Excludes(folded) {
		return fulltext.NoMatch
	}
	return match
}

func newestFirst(a, b hit) int {
	return cmp.Or(cmp.Compare(b.sentAt, a.sentAt), bytes.Compare(a.conversation[:], b.conversation[:]), cmp.Compare(b.seq, a.seq))
}

// canImprove reports whether a match of this kind that was sent at sentAt, or earlier, could still get into the result.
func (s *search) canImprove(match fulltext.Match, sentAt protocol.Instant) bool {
	if match == fulltext.PartMatch && len(s.hits[fulltext.WholeMatch]) >= s.wanted {
		return false // there are enough better matches
	}
	hits := s.hits[match]
	return len(hits) < s.wanted || hits[s.wanted-1].sentAt <= sentAt
}

func (s *search) limitReached() bool {
	return s.rowsRead >= maxCandidateRows || time.Since(s.started) >= s.softTimeout
}

// loadMessages ranks the hits, whole matches first, and reads those of the requested page. It returns them newest first.
func (s *search) loadMessages(ctx context.Context) ([]protocol.Message, error) {
	hits := slices.Concat(s.hits[fulltext.WholeMatch], s.hits[fulltext.PartMatch])
	hits = hits[min(len(hits), s.request.Offset):min(len(hits), s.wanted)]
	slices.SortFunc(hits, newestFirst)
	if len(hits) == 0 {
		return nil, nil
	}
	ids := make([]protocol.MessageID, len(hits))
	positions := make(map[protocol.MessageID]int, len(hits))
	for i, h := range hits {
		ids[i], positions[h.id] = h.id, i
	}
	found, err := Collect(ctx, s.tx, scanMessage, selectMessages, ids) // in any order
	if err != nil {
		return nil, err
	}
	slices.SortFunc(found, func(a, b MessageWithReactions) int { return cmp.Compare(positions[a.ID], positions[b.ID]) })
	messages := make([]protocol.Message, len(found))
	for i := range found {
		messages[i] = found[i].Message
	}
	return messages, nil
}
