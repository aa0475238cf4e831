package service

import (
	"context"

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
	atEdge(protocol.BackupReplaceKeys, (*Service).replaceKeys)
	afterActor(protocol.UserRole, func(s *Service, c command[protocol.SetUserRole], u *protocol.AdminUser) (*protocol.AdminUser, error) {
		return u, s.cfg.CheckKeys(c) // a ban or deletion of an owner also begins with a demotion
	})
}

func (s *Service) backupStatus(c command[protocol.None]) (protocol.BackupStatus, error) {
	return s.cfg.Backups.Status(c)
}

func (s *Service) startBackup(c command[protocol.None]) (protocol.BackupStatus, error) {
	hasFreshLogin, err := s.cfg.DB.MayActIrreversibly(c, c.Caller, now())
	if err != nil {
		return protocol.BackupStatus{}, err
	}
	if err := s.cfg.Backups.Start(c, hasFreshLogin); err != nil {
		return protocol.BackupStatus{}, err
	}
	return s.cfg.Backups.Status(c)
}

func (s *Service) scheduleBackups(c command[protocol.ScheduleBackups]) (protocol.BackupStatus, error) {
	if err := s.cfg.Backups.SetEnabled(c, c.Req.Enabled); err != nil {
		return protocol.BackupStatus{}, err
	}
	if !c.Req.Enabled {
		s.reportBackupAction(c)
	}
	return s.cfg.Backups.Status(c)
}

func (s *Service) deleteBackups(c command[protocol.None]) (protocol.BackupStatus, error) {
	if err := s.cfg.Backups.DeleteAll(c); err != nil {
		return protocol.BackupStatus{}, err
	}
	s.reportBackupAction(c)
	return s.cfg.Backups.Status(c)
}

func (s *Service) replaceKeys(c command[protocol.ReplaceKeys]) (protocol.BackupStatus, error) {
	if err := s.cfg.ReplaceKeys(c, persistence.KeyReplacement{ID: c.Req.KeyID, IsManual: true}); err != nil {
		return protocol.BackupStatus{}, err
	}
	return s.cfg.Backups.Status(c)
}

func (s *Service) checkBackupDownload(command[protocol.None]) (protocol.Success, error) {
	return protocol.Success{Success: true}, s.cfg.Backups.CheckDownload()
}

// grantBackupDownload fails unless the download is in the audit log. Package httpapi sends the archive.
func (s *Service) grantBackupDownload(c command[protocol.None]) (protocol.None, error) {
	if err := s.cfg.Backups.CheckDownload(); err != nil {
		return protocol.None{}, err
	}
	if err := s.cfg.DB.StoreAudit(c, persistence.AuditOf(c)); err != nil {
		return protocol.None{}, err
	}
	s.reportBackupAction(c)
	return protocol.None{}, nil
}

// reportBackupAction emails the owners, even if the caller has canceled the request.
func (s *Service) reportBackupAction(ctx context.Context) {
	if err := s.cfg.DB.EmailOwners(context.WithoutCancel(ctx), persistence.EmailBackupAction, ""); err != nil {
		s.cfg.Log.Warn("the owners could not be emailed about an action on backups", "error", err)
	}
}
