package community

import (
	"cmp"
	"context"
	"crypto/rand"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// trashItemFor returns the item for what a request deletes. Call it in the task, whose context has the audit record.
func (s *State) trashItemFor(ctx context.Context, t turn.Turn, kind protocol.TrashKind, target [16]byte) *persistence.TrashItemRow {
	item := persistence.NewTrashItem(persistence.AuditOf(ctx), kind, s.id, t.Now)
	item.Target = target
	item.By = t.Caller.UserID
	return item
}

func restoredOutcome(events ...protocol.Event) turn.Outcome {
	return turn.Outcome{Reply: &protocol.RestoredTrashItem{}, Events: events}
}

// checkMayRestore names the permissions that the caller lacks for a part of an item.
func (s *State) checkMayRestore(t turn.Turn, needed ...protocol.Action) error {
	return rules.CheckGrant(t.Caller.Owner, s.callerActions(t.Caller), protocol.NewActionSet(needed...).Names())
}

// restoreObject restores an item unless refusal is set, and publishes it.
func (s *State) restoreObject(t turn.Turn, item persistence.TrashItemRow, refusal error,
	publish func(persistence.Restored) turn.Outcome) (turn.Outcome, error) {
	if refusal != nil {
		return turn.Outcome{}, refusal
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.Restored, error) {
		return s.db.RestoreObject(ctx, t.Lease, item)
	}, func(_ turn.Turn, r persistence.Restored) (turn.Outcome, error) {
		out := publish(r)
		out.Reply = &protocol.RestoredTrashItem{}
		return out, nil
	})
}

func (s *State) restoreEmoji(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	var refusal error
	if len(s.emoji.byName) >= protocol.MaxEmoji {
		refusal = errTooManyEmoji
	}
	return s.restoreObject(t, item, refusal, func(r persistence.Restored) turn.Outcome {
		s.emoji = newEmojiList(r.Emoji)
		e, _ := s.emoji.get(protocol.EmojiID(item.Target))
		return s.announceEmoji(protocol.EventEmojiCreated, e)
	})
}

func (s *State) restoreSticker(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	return s.restoreObject(t, item, s.checkStickerLimit(), func(r persistence.Restored) turn.Outcome {
		s.stickers = r.Stickers
		return s.announceSticker(*s.stickers.find(protocol.StickerID(item.Target)))
	})
}

func (s *State) restoreSound(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	return s.restoreObject(t, item, s.checkMayRestore(t, protocol.ActionCreateSoundboardSound), func(persistence.Restored) turn.Outcome {
		return turn.Outcome{Events: s.soundEvents(protocol.EventSoundCreated, protocol.SoundID(item.Target))}
	})
}

func (s *State) restoreAlias(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	return s.restoreObject(t, item, s.checkMayRestore(t, protocol.ActionCreateAliasGroup), func(r persistence.Restored) turn.Outcome {
		var change persistence.AliasChange
		for _, member := range r.Alias.Members {
			change.Joined = append(change.Joined, member.ID)
		}
		return s.aliasChangeOutcome(protocol.SemaphoreAliasCreated, r.Alias.ID, change)
	})
}

func (s *State) restoreEvent(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	refusal := s.checkEventChannel(t.Caller, &persistence.EventChange{After: protocol.ScheduledEvent{ChannelID: item.Channel.Ptr()}})
	return s.restoreObject(t, item, refusal, func(r persistence.Restored) turn.Outcome {
		return turn.Outcome{Events: announceEventChange(&persistence.EventChange{After: r.Event.ScheduledEvent})}
	})
}

func (s *State) restoreNote(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	refusal := s.checkMayRestore(t, protocol.MemberNoteCreate.Permission)
	return s.restoreObject(t, item, refusal, func(persistence.Restored) turn.Outcome { return turn.Outcome{} })
}

func (s *State) restoreAutoModRule(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	if len(s.autoMod.rules) >= protocol.MaxAutoModRules {
		return turn.Outcome{}, errTooManyAutoModRules
	}
	actions := s.callerActions(t.Caller)
	return turn.AwaitResult(func(ctx context.Context) (autoMod, error) {
		rule, err := s.db.TrashedRule(ctx, item.ID)
		if err := cmp.Or(err, checkRuleActions(&rule.AutoModSettings, actions)); err != nil {
			return autoMod{}, err
		}
		r, err := s.db.RestoreObject(ctx, t.Lease, item)
		return newAutoMod(r.Rules), err
	}, func(t turn.Turn, restored autoMod) (turn.Outcome, error) {
		s.autoMod = restored
		return s.invalidateAccess(t, allUsers, replyIfAcknowledged(restoredOutcome()))
	})
}

// restoreLink restores an invite or a webhook.
func (s *State) restoreLink(t turn.Turn, item persistence.TrashItemRow, keepsLink bool) (turn.Outcome, error) {
	if keepsLink && !s.actsAsOwner(t.Caller) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	t.Audit.Add("keepsLink", nil, keepsLink)
	secret := rules.NewInviteCode()
	if item.Kind == protocol.TrashedWebhook {
		secret = rand.Text()
	} else if err := s.checkMayRestore(t, protocol.ActionCreateInvite); err != nil {
		return turn.Outcome{}, err
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.RestoreLink(ctx, t.Lease, item, secret, keepsLink)
	}, func(t turn.Turn) (turn.Outcome, error) {
		if item.Kind == protocol.TrashedInvite {
			return s.invitesChanged(t, &protocol.RestoredTrashItem{})
		}
		created := protocol.WebhookChanged{CommunityID: s.id, ChannelID: item.Channel, WebhookID: protocol.WebhookID(item.Target)}
		return restoredOutcome(protocol.EventWebhookCreated.With(created).To(protocol.ChannelTopic(item.Channel))), nil
	})
}
