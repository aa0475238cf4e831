package persistence_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// reportByAda reports a new direct message.
func (s *claimScene) reportByAda(accused protocol.UserID, at protocol.Instant) error {
	_, err := s.db.AddComplaint(s.t.Context(), persistence.NewComplaint{
		ReporterID: &s.ada, Category: "spam", CreatedAt: at,
		Message: protocol.NewID[protocol.MessageID](), Accused: accused,
	})
	return err
}

func TestRefusedReports(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	owner := addUser(t, s.db, "olga")
	run(t, s.db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, owner)
	expectStatus(t, "a report about the only admin", s.reportByAda(owner, s.now), http.StatusConflict)

	for range protocol.MaxOpenReports / protocol.MaxReportsPerHour {
		for range protocol.MaxReportsPerHour {
			if err := s.reportByAda(s.ghost, s.now); err != nil {
				t.Fatal(err)
			}
		}
		expectStatus(t, "one more in the same hour", s.reportByAda(s.ghost, s.now), http.StatusConflict)
		s.now += protocol.Instant(time.Hour.Milliseconds())
	}
	expectStatus(t, "one more open report", s.reportByAda(s.ghost, s.now), http.StatusConflict)
	if n := s.count(`SELECT count(*) FROM report`); n != protocol.MaxOpenReports {
		t.Errorf("%d entries: refused reports have left some", n)
	}
}

func TestOnlyOpenReportsOutliveAccused(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	run(t, s.db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, s.ada)
	for range 2 {
		run(t, s.db, `UPDATE report SET status = 'resolved'`)
		if err := s.reportByAda(s.ghost, s.now); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.db.DetachDeletedUser(t.Context(), s.ghost, time.Hour); err != nil {
		t.Fatal(err)
	}
	if _, err := s.db.DeleteUserRow(t.Context(), s.instance, s.ghost, s.now); err != nil {
		t.Fatal(err)
	}
	page, err := s.db.Reports(t.Context(), persistence.ReportQueue{Viewer: s.ada}, persistence.ReportFilter{})
	if err != nil || len(page.Reports) != 1 || page.Reports[0].Status != protocol.ReportOpen {
		t.Errorf("got %+v, %v", page, err)
	}
}
