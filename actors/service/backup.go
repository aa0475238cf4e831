package service

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.BackupGet, (*Service).backupStatus)
	atEdge(protocol.BackupStart, (*Service).startBackup)
	atEdge(protocol.BackupSchedule, (*Service).scheduleBackups)
	atEdge(protocol.BackupDeleteAll, (*Service).deleteBackups)
	atEdge(protocol.BackupCheckDownload, (*Service).checkBackupDownload)
	atEdge(protocol.BackupDownload, (*Service).grantBackupDownload)
}

func (s *Service) backupStatus(c command[protocol.None]) (protocol.BackupStatus, error) {
	return s.cfg.Backups.Status(c)
}

func (s *Service) startBackup(c command[protocol.None]) (protocol.BackupStatus, error) {
	if err := s.cfg.Backups.Start(c); err != nil {
		return protocol.BackupStatus{}, err
	}
	return s.cfg.Backups.Status(c)
}

func (s *Service) scheduleBackups(c command[protocol.ScheduleBackups]) (protocol.BackupStatus, error) {
	if err := s.cfg.Backups.SetEnabled(c, c.Req.Enabled); err != nil {
		return protocol.BackupStatus{}, err
	}
	return s.cfg.Backups.Status(c)
}

func (s *Service) deleteBackups(c command[protocol.None]) (protocol.BackupStatus, error) {
	if err := s.cfg.Backups.DeleteAll(c); err != nil {
		return protocol.BackupStatus{}, err
	}
	return s.cfg.Backups.Status(c)
}

func (s *Service) checkBackupDownload(command[protocol.None]) (protocol.Success, error) {
	return protocol.Success{Success: true}, nil
}

// grantBackupDownload fails unless the download is in the audit log. Package httpapi sends the archive.
func (s *Service) grantBackupDownload(c command[protocol.None]) (protocol.None, error) {
	return protocol.None{}, s.cfg.DB.StoreAudit(c, persistence.AuditOf(c))
}
