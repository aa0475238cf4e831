package panics

import (
	"bytes"
	"errors"
	"io"
	"log/slog"
	"strings"
	"testing"
)

func divide(a *int, b int) { *a /= b }

func TestCatch(t *testing.T) {
	t.Parallel()
	if err := Catch(func() { divide(new(1), 1) }); err != nil {
		t.Errorf("without a panic: %v", err)
	}
	err := Catch(func() { divide(new(1), 0) })
	if _, ok := errors.AsType[*Error](err); !ok || !strings.Contains(err.Error(), "divide by zero") ||
		!strings.Contains(err.Error(), "panics.divide") {
		t.Errorf("the error must name the cause and the place: %v", err)
	}
}

func TestRecoverKeepsAnOrdinaryError(t *testing.T) {
	t.Parallel()
	err := func() (err error) {
		defer Recover(&err)
		return io.EOF
	}()
	if !errors.Is(err, io.EOF) {
		t.Errorf("got %v", err)
	}
}

func TestLog(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	func() {
		defer Log(slog.New(slog.NewJSONHandler(&out, nil)), "share a cake")
		divide(new(1), 0)
	}()
	for _, want := range []string{`"level":"ERROR"`, "share a cake", "divide by zero", "panics.divide"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the log lacks %q: %s", want, &out)
		}
	}
}
