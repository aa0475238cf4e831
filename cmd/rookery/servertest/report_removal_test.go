package servertest

import (
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// logRemovals stands for an act of the witness.
func (s *reportScene) logRemovals(kind protocol.TrashKind, count int) {
	s.stage.exec(s.t, `INSERT INTO trash_item (id, act_id, kind, community_id, count, deleter_id, deleted_at, kept_until)
		VALUES ($1, $1, $2, $3, $4, $5, now(), now() + interval '1 day')`, newID(), kind, s.id("community"), count, s.witness.id)
	runJob(s.t, s.stage.db, "report.removals")
}

func TestOwnerIsAlertedToRemovals(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t)
	s.stage.exec(t, `UPDATE community SET owner_id = $2 WHERE id = $1`, s.id("community"), s.founder.id)
	s.stage.exec(t, `INSERT INTO channel (id, name, community_id, deleted_at, kept_until, deleter_id, created_by_bot)
		SELECT gen_random_uuid(), n, $1, now(), now() + interval '1 day', $2, $2 FROM generate_series(1, 9) AS n`,
		s.id("community"), s.witness.id)
	s.logRemovals(protocol.TrashedMessages, 200)
	s.mustSee(s.founder, 0)

	s.logRemovals(protocol.TrashedKick, 10)
	s.founder.awaitEvent("reportsChanged", protocol.ReportOfRemovals)
	s.logRemovals(protocol.TrashedMessages, 1)
	alert := s.mustSee(s.founder, 1)[0]
	if counts := alert.Removals.Counts; counts["messages"] != 201 || counts["members"] != 10 || alert.UserID.String() != s.witness.id {
		t.Errorf("the alert about %v counts %v", alert.UserID, counts)
	}
	s.mustSee(s.moderator, 0)
	if s.dismiss(s.moderator, alert) == nil || s.dismiss(s.founder, alert) != nil {
		t.Error("only the owner can dismiss the alert")
	}
	s.logRemovals(protocol.TrashedMessages, 1)
	s.mustSee(s.founder, 0)

	s.stage.exec(t, `INSERT INTO audit_entry (id, community_id, kind, source, actor_id) SELECT gen_random_uuid(), $1, kind, 'USER', $2
		FROM unnest('{moderation.timeout,moderation.warn}'::text[]) AS kind, generate_series(1, 10)`, s.id("community"), s.witness.id)
	runJob(t, s.stage.db, "report.removals")
	if counts := s.mustSee(s.founder, 1)[0].Removals.Counts; counts["timeouts"] != 10 || counts["warnings"] != 10 {
		t.Errorf("the alert counts %v", counts)
	}
}

func TestServerOwnersAreAlertedToRemovals(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newReportScene(t) // its community has no owner
	s.stage.exec(t, `INSERT INTO audit_entry (id, kind, source, actor_id)
		SELECT gen_random_uuid(), $1, 'USER', $2 FROM generate_series(1, 5)`, protocol.UserDelete.Name, s.witness.id)
	s.logRemovals(protocol.TrashedBan, 20)
	s.mustSee(s.founder, 0)
	if alert := s.onServer(s.witness); alert != nil {
		t.Errorf("an admin of the server sees %+v", alert)
	}
	var page protocol.ReportPage
	owner := s.stage.nodes[0].api().WithToken(s.stage.newCommunity(t, personaOf('O')).token)
	if err := owner.Call(within(t), "GET", "/api/reports/server?userId="+s.witness.id, nil, &page); err != nil || len(page.Reports) != 2 {
		t.Errorf("an owner of the server sees %+v, %v", page, err)
	}
}

func TestOnlyOwnerIsAlertedToOwnSession(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newEmailStage(t)
	owner, member := s.ownerWithAddress(t), s.newUser(t, "member")
	db, err := pgxpool.New(within(t), s.database)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.Exec(within(t), ageLogins, owner.id); err != nil {
		t.Fatal(err)
	}
	owner.expect("", "POST /api/users/admin/"+member.id+"/erase")
	runJob(t, db, "report.removals")
	if reports, _ := owner.expect("", "GET /api/reports/server")["reports"].([]any); len(reports) != 1 {
		t.Errorf("the owner sees %v", reports)
	}
}
