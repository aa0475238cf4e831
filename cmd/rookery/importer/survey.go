package importer

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/persistence"
)

// NewJob reads an export once to find out what it has, and returns the job that imports it.
func NewJob(ctx context.Context, source Source, options Options) (Job, error) {
	job := Job{Origin: source.Origin(), NeedsOwner: true, Notes: []string{
		"Users become placeholders: nobody can log in as them until their owners claim them with a link, which you create " +
			"in their profiles. Nobody is notified.",
	}}
	parts, err := source.Parts(ctx)
	if err != nil {
		return job, err
	}
	tally := survey{counts: map[Kind]int64{}, seen: map[uint64]bool{}, seed: maphash.MakeSeed()}
	steps := make([]Step, len(parts))
	for i, p := range parts {
		steps[i] = Step{Name: "checking " + p.Name, Size: p.Size}
	}
	status := newStatus(options, steps, nil /* steps from before an interruption */) // shows the progress
	defer status.clearLine()
	for i, p := range parts {
		recordsBefore := tally.records
		tally.progress = func(done int64) { status.show(steps[i], done) }
		if err := p.Read(ctx, &tally); err != nil {
			return job, fmt.Errorf("%s: %w", p.Name, err)
		}
		status.completeStep(steps[i])
		job.Steps = append(job.Steps, readingStep(source, p, tally.records-recordsBefore))
	}
	for _, kind := range slices.Sorted(maps.Keys(tally.counts)) {
		job.Found = append(job.Found, Found{kind, tally.counts[kind]})
	}
	messages := tally.counts[KindMessage]
	// After an interruption, the next two steps run again even if they were complete (Repeats). The import may be
	// continued with a newer export, which has more messages.
	store := Step{
		Name: "messages", Run: storeMessages(source), Repeats: true,
		Size:         2 * messages, // storing a message is about twice the work of reading a record
		DeletesInput: true,         // it deletes stored messages from the spool
	}
	index := Step{
		Name: "search index", Run: UpdateSearch, Repeats: true,
		Size: messages / 10, // indexing a message is about a tenth of the work of reading a record
	}
	job.Steps = append(job.Steps, store, index)
	return job, nil
}

// readingStep returns the step that reads a part of an export with this number of records.
func readingStep(source Source, p Part, records int64) Step {
	return Step{Name: "reading " + p.Name, Size: records, Run: func(ctx context.Context, s *Store) error {
		w, err := newRecordWriter(ctx, s, source)
		if err != nil {
			return err
		}
		// The source reports its progress in the unit of p.Size, such as bytes. The step must report it in records.
		w.toRecords = func(done int64) int64 {
			fractionRead := float64(done) / float64(max(p.Size, 1))
			return int64(fractionRead * float64(records))
		}
		if err := p.Read(ctx, w); err != nil {
			return err
		}
		return w.flush()
	}}
}

// survey counts the records of an export, for Job.Found. It implements Output.
type survey struct {
	counts   map[Kind]int64
	records  int64           // calls of Add and LeaveOut, including duplicates; it measures the work of reading
	seen     map[uint64]bool // hashes of the keys of records, because sources may add the same record repeatedly
	seed     maphash.Seed    // of these hashes
	progress func(done int64)
}

// maxSeen limits the memory for survey.seen. If there are more records, repeated ones are counted again.
const maxSeen = 5_000_000

// Add implements Output.
func (s *survey) Add(_ string, r Record) error {
	s.records++
	if m, isMessage := r.(Message); isMessage { // not checked for duplicates: messages are too many, and rarely repeat
		s.counts[KindReaction] += int64(len(m.Reactions))
		s.counts[KindFile] += int64(len(m.Files))
	} else if len(s.seen) < maxSeen {
		hash := maphash.String(s.seed, fmt.Sprintf("%s %q", r.kind(), r.keys()))
		if s.seen[hash] {
			return nil
		}
		s.seen[hash] = true
	}
	s.counts[r.kind()]++
	return nil
}

// LeaveOut implements Output. It only counts: the import reports the reason.
func (s *survey) LeaveOut(_ string, kind Kind, _ string) {
	s.records++
	s.counts[kind]++
}

// Repaired implements Output. Only the import reports repairs.
func (*survey) Repaired(string, Kind, string) {}

// Progress implements Output.
func (s *survey) Progress(done int64) { s.progress(done) }

// requireOwner returns an error if nobody could manage the instance, because imported users cannot log in yet.
func requireOwner(ctx context.Context, run *persistence.Import) error {
	defaults, err := run.Defaults(ctx)
	if err == nil && len(defaults.Owners) == 0 {
		err = errors.New("this instance has no owner yet: start the server, create the first user in the browser, and " +
			"import then")
	}
	return err
}
