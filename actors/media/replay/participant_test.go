package replay

import (
	"context"
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/protocol/panics"
)

func TestPanicFailsTheRecording(t *testing.T) {
	t.Parallel()
	s := newParticipant(Config{}, Source{Room: "room", Identity: "ada", Video: "TR_1"}, func(Event) {})
	s.withMedia(func() { panic("a defect") })
	if _, ok := errors.AsType[*panics.Error](context.Cause(s.ending)); !ok {
		t.Errorf("the recording ends with %v", context.Cause(s.ending))
	}
	s.pause() // as at the end of every recording; it would hang if the mutex were still held
}
