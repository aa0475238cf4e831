package importer

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// Asking a Remote who has reacted takes far longer than reading the messages, so it comes last, while people may already
// use the channels. Reactions need no lease: they have no seq, and Postgres refuses a duplicate.

// UnfetchedReaction is an emoji on a Message whose users aren't known yet.
type UnfetchedReaction struct {
	Emoji  string // as in a Reaction
	Custom Key    `json:",omitempty"`
	Path   string // for Remote.FetchReactors
}

// postponedReactions is stored as JSON in importdb.PendingReactions.Data.
type postponedReactions struct {
	Location  string
	Message   Key
	SentAt    protocol.Instant
	Unfetched []UnfetchedReaction

	id    protocol.MessageID
	users [][]User // for each of Unfetched, up to the first that is unavailable
}

func (w *recordWriter) postponeReactions(entry spooled, id protocol.MessageID) {
	if m := entry.Message; len(m.Unfetched) > 0 {
		p := postponedReactions{Location: entry.Location, Message: m.Key, SentAt: protocol.InstantOf(m.SentAt), Unfetched: m.Unfetched}
		data, _ := json.Marshal(p) // plain data can't fail
		w.queueUpdate(importdb.PendingReactions{Message: id, Origin: w.remote.RunName(), Data: data})
	}
}

// fetchReactions adds the reactions that this import or an earlier one has postponed.
func (w *recordWriter) fetchReactions(total int64) (err error) {
	if w.emojiNames, err = w.Import.EmojiNames(w.ctx); err != nil {
		return err
	}
	for after, done := (protocol.AnyID{}), int64(0); ; {
		list, err := w.Import.PendingReactions(w.ctx, w.remote.RunName(), after, remoteBatch)
		if err != nil || len(list) == 0 {
			return err
		}
		batch := make([]*postponedReactions, len(list))
		for i, row := range list {
			batch[i], after = &postponedReactions{id: row.Message}, protocol.AnyID(row.Message)
			if err := json.Unmarshal(row.Data, batch[i]); err != nil {
				return err
			}
		}
		if err := InParallel(w.ctx, batch, w.fetchReactors); err != nil {
			return err
		}
		if err := w.storeReactions(batch); err != nil {
			return err
		}
		done += int64(len(batch))
		w.Store.Progress(WholeHistory * done / max(total, done))
	}
}

func (w *recordWriter) fetchReactors(ctx context.Context, p *postponedReactions) error {
	for _, r := range p.Unfetched {
		users, err := w.remote.FetchReactors(ctx, r.Path)
		if errors.Is(err, ErrUnavailable) {
			break
		} else if err != nil {
			return err
		}
		p.users = append(p.users, users)
	}
	return nil
}

func (w *recordWriter) storeReactions(batch []*postponedReactions) error {
	if err := w.reloadUsers(); err != nil {
		return err
	}
	var fetched []protocol.MessageID
	users, rows := &lookahead{recordWriter: w}, Rows{Table: importdb.Reactions}
	for _, p := range batch {
		m := &Message{Key: p.Message}
		for i, reactors := range p.users {
			if len(reactors) == 0 {
				w.LeaveOut(p.Location, KindReaction, "they were removed on the other server meanwhile")
			}
			for _, u := range reactors {
				m.Reactions = append(m.Reactions, Reaction{Emoji: p.Unfetched[i].Emoji, Custom: p.Unfetched[i].Custom, User: u.Key})
				if err := users.Add(p.Location, u); err != nil {
					return err
				}
			}
		}
		stored := importdb.SpooledMessage{ID: p.id, SentAt: p.SentAt}
		rows.Rows = append(rows.Rows, w.reactionRows(spooled{Location: p.Location, Message: m}, stored)...)
		if len(p.users) == len(p.Unfetched) {
			fetched = append(fetched, p.id)
		} else {
			w.report.of(KindReaction).Missing++
			w.LeaveOut(p.Location, KindReaction, "the other server doesn't say from whom they are, and the next import asks again")
		}
	}
	if err := users.flush(); err != nil {
		return err
	}
	return w.Do(w.ctx, func(tx pgx.Tx) error {
		if err := w.InsertIn(w.ctx, tx, rows); err != nil {
			return err
		}
		return importdb.EndReactions(w.ctx, tx, fetched)
	}, rows)
}
