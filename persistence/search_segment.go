package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// searchTerms are the terms of a query. A term is a key of the index: the hash of three characters, or of a property such
// as the author. A message that lacks a term of the query cannot match, so the search does not read it.
type searchTerms struct {
	required   []fulltext.Term // every match has these, even a fulltext.PartMatch ("cat" in "locate")
	wholeWords []fulltext.Term // a fulltext.WholeMatch ("cat" in "my cat") also has these
}

// terms returns the terms of the query, and those for the filters of q: the author and the attachments.
func (q *MessageSearch) terms(query fulltext.Query) (t searchTerms) {
	t.required, t.wholeWords = query.Terms()
	if !q.Author.IsZero() {
		t.required = append(t.required, authorTerm(q.Author))
	}
	if q.FileType != "" || (q.HasAttachment != nil && *q.HasAttachment) {
		t.required = append(t.required, fileTerm(q.FileType)) // "" stands for any attachment
	}
	return t
}

// segment is a part of the index: the terms of up to fulltext.MaxTexts consecutive messages of a conversation. It is
// divided into shards by term, so that a search reads only the shards with its terms.
type segment struct {
	conversation protocol.AnyID
	firstSeq     int64
	shards       int
	newest       protocol.Instant // time of the newest message
	terms        *searchTerms     // the terms to look up in this segment

	whole candidates // messages with all terms; each may be a WholeMatch
	part  candidates // other messages with the required terms; each may be a PartMatch
}

// candidates are messages of a segment that probably match and were not read yet.
type candidates struct {
	fulltext.Set                  // message n has the seq segment.firstSeq + n
	newest       protocol.Instant // upper limit: no candidate was sent later
}

func (s *search) scanSegment(row pgx.CollectableRow) (seg segment, err error) {
	var version int
	err = row.Scan(&seg.conversation, &seg.firstSeq, &seg.shards, &seg.newest, &version)
	seg.whole.newest, seg.part.newest = seg.newest, seg.newest
	seg.terms = &s.terms
	if version < fulltext.Version { // an earlier release built the segment, and indexed other terms for the same text
		seg.terms = &s.termsVersion0 // the terms that such a release makes of the query
	}
	return seg, err
}

// searchSegments searches the segments, newest first. It stops when even a WholeMatch in the next segment would be too
// old to improve the result, or when the search has reached its limit of time or rows.
func (s *search) searchSegments(ctx context.Context) error {
	for len(s.segments) > 0 && s.canImprove(fulltext.WholeMatch, s.segments[0].newest) && !s.limitReached() {
		batch := s.segments[:min(len(s.segments), segmentsPerRead)]
		s.segments = s.segments[len(batch):]
		if err := s.findCandidates(ctx, batch); err != nil {
			return err
		}
		if err := s.readCandidates(ctx, batch); err != nil {
			return err
		}
	}
	return nil
}

type shardKey struct {
	segment messageKey // the first message of the segment
	number  int
}

func (seg *segment) shardOf(term fulltext.Term) shardKey {
	return shardKey{messageKey{seg.conversation, seg.firstSeq}, fulltext.ShardOf(term, seg.shards)}
}

// findCandidates reads the shards that have the terms of the query, and sets the candidates of the segments.
func (s *search) findCandidates(ctx context.Context, batch []segment) error {
	shards := map[shardKey][]byte{}
	for _, seg := range batch {
		for _, term := range slices.Concat(seg.terms.required, seg.terms.wholeWords) {
			shards[seg.shardOf(term)] = []byte{0} // encodes a shard with 0 terms, in case the query below finds no row
		}
	}
	var conversations []protocol.AnyID
	var firstSeqs []int64
	var numbers []int32
	for key := range shards {
		conversations, firstSeqs = append(conversations, key.segment.conversation), append(firstSeqs, key.segment.seq)
		numbers = append(numbers, int32(key.number))
	}
	rows, _ := s.tx.Query(ctx, selectSearchShards, conversations, firstSeqs, numbers) // ForEachRow returns the error
	var key shardKey
	var data []byte
	_, err := pgx.ForEachRow(rows, []any{&key.segment.conversation, &key.segment.seq, &key.number, &data}, func() error {
		shards[key] = data
		return nil
	})
	if err != nil {
		return err
	}
	for i := range batch {
		if err := batch[i].setCandidates(shards); err != nil {
			return err
		}
	}
	return nil
}

// setCandidates sets seg.whole and seg.part. Both begin with all messages, and each term removes those that lack it.
func (seg *segment) setCandidates(shards map[shardKey][]byte) error {
	seg.whole.Fill()
	seg.part.Fill()
	for i, term := range slices.Concat(seg.terms.required, seg.terms.wholeWords) {
		messages, err := fulltext.Find(shards[seg.shardOf(term)], term)
		if err != nil {
			return err
		}
		seg.whole.And(&messages)
		if isRequired := i < len(seg.terms.required); isRequired {
			seg.part.And(&messages)
		}
	}
	seg.part.AndNot(&seg.whole.Set)
	return nil
}

// readCandidates reads the candidates of the segments, and compares them with the query. Each round reads a few
// candidates of each segment, until none of the remaining ones can be among the results.
func (s *search) readCandidates(ctx context.Context, batch []segment) error {
	for {
		next := map[messageKey]*candidates{} // the messages to read, with the set from which each was taken
		for i := range batch {
			s.takeCandidates(next, &batch[i], &batch[i].whole, fulltext.WholeMatch)
			s.takeCandidates(next, &batch[i], &batch[i].part, fulltext.PartMatch)
		}
		if len(next) == 0 || s.limitReached() {
			return nil
		}
		s.rowsRead += len(next)
		var conversations []protocol.AnyID
		var seqs []int64
		for message := range next {
			conversations, seqs = append(conversations, message.conversation), append(seqs, message.seq)
		}
		args := append(slices.Clone(s.filters), conversations, seqs) // s.filters are $1 to $5, such as the author
		rows, _ := s.tx.Query(ctx, s.sql.candidates, args...)
		if err := s.addHits(rows, next); err != nil { // keeps the best matches; also returns an error of Query
			return err
		}
	}
}

// takeCandidates moves the newest candidates of set, which belongs to the segment seg, to next. match is the best match
// that these candidates can be. If none of them can be among the results, takeCandidates empties the set.
func (s *search) takeCandidates(next map[messageKey]*candidates, seg *segment, set *candidates, match fulltext.Match) {
	if !s.canImprove(match, set.newest) {
		set.Set = fulltext.Set{}
		return
	}
	const spare = 8 // the search needs s.wanted matches, but some candidates will not match
	for range min(candidatesPerRead, s.wanted+spare) {
		n := set.Pop()
		if n < 0 { // the set is empty
			return
		}
		next[messageKey{seg.conversation, seg.firstSeq + int64(n)}] = set
	}
}
