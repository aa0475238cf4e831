package mattermost

import (
	"hash/maphash"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
)

// twins are posts of one author in one place and millisecond, as bots and converters write them. They can be anywhere in
// the file, which is sorted by the ids that it does not contain. So the survey hashes the key of every post, and keeps
// the hashes that repeat.
type twins struct {
	seed   maphash.Seed
	hashes []uint64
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

// twinCounter numbers twins during one reading of the file.
type twinCounter struct {
	*twins
	counts  map[uint64]int    // by hash of the key
	numbers map[[2]uint64]int // by hashes of the key and the content
}

func (t *twins) newCounter() *twinCounter {
	return &twinCounter{t, map[uint64]int{}, map[[2]uint64]int{}}
}

// suffix returns what to append to the key of a post: nothing for the first of its twins, "#2" for the second, and so on.
// isCopy means that an earlier twin has the same content. Mattermost takes such lines for one post, too.
func (c *twinCounter) suffix(key importer.Key, p *post) (suffix importer.Key, isCopy bool) {
	hash := maphash.Comparable(c.seed, key)
	if _, hasTwins := slices.BinarySearch(c.hashes, hash); !hasTwins {
		return "", false
	}
	var content maphash.Hash
	content.SetSeed(c.seed)
	maphash.WriteComparable(&content, [2]string{string(p.Message), string(p.Props)})
	for _, a := range p.Attachments {
		maphash.WriteComparable(&content, a)
	}
	twin := [2]uint64{hash, content.Sum64()}
	if _, isCopy = c.numbers[twin]; !isCopy {
		c.counts[hash]++
		c.numbers[twin] = c.counts[hash]
	}
	if c.numbers[twin] == 1 {
		return "", isCopy
	}
	return importer.Key("#" + strconv.Itoa(c.numbers[twin])), isCopy
}
