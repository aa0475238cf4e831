package importer

import (
	"cmp"
	"context"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const storeStep = "messages"

// NewJob reads an export once to find out what it has, and returns the job that imports it. It fails if the export has
// nothing that could be imported.
func NewJob(ctx context.Context, source Source, options Options) (Job, error) {
	job := Job{Origin: source.Origin(), Notes: []string{
		"Users become placeholders: nobody can log in as them until their owners claim them with a link, which you create " +
			"in their profiles. Nobody is notified.",
	}}
	job.review = &protocol.PermissionReview{}
	if archive, ok := source.(Damageable); ok {
		job.Damage = archive.Damage
	}
	if err := MatchEarlier(ctx, options.DB, source); err != nil {
		return job, err
	}
	parts, err := source.Parts(ctx)
	if err != nil {
		return job, err
	}
	tally := survey{counts: map[Kind]int64{}, usable: map[Kind]int64{}, problems: report{}, seen: map[uint64]bool{}, seed: maphash.MakeSeed()}
	steps := make([]Step, len(parts))
	for i, p := range parts {
		steps[i] = Step{Name: "checking " + p.Name, Size: p.Size}
	}
	meter := newProgressMeter(options, steps, nil /* steps from before an interruption */)
	for i, p := range parts {
		recordsBefore := tally.records
		tally.progress = func(done int64) { meter.update(steps[i], done) }
		if err := p.Read(ctx, &tally); err != nil {
			return job, fmt.Errorf("%s: %w", Printable(p.Name), err)
		}
		meter.completeStep(steps[i])
		job.Steps = append(job.Steps, readingStep(source, p, tally.records-recordsBefore, job.review))
	}
	if err := tally.checkUsable(job.damage()); err != nil {
		return job, err
	}
	job.Communities = map[protocol.CommunityID]string{}
	for _, c := range tally.communities {
		job.Communities[protocol.CommunityID(persistence.ImportedID(source.Origin(), "community", c.Key))] = c.Name
	}
	if options.OpenChannels {
		job.Steps = append(job.Steps, Step{Name: "public channels", Run: openChannels(source, tally.publicChannels), Repeats: true})
	}
	for _, kind := range slices.Sorted(maps.Keys(tally.counts)) {
		job.Found = append(job.Found, Found{kind, tally.counts[kind]})
	}
	messages := tally.counts[KindMessage]
	// After an interruption, the next steps run again even if they were complete (Repeats). The import may be
	// continued with a newer export, which has more messages.
	store := Step{
		Name: storeStep, Run: storeMessages(source), Repeats: true,
		Size:         2 * messages, // storing a message is about twice the work of reading a record
		DeletesInput: true,         // it deletes stored messages from the spool
	}
	index := Step{
		Name: "search index", Run: UpdateSearch, Repeats: true,
		Size: messages / 10, // indexing a message is about a tenth of the work of reading a record
	}
	forums := Step{Name: "forums", Run: settleForums(source, tally.forums, tally.otherChannels), Repeats: true}
	if remote, isRemote := source.(Remote); isRemote {
		job.Origin, job.Notes, job.Steps = remote.RunName(), remote.Warnings(), remoteSteps(remote, job.Steps, store, index)
		job.isReread = remote.HistoryOptions().Reread
	} else {
		lists := Step{Name: "private channels", Repeats: true, Run: func(ctx context.Context, s *Store) error {
			return s.SettleLists(ctx, importdb.Lists{})
		}}
		hide := Step{Name: "hidden channels", Run: hideChannels(source, tally.privateChannels), Repeats: true}
		job.Steps = append(job.Steps, hide, lists, store, forums, index)
	}
	return job, nil
}

// readingStep returns the step that reads a part of an export with this number of records. For a Remote, it sets review.
func readingStep(source Source, p Part, records int64, review *protocol.PermissionReview) Step {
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
		if w.remote != nil {
			if *review, err = w.reviewPermissions(w.remote, p); err != nil {
				return err
			}
			err := w.lookAhead(func(out *lookahead) error { return p.Read(ctx, out) })
			// Also after a failure, because some of the new permissions may be stored.
			return cmp.Or(err, s.SettleLists(context.WithoutCancel(ctx), importdb.Lists{Mirrored: w.review.community}))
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
	usable   map[Kind]int64 // calls of Add with a record that has no obvious fault
	problems report         // what is left out

	publicChannels, forums, otherChannels []Key // the last are all channels that are no forums
	privateChannels                       []Key // without those that may be public
	communities                           []Community

	records  int64           // calls of Add and LeaveOut, including duplicates; it measures the work of reading
	seen     map[uint64]bool // hashes of the keys of records, because sources may add the same record repeatedly
	seed     maphash.Seed    // of these hashes
	progress func(done int64)
}

// maxSeen limits the memory for survey.seen. If there are more records, repeated ones are counted again.
const maxSeen = 5_000_000

// Add implements Output.
func (s *survey) Add(location string, r Record) error {
	if why := refusalReason(r); why != "" {
		s.LeaveOut(location, r.kind(), why)
		return nil
	}
	if s.records++; r.kind() == uncounted {
		return nil
	}
	s.usable[r.kind()]++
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
	switch r := r.(type) {
	case Channel:
		s.addChannel(r)
	case Community:
		s.communities = append(s.communities, r)
	}
	return nil
}

func (s *survey) addChannel(c Channel) {
	if !c.Private {
		s.publicChannels = append(s.publicChannels, c.Key)
	} else if !c.MayBePublic {
		s.privateChannels = append(s.privateChannels, c.Key)
	}
	if c.Forum {
		s.forums = append(s.forums, c.Key)
	} else {
		s.otherChannels = append(s.otherChannels, c.Key)
	}
}

// LeaveOut implements Output.
func (s *survey) LeaveOut(location string, kind Kind, why string) {
	addReason(&s.problems.of(kind).LeftOut, why, 1 /* count */, Printable(location))
	s.records++
	s.counts[kind]++
}

// Repaired implements Output. Only the import reports repairs.
func (*survey) Repaired(string, Kind, string) {}

// Progress implements Output.
func (s *survey) Progress(done int64) { s.progress(done) }

// checkUsable returns an error if the export has no record, or if it has no message because files cannot be read. An
// intact export may have only users and channels.
func (s *survey) checkUsable(damage error) error {
	hasUnreadFiles := damage != nil || s.counts[KindExport] > 0
	if len(s.usable) > 0 && (s.usable[KindMessage] > 0 || !hasUnreadFiles) {
		return nil
	}
	if damage != nil {
		return fmt.Errorf("no message can be read: %w", damage)
	}
	var problems []string
	for _, r := range s.problems.result().Reasons {
		problems = append(problems, r.Places[0]+": "+Printable(r.Text))
	}
	if len(problems) == 0 {
		return errNothingFound
	}
	return fmt.Errorf("no message can be read (%s)", strings.Join(problems[:min(len(problems), maxLocations)], "; "))
}
