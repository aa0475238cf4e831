package admin

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestFindingsForOwners(t *testing.T) {
	var e examination
	e.ok("server", "running at https://chat.test")
	e.note("server", "open https://chat.test/#setup-token=secret", "no owner")
	e.problem("storage", "add ?pool_max_conns=5", `Get "https://me:se@cret@blob.test/a?sig=secret": refused`)
	want := []protocol.Finding{
		{State: stateProblem, Subject: "storage", Text: `Get "https://blob.test/a": refused`, Remedy: "add ?pool_max_conns=5"},
		{State: stateNote, Subject: "server", Text: "no owner", Remedy: "open https://chat.test/"},
		{State: stateOK, Subject: "server", Text: "running at https://chat.test"},
	}
	if got := forOwners(e.findings); !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}

func TestDoctorNotesUnsupportedPostgres(t *testing.T) {
	for _, c := range []struct {
		major      int
		isEmbedded bool
		remedy     string // empty: no finding
	}{
		{14, true, "install Postgres 17 beside the old one"}, {14, false, "pg_upgrade"},
		{15, true, ""}, {15, false, ""}, {18, false, ""},
	} {
		e := examination{Settings: Settings{HasEmbeddedPostgres: c.isEmbedded}}
		e.checkPostgresVersion(c.major)
		isNoted := slices.ContainsFunc(e.findings, func(f finding) bool {
			return f.State == stateNote && strings.Contains(f.Text, "15 or newer") && strings.Contains(f.Remedy, c.remedy)
		})
		if c.remedy != "" && !isNoted || c.remedy == "" && len(e.findings) > 0 {
			t.Errorf("%+v: got %v", c, e.findings)
		}
	}
}

func TestDoctorWithoutSocket(t *testing.T) {
	d := NewDoctor(t.TempDir())
	first, err := d.Report(t.Context())
	if err != nil || len(first.Findings) != 1 || first.Findings[0].State != stateProblem {
		t.Fatalf("got %v, %v", first, err)
	}
	if second, _ := d.Report(t.Context()); &second.Findings[0] != &first.Findings[0] {
		t.Error("the checks ran again at once")
	}
}
