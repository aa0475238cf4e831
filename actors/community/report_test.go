package community

import (
	"strconv"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) raiseAlert(a protocol.RaiseAlert) {
	w.t.Helper()
	w.mustSucceed(w.complete(w.s.queueAlert(w.turn(protocol.Caller{}), &a)))
}

// storedReports ends the pause between two batches of alerts, and returns the whole queue.
func (w *world) storedReports(viewer protocol.Caller) (all []protocol.Report) {
	w.t.Helper()
	w.mustSucceed(w.complete(w.s.storeNextAlerts(w.turn(protocol.Caller{}), nil)))
	var filter persistence.ReportFilter
	for {
		page, err := w.db.Reports(w.t.Context(), persistence.ReportQueue{Viewer: viewer.UserID, Community: w.s.id}, filter)
		if err != nil {
			w.t.Fatal(err)
		}
		if all = append(all, page.Reports...); page.ContinuationToken == "" {
			return all
		}
		filter.Before = all[len(all)-1].ID
	}
}

func TestFloodOfAlertsIsBounded(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	for i := range 100 {
		w.raiseAlert(protocol.RaiseAlert{User: mia.UserID, AutoMod: &protocol.AutoModAlert{Text: strconv.Itoa(i)}})
	}
	list := w.storedReports(admin)
	if len(list) != 1 || list[0].Count != 100 || list[0].Evidence[0].Text != "0" || list[0].Evidence[protocol.MaxEvidence-1].Text != "99" {
		t.Fatalf("want one entry with the first and the last text, got %+v", list)
	}

	for range 900 {
		w.raiseAlert(protocol.RaiseAlert{User: protocol.NewID[protocol.UserID](), AutoMod: &protocol.AutoModAlert{Text: "spam"}})
	}
	list, hits := w.storedReports(admin), 0
	for _, r := range list {
		hits += r.Count
	}
	if len(list) > protocol.MaxOpenAlerts+1 || hits != 1000 {
		t.Errorf("%d entries count %d of 1000 hits", len(list), hits)
	}
}

func TestRaidHasOneEntry(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	raid := protocol.NewID[protocol.AnyID]()
	w.raiseAlert(protocol.RaiseAlert{Raid: &protocol.RaidAlert{RaidID: raid, Accounts: 10}})
	closed := &protocol.CloseRaidAlert{Raid: raid, By: admin.UserID, Status: protocol.ReportResolved}
	w.mustSucceed(w.complete(w.s.queueClosedRaid(w.turn(protocol.Caller{}), closed)))
	w.storedReports(admin)
	w.raiseAlert(protocol.RaiseAlert{Raid: &protocol.RaidAlert{RaidID: raid, Accounts: 500}})
	if list := w.storedReports(admin); len(list) != 1 || list[0].Raid.Accounts != 500 || list[0].Status != protocol.ReportResolved {
		t.Errorf("want one resolved entry with the last count, got %+v", list)
	}
}
