package service

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestMutatedRequestsAreNeverInternal changes valid requests in many ways. Every error must have a status below 500.
func TestMutatedRequestsAreNeverInternal(t *testing.T) {
	testenv.Part(t, "packages")
	stub := &dispatchtest.Cluster{}
	s := newServiceWith(t, grantingWebhooks{stub})
	if err := s.cfg.DB.UnlockSecrets(t.Context(), persistence.EncryptionKeys{}); err != nil {
		t.Fatal(err)
	}
	s.cfg.SearchGIFs = func(context.Context, protocol.SearchGIFs) (protocol.GIFPage, error) { return protocol.GIFPage{}, nil }
	allowedAll := owner // instance owner with all permissions
	allowedAll.Actions = protocol.EveryAction()
	for _, op := range protocol.Operations() {
		rnd := rand.New(rand.NewPCG(1, uint64(len(op.Name))))
		stub.Reply = reflect.New(op.Reply()).Interface()
		bodies := replaced(dispatchtest.Sample(op))
		replacements := len(bodies)
		for range min(testenv.Size(20, 100), 10+100*op.Request().NumField()) { // few for a request without fields
			bodies = append(bodies, mutate(rnd, dispatchtest.Sample(op)))
		}
		for i, body := range bodies {
			caller := allowedAll
			if i >= replacements && i%2 == 0 {
				caller = ada
			}
			checkNotInternal(t, s, op, caller, protocol.Input{Body: json.RawMessage(body)})
			checkNotInternal(t, s, op, caller, asREST(op, body))
		}
	}
}

// grantingWebhooks also answers the permission check with which other operations on webhooks begin.
type grantingWebhooks struct{ *dispatchtest.Cluster }

func (g grantingWebhooks) Ask(ctx context.Context, kind, id string, msg any) (any, error) {
	reply, err := g.Cluster.Ask(ctx, kind, id, msg)
	if _, isCheck := msg.(*protocol.Command[protocol.ListWebhooks]); isCheck {
		reply = &protocol.WebhookGrant{}
	}
	if _, isPresence := msg.(*protocol.AskOnlineMembers); isPresence {
		reply = &protocol.OnlineMembers{}
	}
	return reply, err
}

// checkNotInternal carries out an operation and fails if it returns an error with a status of 500 or more.
func checkNotInternal(t *testing.T, s *Service, op *protocol.Operation, caller protocol.Caller, in protocol.Input) {
	t.Helper()
	_, err := s.dispatcher.Do(context.Background(), op, caller, in)
	if err == nil {
		return
	}
	var shown *protocol.Error
	if !errors.As(err, &shown) || shown.Status() >= 500 {
		t.Fatalf("%s %s %v %v: %v", op.Name, in.Body, in.Path, in.Query, err)
	}
}

// asREST puts the fields of a body where REST has them: into the path and the query.
func asREST(op *protocol.Operation, body string) protocol.Input {
	in := protocol.Input{Path: map[string]string{}, Query: map[string]string{}, Body: json.RawMessage(body)}
	var fields map[string]json.RawMessage
	if json.Unmarshal([]byte(body), &fields) != nil {
		return in
	}
	for i := range op.Request().NumField() {
		tag := op.Request().Field(i).Tag
		name, _, _ := strings.Cut(tag.Get("json"), ",")
		v := gjson.ParseBytes(fields[name])
		s := v.Str
		if v.Type != gjson.String {
			s = v.Raw
		}
		if p := tag.Get("path"); p != "" {
			in.Path[p] = s
		}
		if q := tag.Get("query"); q != "" && v.Exists() {
			in.Query[q] = s
		}
	}
	return in
}

// replaced returns a copy of the request for each field and each hostile value, with that value in that field.
func replaced(sample string) (bodies []string) {
	var fields map[string]json.RawMessage
	if json.Unmarshal([]byte(sample), &fields) != nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		for _, value := range dispatchtest.HostileValues {
			changed := maps.Clone(fields)
			changed[name] = json.RawMessage(value)
			if b, err := json.Marshal(changed); err == nil {
				bodies = append(bodies, string(b))
			}
		}
	}
	return bodies
}

// mutate changes one to three random fields of a request, or replaces the whole request.
func mutate(rnd *rand.Rand, sample string) string {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal([]byte(sample), &fields); err != nil || len(fields) == 0 || rnd.IntN(20) == 0 {
		return dispatchtest.HostileValues[rnd.IntN(len(dispatchtest.HostileValues))]
	}
	names := make([]string, 0, len(fields))
	for name := range fields {
		names = append(names, name)
	}
	for range 1 + rnd.IntN(3) {
		name := names[rnd.IntN(len(names))]
		switch rnd.IntN(5) {
		case 0:
			delete(fields, name)
		case 1:
			fields[strings.ToUpper(name)] = json.RawMessage(dispatchtest.HostileValues[rnd.IntN(len(dispatchtest.HostileValues))])
		case 2:
			fields[name] = json.RawMessage(`[` + dispatchtest.HostileValues[rnd.IntN(len(dispatchtest.HostileValues))] + `,` + dispatchtest.HostileValues[rnd.IntN(len(dispatchtest.HostileValues))] + `]`)
		default:
			fields[name] = json.RawMessage(dispatchtest.HostileValues[rnd.IntN(len(dispatchtest.HostileValues))])
		}
	}
	b, err := json.Marshal(fields)
	if err != nil {
		return sample
	}
	return string(b)
}
