package turn_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// A reply to a hot request means that its row is stored.
func TestHotTurn(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	reply, err := w.ask("a", &addLine{"one"})
	if err != nil || reply.(*linesReply).Lines[0] != "one" {
		t.Fatalf("reply %v, error %v", reply, err)
	}
	if n := w.storedLines("a"); n != 1 {
		t.Errorf("%d rows are stored after the reply, want 1", n)
	}
	if names := w.events(1); names[0] != "one" {
		t.Errorf("published %q", names)
	}
}

func TestRefusedRowUndoesChange(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.ask("a", &addLine{"good"}); err != nil {
		t.Fatal(err)
	}
	if _, err := w.ask("a", &addLine{"poison"}); err == nil {
		t.Fatal("the caller got a success for a row that Postgres refused")
	}
	if got := w.events(3); !slices.Equal(got, []string{"good", "poison", "not poison"}) {
		t.Errorf("published %q", got)
	}
	if got := w.lines("a"); !slices.Equal(got, []string{"good"}) {
		t.Errorf("the state is %q", got)
	}
}

// Other actors get the message about a stored row, and none about a refused row.
func TestSendAfterStore(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.ask("a", &copyLine{"poison", "b"}); err == nil {
		t.Error("the caller got a success for a row that Postgres refused")
	}
	if _, err := w.ask("a", &copyLine{"good", "b"}); err != nil {
		t.Error(err)
	}
	if names := w.events(1); !slices.Equal(names, []string{"good"}) {
		t.Errorf("published %q", names)
	}
}

// The timers of an outcome start even when the handler returns an error with it.
func TestTimersOfFailedRequest(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.ask("a", &askAndFail{}); !errors.Is(err, protocol.Conflict(protocol.ReasonConflict, "no")) {
		t.Errorf("error %v", err)
	}
	names := w.events(2)
	slices.Sort(names)
	if !slices.Equal(names, []string{"asked", "failed"}) {
		t.Errorf("published %q", names)
	}
}

func TestUnconfirmedOutcomeFails(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.onCommit = func() {}
	if _, err := w.ask("a", &shelve{"unconfirmed"}); !protocol.HasReason(err, protocol.ReasonNotConfirmed) {
		t.Errorf("error = %v", err)
	}
}

func TestStructuralTurnsRunOneByOne(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	committing, finish := make(chan struct{}, 10), make(chan struct{})
	w.onCommit = func() { committing <- struct{}{}; <-finish }
	results := make(chan error, 3)
	for _, text := range []string{"x", "fail", "y"} {
		go func() {
			_, err := w.ask("a", &shelve{text})
			results <- err
		}()
	}
	<-committing
	if _, err := w.ask("a", &addLine{"hot"}); err != nil { // does not wait for the first commit
		t.Fatal(err)
	}
	select {
	case <-committing:
		t.Fatal("two structural requests commit at the same time")
	default:
	}
	close(finish)
	failures := 0
	for range 3 {
		if err := <-results; err != nil {
			failures++
		}
	}
	if got := w.lines("a"); failures != 1 || len(got) != 3 || got[0] != "hot" {
		t.Errorf("%d failures, state %q", failures, got)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.invalidated != 2 {
		t.Errorf("accounts were invalidated %d times before the replies, want 2", w.invalidated)
	}
}

// The permission is checked before the content of a request: a user without it learns nothing else.
func TestPermission(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	invalid := protocol.BadRequest(protocol.ReasonBadRequest, "bad")
	reader, outsider := protocol.UserID{1}, protocol.UserID{2}
	for name, c := range map[string]struct {
		user    protocol.UserID
		invalid *protocol.Error
		want    error
	}{
		"reader":                      {reader, nil, nil},
		"outsider":                    {outsider, nil, protocol.ErrForbidden},
		"no user":                     {protocol.UserID{}, nil, protocol.ErrForbidden},
		"invalid request, outsider":   {outsider, invalid, protocol.ErrForbidden},
		"invalid request of a reader": {reader, invalid, invalid},
	} {
		_, err := w.ask("a", &protocol.Command[protocol.GetMessage]{Caller: protocol.Caller{UserID: c.user}, Invalid: c.invalid})
		if !errors.Is(err, c.want) {
			t.Errorf("%s: error %v, want %v", name, err, c.want)
		}
	}
}

func TestLoadFailureIsRetryable(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.ask("unreadable", &listLines{}); !protocol.HasCode(err, protocol.CodeUnavailable) {
		t.Errorf("error %v", err)
	}
}

// An activation that lost its lease stops, and the node repeats the request at a new activation.
func TestActivationWithoutLeaseStops(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.ask("a", &addLine{"one"}); err != nil {
		t.Fatal(err)
	}
	// Another node takes the lease and writes, as after a network partition.
	if _, err := w.db.TakeLease(t.Context(), "channel", "a", "other"); err != nil {
		t.Fatal(err)
	}
	if _, err := w.db.Pool().Exec(t.Context(), `INSERT INTO line (book, text) VALUES ('a', 'two')`); err != nil {
		t.Fatal(err)
	}
	if _, err := w.ask("a", &addLine{"three"}); err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(w.lines("a")); got != "[one two three]" || w.storedLines("a") != 3 {
		t.Errorf("state %s, %d rows", got, w.storedLines("a"))
	}
}

// The next activation redelivers a change that was not acknowledged, before it serves a structural request. An
// acknowledged change is not redelivered.
func TestUnacknowledgedChange(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for i, step := range []struct {
		unanswered   bool
		redeliveries string // before the change
	}{{false, "0"}, {true, ""}, {false, "1"}, {false, "1"}} {
		reply, err := w.ask("a", &revoke{step.unanswered})
		if protocol.HasCode(err, protocol.CodeUnavailable) != step.unanswered {
			t.Fatalf("step %d: %v", i, err)
		}
		if !step.unanswered && reply.(*linesReply).Lines[0] != step.redeliveries {
			t.Errorf("step %d: %v redeliveries, want %s", i, reply, step.redeliveries)
		}
		w.release("a")
	}
}

// An activation that does not know whether its transaction was committed stops, and the next one reads what
// Postgres has.
func TestUnknownCommitResult(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.onCommit = func() {
		if _, err := w.db.Pool().Exec(t.Context(), `INSERT INTO line (book, text) VALUES ('a', 'stored')`); err != nil {
			t.Error(err)
		}
	}
	if _, err := w.ask("a", &shelve{"unknown result"}); !protocol.HasCode(err, protocol.CodeUnavailable) {
		t.Errorf("error %v", err)
	}
	if got := fmt.Sprint(w.lines("a")); got != "[stored left with []]" {
		t.Errorf("the state is %s", got)
	}
}

// The last turn of an activation runs after all pending work, and the next activation reads its rows.
func TestLastTurnRunsAfterPendingWork(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	committing, commit := make(chan struct{}), make(chan struct{})
	w.onCommit = func() { close(committing); <-commit }
	invalidating, invalidated := make(chan struct{}), make(chan struct{})
	w.onInvalidate = func() { close(invalidating); <-invalidated }
	answered := make(chan error, 1)
	go func() {
		_, err := w.ask("a", &shelve{"box"})
		answered <- err
	}()
	<-committing
	w.release("a")
	if _, err := w.ask("a", &protocol.Activate{}); err != nil { // its answer says that the release has arrived
		t.Fatal(err)
	}
	close(commit)
	<-invalidating
	for range 100 { // takes longer than storing the row of the last turn
		if w.storedLines("a") > 0 {
			t.Error("the last turn ran before the accounts were invalidated")
			break
		}
	}
	close(invalidated)
	if err := <-answered; err != nil {
		t.Error(err)
	}
	if got := fmt.Sprint(w.lines("a")); got != `[left with ["box after 0"]]` {
		t.Errorf("the next activation reads %s", got)
	}
}
