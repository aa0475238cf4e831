package admin

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	reportTimeout  = 25 * time.Second // the web client waits for 30
	reportLifetime = 5 * time.Second
)

// Doctor runs the checks inside a server, one run at a time.
type Doctor struct {
	dataDir string
	last    chan protocol.DoctorReport // empty during a run
}

// NewDoctor returns a Doctor for the server that calls Serve with dataDir.
func NewDoctor(dataDir string) *Doctor {
	d := &Doctor{dataDir: dataDir, last: make(chan protocol.DoctorReport, 1)}
	d.last <- protocol.DoctorReport{}
	return d
}

// Report returns findings that are at most reportLifetime old.
func (d *Doctor) Report(ctx context.Context) (report protocol.DoctorReport, err error) {
	select {
	case report = <-d.last:
		defer func() { d.last <- report }()
	case <-ctx.Done():
		return report, ctx.Err()
	}
	if time.Since(report.CheckedAt.Time()).Abs() > reportLifetime {
		report.Findings = forOwners(d.examine(ctx))
		report.CheckedAt = protocol.InstantOf(time.Now())
	}
	return report, nil
}

func (d *Doctor) examine(ctx context.Context) []finding {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), reportTimeout) // other callers get the result too
	defer cancel()
	e := &examination{Data: d.dataDir}
	e.checkServer(ctx)
	if e.server == nil { // the other checks would take this server for stopped
		e.findings = nil
		e.problem("server", "see its log", "not checked, because it doesn't answer commands on its socket in %s", d.dataDir)
		return e.findings
	}
	e.checkParts(ctx)
	return e.findings
}

// forOwners sorts findings by urgency, and removes what only the operator may see.
func forOwners(findings []finding) (shown []protocol.Finding) {
	for _, state := range []string{stateProblem, stateNote, stateOK} {
		for _, f := range findings {
			if f.State == state {
				f.Text, f.Remedy = blob.RedactURLs(f.Text), blob.RedactURLs(f.Remedy)
				shown = append(shown, protocol.Finding(f))
			}
		}
	}
	return shown
}
