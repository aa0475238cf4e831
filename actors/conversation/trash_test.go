package conversation

import (
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// trashScene has a thread with all that can be lost. Each text begins with the name of its author.
type trashScene struct {
	*testConversation
	env                 *environment
	ada, bob, moderator protocol.UserID
	first, answer, poll protocol.MessageID
}

func newTrashScene(t *testing.T, env *environment, isForum bool) *trashScene {
	s := &trashScene{testConversation: env.newChannel(t), env: env, ada: newUserID(), bob: newUserID(), moderator: newUserID()}
	env.exec(t, `INSERT INTO instance_settings (id) SELECT gen_random_uuid() WHERE NOT EXISTS (SELECT FROM instance_settings)`)
	if isForum {
		s.testConversation = env.newForum(t)
	}
	for _, user := range []protocol.UserID{s.ada, s.bob, s.moderator} {
		env.exec(t, `INSERT INTO app_user (id, username, password_hash) VALUES ($1::uuid, $1::uuid::text, 'x')`, user)
		s.rules.actions[user] = protocol.EveryAction()
	}
	send := s.sendRequest("ada asks ")
	send.Spans = append(send.Spans, protocol.SpanInput{Type: protocol.SpanUser, Text: new("@bob "), UserID: new(s.bob.String())})
	send.Attachments = []protocol.FileID{env.file(t, s.ada, protocol.MessageID{})}
	s.mustPerform(s.state.sendMessage(s.turn(by(s.ada)), send))
	s.first = send.ID
	reply := replyRequest(s.first, "bob answers")
	reply.Attachments, reply.ReplyToID = []protocol.FileID{env.file(t, s.bob, protocol.MessageID{})}, &s.first
	s.mustPerform(s.state.sendReply(s.turn(by(s.bob)), reply))
	s.answer = reply.ID
	update := protocol.UpdateThread{ParentMessageID: s.first, Name: new("bob names it")}
	if isForum {
		update.AnswerID = &s.answer
	}
	s.mustPerform(s.state.updateThread(s.turn(by(s.bob)), update))
	s.poll = s.createPoll(s.ada, func(p *protocol.CreatePoll) { p.Question = "ada polls" }).ID
	s.vote(s.bob, s.poll, 1)
	s.reply(s.bob, s.poll, "bob votes")
	for _, id := range []protocol.MessageID{s.first, s.answer} {
		s.addReaction(s.bob, id, "👍")
		s.addReaction(s.ada, id, "🎉")
		s.mustPerform(s.state.pinMessage(s.turn(by(s.moderator)), protocol.PinMessage{MessageID: id}))
	}
	s.flush()
	env.exec(t, `UPDATE poll SET ends_at = 'infinity' WHERE message_id = $1`, s.poll)
	return s
}

// moderate ignores a refusal, because an earlier removal may have left nothing to remove.
func moderate[Req any](s *trashScene, handler func(*State, turn.Turn, Req) (turn.Outcome, error), req Req) {
	s.now++
	_, _ = do(s.testConversation, handler, by(s.moderator), req)
	s.flush()
}

var removals = map[string]func(*trashScene){
	"message": func(s *trashScene) {
		moderate(s, (*State).deleteByModerator, protocol.RemoveMessage{MessageID: s.first})
	},
	"content": func(s *trashScene) { moderate(s, (*State).deleteMessage, protocol.DeleteMessage{ID: s.first}) },
	"reply":   func(s *trashScene) { moderate(s, (*State).deleteMessage, protocol.DeleteMessage{ID: s.answer}) },
	"selection": func(s *trashScene) {
		moderate(s, (*State).deleteMany, protocol.RemoveMessages{MessageIDs: []protocol.MessageID{s.first, s.answer, s.poll}})
	},
	"name": func(s *trashScene) {
		moderate(s, (*State).removeThreadName, protocol.RemoveThreadName{ParentMessageID: s.first})
	},
	"reactions": func(s *trashScene) { moderate(s, (*State).clearReactions, protocol.ClearReactions{MessageID: s.first}) },
	"thread": func(s *trashScene) {
		moderate(s, (*State).removeThread, protocol.RemoveThread{ParentMessageID: s.first})
		for _, batch := range s.clearingBatches() {
			moderate(s, (*State).eraseMessages, batch)
		}
	},
	"ban of ada": func(s *trashScene) { s.eraseAllOf(s.ada, &protocol.Removal{By: s.moderator}) },
	"ban of bob": func(s *trashScene) { s.eraseAllOf(s.bob, &protocol.Removal{By: s.moderator}) },
}

func (s *trashScene) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatalf("%v", err)
	}
}

func (s *trashScene) clearingBatches() (batches []*protocol.EraseMessages) {
	threads, err := s.db.ClearedThreads(s.ctx, s.first, 1)
	s.must(err)
	for _, t := range threads {
		batches = append(batches, &protocol.EraseMessages{
			Messages: t.Replies, Removal: &protocol.Removal{By: t.By, Act: t.Act, OfThread: true},
		})
	}
	return batches
}

func (s *trashScene) eraseAllOf(user protocol.UserID, r *protocol.Removal) {
	ids := column[protocol.MessageID](s, `SELECT id FROM message WHERE channel_id = $1 AND author_id = $2`, user)
	moderate(s, (*State).eraseMessages, &protocol.EraseMessages{Messages: ids, Removal: r})
	additions := []protocol.Addition{{Message: s.first, User: user}, {Message: s.first, User: user, Emoji: "👍"}}
	moderate(s, (*State).eraseAdditions, &protocol.EraseAdditions{Additions: additions, Removal: r})
}

// column runs a query whose $1 is the channel.
func column[T any](s *trashScene, sql string, args ...any) []T {
	list, err := persistence.Collect(s.ctx, s.db.Pool(), pgx.RowTo[T], sql, append([]any{s.channel}, args...)...)
	s.must(err)
	return list
}

func (s *trashScene) items() []protocol.AnyID {
	return column[protocol.AnyID](s, `SELECT id FROM trash_item WHERE channel_id = $1 ORDER BY deleted_at`)
}

func (s *trashScene) restore(items ...protocol.AnyID) {
	for _, id := range items {
		item, err := s.db.TrashItem(s.ctx, s.env.community, id)
		s.must(err)
		s.must(s.db.BeginRestoringMessages(s.ctx, s.lease, item, persistence.Restorer{MayRestoreOwn: true}))
		s.events = nil
		s.mustPerform(s.state.restoreMessages(s.turn(protocol.Caller{}), &protocol.RestoreMessages{Item: id}))
		if names := eventNames(s.events); !slices.Equal(names, []string{"gap"}) {
			s.t.Fatalf("restoring has published %v", names)
		}
	}
}

// rows returns what Postgres has about the messages, without the IDs of spans.
func (s *trashScene) rows() []string {
	sql := `WITH m AS (SELECT * FROM message WHERE channel_id = $1)
		SELECT (to_jsonb(m) || jsonb_build_object('spans', ARRAY (SELECT jsonb_array_elements(spans::jsonb) - 'id')))::text FROM m
		UNION ALL SELECT to_jsonb(f)::text FROM file f WHERE uploaded_by IN ($2, $3)
		UNION ALL SELECT to_jsonb(r)::text FROM thread_subscriber r JOIN m ON m.id = r.parent_message_id`
	const tables = "message_attachment message_reaction message_mention poll poll_vote thread_listing trash_message trash_row"
	for table := range strings.FieldsSeq(tables) {
		sql += ` UNION ALL SELECT to_jsonb(r)::text FROM ` + table + ` r JOIN m ON m.id = r.message_id`
	}
	return column[string](s, sql+` ORDER BY 1`, s.ada, s.bob)
}

func (s *trashScene) has(text string) bool { return strings.Contains(strings.Join(s.rows(), ""), text) }

func (s *trashScene) expectRows(want []string) {
	s.t.Helper()
	without := func(a, b []string) string {
		return strings.Join(slices.DeleteFunc(slices.Clone(a), func(row string) bool { return slices.Contains(b, row) }), "\n")
	}
	if got := s.rows(); !slices.Equal(got, want) {
		s.t.Fatalf("missing:\n%s\nunexpected:\n%s", without(want, got), without(got, want))
	}
}

// keptFiles counts the files of a user that the sweeper leaves alone.
func (s *trashScene) keptFiles(user protocol.UserID) int {
	return column[int](s, `SELECT count(*) FROM file WHERE $1::uuid IS NOT NULL AND uploaded_by = $2
		AND (deleted_at IS NULL OR `+persistence.IsFileInTrash+`)`, user)[0]
}

func forEachRemoval(t *testing.T, test func(t *testing.T, s *trashScene, remove func(*trashScene))) {
	t.Parallel()
	env := newEnvironment(t)
	for place, isForum := range map[string]bool{"channel": false, "forum": true} {
		for name, remove := range removals {
			t.Run(place+"/"+name, func(t *testing.T) { test(t, newTrashScene(t, env, isForum), remove) })
		}
	}
}

func TestRemovalsAreRestoredInAnyOrder(t *testing.T) {
	testenv.Part(t, "packages")
	forEachRemoval(t, func(t *testing.T, s *trashScene, remove func(*trashScene)) {
		page := func() string { return string(encode(s.list(protocol.ListMessages{Limit: 50}))) }
		before, shown := s.rows(), page()
		remove(s)
		if page() == shown {
			t.Fatal("nothing was removed")
		}
		s.restore(s.items()...)
		s.expectRows(before)
		if len(page()) != len(shown) { // a fallback can have another ID
			t.Errorf("got %s\nwant %s", page(), shown)
		}
		for name, removeMore := range removals {
			for _, isNewestFirst := range []bool{true, false} {
				t.Log("then", name, isNewestFirst)
				remove(s)
				removeMore(s)
				items := s.items()
				if isNewestFirst {
					slices.Reverse(items)
				}
				s.restore(items...)
				s.expectRows(before)
			}
		}
	})
}

func TestAnotherRemovalOutlastsRestoring(t *testing.T) {
	testenv.Part(t, "packages")
	forEachRemoval(t, func(t *testing.T, s *trashScene, remove func(*trashScene)) {
		removals["reply"](s)
		before := s.rows()
		remove(s)
		s.restore(s.items()[1:]...)
		s.expectRows(before)
	})
}

func TestErasureReachesTheTrash(t *testing.T) {
	testenv.Part(t, "packages")
	for _, name := range []string{"ada", "bob"} {
		t.Run(name, func(t *testing.T) {
			forEachRemoval(t, func(t *testing.T, s *trashScene, remove func(*trashScene)) {
				erased, other, kept := s.ada, s.bob, s.answer
				if name == "bob" {
					erased, other, kept = s.bob, s.ada, s.first
				}
				remove(s)
				s.env.exec(t, `UPDATE app_user SET banned = true, erasing_at = now() WHERE id = $1`, erased)
				s.eraseAllOf(erased, nil)
				if s.keptFiles(erased) != 0 {
					t.Error("the file stays")
				}
				_, err := s.db.DeleteUserRow(s.ctx, s.lease, erased, s.now)
				s.must(err)
				if s.has(name+" ") || s.has(erased.String()) {
					t.Errorf("the user is still in %s", s.rows())
				}
				s.restore(s.items()...)
				if m := s.storedMessage(kept); *m.AuthorID != other || len(m.Attachments) != 1 {
					t.Errorf("the other user's message is %s", encode(m))
				}
				s.checkReplyCounts(t)
			})
		})
	}
}

func TestOwnDeletionReachesTheTrash(t *testing.T) {
	testenv.Part(t, "packages")
	forEachRemoval(t, func(t *testing.T, s *trashScene, remove func(*trashScene)) {
		if remove(s); strings.HasSuffix(t.Name(), "ban_of_ada") {
			return // she can send no requests
		}
		s.mustDelete(by(s.ada), s.first)
		s.flush()
		if s.has("ada asks") || s.keptFiles(s.ada) != 0 {
			t.Error("the message stays")
		}
		s.restore(s.items()...)
		if m := s.storedMessage(s.answer); len(m.Attachments) != 1 || s.storedMessage(s.first).ReplyCount != 1 {
			t.Errorf("the reply is %s", encode(m))
		}
	})
}

func TestRemovedMessageKeepsSharedFile(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	purge := func(s *trashScene, items ...protocol.AnyID) {
		for _, item := range items {
			s.must(s.db.PurgeTrashItem(s.ctx, s.lease, item))
		}
		s.purgeDeleted()
	}
	for name, loseCopy := range map[string]func(*trashScene, protocol.MessageID){
		"deleted": func(s *trashScene, id protocol.MessageID) { s.mustDelete(by(s.ada), id) },
		"edited": func(s *trashScene, id protocol.MessageID) {
			edit := protocol.EditMessage{ID: id, Attachments: &[]protocol.FileID{}}
			s.mustPerform(s.state.editMessage(s.turn(by(s.ada)), edit))
		},
		"emptied": func(s *trashScene, id protocol.MessageID) {
			s.reply(s.bob, id, "bob stays")
			s.mustDelete(by(s.ada), id)
		},
		"removed and deleted": func(s *trashScene, id protocol.MessageID) {
			moderate(s, (*State).deleteByModerator, protocol.RemoveMessage{MessageID: id})
			s.mustDelete(by(s.ada), id)
		},
		"removed and purged": func(s *trashScene, id protocol.MessageID) {
			moderate(s, (*State).deleteByModerator, protocol.RemoveMessage{MessageID: id})
			purge(s, s.items()[len(s.items())-1])
		},
		"emptied by staff and purged": func(s *trashScene, id protocol.MessageID) {
			s.reply(s.bob, id, "bob stays")
			moderate(s, (*State).deleteMessage, protocol.DeleteMessage{ID: id, KeepReplies: true})
			purge(s, s.items()[len(s.items())-1])
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newEnvironment(t)
			for _, removal := range []string{"message", "content"} {
				s := newTrashScene(t, env, false)
				send := s.sendRequest("ada repeats")
				send.Attachments = []protocol.FileID{s.storedMessage(s.first).Attachments[0].ID}
				s.mustPerform(s.state.sendMessage(s.turn(by(s.ada)), send))
				removals[removal](s)
				loseCopy(s, send.ID)
				if s.flush(); s.keptFiles(s.ada) != 1 {
					t.Fatalf("the file of the removed %s is lost", removal)
				}
				if s.restore(s.items()...); len(s.storedMessage(s.first).Attachments) != 1 {
					t.Errorf("the %s returns without its file", removal)
				}
				removals[removal](s)
				if purge(s, s.items()...); s.keptFiles(s.ada) != 0 {
					t.Errorf("the file outlasts the %s", removal)
				}
			}
		})
	}
}

func (s *trashScene) purgeDeleted() {
	for more := true; more; {
		var err error
		more, err = s.db.PurgeDeleted(s.ctx, 2)
		s.must(err)
	}
}

func TestFileRetentionReachesTheTrash(t *testing.T) {
	testenv.Part(t, "packages")
	forEachRemoval(t, func(t *testing.T, s *trashScene, remove func(*trashScene)) {
		s.env.exec(t, `UPDATE message SET pinned = false WHERE channel_id = $1`, s.channel)
		remove(s)
		s.env.exec(t, `UPDATE channel SET file_retention_days = 1
			WHERE id = $1 AND set_config('rookery.apply_retention', 'on', true) = 'on'`, s.channel)
		for _, c := range []struct {
			now  protocol.Instant
			kept int
		}{{s.now, 2}, {2 * s.now, 0}} {
			_, err := s.db.ExpireFiles(s.ctx, c.now, protocol.FileID{})
			if kept := s.keptFiles(s.ada) + s.keptFiles(s.bob); err != nil || kept != c.kept {
				t.Errorf("got %d files and %v, want %d", kept, err, c.kept)
			}
		}
	})
}

func TestExpiredItemsLeaveNothingHidden(t *testing.T) {
	testenv.Part(t, "packages")
	forEachRemoval(t, func(t *testing.T, s *trashScene, remove func(*trashScene)) {
		remove(s)
		s.must(s.db.ExpireTrash(s.ctx, 2*s.now))
		s.purgeDeleted()
		visible, err := s.db.FindMessages(s.ctx, []protocol.MessageID{s.first, s.answer, s.poll})
		s.must(err)
		shown := string(encode(visible))
		for _, text := range []string{"ada asks", "ada polls", "bob answers", "bob names"} {
			if s.has(text) != strings.Contains(shown, text) {
				t.Errorf("%q is still stored", text)
			}
		}
		lastSeq := s.state.lastSeq
		s.restart()
		if files := s.keptFiles(s.ada) + s.keptFiles(s.bob); files != strings.Count(shown, "f.png") || s.state.lastSeq != lastSeq {
			t.Errorf("got %d files and the seq %d for %s", files, s.state.lastSeq, shown)
		}
	})
}

func TestRestoringOvertakesOtherRequests(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newTrashScene(t, newEnvironment(t), false)
	before := s.rows()
	moderate(s, (*State).removeThread, protocol.RemoveThread{ParentMessageID: s.first})
	batch := s.clearingBatches()[0]
	out, err := s.state.eraseMessages(s.turn(protocol.Caller{}), batch)
	s.must(err)
	afterLoad, err := out.Task(s.ctx)
	s.must(err)
	s.restore(s.items()...)
	if _, err := s.perform(afterLoad(s.turn(protocol.Caller{}))); err == nil || len(s.clearingBatches()) > 0 {
		t.Error("the job continues")
	}
	s.flush()
	s.expectRows(before)
}

func TestWhichRemovalsTellAuthors(t *testing.T) {
	t.Parallel()
	s := &State{channel: new(protocol.NewID[protocol.ChannelID]())}
	written := &protocol.Message{ID: protocol.NewID[protocol.MessageID](), AuthorID: new(newUserID())}
	joined := &protocol.Message{ID: written.ID, AuthorID: written.AuthorID}
	joined.Extra = &protocol.MessageExtra{Announces: protocol.AnnouncesJoin}
	person := turn.Turn{Caller: protocol.Caller{UserID: newUserID()}}
	bot := turn.Turn{Caller: protocol.Caller{UserID: newUserID(), Bot: true}}
	const kind = protocol.TrashedMessages
	for name, c := range map[string]struct {
		removal *removal
		message *protocol.Message
		tells   bool
	}{
		"a moderator":            {s.newRemoval(person, kind, written.ID, nil), written, true},
		"a bot with a reason":    {s.newRemoval(bot, kind, written.ID, new("Spam")), written, true},
		"a bot without a reason": {s.newRemoval(bot, kind, written.ID, nil), written, false},
		"a join message":         {s.newRemoval(person, kind, written.ID, nil), joined, false},
		"a cleanup":              {s.continueRemoval(turn.Turn{}, kind, &protocol.Removal{Reason: new("Spam")}), written, false},
		"a thread's reply": {
			s.continueRemoval(turn.Turn{}, kind, &protocol.Removal{Target: written.ID, OfThread: true}), written, false,
		},
	} {
		c.removal.hide(c.message)
		if got := len(c.removal.notifiedAuthors) > 0; got != c.tells {
			t.Errorf("%s: the author is notified: %v", name, got)
		}
	}
}
