package turn_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// book is the state of the kind of actor that the tests use: a list of lines, which table "line" stores.
type book struct {
	lines   []string
	readers map[protocol.UserID]bool // whether a user may read; users that are not in it are unknown
}

// Messages that books handle.
type (
	addLine    struct{ Text string } // hot: one row and one event with this name
	shelve     struct{ Text string } // structural: adds a line after its Task
	listLines  struct{}              // reply: *linesReply
	linesReply struct{ Lines []string }
	copyLine   struct{ Text, To string } // one row here and, when it is stored, one in another book
	misplace   struct{}                  // changes the state, and returns an event beside a Task
	askAndFail struct{}                  // asks another actor, then fails; both halves start a timer
	revoke     struct{ Unanswered bool } // structural: others must acknowledge it; Unanswered: they do not
)

// Messages of the directory, which knows the readers.
type (
	askReader struct{ User protocol.UserID }
	reader    struct{ Yes bool }
)

// lineRow stores a line. Postgres refuses the text "poison".
type lineRow struct{ book, text string }

var insertLine = &persistence.Statement{
	Name: "insert line",
	SQL:  `INSERT INTO line (book, text) SELECT * FROM unnest($1::text[], $2::text[])`,
	Args: func(rows []persistence.Row) []any {
		return []any{
			persistence.Column(rows, func(l lineRow) string { return l.book }),
			persistence.Column(rows, func(l lineRow) string { return l.text }),
		}
	},
}

func (lineRow) Statement() *persistence.Statement { return insertLine }
func (l lineRow) Size() int                       { return len(l.book) + len(l.text) }

// world is a node with the test kind, the directory, and stand-ins for the relay and the authentication actor.
type world struct {
	t    *testing.T
	node *cluster.Node
	db   *persistence.DB

	published chan string // names of the events that the relay received

	mu           sync.Mutex
	invalidated  int    // requests to drop an account from the cache
	onInvalidate func() // runs before such a request is answered; may be nil
	onCommit     func() // runs inside Task of structural handlers
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, db: pgtest.New(t), published: make(chan string, 1000)}
	if _, err := w.db.Pool().Exec(t.Context(), `CREATE TABLE line (n bigserial, book text, text text CHECK (text <> 'poison'))`); err != nil {
		t.Fatal(err)
	}
	log := slog.New(slog.DiscardHandler)
	writer := writebehind.New(w.db, writebehind.Config{})
	env := &turn.Env{DB: w.db, Writer: writer, Log: log}
	var err error
	w.node, err = cluster.Start(t.Context(), cluster.Config{
		Log:   log,
		Kinds: []cluster.Kind{w.books().Cluster(env), directory()},
		Prepare: func(n *cluster.Node) error {
			env.Node = n
			if _, err := n.Spawn("relay", actor.PropsFromFunc(w.relay)); err != nil {
				return err
			}
			_, err := n.Spawn("gate", actor.PropsFromFunc(w.auth))
			return err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := w.node.Stop(ctx); err != nil {
			t.Error(err)
		}
		if err := writer.Close(ctx); err != nil {
			t.Error(err)
		}
	})
	return w
}

// books returns the test kind. It takes the name of channels, because operations belong to kinds.
func (w *world) books() *turn.Kind[book] {
	k := &turn.Kind[book]{
		Name:      protocol.KindChannel,
		Leased:    true,
		Load:      loadBook,
		Authorize: canRead,
		LastTurn: func(b *book, t turn.Turn) turn.Outcome {
			return turn.Outcome{Rows: []persistence.Row{lineRow{t.Self.ID, fmt.Sprintf("left with %q", b.lines)}}}
		},
	}
	turn.OnMessage(k, func(b *book, _ turn.Turn, _ *listLines) (turn.Outcome, error) {
		return turn.Outcome{Reply: &linesReply{slices.Clone(b.lines)}}, nil
	})
	turn.On(k, protocol.MessageGet, func(_ *book, _ turn.Turn, req protocol.GetMessage) (turn.Outcome, error) {
		return turn.Outcome{Reply: &protocol.Message{ID: req.ID}}, nil
	})
	registerHot(k)
	w.registerStructural(k)
	w.registerRevoke(k)
	return k
}

// loadBook fails for the id "unreadable", and panics for the id "panics".
func loadBook(ctx context.Context, env *turn.Env, t turn.Turn) (*book, error) {
	switch t.Self.ID {
	case "unreadable":
		return nil, errors.New("no")
	case "panics":
		panic("a defect")
	}
	rows, err := env.DB.Pool().Query(ctx, `SELECT text FROM line WHERE book = $1 ORDER BY n`, t.Self.ID)
	if err != nil {
		return nil, err
	}
	lines, err := pgx.CollectRows(rows, pgx.RowTo[string])
	return &book{lines: lines, readers: map[protocol.UserID]bool{}}, err
}

// canRead lets readers use every operation. It asks the directory about unknown users.
func canRead(b *book, t turn.Turn, _ *protocol.Operation) turn.Verdict {
	if yes, known := b.readers[t.Caller.UserID]; known {
		return turn.Verdict{Allowed: yes}
	}
	return turn.Verdict{
		Ask: &turn.Ask{Kind: protocol.KindCommunity, ID: "directory", Msg: &askReader{t.Caller.UserID}},
		Key: t.Caller.UserID,
		StoreAnswer: func(_ turn.Turn, a turn.Answer) {
			b.readers[t.Caller.UserID] = a.Reply.(*reader).Yes
		},
	}
}

// registerHot adds the handlers that are not structural: for addLine, copyLine, misplace and askAndFail.
func registerHot(k *turn.Kind[book]) {
	turn.OnMessage(k, func(b *book, t turn.Turn, m *addLine) (turn.Outcome, error) {
		event := func(name string) []protocol.Event {
			return []protocol.Event{{Name: name, Topics: []protocol.Topic{{Kind: protocol.TopicKindChannel}}, Payload: json.RawMessage(`{}`)}}
		}
		b.lines = append(b.lines, m.Text)
		n := len(b.lines)
		return turn.Outcome{
			Reply:  &linesReply{b.lines[n-1:]},
			Rows:   []persistence.Row{lineRow{t.Self.ID, m.Text}},
			Events: event(m.Text),
			OnRefused: func(turn.Turn, error) turn.Outcome {
				b.lines = slices.Delete(b.lines, n-1, n)
				return turn.Outcome{Events: event("not " + m.Text)}
			},
		}, nil
	}, turn.WritesRows)
	turn.OnMessage(k, func(_ *book, t turn.Turn, m *copyLine) (turn.Outcome, error) {
		return turn.Outcome{
			Rows:               []persistence.Row{lineRow{t.Self.ID, m.Text}},
			MessagesWhenStored: []turn.Message{{Kind: protocol.KindChannel, ID: m.To, Msg: &addLine{m.Text}}},
		}, nil
	})
	turn.OnMessage(k, func(b *book, _ turn.Turn, _ *misplace) (turn.Outcome, error) {
		b.lines = append(b.lines, "misplaced")
		return turn.Outcome{
			Events: []protocol.Event{{Name: "misplaced"}},
			Task:   func(context.Context) (turn.Continuation, error) { return turn.ReplyWith(nil), nil },
		}, nil
	})
	turn.OnMessage(k, func(_ *book, _ turn.Turn, _ *askAndFail) (turn.Outcome, error) {
		return turn.Outcome{
			Timers: []turn.Timer{{Msg: &addLine{Text: "asked"}}},
			Asks:   []turn.Ask{{Kind: protocol.KindCommunity, ID: "directory", Msg: &askReader{}}},
			OnAnswers: func(turn.Turn, []turn.Answer) (turn.Outcome, error) {
				return turn.Outcome{Timers: []turn.Timer{{Msg: &addLine{Text: "failed"}}}}, protocol.Conflict(protocol.ReasonConflict, "no")
			},
		}, nil
	})
}

// registerStructural adds the handlers for shelve, ChannelMoveUp and ChannelDelete.
func (w *world) registerStructural(k *turn.Kind[book]) {
	turn.OnMessage(k, func(b *book, _ turn.Turn, m *shelve) (turn.Outcome, error) {
		before := len(b.lines)
		return turn.Outcome{Task: func(context.Context) (turn.Continuation, error) {
			w.onCommit()
			switch m.Text {
			case "fail":
				return nil, protocol.Conflict(protocol.ReasonConflict, "no")
			case "unknown result":
				return nil, fmt.Errorf("commit: %w", persistence.ErrCommitUnknown)
			}
			return func(turn.Turn) (turn.Outcome, error) {
				b.lines = append(b.lines, fmt.Sprintf("%s after %d", m.Text, before))
				return turn.Outcome{InvalidateAccounts: []protocol.UserID{{1}}, Unconfirmed: m.Text == "unconfirmed"}, nil
			}, nil
		}}, nil
	}, turn.Structural)
	// The position in the reply counts how often the command ran.
	turn.On(k, protocol.ChannelMoveUp, func(b *book, _ turn.Turn, _ protocol.MoveChannelUp) (turn.Outcome, error) {
		return turn.Outcome{Task: func(context.Context) (turn.Continuation, error) {
			w.onCommit()
			return func(turn.Turn) (turn.Outcome, error) {
				b.lines = append(b.lines, "moved")
				return turn.Outcome{Reply: &[]protocol.Channel{{Position: len(b.lines)}}, InvalidateAccounts: []protocol.UserID{{1}}}, nil
			}, nil
		}}, nil
	}, turn.Structural)
	// A book can be deleted once. The stored line stands for the deletion.
	turn.On(k, protocol.ChannelDelete, func(b *book, t turn.Turn, _ protocol.DeleteChannel) (turn.Outcome, error) {
		if slices.Contains(b.lines, "deleted") {
			return turn.Outcome{}, protocol.NotFound(protocol.ReasonNotFound, "deleted before")
		}
		return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
			return func(turn.Turn) (turn.Outcome, error) { return turn.Outcome{}, nil },
				w.db.Fenced(ctx, t.Lease, func(tx pgx.Tx) error {
					_, err := tx.Exec(ctx, `INSERT INTO line (book, text) VALUES ($1, 'deleted')`, t.Self.ID)
					return err
				})
		}}, nil
	}, turn.Structural)
}

// registerRevoke adds a change that others must acknowledge. The reply is the number of redeliveries so far,
// over all activations.
func (w *world) registerRevoke(k *turn.Kind[book]) {
	redeliveries := 0
	k.Redeliver = func(*book, turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Task: func(context.Context) (turn.Continuation, error) {
			return func(turn.Turn) (turn.Outcome, error) {
				redeliveries++
				return turn.Outcome{}, nil
			}, nil
		}}, nil
	}
	turn.OnMessage(k, func(_ *book, t turn.Turn, m *revoke) (turn.Outcome, error) {
		return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
			err := w.db.Fenced(ctx, t.Lease, func(pgx.Tx) error { return nil })
			return func(turn.Turn) (turn.Outcome, error) {
				if m.Unanswered {
					return turn.Outcome{}, protocol.Unavailable(protocol.ReasonUnavailable, "another actor did not answer")
				}
				return turn.Outcome{Reply: &linesReply{[]string{fmt.Sprint(redeliveries)}}}, nil
			}, err
		}}, nil
	}, turn.Structural, turn.NeedsAcknowledgement)
}

// directory is the kind of actor that knows the readers: users whose id starts with 1.
func directory() cluster.Kind {
	return cluster.Kind{Name: string(protocol.KindCommunity), Props: func(string) *actor.Props {
		return actor.PropsFromFunc(func(ctx actor.Context) {
			if m, ok := ctx.Message().(*askReader); ok {
				cluster.Reply(ctx, &reader{m.User[0] == 1})
			}
		})
	}}
}

func (w *world) relay(ctx actor.Context) {
	if m, ok := ctx.Message().(*protocol.Fanout); ok {
		w.published <- m.Name
	}
}

func (w *world) auth(ctx actor.Context) {
	if _, ok := ctx.Message().(*protocol.AccountChanged); ok {
		w.mu.Lock()
		w.invalidated++
		w.mu.Unlock()
		if w.onInvalidate != nil {
			w.onInvalidate()
		}
		cluster.Reply(ctx, &protocol.Done{})
	}
}

// ask sends a request to a book.
func (w *world) ask(id string, msg any) (any, error) {
	ctx, cancel := context.WithTimeout(w.t.Context(), time.Minute)
	defer cancel()
	return w.node.Ask(ctx, string(protocol.KindChannel), id, msg)
}

// release ends the activation of a book in order.
func (w *world) release(id string) {
	w.node.Send(string(protocol.KindChannel), id, &cluster.Release{})
}

// lines returns the lines that a book has in memory.
func (w *world) lines(id string) []string {
	w.t.Helper()
	r, err := w.ask(id, &listLines{})
	if err != nil {
		w.t.Fatal(err)
	}
	return r.(*linesReply).Lines
}

// storedLines returns how many lines of a book Postgres has.
func (w *world) storedLines(id string) (n int) {
	w.t.Helper()
	if err := w.db.Pool().QueryRow(w.t.Context(), `SELECT count(*) FROM line WHERE book = $1`, id).Scan(&n); err != nil {
		w.t.Fatal(err)
	}
	return n
}

// events waits for the next n events and returns their names.
func (w *world) events(n int) []string {
	w.t.Helper()
	var names []string
	for range n {
		select {
		case name := <-w.published:
			names = append(names, name)
		case <-time.After(time.Minute):
			w.t.Fatalf("the relay received only %q", names)
		}
	}
	return names
}
