package automod

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func varied(n int) string {
	return fmt.Sprint(strings.Repeat("x", n%20), " is what it is really about, ", n)
}

func same(text string) func(int) string { return func(int) string { return text } }

func numbered(format string) func(int) string {
	return func(n int) string { return fmt.Sprintf(format, n) }
}

func seenIn(channel, n int, c *Content) *protocol.MessageSeen {
	c.Seen = *Fingerprint(c).Seen(Print{}, protocol.UserID{}, protocol.ChannelID{byte(channel)}, protocol.MessageID{byte(n), byte(n >> 8)})
	return &c.Seen
}

func TestRuleOnRepeats(t *testing.T) {
	t.Parallel()
	rule := protocol.AutoModRule{Kind: protocol.AutoModRepeats, Limit: 3, SkipShort: true}
	const never = 0
	for _, c := range []struct {
		name              string
		text              func(n int) string
		channels, seconds int
		caught            int
	}{
		{"one text everywhere", same(varied(1)), 8, 1, 4},
		{"one text in one channel", same(varied(1)), 1, 1, 10},
		{"a bot command now and then", same("!roll initiative for the party"), 1, 20, never},
		{"small talk", same("lol"), 8, 1, never},
		{"one link, slowly", same("https://a.example"), 3, 50, 10},
		{"one link in a channel a minute", same("https://a.example"), 8, 70, never},
		{"varied texts around a link", numbered("[number %d](<https://www.A.example/b>)."), 1, 1, 10},
		{"a link without a scheme", numbered("%d a.example/b!"), 1, 1, 10},
		{"different videos", numbered("https://a.example/watch?v=%d"), 8, 1, never},
		{"lines of one file", numbered("https://a.example/main.go#L%d"), 8, 1, never},
		{"lines of a log", numbered("ERROR the connection to the database was refused after %d ms"), 8, 1, never},
		{"a file name", numbered("it is in line %d of main.go"), 8, 1, never},
	} {
		var repeats Repeats
		caught := never
		for n := 1; n <= 40 && caught == never; n++ {
			now := protocol.Instant(1e9 + n*c.seconds*1000)
			content := message(c.text(n))
			seen := seenIn(n%c.channels, n, content)
			content.Repeats = repeats.Count(seen, now)
			repeats.Add(seen, now)
			if Compile(rule).All().Check(content, now) == nil {
				continue
			}
			caught = n
			taken, _ := repeats.TakeCopies(seen.Author, seen.Fingerprint)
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
			seen := &protocol.MessageSeen{Author: author, Message: protocol.NewID[protocol.MessageID](), Fingerprint: 7}
			count := repeats.Count(seen, 0)
			repeats.Add(seen, 0)
			return count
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
