package servertest

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// socketio sends the call as a Socket.IO event. The server refuses an event with an "exception" event.
// Operations without an ack count as successful when their effect is visible.
func (c call) socketio(t *testing.T, n *node, scene *scene) answer {
	t.Helper()
	refusal, receiptUpdated := make(chan string, 1), make(chan struct{}, 1)
	ctx := within(t)
	socket, err := load.Dial(ctx, n.addr, load.Options{Token: scene.token, OnEvent: func(name string, payload json.RawMessage) {
		switch {
		case name == "exception":
			refusal <- string(payload)
		case name == "readReceiptUpdated" && c.op == &protocol.ReceiptMark.Operation:
			receiptUpdated <- struct{}{}
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	acked := make(chan string, 1)
	if c.op.AckHasReply {
		go func() {
			ack, err := socket.Ask(ctx, c.op.Event, c.input)
			if err == nil {
				acked <- string(ack)
			}
		}()
	} else if err := socket.Emit(c.op.Event, c.input); err != nil {
		t.Fatal(err)
	}
	var pollReaction <-chan time.Time // reactions have neither an ack nor an event of their own: the stored row counts
	if c.op == &protocol.ReactionAdd.Operation || c.op == &protocol.ReactionRemove.Operation {
		ticker := time.NewTicker(20 * time.Millisecond)
		defer ticker.Stop()
		pollReaction = ticker.C
	}
	for {
		select {
		case <-ctx.Done():
			t.Fatalf("%s: the server neither performed nor refused it", c.op.Name)
		case ack := <-acked:
			select {
			case text := <-refusal: // the exception arrives before the ack
				return exceptionAnswer(text)
			default:
				return answer{c.op.SuccessStatus(), ack}
			}
		case text := <-refusal:
			return exceptionAnswer(text)
		case <-receiptUpdated:
			return answer{c.op.SuccessStatus(), ""}
		case <-pollReaction:
			if scene.hasReaction(t, c.input) == (c.op == &protocol.ReactionAdd.Operation) {
				return answer{c.op.SuccessStatus(), ""}
			}
		}
	}
}

// hasReaction reports whether the caller's reaction is stored.
func (s *scene) hasReaction(t *testing.T, input map[string]any) (stored bool) {
	t.Helper()
	err := s.stage.db.QueryRow(within(t), `SELECT EXISTS (SELECT FROM message_reaction WHERE message_id = $1 AND emoji = $2 AND user_id = $3)`,
		input["messageId"], input["emoji"], s.vars["me"]).Scan(&stored)
	if err != nil {
		t.Fatal(err)
	}
	return stored
}

// exceptionAnswer converts the payload of an exception into the answer that REST would give.
func exceptionAnswer(text string) answer {
	var e struct{ Message string }
	if err := json.Unmarshal([]byte(text), &e); err != nil {
		return answer{http.StatusBadRequest, text} // validation errors are a list
	}
	body, err := json.Marshal(map[string]any{"message": e.Message, "error": "Forbidden", "statusCode": http.StatusForbidden})
	if err != nil {
		return answer{http.StatusInternalServerError, err.Error()}
	}
	return answer{http.StatusForbidden, string(body)}
}

// TestMatrixSocketIO performs every row that has a Socket.IO event as every persona that can connect.
func TestMatrixSocketIO(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	rows := readMatrix(t)
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	scenes := newPersonaScenes(t, newStage(t, url, n))
	for _, r := range rows {
		if r.op.Event == "" {
			continue
		}
		for i, p := range personas {
			if p == anonymous {
				continue // can't connect: see TestClients
			}
			scene := scenes.forAttempt(t, r, i)
			got := call{r.op, scene.fill(t, r.request)}.socketio(t, n, scene)
			if r.name == "message.send/direct" { // direct messages have another event, so this one is refused
				if got.status != http.StatusForbidden || !strings.Contains(got.body, protocol.ErrForbidden.Message) {
					t.Errorf("%s as %s: got %s, want 403", r.name, p.name, got)
				}
				continue
			}
			if r.cells[i] == cellNotFound && !strings.Contains(got.body, protocol.ErrForbidden.Message) {
				got.status = http.StatusBadRequest // exceptions carry no status
			}
			if wrong := r.mismatch(i, got); wrong != "" {
				t.Errorf("%s as %s %s: %s", r.name, p.name, wrong, got)
			}
		}
	}
}
