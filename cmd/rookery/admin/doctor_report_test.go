package admin

import (
	"slices"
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
