package community

import (
	"context"
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	alertInterval = time.Second // between two transactions; alerts are merged in the meantime
	maxAlertText  = 4000        // characters
	maxAlertMatch = 200         // characters
)

// alertQueue has the alerts that are not stored yet. They are lost if the activation stops.
type alertQueue struct {
	persistence.AlertBatch
	isBusy bool // a transaction or the delay after it is running, and storeAlertsTimer will follow
}

type storeAlertsTimer struct{}

func (q *alertQueue) add(a persistence.Alert) {
	if q.Alerts == nil {
		q.Alerts = map[string]persistence.Alert{}
	}
	if _, isKnown := q.Alerts[a.Subject()]; !isKnown && a.AutoMod != nil && len(q.Alerts) >= protocol.MaxOpenAlerts {
		a = a.OnlyCounted()
	}
	subject := a.Subject()
	q.Alerts[subject] = a.After(q.Alerts[subject])
}

// putBack returns a batch that could not be stored to the front of the queue.
func (q *alertQueue) putBack(failed persistence.AlertBatch) {
	later := q.AlertBatch
	q.AlertBatch = failed
	q.ClosedRaids = append(q.ClosedRaids, later.ClosedRaids...)
	for _, a := range later.Alerts {
		q.add(a)
	}
}

// alert returns the message with which a handler adds an alert to the community's queue of reports.
func (s *State) alert(a protocol.RaiseAlert) turn.Message {
	return turn.Message{Kind: protocol.KindCommunity, ID: s.id.String(), Msg: &a}
}

// closeRaidAlert returns the message with which a handler closes the entry of a raid.
func (s *State) closeRaidAlert(raid protocol.AnyID, by protocol.UserID, status string) turn.Message {
	return turn.Message{Kind: protocol.KindCommunity, ID: s.id.String(), Msg: &protocol.CloseRaidAlert{Raid: raid, By: by, Status: status}}
}

func (s *State) queueAlert(t turn.Turn, m *protocol.RaiseAlert) (turn.Outcome, error) {
	a := persistence.Alert{RaiseAlert: *m, Count: 1}
	if m.AutoMod != nil {
		hit := *m.AutoMod
		hit.Text, hit.Matched = fmt.Sprintf("%.*s", maxAlertText, hit.Text), fmt.Sprintf("%.*s", maxAlertMatch, hit.Matched)
		a.AutoMod, a.Evidence = &hit, []protocol.Evidence{{At: t.Now, Text: hit.Text}}
	}
	s.alerts.add(a)
	return s.storeAlerts(t), nil
}

func (s *State) queueClosedRaid(t turn.Turn, m *protocol.CloseRaidAlert) (turn.Outcome, error) {
	s.alerts.ClosedRaids = append(s.alerts.ClosedRaids, *m)
	return s.storeAlerts(t), nil
}

func (s *State) storeNextAlerts(t turn.Turn, _ *storeAlertsTimer) (turn.Outcome, error) {
	s.alerts.isBusy = false
	return s.storeAlerts(t), nil
}

func (s *State) storeAlerts(t turn.Turn) turn.Outcome {
	batch := s.alerts.AlertBatch
	if s.alerts.isBusy || s.notFound || len(batch.Alerts)+len(batch.ClosedRaids) == 0 {
		return turn.Outcome{}
	}
	s.alerts = alertQueue{isBusy: true}
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		changes, err := s.db.StoreAlerts(ctx, s.id, batch, t.Now)
		return func(turn.Turn) (turn.Outcome, error) {
			out := turn.Outcome{Timers: []turn.Timer{{After: alertInterval, Msg: &storeAlertsTimer{}}}}
			if err != nil {
				s.alerts.putBack(batch)
				return out, err
			}
			out.Messages = []turn.Message{{Kind: protocol.KindInstance, ID: protocol.InstanceKey, Msg: &changes}}
			return out, nil
		}, nil // returning err here would skip the function above, and so the retry
	}}
}

func (s *State) closeReports(t turn.Turn, req protocol.CloseReports) (turn.Outcome, error) {
	queue := persistence.ReportQueue{Viewer: t.Caller.UserID, Community: s.id}
	return turn.AwaitResult(func(ctx context.Context) (protocol.AnnounceReports, error) {
		return s.db.CloseReports(ctx, t.Lease, queue, req.ReportIDs, persistence.Decision{Status: req.Status, Reply: req.Reply, At: t.Now})
	}, func(_ turn.Turn, changes protocol.AnnounceReports) (turn.Outcome, error) {
		return turn.AskThen([]turn.Ask{{Kind: protocol.KindInstance, ID: protocol.InstanceKey, Msg: &changes}}, turn.Outcome{}), nil
	})
}
