package persistence

import (
	"slices"
	"strings"
)

// userReference says what becomes of the rows that refer to a user in one column.
type userReference struct {
	name, table, column string // name is table.column
	role                referenceRole

	detach  []string // each changes up to $2 rows of the user $1; foreign keys do the rest
	restore link
	merge   string // moves up to $2 rows from the placeholder $1 to the user $3
	// isMergedOnClaim means that BegunMerge.store moves the rows. Without it and merge, they go with the placeholder.
	isMergedOnClaim bool

	export         exportPart
	pagedExport    pagedExportPart
	whyNotExported string
}

// referenceRole says whether a row is deleted with the user, or only loses its link, and when it returns from the trash.
type referenceRole int

const (
	notRestored referenceRole = iota
	accountRow                // comes back before the user can log in
	activityRow               // comes back in batches
	ownerLink                 // comes back with the accountRows
	authorLink                // comes back in batches, also for an erasure
	otherLink                 // comes back in batches
)

func (r *userReference) isLink() bool { return r.role >= ownerLink }

type duty func(*userReference)

// refer declares a reference. Unless a duty says otherwise, a merge moves a link and drops a row.
func refer(name string, role referenceRole, duties ...duty) userReference {
	r := userReference{name: name, role: role}
	r.table, r.column, _ = strings.Cut(name, ".")
	if r.isLink() {
		r.merge = byColumn
	}
	for _, d := range duties {
		d(&r)
	}
	if r.merge == byColumn {
		r.merge = moveRows(r.table, r.column)
	}
	if r.isLink() && r.restore.source == "" {
		r.restore = columnLink(name, "true", "")
	}
	return r
}

// byColumn stands for moveRows, whose statement is declared only if no duty replaces it.
const byColumn = "by column"

// many has the rows detached in batches. Their foreign key would do it in one transaction, which could take hours.
func many(r *userReference) {
	if r.isLink() {
		r.detach = append(r.detach, keepingLinks(r.name, setNull(r.table, r.column)))
	} else {
		r.detach = append(r.detach, keepingRows(r.table, deleteRows(r.table, r.column)))
	}
}

// detachedBy adds a statement before that of many. It must skip locked rows, to avoid deadlocks.
func detachedBy(statement string) duty {
	return func(r *userReference) { r.detach = slices.Insert(r.detach, 0, statement) }
}

func restoredBy(l link) duty { return func(r *userReference) { r.restore = l } }

// mergedBy takes a statement that affects no row once there is nothing to move. It must skip locked rows too.
func mergedBy(statement string) duty { return func(r *userReference) { r.merge = statement } }
func mergedOnClaim(r *userReference) { r.merge, r.isMergedOnClaim = "", true }
func notMerged(r *userReference)     { r.merge = "" }

func exportAs(file, sql string) duty {
	return func(r *userReference) { r.export = exportPart{file + ".jsonl", sql} }
}
func exportPaged(part pagedExportPart) duty { return func(r *userReference) { r.pagedExport = part } }
func notExported(why string) duty           { return func(r *userReference) { r.whyNotExported = why } }

// ofReferences returns what pick finds in userReferences, without zero values.
func ofReferences[T comparable](pick func(*userReference) []T) (all []T) {
	var zero T
	for i := range userReferences {
		all = append(all, slices.DeleteFunc(pick(&userReferences[i]), func(v T) bool { return v == zero })...)
	}
	return all
}

func withRole[T comparable](pick func(*userReference) T, roles ...referenceRole) []T {
	return ofReferences(func(r *userReference) []T {
		if slices.Contains(roles, r.role) {
			return []T{pick(r)}
		}
		return nil
	})
}

func linksOf(roles ...referenceRole) (links []link) {
	for _, role := range roles {
		links = append(links, withRole(func(r *userReference) link { return r.restore }, role)...)
	}
	return links
}

func tablesOf(role referenceRole) []string {
	return slices.Compact(withRole(func(r *userReference) string { return r.table }, role))
}

var (
	detachStatements = ofReferences(func(r *userReference) []string { return slices.Clone(r.detach) })
	moveStatements   = ofReferences(func(r *userReference) []string { return []string{r.merge} })
	exportParts      = ofReferences(func(r *userReference) []exportPart { return []exportPart{r.export} })
	pagedExportParts = ofReferences(func(r *userReference) []pagedExportPart { return []pagedExportPart{r.pagedExport} })
)
