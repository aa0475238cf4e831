package automod

import (
	"cmp"
	"encoding/binary"
	"hash/fnv"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
)

// Print is what the rules that count messages need to know about one. The zero value is that of no message.
type Print struct {
	Hash    uint64 // of its texts and the sizes of its files, the same on all nodes; 0: it has neither
	IsShort bool   // see protocol.MessageSeen

	links    []uint64
	hasFiles bool
	messages int // how many it counts as
}

const (
	maxLinks         = 16
	finalPunctuation = `/.,;:!?"'_~`

	charactersPerMessage = 500
	charactersPerLine    = 40 // a line takes space even if it is empty
)

var (
	// linkPattern captures an address without its scheme. Without a scheme, it needs www or a path, unlike a file name.
	linkPattern = regexp.MustCompile(`(?:://(?:www\.)?|\bwww\.)([^\s<>()\[\]|*]+)|([a-z0-9.-]+\.[a-z]{2,}/[^\s<>()\[\]|*]+)`)
	emojiName   = regexp.MustCompile(`:[\w+-]+:|:[\pL\pM\pN_]{1,32}:`)
)

// Fingerprint describes content as readers see it, so case, formats, and invisible or look-alike characters make no difference.
func Fingerprint(c *Content) Print {
	s := shown{needsLinks: true}
	s.add(&Content{Spans: c.Spans, Extra: c.Extra, Label: c.Label, Texts: c.Texts}) // files count once, whatever their names
	written := strings.TrimSpace(strings.Join(s.texts, "\n"))
	readings := new(normalizer).read(written)
	text := string(readings[len(readings)-1])
	p := Print{hasFiles: len(c.Files)+c.PendingFiles > 0}
	if written == "" && !p.hasFiles {
		return p
	}
	size := utf8.RuneCountInString(written) + charactersPerLine*strings.Count(written, "\n")
	p.messages = 1 + size/charactersPerMessage

	compared := []byte(strings.TrimRight(text, finalPunctuation))
	for _, f := range c.Files {
		compared = binary.AppendVarint(compared, f.Size)
	}
	if len(compared) > 0 {
		p.Hash = hashOf(compared)
	}
	if strings.Contains(text, "/") || strings.Contains(text, "www.") { // the pattern costs more than all the rest
		for _, match := range linkPattern.FindAllStringSubmatch(text, maxLinks) {
			p.links = append(p.links, hashOf([]byte(strings.TrimRight(cmp.Or(match[1], match[2]), finalPunctuation))))
		}
	}
	p.IsShort = len(p.links)+len(c.Files) == 0 && countLetters(text) < protocol.MinSpamLetters
	return p
}

func hashOf(text []byte) uint64 {
	h := fnv.New64a()
	h.Write(text)
	return h.Sum64()
}

// countLetters leaves out names such as :tada:.
func countLetters(text string) (letters int) {
	if mayHaveEmoji(text) {
		text = emojiName.ReplaceAllString(text, "")
	}
	for _, r := range text {
		if unicode.IsLetter(r) {
			letters++
		}
	}
	return letters
}

// Seen describes what a message has gained since an earlier version, which is zero if it is new. The caller adds what only the
// channel knows: who has sent it where, and whom it pings.
func (p Print) Seen(earlier Print) *protocol.MessageSeen {
	added := slices.DeleteFunc(slices.Clone(p.links), func(link uint64) bool { return slices.Contains(earlier.links, link) })
	return &protocol.MessageSeen{
		Fingerprint: p.Hash, Links: added, IsShort: p.IsShort, IsPlain: len(p.links) == 0 && !p.hasFiles,
		Cost: &protocol.Cost{
			Messages: max(0, p.messages-earlier.messages),
			Reaches:  len(added) > 0 || p.hasFiles && !earlier.hasFiles,
		},
	}
}
