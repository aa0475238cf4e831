package declared

import (
	"fmt"
	"runtime"
	"strings"
)

type declaration struct {
	stack [16]uintptr // the callers of Query
	sql   string
}

var declarations []declaration

// Query declares an SQL text and returns it.
func Query(sql string) string {
	d := declaration{sql: sql}
	runtime.Callers(1, d.stack[:])
	declarations = append(declarations, d)
	return sql
}

// Queries returns every SQL text by the location of its variable, such as "pin.go:20" or "importdb/link.go:31". Later texts
// of the same line have a number.
func Queries() map[string]string {
	all := make(map[string]string)
	for _, d := range declarations {
		location := d.location()
		key := location
		for n := 2; all[key] != ""; n++ {
			key = fmt.Sprintf("%s #%d", location, n)
		}
		all[key] = d.sql
	}
	return all
}

func (d declaration) location() (location string) {
	const folder = "/persistence/"
	frames := runtime.CallersFrames(d.stack[:])
	for frame, more := frames.Next(); more; frame, more = frames.Next() {
		if i := strings.LastIndex(frame.File, folder); i >= 0 && !strings.HasPrefix(frame.Function, "runtime.") {
			location = fmt.Sprintf("%s:%d", frame.File[i+len(folder):], frame.Line) // the last one initializes the variable
		}
	}
	return location
}
