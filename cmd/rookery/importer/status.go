package importer

import (
	"fmt"
	"os"
	"time"

	"github.com/rookery-chat/rookery/persistence"
)

// status shows the progress of an import with an estimate of the remaining time.
type status struct {
	out        *os.File // nil: none
	isTerminal bool
	onProgress func(share float64, remaining time.Duration) // Options.OnProgress; callers set either it or out
	started    time.Time
	updated    time.Time // the last time when progress was shown
	total      int64     // work that this process has to do: the sum of Step.Size, which is roughly a number of rows
	done       int64     // the part of total that belongs to completed steps
}

// Time between two updates. If the output is not a terminal, each update adds a line to a log, so updates are rarer.
const (
	terminalInterval = 200 * time.Millisecond
	logInterval      = 30 * time.Second
)

// eraseLine makes a terminal delete the current line, and continue at its beginning.
const eraseLine = "\r\x1b[K"

// newStatus returns the status before the first step. earlier holds the steps that began before an interruption, by
// name.
func newStatus(options Options, steps []Step, earlier map[string]persistence.ImportStep) *status {
	s := &status{out: options.Status, onProgress: options.OnProgress, started: time.Now(), updated: time.Now()}
	if s.out != nil {
		info, err := s.out.Stat()
		s.isTerminal = err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	for _, step := range steps {
		if !step.isDone(earlier) {
			s.total += step.Size
		}
	}
	return s
}

// show shows the progress of the whole import. stepDone is how much of step.Size the current step has done. show does
// nothing if the last update was a moment ago, so it is cheap to call often.
func (s *status) show(step Step, stepDone int64) {
	interval := logInterval
	if s.isTerminal || s.onProgress != nil {
		interval = terminalInterval
	}
	if time.Since(s.updated) < interval {
		return
	}
	s.updated = time.Now()
	done := s.done + min(stepDone, step.Size)
	var remaining time.Duration // 0: too early for an estimate
	if elapsed := time.Since(s.started); done > 0 && elapsed > time.Second {
		remaining = time.Duration(float64(elapsed) * float64(s.total-done) / float64(done))
	}
	if s.onProgress != nil {
		s.onProgress(float64(done)/float64(max(s.total, 1)), remaining)
	}
	if s.out != nil {
		s.write(fmt.Sprintf("%s: %d%% of the import", step.Name, 100*done/max(s.total, 1)), remaining)
	}
}

func (s *status) write(line string, remaining time.Duration) {
	if remaining > 0 {
		line += ", about " + remaining.Round(time.Second).String() + " left"
	}
	if s.isTerminal {
		fmt.Fprint(s.out, eraseLine+line)
	} else {
		fmt.Fprintln(s.out, line)
	}
}

func (s *status) completeStep(step Step) { s.done += step.Size }

func (s *status) clearLine() {
	if s.isTerminal {
		fmt.Fprint(s.out, eraseLine)
	}
}
