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

var errUndoSince = protocol.Invalid([]protocol.FieldError{
	{Field: "since", Rule: "isDateString", Message: "since must be a time such as 2030-01-31T18:00:00Z"},
})

// undoing has what a preview and a step of undoing share.
type undoing struct {
	*Service
	query    persistence.AuditQuery
	since    time.Time
	grant    *protocol.TrashGrant
	hasTrash bool
	links    []protocol.AnyID // that work again
	groups   []protocol.UndoGroup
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
		i, u.groups = len(u.groups), append(u.groups, protocol.UndoGroup{Kind: a.Entry.Kind, State: state, Names: []string{}})
	}
	g, name := &u.groups[i], cmp.Or(protocol.ValueOr(a.Entry.TargetName, ""), a.Username)
	if g.Count++; !a.Entry.Hidden && name != "" && len(g.Names) < maxUndoNames && !slices.Contains(g.Names, name) {
		g.Names = append(g.Names, name)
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
	began := time.Now()
	for i := range actions {
		a := &actions[i]
		if !a.IsUndone && (len(a.Items) > 0 || u.inverseOf(a) != nil) {
			if hasMore, err := u.removePosts(c, a); err != nil || hasMore {
				progress.Failed, progress.ContinuationToken = u.groups, new(a.TokenBefore())
				return progress, err
			}
			switch state, err := u.undo(c, a); {
			case err != nil:
				return progress, err
			case state == protocol.UndoPossible:
				progress.Undone++
			default:
				u.count(a, state)
			}
		}
		if i == undoPageSize-1 || time.Since(began) > undoStepTime {
			progress.ContinuationToken = new(a.Token())
			break
		}
	}
	progress.Failed = u.groups
	return progress, err
}

// undo returns UndoPossible if anything has come back. It ignores the grant, which earlier steps may have outdated.
func (u *undoing) undo(ctx context.Context, a *persistence.LoggedAction) (protocol.UndoState, error) {
	// Otherwise, undoing the kick of an accomplice would return what they were given before it.
	ids, users := undo.Granted(a.Entry.AuditEntry)
	ids = slices.DeleteFunc(ids, func(id string) bool { return slices.Contains(u.grant.Protected, id) })
	if len(ids) > 0 && u.grant.Includes(protocol.TrashedHolders, protocol.ChannelID{}) {
		if err := u.cfg.DB.CancelWaiting(ctx, u.query.Community, ids, users); err != nil {
			return "", err
		}
	}
	requests, err := u.requestsFor(ctx, a)
	if err != nil {
		return "", err
	}
	state, succeeded := protocol.UndoGone, 0
	for i, r := range requests {
		_, err := u.do(ctx, r, a)
		switch refusal := refusalIn(err); {
		case err == nil:
			succeeded++
		case refusal == nil:
			return "", err
		case errors.Is(err, protocol.ErrFileNotFound):
			u.count(a, protocol.UndoFinal)
		case refusal.Code != protocol.CodeNotFound || a.Entry.Hidden:
			state = protocol.UndoRefused
		case i == 0 && len(a.Items) > 0: // such as the ban itself; further items would reveal messages in hidden channels
			state = protocol.UndoRefused
		}
	}
	switch {
	case succeeded == 0 || state == protocol.UndoRefused:
		return state, nil
	case len(a.Items) > 0: // the trash knows what is left for others to restore
		return protocol.UndoPossible, nil
	}
	return protocol.UndoPossible, u.cfg.DB.MarkUndone(ctx, a.Entry.ID)
}

func (u *undoing) requestsFor(ctx context.Context, a *persistence.LoggedAction) (requests []undo.Request, err error) {
	for _, item := range a.Items {
		r := undo.Request{Op: &protocol.TrashRestore.Operation, Fields: map[string]any{"itemId": item.ID}}
		r.Fields["keepLink"] = slices.Contains(u.links, item.ID)
		if item.Kind == protocol.TrashedChannel {
			r = undo.Request{Op: &protocol.ChannelRestore.Operation}
		}
		requests = append(requests, r)
	}
	if len(requests) > 0 && a.Entry.Kind != protocol.ModerationTimeout.Name { // its items are only those of its cleanup
		return requests, nil
	}
	inverse := u.inverseOf(a)
	if inverse == nil {
		return requests, nil
	}
	present, exists, err := u.present(ctx, a, inverse.Subjects(a.Entry.Kind))
	if exists {
		requests = append(requests, inverse.Requests(a.Entry.AuditEntry, present)...)
	}
	return requests, err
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

// removePosts reports whether it must be repeated.
func (u *undoing) removePosts(ctx context.Context, a *persistence.LoggedAction) (hasMore bool, err error) {
	posts, err := u.postsOf(ctx, a)
	byChannel := map[protocol.ChannelID][]protocol.MessageID{}
	for _, m := range posts {
		byChannel[m.Channel] = append(byChannel[m.Channel], m.ID)
	}
	for channel, ids := range byChannel {
		for part := range slices.Chunk(ids, maxRemovedAtOnce) {
			r := undo.Request{Op: &protocol.MessageDeleteMany.Operation, Fields: map[string]any{"channelId": channel, "messageIds": part}}
			if _, err := u.do(ctx, r, a); refusalIn(err) != nil {
				u.count(a, protocol.UndoRefused)
				return false, nil
			} else if err != nil {
				return false, err
			}
		}
	}
	return len(posts) == maxUndoPosts, err
}

func (u *undoing) do(ctx context.Context, r undo.Request, a *persistence.LoggedAction) (any, error) {
	ctx = context.WithValue(ctx, affectedUserKey{}, protocol.ValueOr(a.Entry.UserID, protocol.UserID{}))
	return u.doRequest(ctx, u.query.Reader, r, u.query.Community, a.Entry.AuditEntry)
}

func (s *Service) doRequest(ctx context.Context, caller protocol.Caller, r undo.Request, community protocol.CommunityID,
	e protocol.AuditEntry) (any, error) {
	in, err := r.Input(community, e)
	if err != nil {
		return nil, err
	}
	return s.dispatcher.Do(ctx, r.Op, caller, in)
}

// refusalIn returns err unless it's nil, or trying again could help.
func refusalIn(err error) *protocol.Error {
	if refusal, ok := errors.AsType[*protocol.Error](err); ok && refusal.Status() < http.StatusTooManyRequests {
		return refusal
	}
	return nil
}
