package importcli

import (
	"fmt"
	"os"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
)

// logInterval is the time between two updates if the output is not a terminal, so that each update adds a line.
const logInterval = 30 * time.Second

// eraseLine makes a terminal delete the current line, and continue at its beginning.
const eraseLine = "\r\x1b[K"

// statusLine shows the progress of an import.
type statusLine struct {
	out        *os.File // nil: nothing is shown
	isTerminal bool
	updated    time.Time
}

func newStatusLine(out *os.File) *statusLine {
	s := &statusLine{out: out, updated: time.Now()}
	if out != nil {
		info, err := out.Stat()
		s.isTerminal = err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	return s
}

func (s *statusLine) show(p importer.Progress) {
	if s.out == nil || !s.isTerminal && time.Since(s.updated) < logInterval {
		return
	}
	s.updated = time.Now()
	line := fmt.Sprintf("%s: %d%%", importer.Printable(p.Step), int(100*p.Share))
	if p.TotalShare > 0 {
		line, p.Remaining = fmt.Sprintf("%s; in all %d%%", line, int(100*p.TotalShare)), p.TotalRemaining
	}
	if p.Remaining > 0 {
		line += ", about " + p.Remaining.Round(time.Second).String() + " left"
	}
	if s.isTerminal {
		fmt.Fprint(s.out, eraseLine+line)
	} else {
		fmt.Fprintln(s.out, line)
	}
}

func (s *statusLine) clear() {
	if s.isTerminal {
		fmt.Fprint(s.out, eraseLine)
	}
}

// ShowWaits returns a function that says how long an import waits for Discord. It is safe for concurrent use.
func ShowWaits(out *os.File) func(until time.Time) {
	wait, status := new(importer.Wait), newStatusLine(out)
	return func(until time.Time) {
		if wait.Extend(until) {
			status.clear()
			fmt.Fprintf(out, "Discord is limiting requests or unavailable. Continuing in %s, at %s.\n",
				wait.Left().Round(time.Second), until.Format(time.TimeOnly))
		}
	}
}
