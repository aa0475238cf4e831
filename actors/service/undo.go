package service

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/undo"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.AuditPreviewUndo, (*Service).previewUndo)
	afterActor(protocol.AuditUndo, (*Service).undoActions)
	beforeActor(protocol.ThreadUpdate, func(_ *Service, c command[protocol.UpdateThread]) error {
		c.Req.NamedBy, _ = c.Value(affectedUserKey{}).(protocol.UserID)
		return nil
	})
}

// affectedUserKey has the user whom the entry that is being undone has affected.
type affectedUserKey struct{}

const (
	undoPageSize     = 500
	maxPreviewPages  = 200
	maxUndoNames     = 5
	maxUndoPosts     = 1000 // of one webhook in one step
	maxRemovedAtOnce = 100
	undoStepTime     = 2 * time.Second // after which a request reports its progress
)

// unfinished is the state of an action that the next request continues.
const unfinished protocol.UndoState = "UNFINISHED"

// alreadyUndone has the refusals which say that someone else was faster.
var alreadyUndone = []protocol.Reason{protocol.ReasonAlreadyMember, protocol.ReasonAlreadyPinned, protocol.ReasonNotPinned}

var errUndoSince = protocol.Invalid([]protocol.FieldError{
	{Field: "since", Rule: "isDateString", Message: "since must be a time such as 2030-01-31T18:00:00Z"},
})

// undoing has what a preview, a step of undoing and the granting of an appeal share.
type undoing struct {
	*Service
	query    persistence.AuditQuery
	since    time.Time
	grant    *protocol.TrashGrant
	hasTrash bool
	links    []protocol.AnyID // that work again
	groups   []protocol.UndoGroup
	refusal  error // the latest one
}

func (s *Service) newUndoing(ctx context.Context, caller protocol.Caller,
	req protocol.UndoActions, g *protocol.TrashGrant) (*undoing, error) {
	since, err := time.Parse(time.RFC3339, req.Since)
	if err != nil {
		return nil, errUndoSince
	}
	settings, err := s.cfg.DB.TrashSettings(ctx)
	query := persistence.AuditQuery{
		Community: req.CommunityID, Reader: caller, Grant: *g.Audit, Actor: &req.ActorID, Token: req.ContinuationToken, Limit: undoPageSize,
	}
	return &undoing{
		Service: s, query: query, since: since, grant: g, hasTrash: settings.Days > 0, links: req.LinkIDs, groups: []protocol.UndoGroup{},
	}, err
}

func (u *undoing) count(a *persistence.LoggedAction, state protocol.UndoState) {
	i := slices.IndexFunc(u.groups, func(g protocol.UndoGroup) bool { return g.Kind == a.Entry.Kind && g.State == state })
	if i < 0 {
		i = len(u.groups)
		u.groups = append(u.groups, protocol.UndoGroup{Kind: a.Entry.Kind, State: state, Names: []string{}})
	}
	g := &u.groups[i]
	g.Count++
	name := cmp.Or(protocol.ValueOr(a.Entry.TargetName, ""), a.Username)
	if !a.Entry.Hidden && name != "" && len(g.Names) < maxUndoNames && !slices.Contains(g.Names, name) {
		g.Names = append(g.Names, name)
	}
}

// countLostOverrides lists what channels had allowed a removed member personally, which the trash doesn't keep.
func (u *undoing) countLostOverrides(a *persistence.LoggedAction) {
	if slices.ContainsFunc(a.Items, func(i persistence.ActionItem) bool { return i.LacksOverrides }) {
		lost := *a
		lost.Entry.Kind = protocol.OverrideChange.Name
		u.count(&lost, protocol.UndoFinal)
	}
}

// inverseOf returns nil if the action has none.
func (u *undoing) inverseOf(a *persistence.LoggedAction) *undo.Inverse {
	if a.IsUsedSince && undo.HidesChannel(a.Entry.AuditEntry) { // what was written in private stays private
		return nil
	}
	inverse, exists := undo.InverseOf(a.Entry.AuditEntry)
	if !exists || inverse.NeedsTrash && !u.hasTrash {
		return nil
	}
	return &inverse
}

// postsOf lists what was sent with the URL of a webhook that an action has created or reset.
func (u *undoing) postsOf(ctx context.Context, a *persistence.LoggedAction) ([]persistence.PlacedMessage, error) {
	if a.Entry.Kind != protocol.WebhookCreate.Name && a.Entry.Kind != protocol.WebhookRenew.Name || !u.hasTrash || a.Entry.Hidden {
		return nil, nil
	}
	return u.cfg.DB.WebhookPosts(ctx, a.Entry.ID, maxUndoPosts)
}

func (s *Service) undoActions(c command[protocol.UndoActions], g *protocol.TrashGrant) (progress protocol.UndoProgress, err error) {
	u, err := s.newUndoing(c, c.Caller, c.Req, g)
	if err != nil {
		return progress, err
	}
	actions, err := s.cfg.DB.LoggedActions(c, u.query, u.since)
	if err != nil {
		return progress, err
	}
	var acts []protocol.AnyID
	for i := range actions {
		if u.mayStopCleanup(&actions[i]) {
			acts = append(acts, actions[i].Entry.ID)
		}
	}
	if err := s.cfg.DB.StopCleanups(c, acts, c.Caller.UserID); err != nil {
		return progress, err
	}
	began := time.Now()
	for i := range actions {
		a := &actions[i]
		if len(a.Items) > 0 || !a.IsUndone && u.inverseOf(a) != nil {
			state, err := u.undo(c, a)
			if err != nil {
				return progress, err
			}
			if state == unfinished {
				progress.ContinuationToken = new(a.TokenBefore())
				break
			}
			if a.HasLostItems {
				state = worst(state, protocol.UndoFinal)
			}
			if state == protocol.UndoPossible {
				progress.Undone++
			} else {
				u.count(a, state)
			}
		}
		if i == undoPageSize-1 || time.Since(began) > undoStepTime {
			progress.ContinuationToken = new(a.Token())
			break
		}
	}
	progress.Failed = u.groups
	return progress, nil
}

// mayStopCleanup reports whether the caller may restore all that an action has removed. A cleanup that has found nothing yet must
// stop too, because it would take what earlier acts give back.
func (u *undoing) mayStopCleanup(a *persistence.LoggedAction) bool {
	return u.grant.Includes(protocol.TrashedMessages) && len(u.restorableItems(a)) == len(a.Items)
}

// undo returns UndoPossible only if all of an action is undone. It leaves the permission checks to the operations that it calls,
// because earlier steps may have outdated the grant.
func (u *undoing) undo(ctx context.Context, a *persistence.LoggedAction) (protocol.UndoState, error) {
	// Otherwise, undoing the kick of an accomplice would return what they were given before it.
	ids, users := undo.Granted(a.Entry.AuditEntry)
	ids = slices.DeleteFunc(ids, func(id string) bool { return slices.Contains(u.grant.Protected, id) })
	if len(ids) > 0 && u.grant.Includes(protocol.TrashedHolders) {
		if err := u.cfg.DB.CancelWaiting(ctx, u.query.Community, ids, users); err != nil {
			return "", err
		}
	}
	ofPosts, err := u.removePosts(ctx, a)
	if err != nil || ofPosts == unfinished {
		return ofPosts, err
	}
	ofItems, err := u.restoreItems(ctx, a)
	if err != nil {
		return "", err
	}
	u.countLostOverrides(a)
	ofChanges, err := u.revert(ctx, a)
	state := worst(ofPosts, ofItems, ofChanges)
	if err == nil && state == protocol.UndoPossible {
		err = u.cfg.DB.MarkUndone(ctx, a.Entry.ID)
	}
	return state, err
}

// worst returns the state of an action from those of its parts.
func worst(parts ...protocol.UndoState) protocol.UndoState {
	for _, state := range []protocol.UndoState{protocol.UndoRefused, protocol.UndoFinal, protocol.UndoManual, protocol.UndoPossible} {
		if slices.Contains(parts, state) {
			return state
		}
	}
	return protocol.UndoGone
}

// run sends all requests, even after a refusal. It returns an error only if trying again could help.
func (u *undoing) run(ctx context.Context, a *persistence.LoggedAction, requests []undo.Request) (protocol.UndoState, error) {
	states := make([]protocol.UndoState, len(requests))
	for i, r := range requests {
		_, err := u.do(ctx, r, a)
		switch refusal := refusalIn(err); {
		case err == nil:
			states[i] = protocol.UndoPossible
			continue
		case refusal == nil:
			return "", err
		case errors.Is(err, protocol.ErrFileNotFound):
			states[i] = protocol.UndoFinal
		case slices.Contains(alreadyUndone, refusal.Reason):
			states[i] = protocol.UndoGone
			continue
		case a.Entry.Hidden, errors.Is(err, protocol.ErrNotInTrash): // "not found" stands for a missing permission
			states[i] = protocol.UndoRefused
		case refusal.Code == protocol.CodeNotFound && r.Op.Method == http.MethodDelete: // someone else was faster
			states[i] = protocol.UndoGone
		case refusal.Code == protocol.CodeNotFound, refusal.Reason == protocol.ReasonMemberNotFound: // it has nothing to return to
			states[i] = protocol.UndoManual
		default:
			states[i] = protocol.UndoRefused
		}
		u.refusal = err
	}
	return worst(states...), nil
}

func (u *undoing) restoreItems(ctx context.Context, a *persistence.LoggedAction) (protocol.UndoState, error) {
	var states []protocol.UndoState
	for _, item := range a.Items {
		r := undo.Request{Op: &protocol.TrashRestore.Operation, Fields: map[string]any{"itemId": item.ID}}
		r.Fields["keepLink"] = slices.Contains(u.links, item.ID)
		if item.Kind == protocol.TrashedChannel {
			r = undo.Request{Op: &protocol.ChannelRestore.Operation}
		}
		state, err := u.run(ctx, a, []undo.Request{r})
		isLeft := false
		if err == nil && state != protocol.UndoPossible {
			isLeft, err = u.cfg.DB.IsInTrash(ctx, u.query.Community, item.ID)
		}
		if err != nil {
			return "", err
		}
		if state == protocol.UndoPossible || isLeft { // otherwise, someone else was faster
			states = append(states, state)
		}
	}
	return worst(states...), nil
}

// revert undoes what the trash doesn't have, and then checks the result.
func (u *undoing) revert(ctx context.Context, a *persistence.LoggedAction) (protocol.UndoState, error) {
	inverse := u.inverseOf(a)
	if inverse == nil {
		return protocol.UndoGone, nil
	}
	subjects := inverse.Subjects(a.Entry.Kind)
	present, exists, err := u.present(ctx, a, subjects)
	if !exists {
		return protocol.UndoGone, err
	}
	state, err := u.run(ctx, a, inverse.Requests(a.Entry.AuditEntry, present))
	if err != nil {
		return "", err
	}
	present, exists, err = u.present(ctx, a, subjects)
	if exists && state == protocol.UndoRefused && len(inverse.Requests(a.Entry.AuditEntry, present)) == 0 { // someone else was faster
		state = protocol.UndoGone
	}
	if exists && undo.Remains(a.Entry.AuditEntry, present) {
		state = worst(state, protocol.UndoManual)
	}
	return state, err
}

// present reads what an action has changed, as it is now.
func (u *undoing) present(ctx context.Context, a *persistence.LoggedAction,
	subjects []protocol.AuditSubject) (p undo.Present, exists bool, err error) {
	fields, surroundings, err := u.cfg.DB.PresentSubjects(ctx, subjects, u.query.Community, a.Entry.AuditEntry)
	if err != nil || len(fields) > 0 && fields[0] == nil {
		return p, false, err
	}
	if err := json.Unmarshal(surroundings, &p); err != nil {
		return p, false, err
	}
	if t := a.EarlierTimeout; t != nil {
		p.EarlierTimeoutEnd = t.End
		p.EarlierTimeoutReason = t.Reason
	}
	for _, subject := range fields {
		p.Add(subject)
	}
	if a.Entry.Kind != protocol.ThreadUpdate.Name {
		return p, true, nil
	}
	reply, err := u.do(ctx, undo.Request{Op: &protocol.MessageGet.Operation}, a)
	if err != nil {
		if refusalIn(err) != nil {
			err = nil
		}
		return p, false, err
	}
	var first protocol.Message
	encoded, err := json.Marshal(reply) // another node has sent JSON
	err = cmp.Or(err, json.Unmarshal(encoded, &first))
	p.AddThread(protocol.ValueOr(first.Thread(), protocol.NamedThread{}))
	return p, err == nil, err
}

// removePosts moves a batch of what a webhook has posted to the trash.
func (u *undoing) removePosts(ctx context.Context, a *persistence.LoggedAction) (protocol.UndoState, error) {
	posts, err := u.postsOf(ctx, a)
	if err != nil {
		return "", err
	}
	byChannel := map[protocol.ChannelID][]protocol.MessageID{}
	for _, m := range posts {
		byChannel[m.Channel] = append(byChannel[m.Channel], m.ID)
	}
	var requests []undo.Request
	for channel, ids := range byChannel {
		for part := range slices.Chunk(ids, maxRemovedAtOnce) {
			fields := map[string]any{"channelId": channel, "messageIds": part}
			requests = append(requests, undo.Request{Op: &protocol.MessageDeleteMany.Operation, Fields: fields})
		}
	}
	state, err := u.run(ctx, a, requests)
	if state == protocol.UndoPossible && len(posts) == maxUndoPosts {
		state = unfinished
	}
	return state, err
}

func (u *undoing) do(ctx context.Context, r undo.Request, a *persistence.LoggedAction) (any, error) {
	in, err := r.Input(u.query.Community, a.Entry.AuditEntry)
	if err != nil {
		return nil, err
	}
	ctx = context.WithValue(ctx, affectedUserKey{}, protocol.ValueOr(a.Entry.UserID, protocol.UserID{}))
	return u.dispatcher.Do(ctx, r.Op, u.query.Reader, in)
}

// refusalIn returns err unless it's nil, or trying again could help.
func refusalIn(err error) *protocol.Error {
	if refusal, ok := errors.AsType[*protocol.Error](err); ok && refusal.Status() < http.StatusTooManyRequests {
		return refusal
	}
	return nil
}
