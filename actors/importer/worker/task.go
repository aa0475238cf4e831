package worker

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/sources"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Phases of protocol.ImportProgress.
const (
	phaseCopying   = "COPYING"
	phaseChecking  = "CHECKING"
	phaseImporting = "IMPORTING"
)

// task is the work on a claimed import: to check the export or, in the state IMPORTING, to import it.
type task struct {
	*Worker               // provides Open and Target
	*importdb.ClaimedTask // provides State, FileName, Source (such as "slack"), Parts (how many) and the options

	log      *slog.Logger
	progress atomic.Pointer[protocol.ImportProgress]
	wait     importer.Wait
}

// showPhase sets the phase that clients see. It returns a function that updates the progress within that phase: share
// is the fraction that is done, from 0 to 1.
func (t *task) showPhase(phase string) func(importer.Progress) {
	t.progress.Store(&protocol.ImportProgress{Phase: phase})
	return func(p importer.Progress) {
		seconds := int64(p.Remaining.Seconds())
		t.progress.Store(&protocol.ImportProgress{
			Phase: cmp.Or(p.Phase, phase), Share: min(p.Share, 1), SecondsLeft: seconds,
			TotalShare: p.TotalShare, TotalSecondsLeft: int64(p.TotalRemaining.Seconds()),
		})
	}
}

// showCheck is like showPhase for one of the two passes of a check: pass 0 counts the records, and pass 1 is the dry run.
func (t *task) showCheck(pass float64) func(importer.Progress) {
	show := t.showPhase(phaseChecking)
	show(importer.Progress{Share: pass / 2})
	return func(p importer.Progress) {
		show(importer.Progress{Share: (pass + p.Share) / 2, Remaining: time.Duration(pass) * p.Remaining})
	}
}

// checkOrImport opens the export and counts its records. Then it makes a dry run or, in the state IMPORTING, imports them.
func (t *task) checkOrImport(ctx context.Context) (outcome importdb.TaskOutcome, err error) {
	file := "" // path of the temporary copy of the export
	defer t.deleteTemporaryCopy()
	if t.FileSize > 0 { // imports from Semaphore may have no file
		if file, err = t.copyExport(ctx); err != nil {
			return outcome, t.explain(err)
		}
	}
	open := t.openExport
	if t.Source == protocol.ImportFromSemaphore {
		open = t.openDatabase
	} else if t.Discord != nil {
		open = t.openDiscord
	}
	job, closeSource, err := open(ctx, file)
	if err != nil {
		return outcome, err
	}
	defer closeSource()
	outcome = importdb.TaskOutcome{State: protocol.ImportReady, Found: []protocol.ImportCount{}}
	for _, f := range job.Found {
		if f.Count > 0 {
			outcome.Found = append(outcome.Found, protocol.ImportCount{Kind: string(f.Kind), Count: f.Count})
		}
	}
	if t.State == protocol.ImportChecking {
		preview, err := importer.Preview(ctx, t.Target, job, importer.Options{OnProgress: t.showCheck(1)})
		outcome.Preview = &preview
		return outcome, t.explain(err)
	}
	result, err := t.importRecords(ctx, job)
	outcome.State, outcome.Result = protocol.ImportDone, &result
	return outcome, t.explain(err)
}

// openExport opens an uploaded export, and counts what it has.
func (t *task) openExport(ctx context.Context, file string) (job importer.Job, closeSource func(), err error) {
	onProgress := t.showPhase(phaseChecking)
	if t.State == protocol.ImportChecking {
		onProgress = t.showCheck(0)
	}
	source, err := t.Open(ctx, t.Source, file, t.sourceOptions())
	if err != nil {
		return job, nil, t.explainSource(ctx, file, err)
	}
	closeSource = func() { _ = source.Close() }
	options := importer.Options{DB: t.Target.DB, OpenChannels: t.Public && t.Source == "discord", OnProgress: onProgress}
	if job, err = importer.NewJob(ctx, source, options); err != nil {
		closeSource()
		if _, isAboutFile := errors.AsType[*fs.PathError](err); !isAboutFile && persistence.IsUnreachable(err) {
			return job, nil, err // temporary
		}
		return job, nil, &failure{fmt.Sprintf("The server cannot read %s: %s.", t.FileName, t.errorText(file, err)), err}
	}
	return job, closeSource, nil
}

func (t *task) sourceOptions() sources.Options {
	return sources.Options{Name: t.Name, Public: t.Public}
}

// importRecords imports the records of an export. Only one import can run at a time, so it waits while another one,
// such as the command "rookery import", is running.
func (t *task) importRecords(ctx context.Context, job importer.Job) (result protocol.ImportResult, err error) {
	onProgress := t.showPhase(phaseImporting)
	for {
		err = disk.Watch(ctx, t.DatabaseDir, func(ctx context.Context) (err error) {
			result, err = importer.Copy(ctx, t.Target, job, importer.Options{OnProgress: onProgress, KeepsMessages: t.KeepsMessages})
			return err
		})
		if !errors.Is(err, importdb.ErrRunning) { // Copy has waited for a few seconds, so the loop needs no delay
			break
		}
	}
	if err != nil {
		return result, err
	}
	// Make the running nodes load the imported data. This must happen even if this node is shutting down, because no
	// worker repeats a completed import.
	if err := t.Target.Reload(context.WithoutCancel(ctx)); err != nil {
		t.log.Warn("some nodes do not show what was imported: restart them", "error", err)
	}
	return result, nil
}

// explain wraps err in a failure with a text for the owner. It returns err unchanged if it is nil, is a failure
// already, or is temporary, so that a retry can succeed.
func (t *task) explain(err error) error {
	_, isExplained := errors.AsType[*failure](err)
	_, isAboutFile := errors.AsType[*fs.PathError](err)
	_, hasPanicked := errors.AsType[*panics.Error](err)
	trashed, isTrashed := errors.AsType[*importer.TrashedError](err)
	switch {
	case err == nil, isExplained, hasPanicked:
		return err
	case isTrashed:
		return &failure{trashed.Name + " was deleted. Restore it or delete it permanently under This server → Communities, " +
			"and start the import again.", err}
	case errors.Is(err, protocol.ErrDiscordToken):
		return &failure{"Discord no longer accepts the bot's token. Enter a new one to continue.", err}
	case errors.Is(err, protocol.ErrNoDiskSpace), errors.Is(err, syscall.ENOSPC), persistence.IsDiskFull(err):
		return &failure{"The server doesn't have enough disk space. Free some, and start the import again: it continues.", err}
	case errors.Is(err, context.Canceled),
		persistence.IsUnreachable(err) && !isAboutFile, // IsUnreachable mistakes a file error for a network error
		isBusyBucket(err):
		return err // temporary
	}
	return &failure{fmt.Sprintf("The import has stopped: %s. Start it again to continue.", err), err}
}

// httpStatusError is an error with the status of an HTTP response, as the S3 client returns it.
type httpStatusError interface {
	error
	HTTPStatusCode() int
}

// isBusyBucket reports whether err is a temporary error of an S3 bucket: the HTTP status 429 or 5xx.
func isBusyBucket(err error) bool {
	statusErr, ok := errors.AsType[httpStatusError](err)
	if !ok {
		return false
	}
	status := statusErr.HTTPStatusCode()
	return status == http.StatusTooManyRequests || status >= http.StatusInternalServerError
}

// sourceTexts has, for each source, its display name and a description of the file that the owner must upload.
var sourceTexts = map[string]struct{ name, whatToUpload string }{
	"slack":      {"Slack", "the ZIP file that an owner of the workspace downloads from Slack"},
	"mattermost": {"Mattermost", "the ZIP file that mmctl export create makes, or the JSONL file in it"},
	"discord":    {"Discord", "a ZIP file with the JSON files that DiscordChatExporter makes, or one of these files"},
}

// explainSource returns the failure for a file that the chosen source cannot read. It tries the other sources. If one
// of them can open the file, the failure advises the owner to choose that source.
func (t *task) explainSource(ctx context.Context, file string, err error) error {
	if ctx.Err() != nil {
		return err
	}
	for other, otherTexts := range sourceTexts {
		if other == t.Source {
			continue
		}
		if source, otherErr := t.Open(ctx, other, file, t.sourceOptions()); otherErr == nil {
			_ = source.Close()
			return &failure{fmt.Sprintf("%s is an export of %s, not of %s. Delete this import, and choose %s for a new one.",
				t.FileName, otherTexts.name, sourceTexts[t.Source].name, otherTexts.name), err}
		}
	}
	return &failure{fmt.Sprintf("The server cannot read %s: %s. Delete this import, and upload %s.",
		t.FileName, t.errorText(file, err), sourceTexts[t.Source].whatToUpload), err}
}

// errorText returns the text of an error without the path of the temporary file, which means nothing to the owner.
func (*task) errorText(file string, err error) string {
	text := persistence.OneLine(err).Error()
	text = strings.ReplaceAll(text, file+": ", "")
	return strings.TrimSuffix(strings.ReplaceAll(text, file, "the file"), ".")
}

// deleteTemporaryCopy deletes the temporary copy of the export. The uploaded parts remain.
func (t *task) deleteTemporaryCopy() {
	if err := os.RemoveAll(t.folder()); err != nil {
		t.log.Warn("a temporary copy of an export could not be deleted, and needs disk space until the server restarts",
			"error", err)
	}
}
