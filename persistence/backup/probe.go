package backup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const probeTimeout = 10 * time.Second

// RemedySeparator stands between the cause and the remedy in the problem of a destination.
const RemedySeparator = "; to fix this, "

// probeName is the same for all probes of a process, so that a destination that refuses deletions doesn't fill up.
var probeName = "probe-" + strings.ToLower(rand.Text())

// Probe lists, writes, reads and deletes in a destination. It returns the problem with its remedy, or "".
func Probe(ctx context.Context, address blob.Address) string {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	return describeProblem(address, Plan{Destination: address}.probe(ctx, persistence.BackupState{}))
}

// probe uses the folder of the series if it exists, because a copy of it may belong to another user.
func (p Plan) probe(ctx context.Context, state persistence.BackupState) error {
	switch {
	case p.IsDestinationUnset:
		return errDestinationUnset
	case p.IsDefault && state.BacksUpToDataFolder: // only a lost setting can be wrong with it
		return p.checkKeySetting(state)
	case p.IsDefault:
		return nil
	}
	destination, err := blob.OpenDestination(ctx, p.Destination)
	if err != nil {
		return err
	}
	defer destination.Close()
	folders, err := seriesFolders(ctx, destination)
	if err != nil {
		return err
	}
	if err := p.checkKeySetting(state); err != nil {
		return err
	}
	folder := seriesFolder(state)
	if !slices.Contains(folders, folder) {
		folder = ""
	}
	return withMarker(ctx, destination, folder+probeName, func() error {
		if names, err := destination.Names(ctx, folder); !slices.Contains(names, probeName) { // some stores drop a double slash
			return cmp.Or(err, errors.New("a test file is missing from the list of its folder"))
		}
		marker, _, err := destination.Open(ctx, folder+probeName)
		if err != nil {
			return fmt.Errorf("read a test file: %w", err)
		}
		defer marker.Close()
		content, err := io.ReadAll(marker)
		if err == nil && string(content) != markerContent {
			return errors.New("a test file came back changed")
		}
		return err
	})
}

const markerContent = "Rookery tests its backup destination with this file. You can delete it.\n"

var errUnwritable = errors.New("write a test file")

// withMarker calls use while a small file exists at path.
func withMarker(ctx context.Context, in *blob.Destination, path string, use func() error) error {
	err := in.Write(ctx, path, func(w io.Writer) error {
		_, err := io.WriteString(w, markerContent)
		return err
	})
	if err != nil {
		return fmt.Errorf("%w: %w", errUnwritable, err)
	}
	return cmp.Or(use(), in.Delete(ctx, path))
}

func describeProblem(address blob.Address, err error) string {
	_, isFull := errors.AsType[*disk.FullError](err)
	remedy := "check --backup-to, and that its disk is mounted and working"
	switch {
	case err == nil:
		return ""
	case errors.Is(err, errKeysUnset), errors.Is(err, errDestinationUnset):
		return err.Error()
	case address.IsBucket():
		remedy = "check --backup-to, that the bucket exists, and that the credentials may list, read, write and delete there"
	case isFull:
		remedy = "free some space on its disk"
	case errors.Is(err, fs.ErrNotExist):
		remedy = "create the directory or mount its disk, or correct --backup-to"
	case errors.Is(err, syscall.EROFS):
		remedy = "mount it writable; with systemd, add it to ReadWritePaths"
	case errors.Is(err, fs.ErrPermission):
		remedy = "let the server's user write to the directory and everything in it"
	}
	return strings.TrimSuffix(publicText(err), ".") + RemedySeparator + remedy
}

// publicText is an error as the log and the owners may see it.
func publicText(err error) string {
	return strings.ToValidUTF8(blob.RedactURLs(persistence.OneLine(err).Error()), "?")
}

// CheckDestination probes the destination, keeps the result for the status, and logs each change.
func (s *Scheduler) CheckDestination() {
	defer panics.Log(s.log, "check of the backup destination")
	if s.plan.Destination == "" {
		return
	}
	ctx, cancel := context.WithTimeout(s.lifetime, probeTimeout)
	defer cancel()
	// A disk that hangs ignores the context, so callers share one goroutine and stop waiting for it.
	results := s.probes.DoChan("", func() (any, error) {
		defer panics.Log(s.log, "check of the backup destination")
		state, _ := s.source.DB.BackupState(ctx) // without the series, the probe uses the top folder
		return nil, s.plan.probe(ctx, state)
	})
	err := fmt.Errorf("no answer within %s", probeTimeout)
	select {
	case result := <-results:
		err = result.Err
	case <-ctx.Done():
	}
	if s.lifetime.Err() != nil {
		return
	}
	problem := describeProblem(s.plan.Destination, err)
	switch hadProblem := *s.destinationProblem.Swap(&problem) != ""; {
	case problem != "" && !hadProblem:
		s.log.Error("the backup destination can't be used", "destination", s.plan.Destination.String(), "error", problem)
	case problem == "" && hadProblem:
		s.log.Info("the backup destination works again", "destination", s.plan.Destination.String())
	}
}

// recheckDestination clears a problem that has been fixed. A destination that works gets no requests.
func (s *Scheduler) recheckDestination() {
	if *s.destinationProblem.Load() != "" {
		s.CheckDestination()
	}
}
