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
	hash     uint64   // of its texts, and the names and sizes of its files, the same on all nodes; 0: it has neither
	letters  int      // see protocol.MessageSeen
	links    []uint64 // sorted
	hasFiles bool
	messages int // how many it counts as
}

const (
	maxLinks         = 16 // that are compared, of one message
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
	s.add(&Content{Spans: c.Spans, Extra: c.Extra, Label: c.Label, Texts: c.Texts}) // without the names of files, which cost nothing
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
		compared = binary.AppendVarint(append(compared, f.Filename...), f.Size)
	}
	if len(compared) > 0 {
		p.hash = hashOf(compared)
	}
	p.links = hashLinks(text, s.targets)
	if len(p.links)+len(c.Files) == 0 {
		p.letters = max(1, countLetters(text))
	}
	return p
}

// hashLinks returns the links that readers can click, and those that they can copy from a text.
func hashLinks(text string, targets []string) (hashes []uint64) {
	var links []string
	for _, target := range targets {
		_, link, _ := strings.Cut(normalize(target), ":")
		links = append(links, strings.TrimPrefix(strings.TrimLeft(link, "/"), "www."))
	}
	if strings.Contains(text, "/") || strings.Contains(text, "www.") { // the pattern costs more than all the rest
		for _, match := range linkPattern.FindAllStringSubmatch(text, -1) {
			links = append(links, cmp.Or(match[1], match[2]))
		}
	}
	for _, link := range links {
		if host := parseAddress(link).host; host != "localhost" && host != "127.0.0.1" { // these are in logs and commands
			hashes = append(hashes, hashOf([]byte(strings.TrimRight(link, finalPunctuation))))
		}
	}
	slices.Sort(hashes)
	return slices.Compact(hashes)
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

// Seen describes what a message has gained since an earlier version, which is zero if it is new. It knows nothing about pings.
func (p Print) Seen(earlier Print, author protocol.UserID, in protocol.ChannelID, id protocol.MessageID) *protocol.MessageSeen {
	var added []uint64
	for _, link := range p.links {
		if _, isOld := slices.BinarySearch(earlier.links, link); !isOld && len(added) < maxLinks {
			added = append(added, link)
		}
	}
	return &protocol.MessageSeen{
		Author: author, Channel: in, Message: id,
		Fingerprint: p.hash, Links: added, Letters: p.letters, IsPlain: len(p.links) == 0 && !p.hasFiles,
		Cost: &protocol.Cost{
			Messages: max(0, p.messages-earlier.messages),
			Reaches:  len(added) > 0 || p.hasFiles && !earlier.hasFiles,
		},
	}
}
