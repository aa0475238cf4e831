package main

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// checkOwnership renews the database's claim to its file storage, and logs each change of the result.
func (s *server) checkOwnership(ctx context.Context) protocol.Ownership {
	ownership, err := s.blobs.Ownership(ctx, s.db)
	if err != nil && ctx.Err() == nil {
		s.log.Warn("the claim to the file storage could not be checked or renewed", "error", err)
	}
	if ownership == protocol.OwnershipUnknown {
		return ownership
	}
	previous, _ := s.ownership.Swap(ownership).(protocol.Ownership)
	log := s.log.With("storage", s.blobs.String())
	switch ownership {
	case cmp.Or(previous, protocol.OwnershipOwn):
	case protocol.OwnershipForeign:
		log.Warn("the file storage belongs to another database, so this server deletes no files: " +
			"check --data and --database-url, or run rookery storage claim if this server replaces the other one")
	case protocol.OwnershipCopy:
		s.log.Warn(copyNotice)
	case protocol.OwnershipPending:
		log.Info("Postgres has a new address: this server deletes no files until the old one hasn't used the storage for 30 minutes")
	default:
		log.Info("the file storage belongs to this database now")
	}
	return ownership
}

// renewClaim is the periodic task.
func (s *server) renewClaim(ctx context.Context) {
	if s.checkOwnership(ctx) == protocol.OwnershipUnknown {
		s.storage.lastAttempt.Store(nil) // makes a survey due, which reports an outage
	}
}

// recentOwnership asks a bucket only until it has answered once. From then on, renewClaim keeps the result current.
func (s *server) recentOwnership(ctx context.Context) protocol.Ownership {
	ownership, isKnown := s.ownership.Load().(protocol.Ownership)
	switch {
	case !s.usesBucket(), !isKnown:
		return s.checkOwnership(ctx)
	case s.storage.failure.Load() != nil:
		return protocol.OwnershipUnknown
	}
	return ownership
}

// examineStorage is for rookery doctor, which must see the present state of a bucket.
func (s *server) examineStorage(ctx context.Context) (protocol.StorageHealth, error) {
	if s.usesBucket() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), surveyTimeout) // a canceled survey would count as an outage
		defer cancel()
		s.surveyStorage(ctx)
		s.checkOwnership(ctx)
	}
	return s.storageHealth(ctx)
}

// storageHealth is for the owners, whose open tabs ask for it every minute.
func (s *server) storageHealth(ctx context.Context) (health protocol.StorageHealth, err error) {
	ctx, cancel := context.WithTimeout(ctx, surveyTimeout)
	defer cancel()
	backups, err := s.backups.Status(ctx)
	if err != nil {
		return health, err
	}
	health.Backups = backups.Health
	health.KeptOrphans, err = s.db.KeptOrphans(ctx, s.blobs.StorageTypes())
	health.LowDisks = s.lowDisks(ctx)
	health.Ownership = s.recentOwnership(ctx)
	return health, err
}

func (s *server) lowDisks(ctx context.Context) []protocol.LowDisk {
	ctx, cancel := context.WithTimeout(ctx, compareTimeout)
	defer cancel()
	disks := []protocol.LowDisk{}
	for _, answer := range s.nodeDirectory.Loads(ctx) {
		if load, ok := answer.Reply.(*protocol.NodeLoad); ok && load.LowDisk != nil {
			load.LowDisk.Node = cmp.Or(answer.Node.Name, answer.Node.ID)
			disks = append(disks, *load.LowDisk)
		}
	}
	return disks
}
