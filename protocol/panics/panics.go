package panics

import (
	"cmp"
	"fmt"
	"log/slog"
	"runtime/debug"
)

// Error is a recovered panic. Its text has the stack, so it belongs in the log and must not reach a client.
type Error struct {
	Value any // the argument of panic
	Stack []byte
}

func (e *Error) Error() string { return fmt.Sprintf("panic: %v\n%s", e.Value, e.Stack) }

// Recover turns a panic into an *Error in err. It works only as the deferred function itself.
func Recover(err *error) {
	if value := recover(); value != nil {
		*err = &Error{Value: value, Stack: debug.Stack()}
	}
}

// Catch runs f, and returns an *Error if f panics.
func Catch(f func()) (err error) {
	defer Recover(&err)
	f()
	return nil
}

// Log recovers a panic and logs it with the name of the task. It works only as the deferred function itself. A nil log
// means slog.Default().
func Log(log *slog.Logger, task string) {
	if value := recover(); value != nil {
		cmp.Or(log, slog.Default()).Error("a task panicked and was abandoned, which is a defect of this server",
			"task", task, "error", &Error{Value: value, Stack: debug.Stack()})
	}
}
