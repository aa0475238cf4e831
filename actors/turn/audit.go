package turn

import (
	"context"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// runHandler calls the handler of a request. If its operation is logged, the outcome also writes to the audit log.
func (k *Kind[S]) runHandler(h *handler[S], s *S, t Turn, msg any) (Outcome, error) {
	if h.op == nil || !h.op.IsLogged() {
		return h.run(s, t, msg)
	}
	audit := Audit{Record: h.op.AuditRecord(msg.(protocol.AnyCommand), t.Self)}
	if k.AfterAudit != nil {
		audit.WhenStored = k.AfterAudit(s)
	}
	return audit.run(t, func(t Turn) (Outcome, error) { return h.run(s, t, msg) })
}

// Audit is the entry of a request in the audit log.
type Audit struct {
	Record     *protocol.AuditRecord
	WhenStored []Message
}

func (a Audit) run(t Turn, run Continuation) (Outcome, error) {
	t.Audit = a.Record
	out, err := run(t)
	return a.AddTo(out), err
}

// AddTo makes an outcome and the later turns of its request store the record together with the change: in the transaction
// of a Task, or among the Rows. A request that stores nothing has no entry.
func (a Audit) AddTo(out Outcome) Outcome {
	if a.Record == nil || a.Record.IsSkipped {
		return out
	}
	if len(out.Rows) > 0 && a.Record.Subject == "" { // only a transaction can compare a subject
		out.Rows = append(out.Rows, persistence.NewAuditRow(a.Record))
		out.MessagesWhenStored = append(out.MessagesWhenStored, a.WhenStored...)
	}
	if task := out.Task; task != nil {
		out.Task = func(ctx context.Context) (Continuation, error) {
			next, err := task(persistence.WithAudit(ctx, a.Record))
			return func(t Turn) (Outcome, error) { return a.runAfterTask(t, next) }, err
		}
	}
	if onAnswers := out.OnAnswers; onAnswers != nil {
		out.OnAnswers = func(t Turn, answers []Answer) (Outcome, error) {
			return a.run(t, func(t Turn) (Outcome, error) { return onAnswers(t, answers) })
		}
	}
	return out
}

func (a Audit) runAfterTask(t Turn, next Continuation) (Outcome, error) {
	out, err := a.run(t, next)
	if err == nil && out.Task == nil && !a.Record.IsSkipped {
		out.Messages = append(out.Messages, a.WhenStored...)
	}
	return out, err
}

// NotifyBotsOfAudit is the Kind.AfterAudit of an actor in a community.
func NotifyBotsOfAudit(community protocol.CommunityID, hasBots bool) []Message {
	if !hasBots {
		return nil
	}
	return []Message{{Kind: protocol.KindCommunity, ID: community.String(), Msg: &protocol.NotifyBots{}}}
}
