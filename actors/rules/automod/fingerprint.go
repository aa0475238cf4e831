package automod

import (
	"hash/fnv"
	"regexp"
	"strings"
	"unicode"

	"github.com/rookery-chat/rookery/protocol"
)

// Print identifies similar messages.
type Print struct {
	Hash    uint64 // the same on all nodes; 0: the message has no letters, files or stickers
	Letters int    // 0: Hash is that of the files
	IsShort bool   // the message has only a few words or emoji, and no link or file

	IsCommon bool // it's so short that honest members repeat it, like "thank you"

	Links, Traits []uint64 // see protocol.MessageSeen
	HasPayload    bool     // a link or a file
	HasFiles      bool
}

const (
	maxLinks         = 8
	maxCommonLetters = 9
	lettersOfStart   = 28
)

// linkPattern captures an address without its scheme. Without a scheme, it needs www or a path, unlike a file name.
var linkPattern = regexp.MustCompile(`(?:://(?:www\.)?|\bwww\.)([^\s<>()\[\]|*]+)|([a-z0-9.-]+\.[a-z]{2,}/[^\s<>()\[\]|*]+)`)

// Seen describes a message for Repeats. It returns nil if there is nothing to compare.
func (p Print) Seen(author protocol.UserID, in protocol.ChannelID, id protocol.MessageID, pings Pings) *protocol.MessageSeen {
	if p.Hash == 0 && len(pings.List) == 0 {
		return nil
	}
	return &protocol.MessageSeen{
		Author: author, Channel: in, Message: id, Fingerprint: p.Hash, Letters: p.Letters, Links: p.Links, Traits: p.Traits,
		HasFiles: p.HasFiles, Pings: pings.List, IsPlain: !p.HasPayload && !pings.HasMention,
	}
}

// Pings are those whom a message notifies by name.
type Pings struct {
	List       []protocol.Ping
	HasMention bool // otherwise it's only a reply
}

var emojiName = regexp.MustCompile(`:[\w+-]+:|:[\pL\pM\pN_]{1,32}:`)

// Fingerprint hashes only letters, because spammers vary numbers, emoji and mentions, but in links the digits too. If a message
// with files has a short text or none, the sizes of the files count instead, which stay the same when they are uploaded again.
// Without text and files, the name of the first sticker counts.
func Fingerprint(c *Content) (p Print) {
	const prime = 1099511628211 // of the hash function FNV
	var text strings.Builder
	for i := range c.Spans {
		if c.Spans[i].IsText() {
			text.WriteString(protocol.ValueOr(c.Spans[i].Text, ""))
		}
	}
	if c.Extra != nil && c.Extra.Poll != nil {
		text.WriteString(c.Extra.Poll.Question)
	}
	readings := new(normalizer).read(text.String())
	reading, hasLink := string(readings[len(readings)-1]), false
	for word := range strings.SplitSeq(reading, " ") {
		isLink := strings.Contains(word, "://") || (strings.Contains(word, "/") && strings.Contains(word, ".") && strings.ContainsFunc(word, isLatin))
		hasLink = hasLink || isLink || strings.HasPrefix(word, "www.")
		for _, r := range word {
			if unicode.IsLetter(r) {
				p.Hash, p.Letters = (p.Hash^uint64(asLatin(r)))*prime, p.Letters+1
				if p.Letters == lettersOfStart && len(c.Files) == 0 {
					p.Traits = append(p.Traits, p.Hash)
				}
			} else if isLink && isDigit(r) {
				p.Hash = (p.Hash ^ uint64(r)) * prime
			}
		}
	}
	letters := p.Letters - lettersOfEmoji(reading)
	p.IsShort, p.IsCommon = !hasLink && letters < protocol.MinSpamLetters, !hasLink && letters <= maxCommonLetters
	if len(c.Files) > 0 {
		var sizes uint64
		for _, f := range c.Files {
			sizes += uint64(f.Size) * prime // in any order
		}
		if p.IsShort {
			p = Print{Hash: sizes}
		}
		p.Links, p.HasFiles = []uint64{sizes}, true
	}
	if p.Hash == 0 && c.Extra != nil && len(c.Extra.Stickers) > 0 {
		for _, r := range c.Extra.Stickers[0].Name {
			p.Hash = (p.Hash ^ uint64(r)) * prime
		}
		p.Letters = 1 // like an emoji, it is short whatever its name
	}
	if p.HasPayload = hasLink || p.HasFiles; hasLink {
		p.addLinks(reading)
	}
	return p
}

func (p *Print) addLinks(text string) {
	hash := func(s string) uint64 {
		h := fnv.New64a()
		h.Write([]byte(s))
		return h.Sum64()
	}
	for _, match := range linkPattern.FindAllStringSubmatch(text, maxLinks) {
		link := strings.TrimRight(match[1]+match[2], `/.,;:!?"'_~`)
		if site := link[:strings.IndexAny(link+"/", "/?#")]; strings.Contains(site, ".") { // not localhost
			p.Links, p.Traits = append(p.Links, hash(link)), append(p.Traits, hash(site))
		}
	}
}

// lettersOfEmoji counts the letters in names such as :tada:.
func lettersOfEmoji(text string) (letters int) {
	for _, r := range strings.Join(emojiName.FindAllString(text, -1), "") {
		if unicode.IsLetter(r) {
			letters++
		}
	}
	return letters
}
