package importer

import (
	"fmt"
	"os"
	"time"

	"github.com/rookery-chat/rookery/persistence/importdb"
)

// status shows the progress of an import with an estimate of the remaining time.
type status struct {
	out        *os.File // where the progress is written; nil: nowhere
	isTerminal bool
	onProgress func(share float64, remaining time.Duration) // gets the progress instead of out; may be nil
	started    time.Time
	updated    time.Time // the last time when progress was shown
	total      int64     // work that this process has to do: the sum of Step.Size, which is roughly a number of rows
	completed  int64     // the part of total that belongs to completed steps
}

// Time between two updates.
const (
	liveInterval = 200 * time.Millisecond // for a terminal or onProgress
	logInterval  = 30 * time.Second       // for other output, where each update adds a line
)

// eraseLine makes a terminal delete the current line, and continue at its beginning.
const eraseLine = "\r\x1b[K"

// newStatus returns the status before the first step. begunSteps has the steps that began before an interruption, by
// name.
func newStatus(options Options, steps []Step, begunSteps map[string]importdb.Step) *status {
	s := &status{out: options.Status, onProgress: options.OnProgress, started: time.Now(), updated: time.Now()}
	if s.out != nil {
		info, err := s.out.Stat()
		s.isTerminal = err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	for _, step := range steps {
		if !step.isDone(begunSteps) {
			s.total += step.Size
		}
	}
	return s
}

// show shows the progress of the whole import. doneInStep is how much of step.Size the current step has done. show does
// nothing if the last update was a moment ago, so it is cheap to call often.
func (s *status) show(step Step, doneInStep int64) {
	interval := logInterval
	if s.isTerminal || s.onProgress != nil {
		interval = liveInterval
	}
	if time.Since(s.updated) < interval {
		return
	}
	s.updated = time.Now()
	done := s.completed + min(doneInStep, step.Size)
	var remaining time.Duration // 0: too early for an estimate
	if elapsed := time.Since(s.started); done > 0 && elapsed > time.Second {
		remaining = time.Duration(float64(elapsed) * float64(s.total-done) / float64(done))
	}
	if s.onProgress != nil {
		s.onProgress(float64(done)/float64(max(s.total, 1)), remaining)
	}
	if s.out != nil {
		s.write(fmt.Sprintf("%s: %d%% of the import", printable(step.Name), 100*done/max(s.total, 1)), remaining)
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

func (s *status) completeStep(step Step) { s.completed += step.Size }

func (s *status) clearLine() {
	if s.isTerminal {
		fmt.Fprint(s.out, eraseLine)
	}
}
