package importer

import (
	"sync"
	"time"

	"github.com/rookery-chat/rookery/persistence/importdb"
)

// Progress is how far an import has come.
type Progress struct {
	Step      string        // name of the current step
	Phase     string        // of that step; the next two fields are about the phase
	Share     float64       // the completed fraction of the work, from 0 to 1
	Remaining time.Duration // estimated time to the end; 0: there is no estimate yet

	// The same for all phases, if the job has several.
	TotalShare     float64
	TotalRemaining time.Duration
}

// progressInterval is the time between two calls of Options.OnProgress.
const progressInterval = 200 * time.Millisecond

// progressMeter reports the progress of an import with an estimate of the remaining time.
type progressMeter struct {
	onProgress func(Progress) // may be nil
	started    time.Time
	updated    time.Time // the last time when progress was reported
	phase      string
	totals     map[string]int64 // work that this process has to do in each phase: the sum of Step.Size
	completed  int64            // the part of the phase's total that belongs to completed steps

	forecasts  []Step // those with a Forecast that aren't complete; nil if the job has none
	stepsDone  int
	totalShare float64
	totaled    time.Time
}

// newProgressMeter returns the meter before the first step. begunSteps has the steps that began before an interruption, by
// name.
func newProgressMeter(options Options, steps []Step, begunSteps map[string]importdb.Step) *progressMeter {
	m := &progressMeter{onProgress: options.OnProgress, started: time.Now(), updated: time.Now(), totals: map[string]int64{}}
	for _, step := range steps {
		if step.Forecast != nil {
			m.forecasts, m.totaled = append(m.forecasts, step), m.started
		}
		if !step.isDone(begunSteps) {
			m.totals[step.Phase] += step.Size
		}
	}
	return m
}

// update reports the progress of the whole import. doneInStep is how much of step.Size the current step has done. It does
// nothing if the last update was a moment ago, so it is cheap to call often.
func (m *progressMeter) update(step Step, doneInStep int64) {
	if m.onProgress == nil || time.Since(m.updated) < progressInterval {
		return
	}
	m.updated = time.Now()
	done, total := m.completed+min(doneInStep, step.Size), m.totals[step.Phase]
	p := Progress{Step: step.Name, Phase: step.Phase, Share: float64(done) / float64(max(total, 1))}
	if elapsed := time.Since(m.started); done > 0 && elapsed > time.Second {
		p.Remaining = time.Duration(float64(elapsed) * float64(total-done) / float64(done))
	}
	if m.forecasts != nil {
		m.addTotal(&p, m.updated.Sub(m.totaled))
		m.totaled = m.updated
	}
	m.onProgress(p)
}

func (m *progressMeter) beginStep(step Step) {
	if step.Phase != m.phase {
		m.phase, m.started, m.updated, m.completed = step.Phase, time.Now(), time.Time{}, 0
	}
}

func (m *progressMeter) completeStep(step Step) {
	m.completed += step.Size
	if m.stepsDone++; step.Forecast != nil {
		m.forecasts = m.forecasts[1:]
	}
}

// Wait is how long an import waits for a Remote, whose requests each report their own waits. It is safe for concurrent use.
type Wait struct {
	mu    sync.Mutex
	until time.Time
}

// Extend reports whether that makes the wait noticeably longer.
func (w *Wait) Extend(until time.Time) (isLonger bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if isLonger = until.Sub(w.until) > time.Second; isLonger {
		w.until = until
	}
	return isLonger
}

// Left returns 0 if the import isn't waiting.
func (w *Wait) Left() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	return max(time.Until(w.until), 0)
}
