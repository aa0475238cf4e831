package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// maxMisplacedIn is how many channels with misplaced messages a preview names.
const maxMisplacedIn = 10

// Preview predicts what a job would repair, leave out and misplace, and stores nothing. It needs only target.DB, which
// is nil if there is no database yet, and target.RefusedTypes.
func Preview(ctx context.Context, target Target, job Job, options Options) (protocol.ImportPreview, error) {
	s, err := runDry(ctx, target, job, options)
	if err != nil {
		return protocol.ImportPreview{}, err
	}
	preview := protocol.ImportPreview{Reasons: s.report.result().Reasons}
	preview.Misplaced, preview.MisplacedIn = s.dryRun.misplacedSummary()
	if damage := job.damage(); damage != nil {
		preview.Damage = damage.Error()
	}
	return preview, nil
}

// writePreview is Preview for a terminal. It fails if the export is damaged, so that a script stops before the import.
func writePreview(ctx context.Context, target Target, job Job, options Options) error {
	s, err := runDry(ctx, target, job, options)
	if err != nil {
		return err
	}
	count, places := s.dryRun.misplacedSummary()
	writeMisplaced(options.Out, count, places)
	if err := writePlan(options.Out, job); err != nil {
		return err
	}
	s.report.writeAllReasons(options.Out, "Would be skipped:", "Would be repaired:")
	if damage := cmp.Or(job.damage(), s.report.truncation()); damage != nil {
		return errors.New("the export is damaged, so an import would be incomplete: " + damage.Error())
	}
	return nil
}

func writeMisplaced(out io.Writer, count int64, places []string) {
	if count == 0 {
		return
	}
	fmt.Fprintf(out, "Warning: messages that would be out of order: %d (in %s)\n"+
		"They are older than messages that are already here. They keep their original times, but appear below the newer\n"+
		"messages. For the right order, import this export into a new server, or restore a backup from before those messages.\n\n",
		count, strings.Join(places, ", "))
}

// runDry runs all steps of a job with one Store that stores nothing, and returns that Store.
func runDry(ctx context.Context, target Target, job Job, options Options) (s *Store, err error) {
	if job.isEmpty() {
		return nil, errNothingFound
	}
	s = &Store{Target: target, dryRun: newDryRun(), report: report{}, details: options.Details}
	if target.DB != nil {
		if s.Import, err = importdb.Inspect(ctx, target.DB); err != nil {
			return nil, err
		}
		defer s.Import.Close()
	}
	status := newStatus(options, job.Steps, nil /* steps from before an interruption */)
	defer status.clearLine()
	for _, step := range job.Steps {
		s.progress = func(done int64) { status.show(step, done) }
		if err := step.Run(ctx, s); err != nil {
			return nil, fmt.Errorf("%s: %w", printable(step.Name), err)
		}
		status.completeStep(step)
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
