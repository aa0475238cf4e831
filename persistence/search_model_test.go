package persistence_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// modelMessage is the copy of a message in a searchModel.
type modelMessage struct {
	id      protocol.MessageID
	channel protocol.ChannelID
	seq     int64
	sentAt  protocol.Instant
	author  protocol.UserID
	text    string
	file    string // type of the attachment; "": none
	name    string // of the attachment
	deleted bool
}

func (m *modelMessage) hasFileType(filter string) bool {
	isMedia := m.file == "IMAGE" || m.file == "VIDEO"
	return filter == "" || filter == m.file ||
		filter == protocol.MediaFiles && isMedia || filter == protocol.NonMediaFiles && !isMedia && m.file != ""
}

// searchModel has a few channels in the database, and a copy of their messages in memory. It compares the results of
// searches with the copy.
type searchModel struct {
	*messages
	channels []protocol.ChannelID
	users    []protocol.UserID
	all      []*modelMessage
	seq      map[protocol.ChannelID]int64 // of the newest message
	random   *rand.Rand
}

// vocabulary has the words of random texts. The first ones are the most frequent.
var vocabulary = []string{"the", "theory", "other", "a", "at", "cat", "Café", "cafeteria", "東京", "京都", "東", "🎉", "x", "Straße", "über", "안녕하세요", "foo_bar", "https://e.test", "Łódź", "lodz", "οδος"}

func newSearchModel(t *testing.T) *searchModel {
	t.Helper()
	return searchModelOf(newMessages(t))
}

func searchModelOf(m *messages) *searchModel {
	s := &searchModel{messages: m, seq: map[protocol.ChannelID]int64{}, random: rand.New(rand.NewPCG(1, 2))} //nolint:gosec // a test
	s.channels = []protocol.ChannelID{s.channel}
	s.users = []protocol.UserID{s.user}
	for i := range 3 {
		c := protocol.NewID[protocol.ChannelID]()
		s.exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, $2, $3)`, c, fmt.Sprint("c", i), protocol.CommunityID{1})
		s.channels = append(s.channels, c)
	}
	u := protocol.NewID[protocol.UserID]()
	s.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'v', 'x')`, u)
	s.users = append(s.users, u)
	return s
}

// randomText returns one to four words.
func (s *searchModel) randomText() string {
	var list []string
	for range 1 + s.random.IntN(4) {
		list = append(list, vocabulary[min(s.random.IntN(len(vocabulary)), s.random.IntN(len(vocabulary)))])
	}
	return strings.ToLower(strings.Join(list, " "))
}

// addRandom stores n random messages, distributed over the channels.
func (s *searchModel) addRandom(n int) {
	var ids []protocol.MessageID
	var channels []protocol.ChannelID
	var seqs []int64
	var times []protocol.Instant
	var authors []protocol.UserID
	var texts []string
	for range n {
		c := s.channels[min(s.random.IntN(len(s.channels)), s.random.IntN(len(s.channels)))]
		s.seq[c]++
		m := &modelMessage{
			id: protocol.NewID[protocol.MessageID](), channel: c, seq: s.seq[c], author: s.users[s.random.IntN(2)], text: s.randomText(),
			sentAt: protocol.Instant(1_700_000_000_000 + len(s.all)),
		}
		s.all = append(s.all, m)
		ids, channels, seqs = append(ids, m.id), append(channels, c), append(seqs, m.seq)
		times, authors, texts = append(times, m.sentAt), append(authors, m.author), append(texts, m.text)
	}
	s.exec(`INSERT INTO message (id, channel_id, seq, sent_at, author_id, search_text)
		SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::bigint[], $4::timestamptz[], $5::uuid[], $6::text[])`, ids, channels, seqs, times, authors, texts)
}

// add stores a message in the first channel.
func (s *searchModel) add(text string) {
	c := s.channels[0]
	s.seq[c]++
	m := &modelMessage{id: protocol.NewID[protocol.MessageID](), channel: c, seq: s.seq[c], author: s.user, text: text,
		sentAt: protocol.Instant(1_700_000_000_000 + len(s.all))}
	s.all = append(s.all, m)
	s.exec(`INSERT INTO message (id, channel_id, seq, sent_at, author_id, search_text) VALUES ($1, $2, $3, $4, $5, $6)`,
		m.id, c, m.seq, m.sentAt, m.author, text)
}

func (s *searchModel) randomMessage() *modelMessage { return s.all[s.random.IntN(len(s.all))] }

// edit gives a message another random text.
func (s *searchModel) edit(m *modelMessage) {
	m.text = s.randomText()
	s.exec(`UPDATE message SET search_text = $2 WHERE id = $1`, m.id, m.text)
}

// remove deletes a message. At random it marks the row as deleted or deletes it, because the server does both.
func (s *searchModel) remove(m *modelMessage) {
	m.deleted = true
	if s.random.IntN(2) == 0 {
		s.exec(`UPDATE message SET deleted_at = now() WHERE id = $1`, m.id)
		return
	}
	s.mustStore(&persistence.DeleteMessageRow{ID: m.id, At: m.sentAt})
}

// attach attaches a file to a message that has no attachment.
func (s *searchModel) attach(m *modelMessage) {
	if m.file != "" || m.deleted {
		return
	}
	m.file = []string{"IMAGE", "VIDEO", "DOCUMENT", "OTHER"}[s.random.IntN(4)]
	m.name = s.randomText() + ".bin"
	file := protocol.NewID[protocol.FileID]()
	s.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		VALUES ($1, $4, 'f/f', $2, 1, '', $3, 'MESSAGE_ATTACHMENT', 'p')`, file, m.file, m.author, m.name)
	s.mustStore(&persistence.AttachedRow{ID: protocol.NewID[protocol.AnyID](), Message: m.id, File: file})
}

// expected returns the results that a search must have, by comparing the query with every message.
func (s *searchModel) expected(q persistence.MessageSearch) []protocol.MessageID {
	parsed := fulltext.Parse(q.Query)
	type result struct {
		*modelMessage
		match fulltext.Match
	}
	var results []result
	for _, m := range s.all {
		match := parsed.Match(fulltext.Fold(m.text + "\n" + m.name))
		if q.AnyText {
			match = fulltext.WholeMatch
		}
		switch {
		case m.deleted, match == fulltext.NoMatch, !slices.Contains(q.Channels, m.channel),
			q.Authors != nil && !slices.Contains(q.Authors, m.author),
			q.HasLink != nil && *q.HasLink != strings.Contains(m.text, "https://"), !m.hasFileType(q.FileType),
			q.HasAttachment != nil && *q.HasAttachment != (m.file != ""),
			q.After != 0 && m.sentAt <= q.After, q.Before != 0 && m.sentAt >= q.Before:
			continue
		}
		results = append(results, result{m, match})
	}
	slices.SortFunc(results, func(a, b result) int { return cmp.Or(cmp.Compare(b.match, a.match), cmp.Compare(b.sentAt, a.sentAt)) })
	results = results[min(len(results), q.Offset):min(len(results), q.Offset+q.Limit)]
	slices.SortFunc(results, func(a, b result) int { return cmp.Compare(b.sentAt, a.sentAt) })
	var ids []protocol.MessageID
	for _, m := range results {
		ids = append(ids, m.id)
	}
	return ids
}

// check runs a search and compares the results with the expected ones.
func (s *searchModel) check(q persistence.MessageSearch) {
	s.t.Helper()
	result, err := s.db.SearchMessages(s.t.Context(), q)
	found := result.Messages
	if err != nil {
		s.t.Fatalf("%+v: %v", q, err)
	}
	var ids []protocol.MessageID
	for _, m := range found {
		ids = append(ids, m.ID)
	}
	if want := s.expected(q); !slices.Equal(ids, want) {
		s.t.Fatalf("%+v: found %d %v, want %d %v", q, len(ids), ids, len(want), want)
	}
}

// randomSearch returns a search with random words, channels and filters.
func (s *searchModel) randomSearch() persistence.MessageSearch {
	q := persistence.MessageSearch{Query: s.randomText(), Limit: 1 + s.random.IntN(30), Channels: s.channels}
	if letters := []rune(q.Query); s.random.IntN(2) == 0 { // often begin inside of a word
		q.Query = string(letters[s.random.IntN(len(letters)):])
	}
	sometimes := func() bool { return s.random.IntN(6) == 0 }
	if sometimes() {
		q.Query, q.AnyText = "", true
	}
	if sometimes() {
		q.Channels = s.channels[1:2]
	}
	if sometimes() {
		q.Authors = s.users[s.random.IntN(2):]
	}
	if sometimes() {
		q.HasLink = new(s.random.IntN(2) == 0)
	}
	if sometimes() {
		q.FileType = s.randomFileType()
	}
	if sometimes() {
		q.HasAttachment = new(s.random.IntN(2) == 0)
	}
	if sometimes() {
		q.Offset = s.random.IntN(50)
	}
	if sometimes() {
		q.After = s.randomMessage().sentAt
	}
	if sometimes() {
		q.Before = s.randomMessage().sentAt
	}
	return q
}

func (s *searchModel) randomFileType() string {
	return []string{"IMAGE", protocol.MediaFiles, protocol.NonMediaFiles}[s.random.IntN(3)]
}

// index indexes all messages.
func (s *searchModel) index() {
	for more := true; more; {
		var err error
		if more, err = s.db.IndexMessages(s.t.Context(), protocol.InstantOf(time.Now())); err != nil {
			s.t.Fatal(err)
		}
	}
}
