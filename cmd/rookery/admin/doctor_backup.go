package admin

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// checkBackups reports what the running server knows about its backups.
func (e *examination) checkBackups(ctx context.Context) {
	const subject = "backups"
	if e.server == nil || e.server.Token == "" {
		return
	}
	s, err := call(ctx, e.server, protocol.BackupGet, protocol.None{})
	switch {
	case err != nil:
		e.note(subject, "see the server's log", "not checked: %s", firstLine(err))
	case s.IsCopy:
		e.note("test copy", "if it replaces the original, stop it and run rookery end-copy",
			"this server sends no email or push, makes no scheduled backups and deletes no files")
	case s.Health == protocol.BackupOff:
		e.ok(subject, "turned off with --backup-to")
	case s.Health == protocol.BackupFailed:
		e.problem(subject, "fix the cause, then choose Back up now in the server settings",
			"the last backup to %s had a problem: %s", s.Destination, cmp.Or(s.LastAttempt.Error, "another attempt is running"))
	case s.Health == protocol.BackupOverdue:
		e.problem(subject, "see the server's log", "the backup to %s is overdue", s.Destination)
	case s.Health == protocol.BackupOK:
		e.ok(subject, "the last backup is from %s", backupTime(s.LastSuccess.StartedAt))
	case s.NextAt != nil:
		e.ok(subject, "the first backup is due at %s", backupTime(*s.NextAt))
	default:
		e.note(subject, "set --backup-to, or run rookery backup regularly", "there is no recent backup, and none is scheduled")
	}
	if s.IsDataFolder && s.NextAt != nil {
		e.note(subject, "set --backup-to to another disk or a bucket", "backups in %s don't protect against losing the disk", s.Destination)
	}
	if last := s.LastSuccess; last != nil && last.MissingFiles > 0 {
		e.note(subject, "check that the file storage is mounted", "the last backup lacks %d of %d files", last.MissingFiles, last.Files)
	}
	if s.OtherSeries > 0 {
		e.note(subject, "see rookery backup list, and delete the folders that no one needs",
			"the destination also has backups of another server, or from before a restore, which are never deleted automatically")
	}
}

func backupTime(at protocol.Instant) string { return at.Time().Local().Format("2006-01-02 15:04 MST") }
