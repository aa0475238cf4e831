package turn

import (
	"context"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// runHandler calls the handler of a request. If its operation is logged, the outcome also writes to the audit log.
func (h *handler[S]) runHandler(s *S, t Turn, msg any) (Outcome, error) {
	if h.op == nil || !h.op.IsLogged() {
		return h.run(s, t, msg)
	}
	record := h.op.AuditRecord(msg.(protocol.AnyCommand), t.Self)
	return audited(record, t, func(t Turn) (Outcome, error) { return h.run(s, t, msg) })
}

// audited runs a turn, and makes it and the later turns of its request store a record together with the change: in the
// transaction of a Task, or among the Rows. A request that stores nothing has no entry.
func audited(record *protocol.AuditRecord, t Turn, run Continuation) (Outcome, error) {
	t.Audit = record
	out, err := run(t)
	if record == nil || record.IsSkipped {
		return out, err
	}
	if len(out.Rows) > 0 && record.Subject == "" { // only a transaction can compare a subject
		out.Rows = append(out.Rows, persistence.NewAuditRow(record))
	}
	if task := out.Task; task != nil {
		out.Task = func(ctx context.Context) (Continuation, error) {
			next, err := task(persistence.WithAudit(ctx, record))
			return func(t Turn) (Outcome, error) { return audited(record, t, next) }, err
		}
	}
	if onAnswers := out.OnAnswers; onAnswers != nil {
		out.OnAnswers = func(t Turn, answers []Answer) (Outcome, error) {
			return audited(record, t, func(t Turn) (Outcome, error) { return onAnswers(t, answers) })
		}
	}
	return out, err
}
