package dispatch_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/actors/service"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// start runs an operation with Start, and reports whether Start left a step to its caller.
func start(d *dispatch.Dispatcher, op *protocol.Operation, caller protocol.Caller, body string) (reply any, waited bool, err error) {
	done := make(chan struct{})
	waitAndSend := d.Start(op, caller, protocol.Input{Body: json.RawMessage(body)}, func(r any, e error) {
		reply, err = r, e
		close(done)
	})
	if waitAndSend != nil {
		waitAndSend()
	}
	<-done
	return reply, waitAndSend != nil, err
}

// Start waits for Postgres only until the channel is cached.
func TestStartLooksUpOnce(t *testing.T) {
	db := pgtest.New(t)
	d, stub := newDispatcherOn(db)
	community, channel := protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.AnyID]()
	exec := dispatchtest.ExecOn(t, db)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	exec(`INSERT INTO channel (id, community_id, name, type) VALUES ($1, $2, 'general', 'TEXT')`, channel, community)
	stub.Reply = &protocol.Message{ChannelID: new(protocol.ChannelID(channel))}
	body := `{"channelId":"` + channel.String() + `","spans":[{"type":"PLAINTEXT","text":"x"}],"attachments":[]}`
	for i, wantWaited := range []bool{true, false} {
		reply, waited, err := start(d, &protocol.MessageSend.Operation, ada, body)
		if reply != stub.Reply || waited != wantWaited || err != nil || stub.Asked != i+1 {
			t.Errorf("send %d: reply %v, waited %t, error %v, %d asks", i+1, reply, waited, err, stub.Asked)
		}
	}
}

// For every operation, Start itself neither reads Postgres nor hashes a password: without both, it must not panic.
func TestStartDoesNotWait(t *testing.T) {
	d := dispatch.New(dispatch.Config{Cluster: &dispatchtest.Cluster{Err: protocol.ErrDeadline}, Debug: true})
	service.New(d, service.Config{})
	for _, op := range protocol.Operations() {
		if op.Home == protocol.KindEdge { // runs on another goroutine
			continue
		}
		fields := map[string]string{}
		for f := range op.Request().Fields() {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			fields[name] = someUUID // is valid as an id, a password and a token
		}
		fields["username"], fields["adminUsername"] = "ada", "ada"
		body, _ := json.Marshal(fields)
		d.Start(op, owner, protocol.Input{Body: body}, func(_ any, err error) {
			if errors.Is(err, protocol.ErrInternal) {
				t.Errorf("%s has used Postgres or the password hasher", op.Name)
			}
		})
	}
}

// Start and Do agree about the result and the actor of every operation.
func TestStartMatchesDo(t *testing.T) {
	d, stub := newDispatcher(t)
	for _, op := range protocol.Operations() {
		if op.Home == protocol.KindEdge || op.Key == protocol.KeyNew {
			continue
		}
		for _, id := range []string{someUUID, noUUID, "malformed"} {
			body := fmt.Sprintf(`{%q:%q}`, op.Key, id)
			*stub = dispatchtest.Cluster{Err: protocol.Conflict(protocol.ReasonConflict, "of the actor")}
			_, wantErr := d.Do(t.Context(), op, ada, protocol.Input{Body: json.RawMessage(body)})
			wantActor := stub.Kind + "/" + stub.ID
			stub.Kind, stub.ID = "", ""
			_, _, err := start(d, op, ada, body)
			if actor := stub.Kind + "/" + stub.ID; fmt.Sprintf("%#v", err) != fmt.Sprintf("%#v", wantErr) || actor != wantActor {
				t.Errorf("%s %s: %v from %s, want %v from %s", op.Name, body, err, actor, wantErr, wantActor)
			}
		}
	}
}

func TestPanicFailsOnlyTheCall(t *testing.T) {
	d, _ := newDispatcher(t)
	op := &protocol.OnboardingGet.Operation
	d.Handle(op, func(context.Context, any, any) (any, error) { panic("secret") })
	_, _, ofStart := start(d, op, ada, `{}`)
	_, ofDo := d.Do(t.Context(), op, ada, protocol.Input{})
	for _, err := range []error{ofStart, ofDo} {
		if !errors.Is(err, protocol.ErrInternal) || strings.Contains(err.Error(), "secret") {
			t.Errorf("error = %v, want an internal error", err)
		}
	}
}

func TestSecondHandlerPanics(t *testing.T) {
	op := &protocol.OnboardingGet.Operation
	d := dispatch.New(dispatch.Config{})
	for name, register := range map[string]func(){
		"Handle":      func() { d.Handle(op, func(context.Context, any, any) (any, error) { return nil, nil }) },
		"BeforeActor": func() { d.BeforeActor(op, func(context.Context, any) error { return nil }) },
	} {
		t.Run(name, func(t *testing.T) {
			register()
			defer func() {
				if text, _ := recover().(string); !strings.Contains(text, op.Name) {
					t.Errorf("panic = %q, want the name of the operation", text)
				}
			}()
			register()
		})
	}
}
