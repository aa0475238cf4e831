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
	authors    []fulltext.Term // every match has one of these, if there are any
}

// terms returns the terms of the query, and those for the filters of q: authors, links and attachments.
func (q *MessageSearch) terms(query fulltext.Query) (t searchTerms) {
	t.required, t.wholeWords = query.Terms()
	for _, author := range q.Authors {
		t.authors = append(t.authors, authorTerm(author))
	}
	if protocol.ValueOr(q.HasLink, false) {
		scheme, _ := fulltext.Parse("http").Terms()
		t.required = append(t.required, scheme...)
	}
	if types := q.fileTypes(); len(types) == 1 {
		t.required = append(t.required, fileTerm(types[0]))
	} else if types != nil || protocol.ValueOr(q.HasAttachment, false) {
		t.required = append(t.required, fileTerm("")) // any attachment
	}
	return t
}

// segment is a part of the index: the terms of up to fulltext.MaxTexts consecutive messages of a conversation. It is
// divided into shards by term, so that a search reads only the shards with its terms.
type segment struct {
	segmentPosition
	length int // number of seqs
	shards int
	oldest protocol.Instant // time of the oldest message
	terms  *searchTerms     // the terms to look up in this segment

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
	err = row.Scan(&seg.conversation, &seg.firstSeq, &seg.length, &seg.shards, &seg.oldest, &seg.newest, &version)
	seg.whole.newest, seg.part.newest = seg.newest, seg.newest
	if s.terms[version] == nil { // another release built the segment, and indexed other terms for the same text
		s.terms[version] = new(s.request.terms(fulltext.ParseForVersion(s.request.Query, version)))
	}
	seg.terms = s.terms[version]
	return seg, err
}

// searchSegments searches the segments, newest first. It is complete when even a WholeMatch in the next segment would be
// too old to improve the result. If it reaches its limit of time or rows before that, s.segments has the unfinished ones.
//
// A continued search always finishes its first batch, and every other that it begins. Otherwise it might never advance.
func (s *search) searchSegments(ctx context.Context) (isComplete bool, err error) {
	mustAdvance := s.from != nil
	for len(s.segments) > 0 && s.canImprove(fulltext.WholeMatch, s.segments[0].newest) {
		if !mustAdvance && s.limitReached() {
			return false, nil
		}
		batch := s.segments[:min(len(s.segments), segmentsPerRead)]
		if err := s.findCandidates(ctx, batch); err != nil {
			return false, err
		}
		if s.from != nil {
			batch = limitCandidates(batch, continuedBatchRows)
		}
		if isFinished, err := s.readCandidates(ctx, batch); err != nil || !isFinished {
			return false, err
		}
		s.segments, mustAdvance = s.segments[len(batch):], false
	}
	return true, nil
}

// limitCandidates returns the first segments of batch that have at most limit candidates together, but at least one.
func limitCandidates(batch []segment, limit int) []segment {
	for i := range batch {
		if limit -= batch[i].whole.Len() + batch[i].part.Len(); limit < 0 {
			return batch[:max(i, 1)]
		}
	}
	return batch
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
	var conversations []protocol.AnyID
	var firstSeqs []int64
	var numbers []int32
	for _, seg := range batch {
		for _, term := range slices.Concat(seg.terms.required, seg.terms.wholeWords, seg.terms.authors) {
			if key := seg.shardOf(term); shards[key] == nil {
				shards[key] = []byte{0} // encodes a shard with 0 terms, in case the query below finds no row
				conversations, firstSeqs = append(conversations, seg.conversation), append(firstSeqs, seg.firstSeq)
				numbers = append(numbers, int32(key.number))
			}
		}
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
	seg.whole.Fill(seg.length)
	if len(seg.terms.authors) > 0 {
		byOthers := seg.whole.Set
		for _, term := range seg.terms.authors {
			messages, err := fulltext.Find(shards[seg.shardOf(term)], term)
			if err != nil {
				return err
			}
			byOthers.AndNot(&messages)
		}
		seg.whole.AndNot(&byOthers)
	}
	seg.part.Set = seg.whole.Set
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

// readCandidates reads the candidates of the segments, and compares them with the query. Each round reads the newest
// candidates of each segment, until none of the remaining ones can be among the results. The first round reads only a
// few, because a frequent word has enough matches among them. Each further round reads twice as many.
func (s *search) readCandidates(ctx context.Context, batch []segment) (isFinished bool, err error) {
	const spare = 4 // some candidates will not match
	for perSet := min(s.wanted/len(batch)+spare, candidatesPerRead); ; perSet = min(2*perSet, candidatesPerRead) {
		round := candidateRound{perSet: perSet, takenFrom: map[messageKey]*candidates{}}
		for i := range batch {
			s.takeCandidates(&round, &batch[i], &batch[i].whole, fulltext.WholeMatch)
			s.takeCandidates(&round, &batch[i], &batch[i].part, fulltext.PartMatch)
		}
		if len(round.seqs) == 0 {
			return true, nil
		}
		if s.from == nil && s.limitReached() {
			return false, nil
		}
		s.rowsRead += len(round.seqs)
		args := append(slices.Clone(s.filters), round.conversations, round.seqs) // s.filters are $1 to $8, such as the author
		rows, _ := s.tx.Query(ctx, s.sql.candidates, args...)
		if err := s.addHits(rows, round.takenFrom); err != nil { // keeps the best matches; also returns an error of Query
			return false, err
		}
	}
}

// candidateRound lists the messages that one query reads. Neighbours stay together, because Postgres reads them faster.
type candidateRound struct {
	perSet        int // most messages to take from one set of candidates
	conversations []protocol.AnyID
	seqs          []int64 // seqs[i] is a message in conversations[i]
	takenFrom     map[messageKey]*candidates
}

// takeCandidates moves the newest candidates of set, which belongs to the segment seg, to the round. match is the best
// match that these candidates can be. It takes nothing if none of them can be among the results.
func (s *search) takeCandidates(round *candidateRound, seg *segment, set *candidates, match fulltext.Match) {
	for taken := 0; taken < round.perSet && s.canImprove(match, set.newest); taken++ {
		n := set.Pop()
		if n < 0 { // the set is empty
			return
		}
		seq := seg.firstSeq + int64(n)
		round.conversations, round.seqs = append(round.conversations, seg.conversation), append(round.seqs, seq)
		round.takenFrom[messageKey{seg.conversation, seq}] = set
	}
}
