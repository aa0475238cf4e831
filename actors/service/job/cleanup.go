package job

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	// How long Begin may delay the reply to the moderator.
	cleanupHeadStart       = 3 * time.Second
	serverCleanupHeadStart = 6 * time.Second

	maxCleanups    = protocol.MaxBannedAtOnce // that one call of Continue works on
	cleanupsAtOnce = 4
	groupsAtOnce   = 4 // for each cleanup
	// minCleanupDuration keeps a cleanup open, because the user's last messages may still be unstored.
	minCleanupDuration = time.Minute
)

// Cleanups moves the recent messages, thread names and reactions of sanctioned users to the trash. After a server ban, it adds
// their profile, friend requests and unanswered direct messages. Postgres stores a cleanup with its sanction, so Continue
// finishes whatever Begin leaves.
type Cleanups struct {
	DB      *persistence.DB
	Cluster dispatch.Asker
	Log     *slog.Logger
}

// Begin removes the newest messages of users who were just sanctioned in a community, or on the server if that is zero.
// It reports nothing, because the moderator must not learn what they wrote in hidden channels.
func (j Cleanups) Begin(ctx context.Context, in protocol.CommunityID, users ...protocol.UserID) {
	headStart := cleanupHeadStart
	if in.IsZero() {
		headStart = serverCleanupHeadStart
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), headStart)
	defer cancel()
	cleanups, err := j.DB.CleanupsOf(ctx, in, users)
	var running errgroup.Group
	running.SetLimit(cleanupsAtOnce)
	for _, c := range cleanups {
		running.Go(func() error {
			for {
				if found, removed, err := j.removeBatch(ctx, c); err != nil || found < protocol.MaxErased || removed == 0 {
					return err
				}
			}
		})
	}
	if err = errors.Join(err, running.Wait()); err != nil {
		j.Log.Debug("a background job will finish a cleanup", "community", in, "error", err)
	}
}

// Continue removes one batch for each unfinished cleanup. Call it again while more is true.
func (j Cleanups) Continue(ctx context.Context, now protocol.Instant) (more bool, err error) {
	cleanups, err := j.DB.Cleanups(ctx, maxCleanups)
	if err != nil {
		return false, err
	}
	for _, c := range cleanups {
		found, removed, err := j.removeBatch(ctx, c)
		isFinished := found == 0 && now.Time().Sub(c.At.Time()) >= minCleanupDuration
		if err == nil && isFinished {
			err = j.DB.FinishCleanup(ctx, c)
		}
		if err != nil {
			return false, err
		}
		more = more || removed > 0 || isFinished
	}
	return more, nil
}

// removeBatch skips actors that do not answer, so that they do not hold up the others.
func (j Cleanups) removeBatch(ctx context.Context, c persistence.Cleanup) (found, removed int, err error) {
	closed, err := j.DB.CleanUpReports(ctx, c)
	if err != nil {
		return 0, 0, err
	}
	if len(closed) > 0 { // after a failure, reviewers see the change at their next load
		_, _ = j.Cluster.Ask(ctx, string(protocol.KindInstance), protocol.InstanceKey, &protocol.AnnounceReports{Changed: closed})
	}
	if c.Community.IsZero() {
		groups, err := j.DB.GroupsToClean(ctx, c, protocol.MaxErased /* limit */)
		if err != nil {
			return 0, 0, err
		}
		request := &protocol.CleanUp{Act: c.Act}
		found, removed = len(groups), askGroups(ctx, j.Cluster, j.Log, groups, request)
		if _, err := j.Cluster.Ask(ctx, string(protocol.KindUser), c.Users[0].String(), request); err != nil {
			j.Log.Debug("the profile of a banned user stays until the next run", "user", c.Users[0], "error", err)
			found++
		}
	}
	messages, err := j.DB.MessagesToClean(ctx, c, protocol.MaxErased /* limit */)
	if err != nil {
		return 0, 0, err
	}
	removal := &protocol.Removal{By: c.Moderator, Reason: c.Reason, Act: c.Act}
	for place, ids := range groupByPlace(messages) {
		if _, err := dispatch.AskPlace(ctx, j.Cluster, place, &protocol.EraseMessages{Messages: ids, Removal: removal}); err != nil {
			j.Log.Debug("messages of a sanctioned user stay until the next run, because their channel did not answer",
				"in", place.String(), "error", err)
			continue
		}
		removed += len(ids)
	}
	additions, err := j.DB.AdditionsToClean(ctx, c, protocol.MaxErased /* limit */)
	if err != nil {
		return 0, 0, err
	}
	return found + len(messages) + len(additions), removed + eraseAdditions(ctx, j.Cluster, j.Log, additions, removal), nil
}

// askGroups returns how many groups have done what was asked.
func askGroups(ctx context.Context, cluster dispatch.Asker, log *slog.Logger, groups []protocol.GroupID, request *protocol.CleanUp) int {
	var done atomic.Int64
	var asks errgroup.Group
	asks.SetLimit(groupsAtOnce)
	for _, id := range groups {
		asks.Go(func() error {
			_, err := dispatch.AskPlace(ctx, cluster, protocol.InGroup(id), request)
			if err == nil {
				done.Add(1)
			}
			return err
		})
	}
	if err := asks.Wait(); err != nil {
		log.Debug("some direct messages wait for the next run, because their groups did not answer", "act", request.Act, "error", err)
	}
	return int(done.Load())
}

func groupByPlace(messages []persistence.PlacedMessage) map[protocol.Place][]protocol.MessageID {
	messagesIn := map[protocol.Place][]protocol.MessageID{}
	for _, m := range messages {
		messagesIn[m.Place] = append(messagesIn[m.Place], m.ID)
	}
	return messagesIn
}
