package importer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"unicode"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// maxStoreAttempts limits the attempts to store a batch of messages. An attempt fails with persistence.ErrFenced if
// somebody uses the channel at the same time, because the running server then takes over the right to write to it.
const maxStoreAttempts = 20

// Store is where a step stores what it reads. It counts everything for the report, and is not safe for concurrent use.
type Store struct {
	Target // the instance into which the import copies
	// Import is nil in a dry run without a database. In any dry run, only its methods that read may be called.
	Import *importdb.Import

	dryRun   *dryRun          // nil: the import is real
	step     string           // name
	size     int64            // Step.Size
	report   report           // of the step
	details  io.Writer        // gets a line for each record that was repaired or left out; may be nil
	progress func(done int64) // shows how much of the step is done

	cutoffs map[protocol.AnyID]persistence.RetentionCutoffs // for the current batch of messages
}

// Row is a row with its location in the source.
type Row struct {
	importdb.Row
	Location string
	Kind     Kind // what the report counts the row as, such as "users"
}

// Rows are rows of one table.
type Rows struct {
	Table *importdb.Table
	Rows  []*Row
}

// MessageRow is a message with its location in the source.
type MessageRow struct {
	importdb.Message
	Location string
}

// IsDryRun reports whether the store only predicts what would happen. It then calls none of the functions that get a
// transaction.
func (s *Store) IsDryRun() bool { return s.dryRun != nil }

// Do runs f in a transaction. Then it counts the given rows, which f must have inserted, for the report. The same
// transaction stores the report.
func (s *Store) Do(ctx context.Context, f func(tx pgx.Tx) error, rows ...Rows) error {
	if s.IsDryRun() {
		return s.predictRows(ctx, rows)
	}
	updateReport := func() importdb.Step {
		for _, list := range rows {
			for _, r := range list.Rows {
				s.count(r.Location, r.Kind, r.Outcome, r.Reason, r.Changes) // f has set Outcome, Reason and Changes
			}
		}
		return s.state(false /* not done */)
	}
	return s.Import.Store(ctx, f, updateReport) // calls f, then updateReport, and stores what updateReport returns
}

// Insert stores rows in one transaction.
func (s *Store) Insert(ctx context.Context, rows Rows) error {
	return s.Do(ctx, func(tx pgx.Tx) error { return s.InsertIn(ctx, tx, rows) }, rows)
}

// InsertIn stores rows in a transaction of Do. The caller must also pass the rows to Do, which counts them.
func (s *Store) InsertIn(ctx context.Context, tx pgx.Tx, rows Rows) error {
	list := make([]*importdb.Row, len(rows.Rows))
	for i, r := range rows.Rows {
		list[i] = &r.Row
	}
	return s.Import.Insert(ctx, tx, rows.Table, list)
}

// InsertMessages stores messages, which must come in the order of their times within each channel. Then it calls
// storeMore in the same transaction. It counts the messages for the report, and also the given rows, which storeMore
// must insert.
func (s *Store) InsertMessages(ctx context.Context, messages []*MessageRow, storeMore func(tx pgx.Tx) error,
	rows ...Rows) error {
	if err := s.loadCutoffs(ctx, messages); err != nil {
		return err
	}
	if s.IsDryRun() {
		if err := s.predictMessages(ctx, messages); err != nil {
			return err
		}
		return s.predictRows(ctx, rows)
	}
	list := make([]*importdb.Message, len(messages))
	for i, m := range messages {
		list[i], m.MayComplete = &m.Message, mayComplete(&m.Message)
	}
	for attempt := 1; ; attempt++ {
		err := s.Do(ctx, func(tx pgx.Tx) error {
			if err := s.Import.InsertMessages(ctx, tx, list, mergeMessage); err != nil {
				return err
			}
			if err := storeMore(tx); err != nil {
				return err
			}
			// An attempt that fails with ErrFenced has returned by now, so no message is counted twice.
			for _, m := range messages {
				s.count(m.Location, KindMessage, m.Outcome, m.Reason, m.Changes)
				if m.Outcome == importdb.Added {
					s.countExpiring(m)
				}
			}
			return nil
		}, rows...)
		if !errors.Is(err, persistence.ErrFenced) || attempt == maxStoreAttempts {
			return err
		}
	}
}

// count adds a record to the report. why is the reason if the record was refused. changes are the repairs by the core.
func (s *Store) count(location string, kind Kind, outcome importdb.Outcome, why string, changes []string) {
	c := s.report.of(kind)
	switch outcome {
	case importdb.Added:
		c.Added++
		if len(changes) > 0 {
			c.Changed++
		}
		for _, change := range changes {
			addReason(&c.Changes, change, 1 /* count */, Printable(location)) // counts the records for each kind of repair
			s.detail("repaired", kind, location, change)
		}
	case importdb.Known: // the record existed before this import
		c.Known++
	case importdb.Refused:
		s.LeaveOut(location, kind, why)
	case importdb.Counted: // this import has already stored and counted the record, perhaps before an interruption
	case importdb.Pending: // cannot happen; report it anyway, so that the totals add up
		s.LeaveOut(location, kind, "it was not processed")
	}
}

// LeaveOut reports a record that is not stored.
func (s *Store) LeaveOut(location string, kind Kind, why string) {
	s.LeaveOutMany(location, kind, why, 1 /* count */)
}

// LeaveOutMany reports several records at one location, such as the rows of a table, that are not stored.
func (s *Store) LeaveOutMany(location string, kind Kind, why string, count int64) {
	addReason(&s.report.of(kind).LeftOut, why, count, Printable(location))
	s.detail("left out", kind, location, why)
}

// Repaired reports a record that the source has changed.
func (s *Store) Repaired(location string, kind Kind, change string) {
	addReason(&s.report.of(kind).SourceChanges, change, 1 /* count */, Printable(location))
	s.detail("repaired", kind, location, change)
}

// detail writes a line about one record to s.details.
func (s *Store) detail(what string, kind Kind, location, why string) {
	if s.details != nil {
		_, _ = fmt.Fprintf(s.details, "%s\t%s\t%s\t%s\n", what, kind, Printable(location), Printable(why))
	}
}

// Progress reports how much of the step is done, in the unit of Step.Size.
func (s *Store) Progress(done int64) { s.progress(done) }

// state returns what the database keeps about the step: its name, its report, and whether it is done.
func (s *Store) state(done bool) importdb.Step {
	text, err := json.Marshal(s.report)
	if err != nil {
		panic(err) // impossible: numbers and texts only
	}
	return importdb.Step{Name: s.step, Done: done, Report: text}
}

// maxPrintable is how many characters of a text Printable returns.
const maxPrintable = 200

// Printable makes a text from an export safe for a terminal: short, and without control characters.
func Printable(text string) string {
	safe := make([]rune, 0, min(len(text), maxPrintable))
	for _, r := range text {
		if len(safe) == maxPrintable {
			return string(safe) + "..."
		}
		if !unicode.IsPrint(r) {
			r = '?'
		}
		safe = append(safe, r)
	}
	return string(safe)
}
