package replybudget

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	ann      = &protocol.Caller{UserID: protocol.UserID{1}}
	bob      = &protocol.Caller{UserID: protocol.UserID{2}}
	cy       = &protocol.Caller{UserID: protocol.UserID{3}}
	visitor  = &protocol.Caller{Address: "192.0.2.1"}
	neighbor = &protocol.Caller{Address: "192.0.2.2"}
)

// begin returns a reply that the end of the test releases.
func begin(t *testing.T, b *Budget, caller *protocol.Caller, class Class) *Reply {
	t.Helper()
	r, err := b.Begin(caller, class)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(r.Release)
	return r
}

// newBudget returns a Budget that must be empty at the end of the test.
func newBudget(t *testing.T) *Budget {
	t.Helper()
	b := New()
	t.Cleanup(func() {
		if len(b.accounts) > 0 || b.users.bytes != 0 || b.visitors.bytes != 0 {
			t.Errorf("%d accounts remain, with %d and %d bytes", len(b.accounts), b.users.bytes, b.visitors.bytes)
		}
	})
	return b
}

func TestClassOf(t *testing.T) {
	for want, ops := range map[Class][]*protocol.Operation{
		NoTurn: {&protocol.MessageSend.Operation, &protocol.MessageEdit.Operation, &protocol.ReceiptMark.Operation},
		Read:   {&protocol.MessageGet.Operation, &protocol.MemberList.Operation, &protocol.RoleOfMembers.Operation},
		Page: {
			&protocol.MessageList.Operation, &protocol.DirectHistory.Operation, &protocol.MessageAround.Operation,
			&protocol.MessageRange.Operation, &protocol.MessageFind.Operation, &protocol.ThreadList.Operation,
			&protocol.ThreadsInChannel.Operation, &protocol.ThreadsInCommunity.Operation, &protocol.Search.Operation,
			&protocol.SearchInCommunity.Operation, &protocol.PinList.Operation, &protocol.SavedList.Operation,
			&protocol.PostList.Operation, &protocol.ReportList.Operation, &protocol.DirectList.Operation,
		},
	} {
		for _, op := range ops {
			if got := ClassOf(op); got != want {
				t.Errorf("%s has the class %d, want %d", op.Name, got, want)
			}
		}
	}
	for _, op := range protocol.Operations() {
		if listsText(op.ResponseType(), nil) && !op.IsRead() {
			t.Errorf("%s lists messages, but takes no turn, because it is no read", op.Name)
		}
	}
}

func TestWhatFits(t *testing.T) {
	type unsent map[*protocol.Caller]int
	const page = 4 << 20
	for _, c := range []struct {
		name   string
		unsent unsent
		caller *protocol.Caller
		size   int
		fits   bool
	}{
		{"a reply that is larger than the pool", nil, ann, 2 * userPoolBytes, true},
		{"just below the user's limit", unsent{ann: userPoolBytes/2 - 1}, ann, page, true},
		{"at the user's limit", unsent{ann: userPoolBytes / 2}, ann, SmallBytes + 1, false},
		{"a small reply at the user's limit", unsent{ann: userPoolBytes}, ann, SmallBytes, true},
		{"at another user's limit", unsent{ann: userPoolBytes/2 + 7*page}, bob, page, true},
		{"a large page on a full node", unsent{ann: userPoolBytes / 2, bob: userPoolBytes / 2}, cy, page, false},
		{"an ordinary page on a full node", unsent{ann: userPoolBytes}, cy, guaranteedBytes, true},
		{"too many ordinary pages on a full node", unsent{ann: userPoolBytes, cy: guaranteedBytes}, cy, SmallBytes + 1, false},
		{"at a visitor's limit", unsent{visitor: visitorPoolBytes / 2}, visitor, page, false},
		{"at another visitor's limit", unsent{visitor: visitorPoolBytes / 2}, neighbor, page, true},
		{"at the limit of all visitors", unsent{visitor: visitorPoolBytes}, neighbor, page, false},
		{"a user beside visitors", unsent{visitor: 2 * userPoolBytes}, ann, page, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newBudget(t)
			for caller, size := range c.unsent {
				begin(t, b, caller, NoTurn).update(size, true)
			}
			if err := begin(t, b, c.caller, Read).Hold(c.size); (err == nil) != c.fits {
				t.Errorf("got %v, want it to fit: %t", err, c.fits)
			}
		})
	}
}

func TestExpectedReplyStillFits(t *testing.T) {
	b := newBudget(t)
	r := begin(t, b, ann, Page)
	if err := errors.Join(r.Expect(userPoolBytes), r.Hold(userPoolBytes+1)); err != nil {
		t.Error(err)
	}
}

func TestTurns(t *testing.T) {
	b := newBudget(t)
	pages := make([]*Reply, turns[Page]+3)
	for i := range pages {
		pages[i] = begin(t, b, ann, Page)
	}
	first, second, abandoned, last := pages[0], pages[1], pages[len(pages)-3], pages[len(pages)-1]
	expectWaiting := func(when string, want int) {
		t.Helper()
		if got := len(b.accounts[client{user: ann.UserID}].waiting[Page]); got != want {
			t.Fatalf("%s, %d pages wait, want %d", when, got, want)
		}
	}
	expectWaiting("at first", 3)
	abandoned.Release()
	expectWaiting("after one has left", 2)
	if err := errors.Join(first.Hold(pauseBytes), second.Hold(1)); err != nil {
		t.Fatal(err)
	}
	expectWaiting("while much is unsent", 2)
	for range turns[Read] {
		if begin(t, b, ann, Read).MustWait() || begin(t, b, ann, NoTurn).MustWait() || begin(t, b, visitor, Page).MustWait() {
			t.Fatal("another request waits behind the pages")
		}
	}
	if !begin(t, b, ann, Read).MustWait() || begin(t, b, bob, Page).MustWait() {
		t.Fatal("want a limit for the reads of one user, and none for another user")
	}
	first.Release()
	expectWaiting("while a page runs that may be as large", 2)
	pages[2].Release()
	expectWaiting("after that one", 1)
	pages[len(pages)-2].Release()
	expectWaiting("in the end", 0)
	if err := last.Wait(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestWaitingIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBudget(t)
		var last *Reply
		for range turns[Page] + maxWaiting {
			last = begin(t, b, ann, Page)
		}
		if _, err := b.Begin(ann, Page); !errors.Is(err, ErrFull) {
			t.Errorf("with a full queue: %v", err)
		}
		if err := last.Wait(t.Context()); !errors.Is(err, ErrFull) {
			t.Errorf("after the timeout: %v", err)
		}
		canceled, cancel := context.WithCancel(t.Context())
		cancel()
		if err := last.Wait(canceled); !errors.Is(err, context.Canceled) {
			t.Errorf("after the client has left: %v", err)
		}
	})
}
