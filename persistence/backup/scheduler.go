package backup

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"math"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// CheckInterval is how often each node must call Scheduler.Check.
	CheckInterval = time.Minute

	maxDuration = 24 * time.Hour // of a backup or a download, during which deleted files stay in the storage

	maxDownloadSnapshot = time.Hour
)

// Scheduler makes the backups of a running server. Each node has one. It is safe for concurrent use.
type Scheduler struct {
	plan   Plan
	source Source
	log    *slog.Logger

	lifetime context.Context
	cancel   context.CancelFunc
	running  sync.Mutex // held while this node makes a backup
	latest   atomic.Pointer[protocol.BackupStatus]

	probes             singleflight.Group
	destinationProblem atomic.Pointer[string] // empty: this node knows of none
}

// NewScheduler returns a Scheduler, which does nothing until it's called.
func NewScheduler(plan Plan, source Source, log *slog.Logger) *Scheduler {
	if source.DB.IsCopy() {
		plan = Plan{IsOff: true}
	}
	// Lost files must not prevent backups of the database. The pool keeps those that an earlier backup has stored.
	source.AllowedMissing = math.MaxInt64
	s := &Scheduler{plan: plan, source: source, log: log}
	s.lifetime, s.cancel = context.WithCancel(context.Background())
	s.latest.Store(&protocol.BackupStatus{})
	s.destinationProblem.Store(new(""))
	return s
}

// Stop interrupts this node's backup, and waits for it.
func (s *Scheduler) Stop() {
	s.cancel()
	s.running.Lock()
	defer s.running.Unlock()
}

// Status reads only the database and the data folder.
func (s *Scheduler) Status(ctx context.Context) (protocol.BackupStatus, error) {
	status, _, err := s.read(ctx)
	return status, err
}

// Latest returns the status that was last read.
func (s *Scheduler) Latest() protocol.BackupStatus { return *s.latest.Load() }

func (s *Scheduler) read(ctx context.Context) (status protocol.BackupStatus, isDue bool, err error) {
	state, err := s.source.DB.BackupState(ctx)
	if err != nil {
		return status, false, err
	}
	status = s.plan.status(state)
	status.IsCopy = s.source.DB.IsCopy()
	status.IsEncrypted = len(s.source.Recipients) > 0
	status.Former = s.plan.former(ctx, state)
	status.DestinationProblem = *s.destinationProblem.Load()
	if status.DestinationProblem != "" && status.Health != protocol.BackupOverdue { // a destination that hangs fails no backup
		status.Health = protocol.BackupFailed
	}
	s.latest.Store(new(status))
	return status, status.NextAt != nil && !status.NextAt.Time().After(state.Now), nil
}

// Check starts a backup if one is due, and emails the owners if the last one has failed or is overdue.
func (s *Scheduler) Check(ctx context.Context) error {
	go s.recheckDestination()
	status, isDue, err := s.read(ctx)
	if mayHaveDied := status.LastAttempt != nil && status.LastAttempt.IsRunning; isDue || mayHaveDied {
		if err = s.start(ctx, protocol.Backup{Kind: protocol.BackupScheduled}); err == nil {
			status, err = s.Status(ctx)
		}
	}
	// A probe can fail because the network is late at the start, so the email waits until a backup has failed.
	isOnlyProbe := status.DestinationProblem != "" && (status.LastAttempt == nil || status.LastAttempt.Error == "")
	if status.Health == protocol.BackupFailed && !isOnlyProbe || status.Health == protocol.BackupOverdue {
		err = errors.Join(err, s.source.DB.EmailOwners(ctx, persistence.EmailBackupProblem, ""))
	}
	return err
}

var errTestCopy = protocol.Conflict(protocol.ReasonBackupSetting, "A test copy has no backups until the operator runs rookery end-copy")

// refusal explains why the plan rules out a request.
func (s *Scheduler) refusal() error {
	if s.source.DB.IsCopy() {
		return errTestCopy
	}
	return protocol.ErrBackupSetting
}

// Start starts a manual backup, unless a backup is running.
func (s *Scheduler) Start(ctx context.Context, hasFreshLogin bool) error {
	if s.plan.Destination == "" {
		return s.refusal()
	}
	return s.start(ctx, protocol.Backup{Kind: protocol.BackupManual, IsUnconfirmed: !hasFreshLogin})
}

func (s *Scheduler) start(ctx context.Context, b protocol.Backup) error {
	lock, err := s.source.DB.LockBackups(ctx)
	if errors.Is(err, protocol.ErrBackupRunning) {
		return nil
	}
	if err != nil {
		return err
	}
	_, isDue, err := s.read(ctx) // another node may just have finished
	isWanted := err == nil && (isDue || b.Kind == protocol.BackupManual)
	if isWanted {
		b.Name, err = s.record(ctx, b)
	}
	if err != nil || !isWanted {
		lock.Release()
		return err
	}
	go func() {
		defer panics.Log(s.log, "backup")
		_ = s.run(lock, b.Name) // it logs and records its result
	}()
	return nil
}

// BackUpNow makes a scheduled backup ahead of its time, and waits for it. The name is empty if there is no schedule.
// If ctx ends, the Scheduler stops.
func (s *Scheduler) BackUpNow(ctx context.Context) (name string, err error) {
	defer panics.Recover(&err)
	defer context.AfterFunc(ctx, s.cancel)()
	if status, err := s.Status(ctx); err != nil || status.NextAt == nil {
		return "", err
	}
	s.CheckDestination() // unlike a backup, it doesn't wait for a disk that hangs
	if problem := *s.destinationProblem.Load(); problem != "" {
		return "", errors.New(problem)
	}
	lock, err := s.source.DB.LockBackups(ctx)
	if err != nil {
		return "", err
	}
	if name, err = s.record(ctx, protocol.Backup{Kind: protocol.BackupScheduled}); err != nil {
		lock.Release()
		return "", err
	}
	return name, s.run(lock, name)
}

// record names a backup that begins.
func (s *Scheduler) record(ctx context.Context, b protocol.Backup) (name string, err error) {
	b.Name = newName(time.Now())
	b.IsRunning = true
	b.IsEncrypted = len(s.source.Recipients) > 0
	return b.Name, s.source.DB.RecordBackup(ctx, b)
}

// run releases the lock. It returns nil if the backup is stored, even with a problem.
func (s *Scheduler) run(lock *persistence.BackupLock, name string) error {
	s.running.Lock()
	defer s.running.Unlock()
	defer lock.Release()
	ctx, cancel := context.WithTimeout(s.lifetime, maxDuration)
	defer cancel()
	var summary *Summary
	err := s.withSeries(ctx, lock, func(own *ownSeries) (err error) {
		source := s.source
		source.omitsBucket = s.plan.lacksUploads()
		summary, err = own.add(ctx, source, name, s.plan)
		return err
	})
	var result protocol.Backup
	if summary != nil {
		result.Files, result.MissingFiles = summary.Files, summary.Missing
		result.CheckedFiles, result.RepairedFiles, result.DamagedFiles = summary.Checked, summary.Repaired, summary.Damaged
		s.recheckDestination()
	}
	log := s.log.With("name", name, "destination", s.plan.Destination.String(),
		"checked_files", result.CheckedFiles, "repaired_files", result.RepairedFiles, "damaged_files", result.DamagedFiles)
	switch {
	case s.lifetime.Err() != nil:
		return s.lifetime.Err() // the next holder of the lock records the interruption
	case err != nil:
		result.Error = publicText(err)
		log.Error("the backup has a problem", "error", result.Error)
	default:
		log.Info("backed up", "files", summary.Files, "missing_files", summary.Missing)
	}
	if err := lock.EndRun(s.lifetime, result); err != nil {
		log.Warn("the result of the backup could not be recorded, so it counts as failed", "error", err)
	}
	if summary != nil {
		return nil
	}
	return err
}

func (s *Scheduler) openDestination(ctx context.Context) (*blob.Destination, error) {
	if s.plan.IsDestinationUnset {
		return nil, errDestinationUnset
	}
	if s.plan.IsDefault && !s.plan.Destination.IsBucket() {
		if err := os.MkdirAll(string(s.plan.Destination), 0o700); err != nil {
			return nil, err
		}
	}
	return blob.OpenDestination(ctx, s.plan.Destination)
}

func (s *Scheduler) withSeries(ctx context.Context, lock *persistence.BackupLock, use func(*ownSeries) error) error {
	destination, err := s.openDestination(ctx)
	if err != nil {
		return err
	}
	defer destination.Close()
	own, err := openOwnSeries(ctx, s.source.DB, lock, destination, s.plan.Destination)
	if err != nil {
		return err
	}
	return use(own)
}

// SetEnabled turns the scheduled backups into the default destination on or off.
func (s *Scheduler) SetEnabled(ctx context.Context, isEnabled bool) error {
	if !s.plan.IsDefault {
		return s.refusal()
	}
	if err := s.source.DB.SetBacksUpToDataFolder(ctx, isEnabled); err != nil {
		return err
	}
	return s.start(ctx, protocol.Backup{Kind: protocol.BackupScheduled}) // if one is due
}

// DeleteAll deletes the backups in the default destination. Owners can't delete those in the operator's destinations.
func (s *Scheduler) DeleteAll(ctx context.Context) error {
	if !s.plan.IsDefault {
		return s.clearFormerDataFolder(ctx)
	}
	lock, err := s.source.DB.LockBackups(ctx)
	if err != nil {
		return err
	}
	defer lock.Release()
	ctx = s.lifetime // deleting many files can take longer than the request
	ownsAll := s.plan.Destination == s.plan.DataFolder
	if !ownsAll { // another server may use the same storage
		if ownsAll, err = s.source.Blobs.MayDelete(ctx, s.source.DB, s.source.Blobs.NewFileStorageType()); err != nil {
			return err
		}
	}
	return s.withSeries(ctx, lock, func(own *ownSeries) (err error) {
		if ownsAll {
			err = own.deleteOthers(ctx)
		}
		return errors.Join(err, own.prune(ctx, keepNone))
	})
}

func (s *Scheduler) clearFormerDataFolder(ctx context.Context) error {
	status, err := s.Status(ctx)
	switch {
	case err != nil:
		return err
	case !slices.ContainsFunc(status.Former, func(f protocol.FormerBackups) bool { return f.IsDataFolder && f.IsOwn }):
		return s.refusal()
	case status.DestinationProblem != "":
		return errCurrentUnusable
	}
	return s.DeleteFormer(ctx, s.plan.DataFolder)
}

// CheckDownload returns an error if the operator doesn't let owners have an archive, which contains the server's keys.
func (s *Scheduler) CheckDownload() error {
	if s.plan.IsOff {
		return s.refusal()
	}
	return nil
}

// Download writes a new archive that contains all files.
func (s *Scheduler) Download(ctx context.Context, to io.Writer) error {
	ctx, cancel := context.WithTimeout(ctx, maxDuration)
	defer cancel()
	source := s.source
	source.SnapshotTimeout = maxDownloadSnapshot
	source.withholdsKeys = true
	source.Recipients = nil // the owner may not have the private key
	summary, err := Create(ctx, source, to)
	if err == nil {
		summary.Record(ctx, s.source.DB, protocol.BackupDownloaded)
	}
	return err
}

// Record lets a server know of a backup outside its destination, unless the database is read-only or not upgraded yet.
func (s *Summary) Record(ctx context.Context, db *persistence.DB, kind protocol.BackupKind) {
	_ = db.RecordBackup(ctx, protocol.Backup{Kind: kind, Files: s.Files, MissingFiles: s.Missing})
}
