package dispatch_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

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
		reply, waited, err := dispatchtest.Start(d, &protocol.MessageSend.Operation, ada, body)
		if reply != stub.Reply || waited != wantWaited || err != nil || stub.Asked != i+1 {
			t.Errorf("send %d: reply %v, waited %t, error %v, %d asks", i+1, reply, waited, err, stub.Asked)
		}
	}
}

func TestPanicFailsOnlyTheCall(t *testing.T) {
	d, _ := newDispatcher(t)
	op := &protocol.OnboardingGet.Operation
	d.Handle(op, func(context.Context, any, any) (any, error) { panic("secret") })
	_, _, ofStart := dispatchtest.Start(d, op, ada, `{}`)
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
