package automod

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestFloods(t *testing.T) {
	t.Parallel()
	rule := protocol.AutoModRule{Kind: protocol.AutoModRepeats, Limit: 3, SkipShort: true}
	varied := func(n int) string {
		return strings.Repeat("x", n%20) + string(rune('a'+n/20)) + " is what it is really about"
	}
	same := func(text string) func(int) string { return func(int) string { return text } }
	one := func(int, protocol.Instant) protocol.Ping { return protocol.Ping{User: protocol.UserID{1}} }
	many := func(n int, _ protocol.Instant) protocol.Ping { return protocol.Ping{User: protocol.UserID{byte(n)}} }
	answering := func(_ int, now protocol.Instant) protocol.Ping {
		return protocol.Ping{User: protocol.UserID{1}, WroteAt: now - 1}
	}
	moving := func(n int, now protocol.Instant) protocol.Ping {
		if n%12 == 0 {
			return one(n, now)
		}
		return answering(n, now)
	}
	replying := func(int, protocol.Instant) protocol.Ping {
		return protocol.Ping{User: protocol.UserID{1}, IsReply: true}
	}
	const never = 0
	for _, c := range []struct {
		name              string
		text              func(n int) string
		ping              func(n int, now protocol.Instant) protocol.Ping
		channels, seconds int
		caught            int
	}{
		{"one text everywhere", same(varied(1)), nil, 8, 1, 4},
		{"one text in one channel", same(varied(1)), nil, 1, 1, 10},
		{"a bot command now and then", same("!roll initiative for the party"), nil, 1, 20, never},
		{"small talk", same("lol"), nil, 8, 1, never},
		{"one link, slowly", same("https://a.example"), nil, 3, 50, 10},
		{"varied texts around a link", func(n int) string { return fmt.Sprintf("[%s](<https://www.A.example/b#%d>).", varied(n), n) }, nil,
			1, 1, 10},
		{"a link without a scheme", func(n int) string { return varied(n) + " a.example/b!" }, nil, 1, 1, 10},
		{"different videos", func(n int) string { return fmt.Sprint("https://a.example/watch?v=", n) }, nil, 1, 10, never},
		{"lines of one file", func(n int) string { return fmt.Sprint("https://a.example/main.go#L", n) }, nil, 1, 10, never},
		{"a varied link", func(n int) string { return fmt.Sprint(varied(n), " https://a.example/?r=", n) }, nil, 1, 1, 10},
		{"a varied ending", func(n int) string { return "Get your free crypto, write me a DM now " + varied(n) }, nil, 1, 1, 10},
		{"a slogan", same("JOIN MY SERVER"), nil, 1, 1, 10},
		{"a local address", func(n int) string { return varied(n) + " http://localhost:3000" }, nil, 1, 1, never},
		{"a file name", func(n int) string { return varied(n) + " main.go" }, nil, 1, 1, never},
		{"bare mentions of one member", same(""), one, 1, 50, 10},
		{"mentions of one after the other", varied, many, 1, 1, 10},
		{"welcoming newcomers", same("welcome"), many, 1, 15, never},
		{"an argument", varied, answering, 1, 1, never},
		{"an argument that moves to another channel", varied, moving, 1, 20, never},
		{"replies to someone who is away", varied, replying, 1, 10, 30},
	} {
		var repeats Repeats
		caught, author := never, protocol.UserID{9}
		for n := 1; n <= 40 && caught == never; n++ {
			now := protocol.Instant(1e9 + n*c.seconds*1000)
			content := Content{Spans: []protocol.Span{{Type: protocol.SpanPlaintext, Text: new(c.text(n))}}}
			var pings Pings
			if c.ping != nil {
				pings = Pings{List: []protocol.Ping{c.ping(n, now)}, HasMention: true}
			}
			content.Print = Fingerprint(&content)
			content.Repeats = repeats.Add(content.Print.Seen(author, protocol.ChannelID{byte(n % c.channels)}, protocol.MessageID{byte(n)},
				pings), now)
			if Compile(rule).All().Check(&content, now) == nil {
				continue
			}
			caught = n
			taken, _ := repeats.TakeCopies(author, content.Print.Hash)
			for _, ids := range taken {
				n -= len(ids)
			}
			if n != 0 {
				t.Errorf("%s: %d messages stay", c.name, n)
			}
		}
		if caught != c.caught {
			t.Errorf("%s: message %d is caught, want %d", c.name, caught, c.caught)
		}
	}
}

func TestTimeoutSharesActWithCopies(t *testing.T) {
	author := protocol.UserID{1}
	for _, isTimeoutFirst := range []bool{true, false} {
		var repeats Repeats
		repeat := func() protocol.Repeats {
			return repeats.Add(&protocol.MessageSeen{Author: author, Message: protocol.NewID[protocol.MessageID](), Fingerprint: 7}, 0)
		}
		repeat()
		repeat()
		if !isTimeoutFirst {
			repeats.TakeCopies(author, 7)
		}
		timeout := repeats.ActOfTimeout(author)
		repeat()
		if _, removal := repeats.TakeCopies(author, 7); removal != timeout {
			t.Errorf("timeout first %t: the removal is another act than the timeout", isTimeoutFirst)
		}
		if repeats.ActOfTimeout(author) == timeout {
			t.Errorf("timeout first %t: two timeouts are one act", isTimeoutFirst)
		}
		repeats.Forget(author)
		if got := repeat(); got.Copies != 1 {
			t.Errorf("a pardoned author's next message has %d copies", got.Copies)
		}
	}
}
