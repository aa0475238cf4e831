package importcli

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
)

func newTable(out io.Writer) *tabwriter.Writer {
	const minWidth, tabWidth, padding = 0, 0, 2
	return tabwriter.NewWriter(out, minWidth, tabWidth, padding, ' ', tabwriter.AlignRight)
}

// writePlan prints what an import has found and what it will do.
func writePlan(out io.Writer, job importer.Job) error {
	if job.Warning != "" {
		fmt.Fprintf(out, "Warning: %s\n\n", job.Warning)
	}
	fmt.Fprintf(out, "Found in %s:\n\n", importer.Printable(job.Origin))
	table := newTable(out)
	for _, f := range job.Found {
		if f.Count > 0 {
			fmt.Fprintf(table, "%d\t %s\n", f.Count, importer.Printable(string(f.Kind)))
		}
	}
	if err := table.Flush(); err != nil {
		return err
	}
	for _, note := range job.Notes {
		fmt.Fprintln(out, "\n"+note)
	}
	return nil
}

func writeMisplaced(out io.Writer, preview protocol.ImportPreview) {
	if preview.Misplaced == 0 {
		return
	}
	bound := ""
	if preview.IsSampled {
		bound = "at least "
	}
	fmt.Fprintf(out, "Warning: messages that would be out of order: %s%d (in %s)\n"+
		"They are older than messages that are already here. They keep their original times, but appear below the newer\n"+
		"messages. For the right order, import into a new server, or restore a backup from before those messages.\n\n",
		bound, preview.Misplaced, strings.Join(preview.MisplacedIn, ", "))
}

func writeExpiring(out io.Writer, e protocol.ImportExpiry) {
	if e.Messages+e.LosingFiles > 0 {
		fmt.Fprintf(out, "\nWarning: messages that retention will delete: %d; that will lose any files: %d\n"+
			"That usually happens within an hour of the import. To keep them, choose longer periods now.\n", e.Messages, e.LosingFiles)
	}
}

func writeDeleted(out io.Writer, result protocol.ImportResult) {
	if result.Removed > 0 {
		fmt.Fprintf(out, "\nMessages that were deleted on Discord, and are now removed here: %d\n", result.Removed)
	}
	if result.Removable > 0 {
		fmt.Fprintf(out, "\nMessages that were deleted on Discord, but are still here: %d\n"+
			"To remove them, import again with --remove-deleted.\n", result.Removable)
	}
}

// writeResult prints a table, and the reasons below it.
func writeResult(out io.Writer, result protocol.ImportResult) error {
	table := newTable(out)
	fmt.Fprintln(table, "\tFOUND\tIMPORTED\tALREADY PRESENT\tSKIPPED\tREPAIRED\t")
	for _, k := range result.Kinds {
		fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%d\t\n", k.Kind, k.Imported+k.Known+k.LeftOut, k.Imported, k.Known, k.LeftOut, k.Repaired)
	}
	if err := table.Flush(); err != nil {
		return err
	}
	writeReasons(out, "Skipped:", "Repaired:", result.Reasons)
	writeExpiring(out, result.Expiring)
	writeReview(out, result.Permissions)
	return nil
}

// writeReasons prints why records were left out and why they were repaired, below these titles.
func writeReasons(out io.Writer, leftOutTitle, repairedTitle string, reasons []protocol.ImportReason) {
	var leftOut, repaired []protocol.ImportReason
	for _, why := range reasons {
		if why.LeftOut {
			leftOut = append(leftOut, why)
		} else {
			repaired = append(repaired, why)
		}
	}
	writeSection(out, leftOutTitle, leftOut)
	writeSection(out, repairedTitle, repaired)
}

// writeSection prints the title, and a line for each reason. It prints nothing if there are no reasons.
func writeSection(out io.Writer, title string, reasons []protocol.ImportReason) {
	if len(reasons) > 0 {
		fmt.Fprintf(out, "\n%s\n", title)
	}
	for _, why := range reasons {
		more := ""
		if why.Count > int64(len(why.Places)) {
			more = ", ..."
		}
		fmt.Fprintf(out, "  %s: %s: %d (%s%s)\n", why.Kind, importer.Printable(why.Text), why.Count, strings.Join(why.Places, ", "), more)
	}
}
