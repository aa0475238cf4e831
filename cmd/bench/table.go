//go:build linux

package main

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
)

// result is a row of the table.
type result struct {
	name      string
	value     float64 // measured with Rookery
	base      float64 // measured with something else, for comparison; 0: none
	baseName  string  // what that is, such as the bare loop
	goal      goal    // zero: none
	otherCPUs float64 // processors that unrelated programs used
	note      string
}

// goal is a limit that a result should keep.
type goal struct {
	limit    float64
	isUpper  bool // less is better
	forRatio bool // the limit is for value / base, and not for the value
}

func atMost(limit float64) goal       { return goal{limit: limit, isUpper: true} }
func ratioAtMost(limit float64) goal  { return goal{limit: limit, isUpper: true, forRatio: true} }
func ratioAtLeast(limit float64) goal { return goal{limit: limit, forRatio: true} }

// String returns the goal as in the table, such as "<= 2.5" for a value and ">= 2 x" for a ratio.
func (g goal) String() string {
	if g.limit == 0 {
		return ""
	}
	text := ">= "
	if g.isUpper {
		text = "<= "
	}
	text += strconv.FormatFloat(g.limit, 'f', -1, 64)
	if g.forRatio {
		text += " x"
	}
	return text
}

func (r result) ratio() float64 { return r.value / r.base }

// verdict says whether the result reaches its goal: "PASS", "short", or "-" if it has none.
func (r result) verdict() string {
	measured := r.value
	if r.goal.forRatio {
		measured = r.ratio()
	}
	isTooHigh := r.goal.isUpper && measured > r.goal.limit
	isTooLow := !r.goal.isUpper && measured < r.goal.limit
	switch {
	case r.goal.limit == 0:
		return "-"
	case isTooHigh, isTooLow:
		return "short"
	default:
		return "PASS"
	}
}

// resultTable contains the results in the order of the measurements.
type resultTable []result

func (t *resultTable) add(row result) {
	*t = append(*t, row)
	progress("%s: %s", row.name, row.summary())
}

// medians returns a table with one row for each name. If a name was measured several times, its row is the one with the
// median value, and its note begins with the range of all values.
func (t *resultTable) medians() (merged resultTable) {
	for _, row := range *t {
		if merged.find(row.name) != nil { // an earlier row had this name
			continue
		}
		runs := slices.DeleteFunc(slices.Clone(*t), func(r result) bool { return r.name != row.name })
		slices.SortFunc(runs, func(a, b result) int { return cmp.Compare(a.value, b.value) })
		median := runs[len(runs)/2]
		if len(runs) > 1 {
			lowest, highest := formatNumber(runs[0].value), formatNumber(runs[len(runs)-1].value)
			median.note = strings.TrimSuffix(fmt.Sprintf("%s to %s; %s", lowest, highest, median.note), "; ")
		}
		merged = append(merged, median)
	}
	return merged
}

// find returns the first row with a name, or nil.
func (t *resultTable) find(name string) *result {
	if i := slices.IndexFunc(*t, func(r result) bool { return r.name == name }); i >= 0 {
		return &(*t)[i]
	}
	return nil
}

// replaceBases makes the results of another build of the server the bases of the rows with the same names. otherName
// labels that build in the table. These rows lose their goals, because some goals are ratios to the former base.
func (t *resultTable) replaceBases(other resultTable, otherName string) {
	for i := range *t {
		row := &(*t)[i]
		if otherRow := other.find(row.name); otherRow != nil {
			row.base = otherRow.value
			row.baseName = otherName + " (" + otherRow.note + ")"
			row.goal = goal{}
		}
	}
}

// summary returns the numbers of the result, for the line that add prints while bench is still running.
func (r result) summary() string {
	if r.base == 0 {
		return formatNumber(r.value)
	}
	return fmt.Sprintf("%s, %s %s, ratio %.2f", formatNumber(r.value), r.baseName, formatNumber(r.base), r.ratio())
}

// formatNumber rounds a number to about three digits. It keeps all digits before the point.
func formatNumber(v float64) string {
	switch {
	case v >= 100 || v == 0:
		return fmt.Sprintf("%.0f", v)
	case v >= 10:
		return fmt.Sprintf("%.1f", v)
	case v >= 1:
		return fmt.Sprintf("%.2f", v)
	default:
		return fmt.Sprintf("%.3f", v)
	}
}

// print writes the table. If the column "others" (otherCPUs) exceeds 0.2, the results are not reliable: measure again.
func (t *resultTable) print(w io.Writer) {
	if len(*t) == 0 {
		return
	}
	load, _ := os.ReadFile("/proc/loadavg") // its first 14 characters are three averages, such as "0.52 0.58 0.59"
	fmt.Fprintf(w, "\nload average %.14s; others: processors that unrelated programs used\n\n", load)
	fmt.Fprintf(w, "%-88s %9s %9s %7s %10s %6s %6s\n", "" /* name */, "base", "Rookery", "ratio", "goal",
		"" /* verdict */, "others")
	for _, row := range *t {
		base, ratio := "", ""
		if row.base != 0 {
			base, ratio = formatNumber(row.base), fmt.Sprintf("%.2f", row.ratio())
		}
		fmt.Fprintf(w, "%-88s %9s %9s %7s %10s %6s %6.2f\n", row.name, base, formatNumber(row.value), ratio, row.goal,
			row.verdict(), row.otherCPUs)
		note := row.note
		if row.baseName != "" {
			note = strings.TrimSuffix("base: "+row.baseName+"; "+note, "; ")
		}
		if note != "" {
			fmt.Fprintf(w, "    %s\n", note)
		}
	}
}
