package turn_test

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

type mode string

const (
	last       mode = "in the last outcome"
	withAsks   mode = "with Asks"
	withCommit mode = "with Task"
	withError  mode = "with an error"
)

// allowedModes says for each field of an Outcome where it takes effect.
var allowedModes = map[string][]mode{
	"Timers": {last, withAsks, withCommit, withError},
	"Reply":  {last, withError}, // the error replaces it

	"MoveSockets":     {last, withAsks},
	"Events":          {last, withAsks},
	"RemoveSockets":   {last, withAsks},
	"CloseSockets":    {last, withAsks},
	"Readers":         {last, withAsks},
	"InvalidatePages": {last, withAsks},
	"Messages":        {last, withAsks},

	"InvalidateAccounts": {last},
	"Unconfirmed":        {last},
	"Rows":               {last},
	"RowsCanWait":        {last},
	"OnRefused":          {last},
	"OnStored":           {last},
	"ReplyWhenStored":    {last},
	"MessagesWhenStored": {last},
	"Revokes":            {last},
	"Stop":               {last},

	"Task":      {last, withCommit}, // it turns the last outcome into one with Task
	"Asks":      {withAsks},
	"OnAnswers": {withAsks},
}

// Check refuses each field in each mode that would ignore it. A new field fails here until it is classified.
func TestCheckKnowsEveryField(t *testing.T) {
	t.Parallel()
	modes := map[mode]struct {
		out turn.Outcome
		err error
	}{
		last:       {},
		withError:  {err: protocol.ErrForbidden},
		withCommit: {out: turn.Outcome{Task: func(context.Context) (turn.Continuation, error) { return turn.ReplyWith(nil), nil }}},
		withAsks:   {out: turn.AskThen([]turn.Ask{{}}, turn.Outcome{})},
	}
	for field := range reflect.TypeFor[turn.Outcome]().Fields() {
		if !field.IsExported() {
			continue
		}
		allowed, isClassified := allowedModes[field.Name]
		if !isClassified {
			t.Errorf("Outcome.%s is new: add it to Outcome.Check and to allowedModes", field.Name)
			continue
		}
		for name, m := range modes {
			reflect.ValueOf(&m.out).Elem().FieldByIndex(field.Index).Set(nonZero(field.Type))
			if defect := m.out.Check(m.err); (defect == nil) != slices.Contains(allowed, name) {
				t.Errorf("%s %s: Check returns %v, but the field is allowed only %q", field.Name, name, defect, allowed)
			}
		}
	}
}

func nonZero(t reflect.Type) reflect.Value {
	switch t.Kind() {
	case reflect.Slice:
		return reflect.MakeSlice(t, 1, 1)
	case reflect.Func:
		return reflect.MakeFunc(t, func([]reflect.Value) []reflect.Value { return nil })
	default: // bool and any
		return reflect.ValueOf(true)
	}
}

// An outcome that fails the check fails its request, and the change that its handler made to the state is dropped.
func TestDefectiveOutcome(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.ask("a", &misplace{}); !errors.Is(err, protocol.ErrInternal) {
		t.Errorf("error %v", err)
	}
	if got := w.lines("a"); len(got) > 0 {
		t.Errorf("the state is %q", got)
	}
}
