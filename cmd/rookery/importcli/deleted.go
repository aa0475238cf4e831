package importcli

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Values of Command.IfDeleted.
const (
	Restore = "restore"
	Purge   = "purge"
	Skip    = "skip"
)

// CheckIfDeleted returns an error unless a value is valid for Command.IfDeleted.
func CheckIfDeleted(value string) error {
	if value != "" && value != Restore && value != Purge && value != Skip {
		return errors.New("choose restore, purge or skip")
	}
	return nil
}

// settleDeleted applies IfDeleted to the deleted communities of a job, and prints what becomes of each.
func (c Command) settleDeleted(ctx context.Context, target importer.Target, job *importer.Job) error {
	deleted, err := job.DeletedCommunities(ctx, target.DB)
	if err != nil {
		return err
	}
	job.Communities = maps.Clone(job.Communities)
	for _, community := range deleted {
		outcome := "creates it anew"
		switch {
		case c.IfDeleted == Skip:
			if delete(job.Communities, community.ID); len(job.Communities) == 0 {
				return errors.New("--if-deleted skip leaves no community to import")
			}
			outcome = "skips it"
		case !community.IsTrashed:
		case c.IfDeleted == "":
			return fmt.Errorf("%w: add --if-deleted restore to bring it back, or --if-deleted purge to delete it permanently "+
				"and import it anew", &importer.TrashedError{Name: community.Name})
		case c.IfDeleted == Restore:
			outcome = "restores it"
		default:
			outcome = "deletes it permanently and creates it anew"
		}
		fmt.Fprintf(c.Out, "The community %q was deleted. The import %s.\n\n", community.Name, outcome)
		if community.IsTrashed && c.IfDeleted != Skip && !c.DryRun {
			if err := c.takeOutOfTrash(ctx, target, community.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// takeOutOfTrash acts in place of the community's actor, because the server may be stopped.
func (c Command) takeOutOfTrash(ctx context.Context, target importer.Target, id protocol.CommunityID) (err error) {
	lease := persistence.Lease{Kind: string(protocol.KindCommunity), ID: id.String()}
	if lease.Epoch, err = target.DB.TakeLease(ctx, lease.Kind, lease.ID, "import"); err != nil {
		return err
	}
	operator := protocol.Caller{Owner: true, Operator: true}
	audited := func(kind string) context.Context {
		record := protocol.NewAuditRecord(kind, operator)
		record.Subject, record.Target = protocol.AuditTrash, protocol.AnyID(id)
		return persistence.WithAudit(ctx, record)
	}
	if c.IfDeleted == Purge {
		return target.DB.PurgeCommunity(audited(protocol.CommunityPurge.Name), lease, id, operator)
	}
	_, err = target.DB.RestoreCommunity(audited(protocol.CommunityRestore.Name), lease, id, operator, protocol.InstantOf(time.Now()))
	if err != nil {
		return err
	}
	return target.Reload(ctx)
}
