package mattermost

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
)

// The position of a twin says little in a repeated import: twins can come in another order, or be missing. So each one
// is compared with the messages that are stored under the keys of its group.

const lookupBatch = 2000 // keys

// twinGroup has the posts of an export that share a key.
type twinGroup struct {
	key   importer.Key // without a suffix
	posts []twin       // in the order of the file, without copies
}

type twin struct {
	text     importer.TextHash
	isEdited bool
	// mayDiffer means that an earlier import may have stored another text for the same post: names in mentions change.
	mayDiffer bool

	index       int  // among the keys of its group; the result of assignKeys
	isAmbiguous bool // it is an edit that may belong to another message than that of index
}

// matchTwins decides which key each twin gets. It needs s.keys.
func (s *Source) matchTwins(ctx context.Context, earlier importer.Earlier) error {
	if err := s.findFormerTwins(ctx, earlier); err != nil || len(s.known.twins.hashes) == 0 {
		return err
	}
	groups := map[uint64]*twinGroup{}
	counter := s.known.twins.newCounter()
	counter.onTwin = func(hash uint64, p *post, m *importer.Message) {
		if groups[hash] == nil {
			groups[hash] = &twinGroup{key: m.Key}
		}
		groups[hash].posts = append(groups[hash].posts, twin{
			text: earlier.HashText(*m), isEdited: p.EditedAt > 0,
			mayDiffer: m.Extra != nil || strings.ContainsAny(string(p.Message), "@~:"), // ":" for emoji that became known
		})
	}
	if err := s.readLines(ctx, archive.Discard{}, counter); err != nil {
		return err
	}
	for _, g := range groups {
		stored, err := g.stored(ctx, earlier)
		if err != nil {
			return err
		}
		assignKeys(g.posts, stored)
	}
	s.known.twins.groups = groups
	return nil
}

// findFormerTwins adds the posts that are alone in this export, but whose key has several stored messages.
func (s *Source) findFormerTwins(ctx context.Context, earlier importer.Earlier) error {
	var exported []importer.Key
	var seconds []importer.Trace
	lookUp := func() error {
		found, err := earlier.WereImported(ctx, seconds)
		for i, hasTwin := range found {
			if hasTwin {
				s.known.twins.add(exported[i])
			}
		}
		exported, seconds = exported[:0], seconds[:0]
		return err
	}
	add := func(exportedKey, key importer.Key) {
		exported, seconds = append(exported, exportedKey), append(seconds, importer.Trace{Message: key + twinSuffix(1)})
	}
	err := s.eachLine(ctx, archive.Discard{}, func(_ string, _ int, l *line) error {
		if root := cmp.Or(l.Post, l.DirectPost); root != nil {
			exportedKey, key := keys{}.thread(root), s.keys.thread(root)
			add(exportedKey, key)
			for i := range root.Replies {
				add(keys{}.message(exportedKey, &root.Replies[i]), s.keys.message(key, &root.Replies[i]))
			}
		}
		if len(seconds) < lookupBatch {
			return nil
		}
		return lookUp()
	})
	if err == nil {
		err = lookUp()
	}
	slices.Sort(s.known.twins.hashes)
	return err
}

// stored returns what earlier imports have stored under the keys of the group, by index.
func (g *twinGroup) stored(ctx context.Context, earlier importer.Earlier) (all []importer.StoredMessage, err error) {
	batch := make([]importer.Key, min(len(g.posts)+2, lookupBatch))
	for {
		for i := range batch {
			batch[i] = g.key + twinSuffix(len(all)+i)
		}
		found, err := earlier.Messages(ctx, batch)
		if err != nil {
			return nil, err
		}
		if end := slices.IndexFunc(found, func(m importer.StoredMessage) bool { return !m.WasImported }); end >= 0 {
			return append(all, found[:end]...), nil
		}
		all = append(all, found...)
	}
}

// twinMatching pairs the posts of a group with its stored messages.
type twinMatching struct {
	stored []importer.StoredMessage
	taken  []bool  // by index of stored
	rest   []*twin // the posts without a message
}

// assignKeys sets index and isAmbiguous of each post. An edit replaces a text only if one edited post and one message
// are left after those with equal texts are paired.
func assignKeys(posts []twin, stored []importer.StoredMessage) {
	m := &twinMatching{stored: stored, taken: make([]bool, len(stored))}
	withText := m.pairEqualTexts(posts)
	edits := 0
	for _, p := range m.rest {
		if p.isEdited {
			edits++
		}
	}
	isOnlyEdit := edits == 1 && len(stored)-(len(posts)-len(m.rest)) == 1
	unpaired := slices.Clone(m.rest)
	isOriginal := func(s importer.StoredMessage) bool { return s.Exists && !s.IsEdited }
	m.pairInOrder(func(p *twin) bool { return p.isEdited }, isOriginal)
	m.pairInOrder(func(*twin) bool { return true }, func(s importer.StoredMessage) bool { return !isOriginal(s) })
	m.pairInOrder(func(p *twin) bool { return p.mayDiffer }, isOriginal)
	for i, p := range m.rest {
		p.index = len(stored) + i
	}
	for _, p := range unpaired {
		if p.isEdited && p.index < len(stored) && stored[p.index].Exists {
			// Messages with equal texts differ in their files, so the wrong one may be left.
			p.isAmbiguous = !isOnlyEdit || withText[stored[p.index].Text] > 1
		}
	}
}

// pairEqualTexts sets m.rest, and returns how many messages have each text.
func (m *twinMatching) pairEqualTexts(posts []twin) map[importer.TextHash]int {
	counts, free := map[importer.TextHash]int{}, map[importer.TextHash][]int{}
	for i, s := range m.stored {
		if !s.Exists {
			continue
		}
		counts[s.Text]++
		if i < len(posts) && posts[i].text == s.Text { // among equal texts, the position decides
			posts[i].index, m.taken[i] = i, true
		} else {
			free[s.Text] = append(free[s.Text], i)
		}
	}
	keepsPosition := slices.Clone(m.taken)
	for i := range posts {
		switch p, equal := &posts[i], free[posts[i].text]; {
		case i < len(keepsPosition) && keepsPosition[i]:
		case len(equal) > 0:
			p.index, m.taken[equal[0]], free[p.text] = equal[0], true, equal[1:]
		default:
			m.rest = append(m.rest, p)
		}
	}
	return counts
}

// pairInOrder pairs the remaining posts and messages that pass the tests.
func (m *twinMatching) pairInOrder(postFits func(*twin) bool, messageFits func(importer.StoredMessage) bool) {
	next := 0
	var rest []*twin
	for _, p := range m.rest {
		for next < len(m.stored) && (m.taken[next] || !messageFits(m.stored[next])) {
			next++
		}
		if next < len(m.stored) && postFits(p) {
			p.index, m.taken[next] = next, true
		} else {
			rest = append(rest, p)
		}
	}
	m.rest = rest
}
