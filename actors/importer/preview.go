package importer

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// maxMisplacedIn is how many channels with misplaced messages a preview names.
const maxMisplacedIn = 500

// Preview predicts what a job would repair, leave out and misplace, and stores nothing. It needs only target.DB, which
// is nil if there is no database yet, and target.RefusedTypes.
func Preview(ctx context.Context, target Target, job Job, options Options) (protocol.ImportPreview, error) {
	s, err := runDry(ctx, target, job, options)
	if err != nil {
		return protocol.ImportPreview{}, err
	}
	preview := protocol.ImportPreview{Reasons: s.report.result().Reasons, Expiring: s.report.expiring(), IsSampled: s.dryRun.isSampled}
	preview.Misplaced, preview.MisplacedIn = s.dryRun.misplacedSummary()
	preview.Deleted = s.dryRun.deleted
	preview.Permissions = job.permissionReview()
	if damage := job.damage(); damage != nil {
		preview.Damage = damage.Error()
	}
	return preview, nil
}

// runDry runs all steps of a job with one Store that stores nothing, and returns that Store.
func runDry(ctx context.Context, target Target, job Job, options Options) (s *Store, err error) {
	if job.isEmpty() {
		return nil, errNothingFound
	}
	s = &Store{Target: target, dryRun: newDryRun(), report: report{}, details: options.Details}
	if s.dryRun.deleted, err = job.DeletedCommunities(ctx, target.DB); err != nil {
		return nil, err
	}
	if target.DB != nil {
		if s.Import, err = importdb.Inspect(ctx, target.DB, job.Origin); err != nil {
			return nil, err
		}
		defer s.Import.Close()
	}
	meter := newProgressMeter(options, job.Steps, nil /* steps from before an interruption */)
	for _, step := range job.Steps {
		s.progress = func(done int64) { meter.update(step, done) }
		meter.beginStep(step)
		if err := step.Run(ctx, s); err != nil {
			return nil, fmt.Errorf("%s: %w", Printable(step.Name), err)
		}
		meter.completeStep(step)
	}
	s.settleDoubts()
	return s, nil
}

// misplacedSummary returns the number of misplaced messages, and the names of the places that get the most of them.
func (d *dryRun) misplacedSummary() (total int64, names []string) {
	byName := map[string]int64{}
	for place, count := range d.misplaced {
		total += count
		byName[cmp.Or(d.channelNames[place], "DMs")] += count
	}
	names = slices.AppendSeq([]string{}, maps.Keys(byName)) // never nil, so that clients get []
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(byName[b], byName[a]), cmp.Compare(a, b)) })
	if len(names) > maxMisplacedIn {
		names = append(names[:maxMisplacedIn], "…")
	}
	return total, names
}
