package conversation

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errRemovalStopped = protocol.Conflict(protocol.ReasonMessageDeleted, "The removal is finished or was undone")

// removal collects what one act of staff moves to the trash. A nil removal stands for a permanent deletion, and saves nothing.
type removal struct {
	protocol.Removal
	item            persistence.TrashItemRow
	parts           []persistence.Row
	hasAuthor       bool              // item.User is decided
	byBot           bool              // By is one
	notifiedAuthors []protocol.UserID // the authors who get a staff message
}

// newRemoval begins the removal that the caller has requested.
func (s *State) newRemoval(t turn.Turn, kind protocol.TrashKind, target protocol.MessageID, reason *string) *removal {
	act := protocol.ValueOr(t.Audit, protocol.AuditRecord{}).ID
	r := s.continueRemoval(t, kind, &protocol.Removal{
		By: t.Caller.UserID, Reason: rules.TruncateReason(reason), Act: act, Target: target,
	})
	if r != nil {
		r.byBot = t.Caller.Bot
	}
	return r
}

// continueRemoval adds to an act that has begun elsewhere. It returns nil without an act, and for groups, which have no trash.
func (s *State) continueRemoval(t turn.Turn, kind protocol.TrashKind, act *protocol.Removal) *removal {
	if act == nil || s.channel == nil {
		return nil
	}
	if act.OfThread {
		kind = protocol.TrashedThread
	}
	id := cmp.Or(act.Act, newRowID()) // a request without an audit record has none
	return &removal{Removal: *act, item: persistence.TrashItemRow{
		ID: protocol.TrashItemID(id, *s.channel), Act: id, Kind: kind, Channel: *s.channel,
		Target: protocol.AnyID(act.Target), By: act.By, At: t.Now,
	}}
}

// isStopped reports whether a job has read its batch just before the act was undone.
func (st *storage) isStopped(ctx context.Context, act *protocol.Removal) (bool, error) {
	if act == nil || act.Act.IsZero() || act.OfReport {
		return false, nil
	}
	isRunning, err := st.db.IsRemoving(ctx, act.Act)
	return !isRunning, err
}

// storeWith puts the rows that fill the trash before the others of an outcome.
func (r *removal) storeWith(out *turn.Outcome) {
	if r == nil || len(r.parts) == 0 && !r.OfReport {
		return
	}
	end := &persistence.EndRemovalRow{Item: r.item.ID}
	if r.OfReport {
		end.Reported = r.Target
	}
	out.Rows = slices.Concat([]persistence.Row{&r.item}, r.parts, out.Rows, []persistence.Row{end})
}

// time returns the argument of removeWithReplies.
func (r *removal) time() protocol.Instant {
	if r == nil {
		return permanently
	}
	return r.item.At
}

// addAuthor makes the item name a user, as long as everything in it is theirs.
func (r *removal) addAuthor(author *protocol.UserID) {
	if user := protocol.ValueOr(author, protocol.UserID{}); !r.hasAuthor {
		r.item.User = user
	} else if r.item.User != user {
		r.item.User = protocol.UserID{}
	}
	r.hasAuthor = true
}

// isSanction reports whether the removal is a decision of its own about the authors.
func (r *removal) isSanction() bool {
	isCleanup := r.Target.IsZero()                               // its timeout, kick or ban is already explained
	isTidying := r.byBot && protocol.ValueOr(r.Reason, "") == "" // bots delete commands, and messages that they repost
	return !isCleanup && !isTidying && !r.OfThread
}

// tell gives the author of a message a staff message.
func (r *removal) tell(m *protocol.Message) {
	author := m.AuthorID
	if author == nil || *author == r.By || isAnnouncement(m) || !r.isSanction() || slices.Contains(r.notifiedAuthors, *author) {
		return
	}
	r.notifiedAuthors = append(r.notifiedAuthors, *author)
	r.parts = append(r.parts, &persistence.StaffRemovalRow{
		User: *author, Channel: r.item.Channel, Act: r.item.Act, Reason: protocol.ValueOr(r.Reason, ""),
		ByServerStaff: r.OfReport, At: r.item.At,
	})
}

func (r *removal) add(id protocol.MessageID, part persistence.MessagePart, user *protocol.UserID) *persistence.TrashMessageRow {
	row := &persistence.TrashMessageRow{
		Item: r.item.ID, Message: id, Part: part, User: protocol.ValueOr(user, protocol.UserID{}), At: r.item.At,
	}
	r.parts = append(r.parts, row)
	return row
}

func (r *removal) save(m *protocol.Message, part persistence.MessagePart, user *protocol.UserID, saved persistence.SavedPart) {
	if own := rules.OwnSpans(m); len(own) < len(m.Spans) {
		saved.Fallback = &m.Spans[len(own)].ID
	}
	r.add(m.ID, part, user).Saved = encode(saved)
}

// hide returns the rows that hide a message with its replies.
func (r *removal) hide(m *protocol.Message) (rows []persistence.Row) {
	r.addAuthor(m.AuthorID)
	r.tell(m)
	r.add(m.ID, persistence.PartMessage, nil).Replies = m.ReplyCount
	r.savePin(m)
	if thread := m.Thread(); thread != nil && (thread.NamedAt != nil || thread.CreatorID != nil) {
		r.saveName(m) // an erasure wouldn't find the name on someone else's hidden message
		rows = append(rows, &persistence.ThreadRow{Message: new(rules.WithoutThreadName(*m, true /* keeps the state */))})
	}
	return append(rows, &persistence.HideMessageRow{ID: m.ID, At: r.item.At, By: r.By, Reason: r.Reason})
}

// savePin leaves it to Postgres whether there is a pin, because the replies in a hidden thread can't be loaded.
func (r *removal) savePin(m *protocol.Message) {
	if r != nil {
		r.add(m.ID, persistence.PartPin, nil)
	}
}

// saveContent saves what m loses by becoming emptied.
func (r *removal) saveContent(m, emptied *protocol.Message) {
	if r == nil {
		return
	}
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	saved := persistence.SavedPart{Spans: rules.OwnSpans(m), Extra: &extra}
	if extra.Thread != nil {
		saved.Thread = &protocol.NamedThread{Emptied: isEmptied(m)}
	}
	extra.Thread, extra.FallbackSpans = nil, 0
	r.addAuthor(m.AuthorID)
	r.tell(m)
	r.save(m, persistence.PartContent, m.AuthorID, saved)
	if threadName(emptied) == "" {
		r.saveName(m)
	}
}

func (r *removal) saveName(m *protocol.Message) {
	if r != nil && threadName(m) != "" {
		r.save(m, persistence.PartName, m.ThreadNamer().Ptr(), persistence.SavedPart{
			Thread: new(withName(protocol.NamedThread{}, m.Thread())),
		})
	}
}

func (r *removal) saveState(m *protocol.Message, state *protocol.NamedThread) {
	if r != nil && state != nil {
		r.save(m, persistence.PartState, nil, persistence.SavedPart{Thread: new(withName(*state, &protocol.NamedThread{}))})
	}
}

// clearReactions returns the row that removes the reactions with an emoji. user is nil for those of all users.
func (r *removal) clearReactions(id protocol.MessageID, emoji string, user *protocol.UserID) persistence.Row {
	row := &persistence.ClearReactionsRow{Message: id, Emoji: emoji, User: user}
	if r != nil {
		r.addAuthor(user)
		row.Item = r.add(id, persistence.PartReactions, nil).Item
	}
	return row
}

// withName returns a thread with the name of another, and with who gave it.
func withName(t protocol.NamedThread, named *protocol.NamedThread) protocol.NamedThread {
	t.Name, t.Automatic = named.Name, named.Automatic
	t.CreatorID, t.NamedBy, t.NamedAt = named.CreatorID, named.NamedBy, named.NamedAt
	return t
}
