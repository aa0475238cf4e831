package admin

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// checkBackups tries the destination, and reports what the running server knows about its backups.
func (e *examination) checkBackups(ctx context.Context) {
	const subject = "backups"
	if e.server == nil {
		e.checkDestinationWithoutServer(ctx)
		return
	}
	var s protocol.BackupStatus
	reply, err := e.server.send(ctx, http.MethodPost, backupsPath, nil)
	if err = cmp.Or(err, json.Unmarshal(reply, &s)); err != nil {
		e.note(subject, "see the server's log", "not checked: %s", firstLine(err))
		return
	}
	if s.DestinationProblem != "" {
		e.unusableDestination(s.Destination, s.DestinationProblem)
	} else if e.server.Token != "" { // the schedule begins when there is an owner
		e.checkBackupHealth(s)
	}
	e.checkStoredBackups(s)
	e.checkFormerBackups(s.Former)
}

func (e *examination) checkDestinationWithoutServer(ctx context.Context) {
	if e.BackupTo == "" {
		return
	}
	if problem := backup.Probe(ctx, e.BackupTo); problem != "" {
		e.unusableDestination(e.BackupTo.String(), problem)
	} else {
		e.ok("backups", "this command can use %s; the server tries it with its own access when it starts", e.BackupTo)
	}
}

func (e *examination) unusableDestination(destination, problem string) {
	cause, remedy, _ := strings.Cut(problem, backup.RemedySeparator)
	e.problem("backups", remedy, "the destination %s can't be used: %s", destination, cause)
}

func (e *examination) checkBackupHealth(s protocol.BackupStatus) {
	const subject = "backups"
	switch {
	case s.IsCopy:
		e.note("test copy", "if it replaces the original, stop it and run rookery end-copy",
			"this server sends no email or push, makes no scheduled backups and deletes no files")
	case s.Health == protocol.BackupOff:
		e.ok(subject, "turned off with --backup-to")
	case s.Health == protocol.BackupFailed:
		e.problem(subject, "fix the cause, then choose Back up now in This server → Storage and backups → Backups",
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
}

func (e *examination) checkStoredBackups(s protocol.BackupStatus) {
	const subject = "backups"
	if s.IsEncrypted && s.Destination != "" {
		e.ok(subject, "new backups are encrypted, so rookery restore needs the private key as --identity")
	}
	if len(s.Stored) > 0 && s.Stored[0].CheckedFiles > 0 {
		const result = "the last backup has checked %d stored files: %d repaired, %d still damaged"
		if b := s.Stored[0]; b.RepairedFiles+b.DamagedFiles > 0 {
			e.note(subject, "check the destination's disk, and run rookery backup verify",
				result, b.CheckedFiles, b.RepairedFiles, b.DamagedFiles)
		} else if b.Error == "" {
			e.ok(subject, "the last backup has checked %s and found no damage", pluralize(int(b.CheckedFiles), "stored file"))
		}
	}
	if s.LacksUploads && s.NextAt != nil {
		e.note(subject, "set --backup-to to another bucket or a disk",
			"backups in %s have the database, but lack the uploads in the same bucket", s.Destination)
	} else if s.IsDataFolder && s.NextAt != nil {
		e.note(subject, "set --backup-to to another disk or a bucket", "backups in %s can bring back deleted data, but don't "+
			"protect against losing the disk; and they share each upload with the server, so a damaged upload is lost", s.Destination)
	}
	if last := s.LastSuccess; last != nil && last.MissingFiles > 0 {
		e.note(subject, "check that the file storage is mounted", "the last backup lacks %d of %d files", last.MissingFiles, last.Files)
	}
	if s.OtherSeries > 0 {
		e.note(subject, "see rookery backup list, and delete the folders that no one needs",
			"the destination also has backups of another server, or from before a restore, which are never deleted automatically")
	}
}

func (e *examination) checkFormerBackups(list []protocol.FormerBackups) {
	for _, former := range list {
		remedy := "unless this server is a clone of the one that made them, you can run rookery backup delete " + former.Destination
		switch {
		case !former.IsOwn && former.IsDataFolder:
			remedy = "they are another server's, or from before a restore: delete " + former.Folder + " there when no one needs them"
		case !former.IsOwn:
			remedy = "unless a clone uses them, delete " + former.Folder + " there; run rookery backup forget " + former.Destination
		case blob.Address(former.Destination).IsBucket():
			remedy += ", with the parameters that its URL had"
		}
		e.note("backups", remedy, "the former destination %s still has %s, with data that users may have deleted since",
			former.Destination, pluralize(len(former.Names), "backup"))
	}
}

func backupTime(at protocol.Instant) string { return at.Time().Local().Format("2006-01-02 15:04 MST") }
