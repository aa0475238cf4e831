package conversation

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (env *environment) newForum(t testingT) *testConversation {
	t.Helper()
	conv := env.newChannel(t)
	conv.rules.forum = protocol.NewForum()
	for _, u := range env.users {
		env.exec(t, `INSERT INTO membership (id, user_id, community_id, joined_at) VALUES (gen_random_uuid(), $1, $2, '2020-01-01')
			ON CONFLICT (user_id, community_id) DO UPDATE SET joined_at = excluded.joined_at`, u, env.community)
	}
	return conv
}

func (conv *testConversation) post(u protocol.UserID, title string, files ...protocol.FileID) *protocol.Message {
	conv.t.Helper()
	conv.now++
	reply, err := do(conv, (*State).createPost, by(u), protocol.CreatePost{Name: title, Spans: text("body"), Attachments: files, ID: newMessageID()})
	if err != nil {
		conv.t.Fatalf("post: %v", err)
	}
	return reply.(*protocol.Message)
}

// listedPosts returns the first page of the posts by activity, as a user sees them.
func (conv *testConversation) listedPosts(u protocol.UserID) []protocol.Post {
	conv.t.Helper()
	conv.flush()
	filter := persistence.PostFilter{Channel: conv.channel, Solved: []bool{false, true}}
	positions, err := conv.db.PostPositions(conv.ctx, filter, protocol.SortByActivity, persistence.PostPosition{}, protocol.PostsPerPage)
	if err != nil {
		conv.t.Fatalf("list posts: %v", err)
	}
	var ids []protocol.MessageID
	for _, p := range positions {
		ids = append(ids, p.ID)
	}
	posts, err := conv.db.Posts(conv.ctx, u, ids)
	if err != nil {
		conv.t.Fatalf("read posts: %v", err)
	}
	return posts
}

func TestUnreadPosts(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newForum(t)
	alice, bob := env.users[0], env.users[1]
	type state struct {
		title           string
		isNew           bool
		unread, replies int
	}
	expect := func(when string, u protocol.UserID, want ...state) {
		t.Helper()
		var got []state
		for _, p := range conv.listedPosts(u) {
			got = append(got, state{p.Message.Thread().Name, p.IsNew, p.Unread, p.Message.ReplyCount})
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the posts are %v, want %v", when, got, want)
		}
	}
	mark := func(m *protocol.Message) {
		t.Helper()
		if _, err := do(conv, (*State).markPostRead, by(bob), protocol.MarkPostRead{MessageID: m.ID}); err != nil {
			t.Fatal(err)
		}
	}
	glue := conv.post(alice, "Glue")
	conv.send(alice, "Paint\nfrom a client without forums")
	expect("new posts", bob, state{"Paint", true, 0, 0}, state{"Glue", true, 0, 0})

	first, second, third := conv.reply(alice, glue.ID, "1"), conv.reply(alice, glue.ID, "2"), conv.reply(alice, glue.ID, "3")
	expect("own messages", alice, state{"Glue", false, 0, 3}, state{"Paint", false, 0, 0})
	mark(first)
	mark(glue) // another device, which is behind
	expect("partly read", bob, state{"Glue", false, 2, 3}, state{"Paint", true, 0, 0})

	conv.mustDelete(by(alice), second.ID)
	expect("a reply is deleted", bob, state{"Glue", false, 1, 2}, state{"Paint", true, 0, 0})
	if got := conv.listedPosts(bob)[0].FirstUnreadID; got == nil || *got != third.ID {
		t.Errorf("the first unread reply is %v, want %v", got, third.ID)
	}
	conv.reply(bob, glue.ID, "4")
	expect("after replying", bob, state{"Glue", false, 0, 3}, state{"Paint", true, 0, 0})

	if _, err := do(conv, (*State).markAllPostsRead, by(bob), protocol.MarkPostsRead{}); err != nil {
		t.Fatal(err)
	}
	conv.reply(alice, glue.ID, "5")
	expect("all were read", bob, state{"Glue", false, 1, 4}, state{"Paint", false, 0, 0})
}

func TestThreadOutlivesFirstMessage(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newForum(t)
	alice, bob := env.users[0], env.users[1]
	file := env.file(t, alice, protocol.MessageID{})
	answered, alone := conv.post(alice, "Glue", file), conv.post(alice, "Paint")
	conv.reply(bob, answered.ID, "epoxy")
	conv.addReaction(bob, answered.ID, "👍")
	conv.mustDelete(by(alice), answered.ID)
	conv.mustDelete(by(alice), alone.ID)

	m := conv.storedMessage(answered.ID)
	if !m.Thread().Emptied || len(m.Spans) != m.Extra.FallbackSpans || len(m.Attachments)+len(m.Reactions) > 0 || m.Thread().Name != "Glue" {
		t.Errorf("the deleted first message is %s, want only its title", encode(m))
	}
	var isFileDeleted bool
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT deleted_at IS NOT NULL FROM file WHERE id = $1`, file).Scan(&isFileDeleted); err != nil || !isFileDeleted {
		t.Errorf("its file was not deleted: %v", err)
	}
	if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Spans: new(text("back"))}); err == nil {
		t.Error("the deleted message was edited")
	}

	conv.erase(answered)
	if m = conv.storedMessage(answered.ID); m.AuthorID != nil || m.Thread().Name != "" || m.ReplyCount != 1 {
		t.Errorf("after the erasure it is %s, want its reply, and neither author nor title", encode(m))
	}
	if posts := conv.listedPosts(bob); len(posts) != 1 {
		t.Errorf("%d posts are listed, want only the one with a reply", len(posts))
	}
	conv.checkReplyCounts(t)
}

func TestModerateNamedThread(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob, moderator := env.users[0], env.users[1], env.users[2]
	conv.rules.allow(moderator, protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionManageThreads)
	first := conv.send(alice, "Plank 3")
	update := func(u protocol.UserID, req protocol.UpdateThread) {
		t.Helper()
		req.ParentMessageID = first.ID
		if _, err := do(conv, (*State).updateThread, by(u), req); err != nil {
			t.Fatal(err)
		}
	}
	update(bob, protocol.UpdateThread{Name: new("Bevel")})
	update(bob, protocol.UpdateThread{Name: new("Bevels")})
	update(moderator, protocol.UpdateThread{Locked: new(true)})
	if m := conv.storedMessage(first.ID); *m.SearchText != "plank 3 \nbevels" || m.EditedAt != nil {
		t.Errorf("the message is %s, want its text and the last name, and no edit", encode(m))
	}

	conv.restart()
	if _, err := do(conv, (*State).sendReply, by(alice), replyRequest(first.ID, "more")); !protocol.HasCode(err, protocol.CodeForbidden) {
		t.Errorf("a reply in a locked thread: %v, want a refusal", err)
	}
	conv.reply(moderator, first.ID, "closed")
	conv.flush() // DetachDeletedUser skips rows that are being written

	if _, err := conv.db.DetachDeletedUser(conv.ctx, bob, 1<<40); err != nil {
		t.Fatal(err)
	}
	if _, err := conv.perform(conv.state.RemoveDeletedAuthor(conv.turn(protocol.Caller{}), &protocol.AuthorDeleted{User: bob})); err != nil {
		t.Fatal(err)
	}
	if thread := conv.storedMessage(first.ID).Thread(); thread.CreatorID != nil || thread.NamedBy != nil || !thread.Locked {
		t.Errorf("after the deletion of its creator the thread is %+v, want it locked and without a creator", thread)
	}

	if _, err := do(conv, (*State).removeThread, by(moderator), protocol.RemoveThread{ParentMessageID: first.ID}); err != nil {
		t.Fatal(err)
	}
	if posts := conv.listedPosts(alice); len(posts) > 0 {
		t.Errorf("the removed thread is still listed: %+v", posts)
	}
}

func TestAutomaticTitleFollowsTheText(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newForum(t), env.users[0]
	automatic, chosen := conv.send(alice, "hunter2"), conv.post(alice, "Glue")
	for post, want := range map[*protocol.Message]string{automatic: "secret", chosen: "Glue"} {
		conv.reply(alice, post.ID, "answer")
		conv.mustEdit(post, "secret")
		if got := conv.storedMessage(post.ID).Thread().Name; got != want {
			t.Errorf("after an edit the title is %q, want %q", got, want)
		}
		conv.mustDelete(by(alice), post.ID)
		if stored := string(encode(conv.storedMessage(post.ID))); strings.Contains(stored, "secret") {
			t.Errorf("the deleted message is %s", stored)
		}
	}
}

// DetachDeletedUser skips messages that are being written, so DeleteUserRow must clean up those.
func TestDeleteUserOfSkippedThread(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	first := conv.send(alice, "Plank 3")
	if _, err := do(conv, (*State).updateThread, by(bob), protocol.UpdateThread{ParentMessageID: first.ID, Name: new("Bevel")}); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	if _, err := conv.db.DeleteUserRow(conv.ctx, conv.lease, bob, 1); err != nil {
		t.Fatal(err)
	}
	conv.restart()
	if thread := conv.storedMessage(first.ID).Thread(); thread.CreatorID != nil || thread.NamedBy != nil {
		t.Errorf("the thread still names the deleted user: %+v", thread)
	}
}
