package protocol

import (
	"bytes"
	"compress/flate"
	"sync"
)

// CompressedPageSize is the limit that a request for the newest messages must have to get a CompressedPage.
const CompressedPageSize = 50

// CompressedPage is the newest page of a conversation for one reader. What differs between readers, or changes with every
// reaction, is outside of Shared, so that the page is compressed once for all of them.
type CompressedPage struct {
	Shared []byte `json:"s"` // a MessagePage after CompressPage, with SharedReactions; don't change it
	Counts []int  `json:"c"` // the number of users of each reaction, in the order of the page
	Mine   []int  `json:"m"` // the reader's own reactions, as indexes into Counts

	Users []UserID `json:"u,omitempty"` // see UsersOfPage; don't change it
}

// namedOfPopular is how many users a CompressedPage lists for a reaction that has more than NamedReactions. IDs are random, so
// they would be most of the compressed bytes.
const namedOfPopular = 3

// SharedReactions returns the reactions of a message as CompressedPage.Shared lists them.
func SharedReactions(list []Reaction) []Reaction {
	shared := make([]Reaction, len(list))
	for i, r := range list {
		if len(r.UserIDs) > NamedReactions {
			r.UserIDs = r.UserIDs[:namedOfPopular]
		}
		shared[i] = r
	}
	return shared
}

// pageCompressors are reused, because a new one allocates about a megabyte.
var pageCompressors = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.BestSpeed) // fails only for unknown levels
	return w
}}

// CompressPage compresses the JSON of a page with raw DEFLATE (RFC 1951).
func CompressPage(text []byte) []byte { return compress(text, (*flate.Writer).Close) }

// WithDetails returns a page that decompresses to two lines: the JSON of PageDetails, and that of the page. DEFLATE blocks can be
// joined, so the shared bytes aren't compressed again.
func (p *CompressedPage) WithDetails(details []byte) *CompressedPage {
	own := *p
	own.Shared = append(compress(append(details, '\n'), (*flate.Writer).Flush), p.Shared...)
	return &own
}

func compress(text []byte, finish func(*flate.Writer) error) []byte {
	var compressed bytes.Buffer
	w := pageCompressors.Get().(*flate.Writer)
	defer pageCompressors.Put(w)
	w.Reset(&compressed)
	_, _ = w.Write(text) // writing to a buffer never fails
	_ = finish(w)
	return compressed.Bytes()
}
