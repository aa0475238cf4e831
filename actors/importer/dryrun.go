package importer

import (
	"cmp"
	"context"
	"hash/maphash"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// A dry run runs the steps of the real import. Only the last stage differs: instead of storing rows, the Store predicts
// what the database would do with them. It cannot foresee names that are taken, or values that Postgres refuses.

// Limits of the memory of a dry run. Beyond them, it misses some records that would be left out.
const (
	maxPredicted = 1_000_000 // messages, and other rows
	maxDoubts    = 100_000
)

// dryRun is what a dry run remembers in place of the database.
type dryRun struct {
	seed maphash.Seed
	// rows has the rows that would exist, by keyOf: true if this import would add them. Messages have a map of their
	// own, so that they leave room for the rows to which they refer.
	rows, messages map[uint64]bool
	fingerprints   map[uint64]uint32 // of messages: see duplicate.go

	doubts       map[doubt]reason
	misplaced    map[string]int64  // number of messages, by the id of their place
	channelNames map[string]string // by id

	channelCommunities map[string]*string
	isSampled          bool // see protocol.ImportPreview
	deleted            []protocol.DeletedCommunity
}

// previewsDeleted reports whether this is a dry run for a deleted community. It predicts an import anew.
func (s *Store) previewsDeleted() bool { return s.IsDryRun() && len(s.dryRun.deleted) > 0 }

// doubt is about records that require a row which has not come yet. It may still come, because messages are in any order.
type doubt struct {
	importdb.Requirement
	kind        Kind
	mustBeAdded bool   // by this import
	misplacedIn string // if not empty, the records are messages that would be misplaced there instead of left out
}

func newDryRun() *dryRun {
	return &dryRun{
		seed: maphash.MakeSeed(), rows: map[uint64]bool{}, messages: map[uint64]bool{}, fingerprints: map[uint64]uint32{},
		doubts: map[doubt]reason{}, misplaced: map[string]int64{}, channelNames: map[string]string{},
		channelCommunities: map[string]*string{},
	}
}

func (d *dryRun) keyOf(table, id string) uint64 { return maphash.String(d.seed, table+" "+id) }

func (d *dryRun) setFor(table string) map[uint64]bool {
	if table == "message" {
		return d.messages
	}
	return d.rows
}

func (d *dryRun) remember(table, id string, isAdded bool) {
	if set := d.setFor(table); len(set) < maxPredicted {
		set[d.keyOf(table, id)] = isAdded
	}
}

func (d *dryRun) find(table, id string) (isAdded, exists bool) {
	isAdded, exists = d.setFor(table)[d.keyOf(table, id)]
	return isAdded, exists
}

// lacks reports whether a row is certainly missing so far.
func (d *dryRun) lacks(table, id string) bool {
	_, exists := d.find(table, id)
	return !exists && len(d.setFor(table)) < maxPredicted
}

func (d *dryRun) addDoubt(about doubt, location string) {
	why, isKnown := d.doubts[about]
	if isKnown || len(d.doubts) < maxDoubts {
		d.doubts[about] = why.plus(1 /* count */, Printable(location))
	}
}

// lookUp asks the database about rows, remembers those that exist, and returns all that an import would not add.
func (s *Store) lookUp(ctx context.Context, table string, ids []string) (known map[string]bool, err error) {
	if s.Import == nil || len(ids) == 0 {
		return map[string]bool{}, nil
	}
	known, err = s.Import.KnownRows(ctx, table, ids)
	for id, exists := range known {
		if exists {
			s.dryRun.remember(table, id, false /* not added */)
		} else if s.previewsDeleted() && table != importdb.Users.Name() {
			delete(known, id)
		}
	}
	return known, err
}

// lookUpRequired asks the database about those of the required rows that the export has not had.
func (s *Store) lookUpRequired(ctx context.Context, required []importdb.Requirement) error {
	byTable := map[string][]string{}
	for _, r := range required {
		if r.ID != "" && s.dryRun.lacks(r.Table, r.ID) {
			byTable[r.Table] = append(byTable[r.Table], r.ID)
		}
	}
	for table, ids := range byTable {
		if _, err := s.lookUp(ctx, table, ids); err != nil {
			return err
		}
	}
	return nil
}

// predictRows counts rows as Do would after storing them.
func (s *Store) predictRows(ctx context.Context, lists []Rows) error {
	for _, list := range lists {
		if list.Table == nil {
			continue
		}
		var ids []string
		var required []importdb.Requirement
		for _, r := range list.Rows {
			ids, required = append(ids, *r.Values[0]), append(required, list.Table.Requirements(&r.Row)...)
		}
		known, err := s.lookUp(ctx, list.Table.Name(), ids)
		if err != nil {
			return err
		}
		if err := s.lookUpRequired(ctx, required); err != nil {
			return err
		}
		for i, r := range list.Rows {
			if list.Table.Name() == importdb.Channels.Name() {
				s.dryRun.channelNames[ids[i]] = "#" + Printable(protocol.ValueOr(r.Values[1], ""))
				s.dryRun.channelCommunities[ids[i]] = r.Values[2]
			}
			if _, isKnown := known[ids[i]]; !isKnown {
				s.predictNewRow(list.Table, r)
			}
		}
	}
	return nil
}

func (s *Store) predictNewRow(t *importdb.Table, r *Row) {
	d, id := s.dryRun, *r.Values[0]
	if _, isCopy := d.find(t.Name(), id); isCopy {
		return
	}
	for _, required := range t.Requirements(&r.Row) {
		if d.lacks(required.Table, required.ID) {
			d.addDoubt(doubt{Requirement: required, kind: r.Kind}, r.Location)
			return
		}
	}
	if t != importdb.Reactions { // they are many, and nothing refers to them
		d.remember(t.Name(), id, true /* added */)
	}
	s.count(r.Location, r.Kind, importdb.Added, "" /* reason */, r.Changes)
}

// predictMessages counts messages as InsertMessages would after storing them, and finds those that would be misplaced.
func (s *Store) predictMessages(ctx context.Context, messages []*MessageRow) error {
	var ids []string
	for _, m := range messages {
		ids = append(ids, m.ID.String())
	}
	known, err := s.lookUp(ctx, "message", ids)
	if err != nil {
		return err
	}
	var fresh []*MessageRow
	var required []importdb.Requirement
	var lists []protocol.AnyID
	for i, m := range messages {
		place, refusal := m.RequiredPlace()
		switch _, isKnown := known[ids[i]]; {
		case isKnown:
		case refusal != "":
			s.LeaveOut(m.Location, KindMessage, refusal)
		default:
			fresh, required, lists = append(fresh, m), append(required, place), append(lists, m.List(), m.Place().ID())
			if m.ParentMessageID != nil {
				required = append(required, parentOf(m))
			}
		}
	}
	if err := s.lookUpRequired(ctx, required); err != nil {
		return err
	}
	var order importdb.Order
	if s.Import != nil {
		if order, err = s.Import.OrderOf(ctx, lists); err != nil {
			return err
		}
	}
	for _, m := range fresh {
		s.predictNewMessage(m, order)
	}
	return nil
}

func parentOf(m *MessageRow) importdb.Requirement {
	return importdb.Requirement{Table: "message", ID: m.ParentMessageID.String()}
}

// predictNewMessage handles a message that is not here yet.
func (s *Store) predictNewMessage(m *MessageRow, order importdb.Order) {
	d := s.dryRun
	d.remember("message", m.ID.String(), true /* added */)
	place, _ := m.RequiredPlace()
	if d.lacks(place.Table, place.ID) {
		d.addDoubt(doubt{Requirement: place, kind: KindMessage}, m.Location)
	}
	switch {
	case order.Misplaces(&m.Message, m.List()):
		d.misplaced[place.ID]++
		m.Changes = append(m.Changes, importdb.Misplaced)
	case order.Misplaces(&m.Message, m.Place().ID()) && d.lacks("message", m.ParentMessageID.String()):
		// Without its thread, a reply goes into the history of the place.
		d.addDoubt(doubt{Requirement: parentOf(m), kind: KindMessage, misplacedIn: place.ID}, m.Location)
	}
	s.count(m.Location, KindMessage, importdb.Added, "" /* reason */, m.Changes)
	s.countExpiring(m)
}

// predictPins is the counterpart of setPinOutcomes.
func (s *Store) predictPins(rows []*Row, pins []importdb.Pin) {
	for i, pin := range pins {
		message := importdb.Requirement{Table: "message", ID: pin.Message.String(), Reason: reasonOldPin}
		s.dryRun.addDoubt(doubt{Requirement: message, kind: KindPin, mustBeAdded: true}, rows[i].Location)
	}
}

// settleDoubts reports the records whose required rows have never come.
func (s *Store) settleDoubts() {
	d := s.dryRun
	byLocation := func(a, b doubt) int { return cmp.Compare(d.doubts[a].Locations[0], d.doubts[b].Locations[0]) }
	for _, about := range slices.SortedFunc(maps.Keys(d.doubts), byLocation) {
		isAdded, exists := d.find(about.Table, about.ID)
		isTooOld := about.mustBeAdded && exists && !isAdded
		if !isTooOld && !d.lacks(about.Table, about.ID) {
			continue
		}
		why, c := d.doubts[about], s.report.of(about.kind)
		if about.misplacedIn != "" {
			d.misplaced[about.misplacedIn] += why.Count
			addReason(&c.Changes, importdb.Misplaced, why.Count, why.Locations...)
			continue
		}
		addReason(&c.LeftOut, about.Reason, why.Count, why.Locations...)
		for _, location := range why.Locations {
			s.detail("left out", about.kind, location, about.Reason)
		}
	}
}
