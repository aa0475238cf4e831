package importer

import (
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// maxLocations is how many locations in the export the report names for each reason. Options.Details gets all of them.
const maxLocations = 3

// report counts what has happened to the records of an import, or of one of its steps.
type report map[Kind]*counts

// counts is about the records of one kind. Each record counts once: as Added, as Known or in LeftOut. The keys of the
// maps are the texts of the reasons.
type counts struct {
	Added         int64             `json:"added"`
	Known         int64             `json:"known,omitempty"`   // were stored before this import
	Changed       int64             `json:"changed,omitempty"` // how many of the added records the core has repaired
	Changes       map[string]reason `json:"changes,omitempty"` // repairs by the core; a record may have several
	LeftOut       map[string]reason `json:"leftOut,omitempty"`
	SourceChanges map[string]reason `json:"sourceChanges,omitempty"` // repairs by the source
	Expiring      int64             `json:"expiring,omitempty"`      // see protocol.ImportExpiry
	LosingFiles   int64             `json:"losingFiles,omitempty"`

	// See protocol.ImportResult.
	Missing   int64 `json:"missing,omitempty"`
	Removable int64 `json:"removable,omitempty"`
	Removed   int64 `json:"removed,omitempty"`
}

// reason is why some records were repaired or left out.
type reason struct {
	Count     int64    `json:"count"`
	Locations []string `json:"places"` // of the first maxLocations records
}

// of returns the counts of a kind. It creates them on first use.
func (r report) of(kind Kind) *counts {
	if r[kind] == nil {
		r[kind] = &counts{}
	}
	return r[kind]
}

// addReason adds count records to the reason with this text, and keeps some of their locations. It creates the map if
// the map is nil.
func addReason(to *map[string]reason, text string, count int64, locations ...string) {
	if *to == nil {
		*to = map[string]reason{}
	}
	(*to)[text] = (*to)[text].plus(count, locations...)
}

func (r reason) plus(count int64, locations ...string) reason {
	r.Count += count
	r.Locations = append(r.Locations, locations[:min(len(locations), maxLocations-len(r.Locations))]...)
	return r
}

func addReasons(to *map[string]reason, from map[string]reason) {
	for text, why := range from {
		addReason(to, text, why.Count, why.Locations...)
	}
}

// merge adds the counts of a step.
func (r report) merge(step report) {
	for kind, from := range step {
		to := r.of(kind)
		to.Added += from.Added
		to.Expiring += from.Expiring
		to.LosingFiles += from.LosingFiles
		to.Missing += from.Missing
		to.Removable += from.Removable
		to.Removed += from.Removed
		to.Known += from.Known
		to.Changed += from.Changed
		addReasons(&to.Changes, from.Changes)
		addReasons(&to.LeftOut, from.LeftOut)
		addReasons(&to.SourceChanges, from.SourceChanges)
	}
}

// restarted returns the report with which an interrupted step starts over. It keeps only the counts of the records that
// were added, because the step does not add those again. The step counts all other records again as it rereads them.
func (r report) restarted() report {
	kept := report{}
	for kind, c := range r {
		kept[kind] = &counts{Added: c.Added, Changed: c.Changed, Changes: c.Changes, Expiring: c.Expiring, LosingFiles: c.LosingFiles}
		kept[kind].Removed = c.Removed
	}
	return kept
}

// EndsTooEarly is a part of each reason with which a source leaves out the end of a truncated file of KindExport. Callers
// recognize a damaged export by it.
const EndsTooEarly = "it ends too early"

// sum returns the number of records with any of the reasons.
func sum(reasons map[string]reason) (n int64) {
	for _, why := range reasons {
		n += why.Count
	}
	return n
}

// found returns the number of records in the export.
func (c *counts) found() int64 { return c.Added + c.Known + sum(c.LeftOut) }

// repaired returns the number of records that the core has repaired, plus the number of repairs by the source.
func (c *counts) repaired() int64 { return c.Changed + sum(c.SourceChanges) }

// allChanges returns why records were repaired, by the core or by the source.
func (c *counts) allChanges() map[string]reason {
	var all map[string]reason
	addReasons(&all, c.Changes)
	addReasons(&all, c.SourceChanges)
	return all
}

// result returns the report in the form that clients get.
func (r report) result() protocol.ImportResult {
	result := protocol.ImportResult{Kinds: []protocol.ImportedKind{}, Reasons: []protocol.ImportReason{}, Expiring: r.expiring()}
	for _, kind := range slices.Sorted(maps.Keys(r)) {
		c := r[kind]
		result.Missing += c.Missing
		result.Removable += c.Removable
		result.Removed += c.Removed
		if c.found() > 0 {
			result.Kinds = append(result.Kinds, protocol.ImportedKind{
				Kind: string(kind), Imported: c.Added, Known: c.Known, LeftOut: sum(c.LeftOut), Repaired: c.repaired(),
			})
		}
		result.Reasons = appendReasons(result.Reasons, kind, true /* left out */, c.LeftOut)
		result.Reasons = appendReasons(result.Reasons, kind, false /* repaired */, c.allChanges())
	}
	return result
}

func appendReasons(to []protocol.ImportReason, kind Kind, leftOut bool,
	reasons map[string]reason) []protocol.ImportReason {
	for _, text := range slices.Sorted(maps.Keys(reasons)) {
		why := reasons[text]
		locations := append([]string{}, why.Locations...) // never nil, so that clients get [] instead of null
		to = append(to, protocol.ImportReason{
			Kind: string(kind), LeftOut: leftOut, Text: text, Count: why.Count, Places: locations,
		})
	}
	return to
}
