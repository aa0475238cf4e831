package service

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/protocol"
)

// For every operation, Start itself neither reads Postgres nor hashes a password: without both, it must not panic.
func TestStartDoesNotWait(t *testing.T) {
	d := dispatch.New(dispatch.Config{Cluster: &dispatchtest.Cluster{Err: protocol.ErrDeadline}, Debug: true})
	New(d, Config{})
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
	s, stub := newService(t)
	d := s.dispatcher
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
			_, _, err := dispatchtest.Start(d, op, ada, body)
			if actor := stub.Kind + "/" + stub.ID; fmt.Sprintf("%#v", err) != fmt.Sprintf("%#v", wantErr) || actor != wantActor {
				t.Errorf("%s %s: %v from %s, want %v from %s", op.Name, body, err, actor, wantErr, wantActor)
			}
		}
	}
}

func TestAnswersWithoutActor(t *testing.T) {
	s, stub := newService(t)
	for _, tt := range []struct {
		name string
		op   *protocol.Operation
		path map[string]string
		want error
	}{
		{"malformed id of a file", &protocol.FileMetadataGet.Operation, map[string]string{"id": "xx"}, protocol.ErrFileNotFound},
		{"no permission", &protocol.InviteList.Operation, nil, protocol.ErrForbidden},
		{"sessions are handled elsewhere", &protocol.SessionList.Operation, nil, errors.New("unknown_op: No such operation")},
		{"presence, malformed id", &protocol.PresenceGet.Operation, map[string]string{"userId": "nobody"}, nil},
		{"presence of a user whom the caller may not see", &protocol.PresenceGet.Operation, map[string]string{"userId": someUUID}, nil},
	} {
		_, err := s.dispatcher.Do(t.Context(), tt.op, ada, protocol.Input{Path: tt.path})
		if fmt.Sprint(err) != fmt.Sprint(tt.want) || stub.Asked > 0 {
			t.Errorf("%s: %v after %d asks, want %v", tt.name, err, stub.Asked, tt.want)
		}
	}
}
