package voiceroom

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// enforceNow replies when the media server enforces the current permissions. A reconciliation does that, unless one is
// running already: it may have read the old permissions. Then the participants are checked beside it, and the next
// reconciliation publishes the result.
func (s *State) enforceNow(t turn.Turn) turn.Outcome {
	s.admitted = admissions{check: s.checks + 1}
	wasRunning := s.reconciling
	out := s.reconcileThen(t, func(t turn.Turn, r *reconciliation) turn.Outcome {
		finished := s.finishReconciliation(t, r)
		finished.Unconfirmed = !r.confirms()
		return finished
	})
	if !wasRunning {
		return out
	}
	r := s.newReconciliation(t)
	out.Task = func(ctx context.Context) (turn.Continuation, error) {
		ctx, cancel := context.WithTimeout(ctx, reconcileTimeout)
		defer cancel()
		r.enforceOnly(ctx)
		return func(t turn.Turn) (turn.Outcome, error) {
			s.finishedChecks++
			s.admitted.record(r, s.users)
			return turn.Outcome{Timers: s.schedule(t.Now, repeatDelay), Unconfirmed: !r.confirms()}, nil
		}, nil
	}
	return out
}

// correction orders what overlapping checks tell the media server about one user.
type correction struct {
	sync.Mutex
	newest  int                // State.checks at the start of the newest check that got here
	blocked protocol.ActionSet // its result
	setAt   time.Time          // a list of participants from before this time is outdated
}

// correct sets what a user may not publish, by the result of this check or of a newer one.
func (r *reconciliation) correct(ctx context.Context, user protocol.UserID) error {
	entry, _ := r.room.corrections.LoadOrStore(user, &correction{})
	c, _ := entry.(*correction)
	c.Lock()
	defer c.Unlock()
	if r.room.checks > c.newest {
		c.newest, c.blocked = r.room.checks, r.blocked[user]
	}
	if p := r.listed[user]; c.blocked == protocol.BlockedSources(p.Blocked, p.Muted) && c.setAt.Before(r.listedAt) {
		return nil
	}
	defer func() { c.setAt = time.Now() }()
	return r.room.cfg.Media.SetBlocked(ctx, cmp.Or(r.room.node, r.host), r.room.id.String(), user.String(), c.blocked)
}

// confirms forgives only the failure of a media server, whose outage would otherwise stop all moderation.
func (r *reconciliation) confirms() bool {
	return r.allowed != nil && !errors.Is(errors.Join(r.outage, r.enforceErr), ErrNodeUnreachable)
}

// enforceOnly is the part of run that acts on the media server. The next reconciliation repeats what fails.
func (r *reconciliation) enforceOnly(ctx context.Context) {
	var participants []protocol.VoiceParticipant
	participants, r.outage = r.participants(ctx)
	if users := r.identify(participants); r.authorize(ctx, users) == nil && r.outage == nil {
		r.enforceAll(ctx, users)
	}
}

// checkParticipants is like State.authorize, but at once starts to remove those whose login has ended. That must not
// depend on the channel or group, which may be cut off.
func (r *reconciliation) checkParticipants(ctx context.Context, users []protocol.UserID, tickets []protocol.AnyID) ([]allowedUser, error) {
	if len(users) == 0 {
		return nil, nil
	}
	profiles, err := r.room.db.VoiceUsers(ctx, r.room.id, users, tickets)
	if err != nil {
		return nil, err
	}
	r.removals = map[protocol.UserID]func() error{}
	var removing sync.WaitGroup
	for _, id := range users {
		if !r.noParticipants && !slices.ContainsFunc(profiles, func(p persistence.VoiceProfile) bool { return p.User.ID == id }) {
			removal := sync.OnceValue(func() error { return r.enforce(ctx, id, false /* stays */) })
			r.removals[id] = removal
			removing.Go(func() { _ = removal() }) // enforceAll reports the error
		}
	}
	allowed, err := r.room.checkPermissions(ctx, profiles)
	if err != nil {
		removing.Wait() // enforceAll won't run
	}
	return allowed, err
}

// isExtraConnection reports whether an identity is "<user>#<name>". LiveKit lets any token open such further connections
// for publishing. They would escape moderation.
func isExtraConnection(identity string) bool {
	user, _, hasName := strings.Cut(identity, "#")
	_, err := protocol.ParseID[protocol.UserID](user)
	return hasName && err == nil
}

func (r *reconciliation) removeExtras(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, enforceTimeout)
	defer cancel()
	for _, identity := range r.extras {
		if err := r.room.cfg.Media.Remove(ctx, cmp.Or(r.room.node, r.host), r.room.id.String(), identity); err != nil {
			return err
		}
	}
	return nil
}
