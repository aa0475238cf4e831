package mattermost

import (
	"hash/maphash"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/actors/importer"
)

// twins are posts of one author in one place and millisecond, as bots and converters write them. They can be anywhere in
// the file, which is sorted by the ids that it does not contain. So the survey hashes the key of every post, and keeps
// the hashes that repeat.
type twins struct {
	seed   maphash.Seed
	hashes []uint64
	groups map[uint64]*twinGroup // by hash of the key; only in a repeated import (twins_earlier.go)
}

// add adds the key of a post, before any renames.
func (t *twins) add(key importer.Key) { t.hashes = append(t.hashes, maphash.Comparable(t.seed, key)) }

// keepRepeated ends the survey.
func (t *twins) keepRepeated() {
	slices.Sort(t.hashes)
	var repeated []uint64
	for i := 1; i < len(t.hashes); i++ {
		if t.hashes[i] == t.hashes[i-1] {
			repeated = append(repeated, t.hashes[i])
		}
	}
	t.hashes = slices.Compact(repeated)
}

// twinSuffix returns what the key of a twin ends with: nothing for the index 0, "#2" for the next, and so on.
func twinSuffix(index int) importer.Key {
	if index == 0 {
		return ""
	}
	return importer.Key("#" + strconv.Itoa(index+1))
}

// twinCounter numbers twins during one reading of the file.
type twinCounter struct {
	*twins
	counts    map[uint64]int    // by hash of the key
	positions map[[2]uint64]int // by hashes of the key and the content

	onTwin func(hash uint64, p *post, m *importer.Message) // optional; it gets no copies
}

func (t *twins) newCounter() *twinCounter {
	return &twinCounter{twins: t, counts: map[uint64]int{}, positions: map[[2]uint64]int{}}
}

const (
	reasonCopy          = "it is a copy of an earlier post: same place, author, time and content"
	reasonAmbiguousEdit = "it was edited, and it is unclear which post with the same place, author and time it was: " +
		"the texts here stay"
)

// completeKey appends the suffix to the key of m, which was converted from p. exportedKey is the key without renames.
// It returns why m must be left out, if so. Mattermost, too, takes lines with the same content for one post.
func (c *twinCounter) completeKey(exportedKey importer.Key, p *post, m *importer.Message) (whyLeftOut string) {
	hash := maphash.Comparable(c.seed, exportedKey)
	if _, hasTwins := slices.BinarySearch(c.hashes, hash); !hasTwins {
		return ""
	}
	var content maphash.Hash
	content.SetSeed(c.seed)
	maphash.WriteComparable(&content, [2]string{string(p.Message), string(p.Props)})
	for _, a := range p.Attachments {
		maphash.WriteComparable(&content, a)
	}
	both := [2]uint64{hash, content.Sum64()}
	position, isCopy := c.positions[both]
	if !isCopy {
		position = c.counts[hash]
		c.positions[both] = position
		c.counts[hash]++
		if c.onTwin != nil {
			c.onTwin(hash, p, m)
		}
	}
	found := twin{index: position}
	if g := c.groups[hash]; g != nil && position < len(g.posts) {
		found = g.posts[position]
	}
	m.Key += twinSuffix(found.index)
	switch {
	case isCopy:
		return reasonCopy
	case found.isAmbiguous:
		return reasonAmbiguousEdit
	}
	return ""
}
