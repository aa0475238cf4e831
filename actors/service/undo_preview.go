package service

import (
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/undo"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *Service) previewUndo(c command[protocol.PreviewUndo], g *protocol.TrashGrant) (preview protocol.UndoPreview, err error) {
	u, err := s.newUndoing(c, c.Caller, protocol.UndoActions{CommunityID: c.Req.CommunityID, ActorID: c.Req.ActorID, Since: c.Req.Since}, g)
	if err != nil {
		return preview, err
	}
	appointed := map[string]bool{}
	began := time.Now()
	for range maxPreviewPages {
		actions, err := s.cfg.DB.LoggedActions(c, u.query, u.since)
		if err != nil {
			return preview, err
		}
		for i := range actions {
			a := &actions[i]
			u.preview(a, &preview)
			if !a.IsUndone && time.Since(began) < undoStepTime {
				posts, err := u.postsOf(c, a)
				if err != nil {
					return preview, err
				}
				preview.Posts += len(posts)
			}
			if roles, users := undo.Granted(a.Entry.AuditEntry); len(roles) > 0 && !a.Entry.Hidden {
				for _, user := range users {
					appointed[user] = true
				}
			}
		}
		if len(actions) < undoPageSize {
			break
		}
		u.query.Token = actions[undoPageSize-1].Token()
	}
	delete(appointed, c.Req.ActorID.String())
	delete(appointed, c.Caller.UserID.String())
	preview.Groups = u.groups
	preview.Appointed, err = s.cfg.DB.ActorsAmong(c, c.Req.CommunityID, slices.Sorted(maps.Keys(appointed)), u.since)
	return preview, err
}

// preview counts an action twice if only a part of it can be undone.
func (u *undoing) preview(a *persistence.LoggedAction, p *protocol.UndoPreview) {
	items := u.restorableItems(a)
	_, hasInverse := undo.InverseOf(a.Entry.AuditEntry)
	switch isRemoval := undo.Losses[a.Entry.Kind] == undo.Restorable && !hasInverse; {
	case a.IsUndone && len(a.Items) == 0:
		u.count(a, protocol.UndoGone)
	case len(items) > 0:
		u.count(a, protocol.UndoPossible)
		if len(items) < len(a.Items) {
			u.count(a, protocol.UndoRefused)
		}
		if a.HasLostItems {
			u.count(a, protocol.UndoFinal)
		}
		u.countLostOverrides(a)
	case a.Entry.Hidden || len(a.Items) > 0:
		u.count(a, protocol.UndoRefused)
	case isRemoval && u.hasTrash && !a.HasLostItems:
		u.count(a, protocol.UndoGone)
	default:
		isPossible := u.inverseOf(a) != nil
		if isPossible {
			u.count(a, protocol.UndoPossible)
		}
		if isRemoval || a.HasLostItems || undo.IsPartlyLost(a.Entry.AuditEntry, u.hasTrash) {
			u.count(a, protocol.UndoFinal)
		} else if !isPossible {
			u.count(a, protocol.UndoManual)
		}
	}
	for _, item := range items {
		switch item.Kind {
		case protocol.TrashedMessages, protocol.TrashedThread:
			p.Messages += item.Count
		case protocol.TrashedInvite, protocol.TrashedWebhook:
			if u.grant.IsOwner && len(p.Links) < protocol.MaxUndoLinks {
				p.Links = append(p.Links, protocol.UndoLink{ID: item.ID, Kind: item.Kind, Name: item.Name})
			}
		default:
		}
	}
}

func (u *undoing) restorableItems(a *persistence.LoggedAction) []persistence.ActionItem {
	return slices.DeleteFunc(slices.Clone(a.Items), func(i persistence.ActionItem) bool {
		return !u.grant.IncludesItem(i.Kind, protocol.ValueOr(i.Channel, protocol.ChannelID{}), i.InDeletedChannel)
	})
}
