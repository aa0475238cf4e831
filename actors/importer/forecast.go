package importer

import "time"

// Typical times, from which the progress of a Remote is estimated until a step has measured its own speed.
const (
	timePerRecord  = 10 * time.Millisecond // about every second one has an avatar
	timePerMessage = 400 * time.Microsecond
	timePerFile    = 40 * time.Millisecond
	timePerRequest = 25 * time.Millisecond // at the rate limit
	roundTrip      = 150 * time.Millisecond
)

// Workload estimates what the history of a Remote has.
type Workload struct {
	Pages, Messages, Files, Reactions float64
	LargestShare                      float64 // of one channel, whose requests go one at a time
}

func (w *Workload) fetching() time.Duration { return w.timeOf(w.Pages) }
func (w *Workload) reacting() time.Duration { return w.timeOf(w.Reactions) }

func (w *Workload) storing() time.Duration {
	return time.Duration(w.Messages*float64(timePerMessage) + w.Files*float64(timePerFile))
}

func (w *Workload) timeOf(requests float64) time.Duration {
	return time.Duration(requests * max(float64(timePerRequest), w.LargestShare*float64(roundTrip)))
}

// addTotal adds the progress of all phases. The share never falls: when the estimate grows,
// it only rises more slowly. passed is the time since the last call.
func (m *progressMeter) addTotal(p *Progress, passed time.Duration) {
	for _, step := range m.forecasts {
		if step.Phase != p.Phase || p.Remaining == 0 {
			p.TotalRemaining += step.Forecast()
		}
	}
	// The first step makes the forecasts.
	if p.TotalRemaining += p.Remaining; m.stepsDone == 0 {
		p.TotalRemaining = 0
	}
	if p.TotalRemaining > 0 {
		m.totalShare += (1 - m.totalShare) * float64(passed) / float64(passed+p.TotalRemaining)
	}
	p.TotalShare = m.totalShare
}
