package importcli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
)

// Command is one import at a terminal.
type Command struct {
	importer.Options // Command sets its callbacks

	Out    io.Writer // for the plan and the result
	Status *os.File  // for the progress; nil: none
	DryRun bool      // store nothing, and print what an import would do

	// IfDeleted says what to do with a community that was deleted since an earlier import. Empty: fail if it is in the trash.
	IfDeleted string
}

// NewJob is importer.NewJob, and shows its progress.
func (c Command) NewJob(ctx context.Context, source importer.Source) (importer.Job, error) {
	status := newStatusLine(c.Status)
	defer status.clear()
	c.OnProgress = status.show
	return importer.NewJob(ctx, source, c.Options)
}

// Run carries out a job, or continues it after an interruption. It fails if the archive is damaged or Options.Details
// cannot be written, but only after it has imported what it can.
func (c Command) Run(ctx context.Context, target importer.Target, job importer.Job) (err error) {
	if c.Details != nil {
		details := &detailsWriter{to: c.Details}
		c.Details = details
		defer func() { err = errors.Join(err, details.err) }()
	}
	if err := c.settleDeleted(ctx, target, &job); err != nil {
		return err
	}
	if c.DryRun {
		return c.preview(ctx, target, job)
	}
	if err := writePlan(c.Out, job); err != nil {
		return err
	}
	status := newStatusLine(c.Status)
	c.OnProgress = status.show
	c.OnContinue = func() { fmt.Fprintln(c.Out, "\nContinuing the import that was interrupted.") }
	result, err := importer.Copy(ctx, target, job, c.Options)
	status.clear()
	if _, interrupted := errors.AsType[*importer.InterruptedError](err); interrupted {
		if ctx.Err() != nil {
			return errors.New("interrupted: run the same command again to continue")
		}
		return fmt.Errorf("%w (run the same command again to continue)", err)
	}
	if err != nil {
		return err
	}
	fmt.Fprintln(c.Out)
	err = writeResult(c.Out, result)
	writeDeleted(c.Out, result)
	if result.Missing > 0 {
		err = errors.Join(err, fmt.Errorf("the import is incomplete (failed downloads: %d): run it again later", result.Missing))
	}
	if job.Damage != nil {
		if damage := job.Damage(); damage != nil {
			err = errors.Join(err, fmt.Errorf("only a part of the export was imported, and importing the intact file adds the rest: %w", damage))
		}
	}
	// If Reload fails, the import is complete nevertheless: everything is stored, and nodes load it when they restart.
	return errors.Join(err, target.Reload(ctx))
}

// preview prints what an import would do. It fails if the export is damaged, so that a script stops before the import.
func (c Command) preview(ctx context.Context, target importer.Target, job importer.Job) error {
	status := newStatusLine(c.Status)
	c.OnProgress = status.show
	preview, err := importer.Preview(ctx, target, job, c.Options)
	status.clear()
	if err != nil {
		return err
	}
	writeMisplaced(c.Out, preview)
	if err := writePlan(c.Out, job); err != nil {
		return err
	}
	writeReasons(c.Out, "Would be skipped:", "Would be repaired:", preview.Reasons)
	writeExpiring(c.Out, preview.Expiring)
	writeReview(c.Out, preview.Permissions)
	if damage := cmp.Or(preview.Damage, truncation(preview.Reasons)); damage != "" {
		return errors.New("the export is damaged, so an import would be incomplete: " + damage)
	}
	return nil
}

// truncation names a file of the export that is truncated, or returns "".
func truncation(reasons []protocol.ImportReason) string {
	for _, why := range reasons {
		if why.Kind == string(importer.KindExport) && strings.Contains(why.Text, importer.EndsTooEarly) {
			return why.Places[0] + ": " + importer.EndsTooEarly
		}
	}
	return ""
}

// detailsWriter remembers that a line of Options.Details was lost.
type detailsWriter struct {
	to  io.Writer
	err error
}

func (w *detailsWriter) Write(p []byte) (int, error) {
	n, err := w.to.Write(p)
	if err != nil {
		w.err = fmt.Errorf("the report file is incomplete: %w", err)
	}
	return n, err
}
