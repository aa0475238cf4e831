package conversation

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const hour = protocol.Instant(60 * 60 * 1000)

// createPoll creates a poll with three answers that lasts a day. change may be nil.
func (conv *testConversation) createPoll(author protocol.UserID, change func(*protocol.CreatePoll)) *protocol.Message {
	conv.t.Helper()
	req := protocol.CreatePoll{
		ChannelID: conv.channel.Ptr(), DirectMessageGroupID: conv.group.Ptr(), ID: newMessageID(), Question: "Lunch?",
		Answers: []protocol.PollAnswer{{Text: "Pizza", Emoji: "🍕"}, {Text: "Sushi"}, {Text: "Soup"}},
	}
	if change != nil {
		change(&req)
	}
	conv.rules.actions[author] = conv.rules.actions[author].Union(protocol.NewActionSet(protocol.ActionCreatePoll))
	reply, err := do(conv, (*State).createPoll, by(author), req)
	if err != nil {
		conv.t.Fatalf("create poll: %v", err)
	}
	return reply.(*protocol.Message)
}

func allowMultiple(req *protocol.CreatePoll) { req.Multiple = true }

func (conv *testConversation) tryVote(voter protocol.UserID, poll protocol.MessageID, answers ...int) error {
	_, err := do(conv, (*State).vote, by(voter), protocol.Vote{MessageID: poll, Answers: answers})
	return err
}

func (conv *testConversation) vote(voter protocol.UserID, poll protocol.MessageID, answers ...int) {
	conv.t.Helper()
	if err := conv.tryVote(voter, poll, answers...); err != nil {
		conv.t.Fatalf("vote: %v", err)
	}
}

func (conv *testConversation) pollStates(reader protocol.UserID, ids ...protocol.MessageID) []protocol.PollState {
	conv.t.Helper()
	reply, err := do(conv, (*State).listPolls, by(reader), protocol.ListPolls{MessageIDs: ids})
	if err != nil {
		conv.t.Fatalf("list polls: %v", err)
	}
	return *reply.(*[]protocol.PollState)
}

func (conv *testConversation) expirePoll(id protocol.MessageID) {
	conv.t.Helper()
	if _, err := conv.perform(conv.state.expirePoll(conv.turn(protocol.Caller{}), &protocol.ExpirePoll{Message: id})); err != nil {
		conv.t.Fatalf("expire poll: %v", err)
	}
}

// endIntervals runs the turns of the timers that end intervals of throttled events.
func (conv *testConversation) endIntervals() {
	timers := conv.timers
	conv.timers = nil
	for _, timer := range timers {
		if key, isInterval := timer.Msg.(*throttleKey); isInterval {
			_, _ = conv.perform(conv.state.endInterval(conv.turn(protocol.Caller{}), key))
		}
	}
}

// publishedResults returns the results in the events pollUpdated so far.
func (conv *testConversation) publishedResults() (list []protocol.PollResults) {
	for _, e := range conv.events {
		var update protocol.PollUpdated
		if e.Name == protocol.EventPollUpdated.Name && json.Unmarshal(e.Payload, &update) == nil {
			list = append(list, update.Results)
		}
	}
	return list
}

// storedAnnouncements returns the stored messages that announce the results of polls.
func (conv *testConversation) storedAnnouncements() (list []*protocol.Message) {
	conv.t.Helper()
	conv.flush()
	ids, err := persistence.Collect(conv.ctx, conv.db.Pool(), pgx.RowTo[protocol.MessageID],
		`SELECT id FROM message WHERE coalesce(channel_id, direct_message_group_id) = $1 AND extra->>'announces' IS NOT NULL`, conv.place().ID())
	if err != nil {
		conv.t.Fatalf("announcements: %v", err)
	}
	for _, id := range ids {
		list = append(list, conv.storedMessage(id))
	}
	return list
}

func TestVoting(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newGroup(t)
	ada, ben := env.users[0], env.users[1]
	single, multiple := conv.createPoll(ada, nil).ID, conv.createPoll(ada, allowMultiple).ID
	conv.vote(ada, single, 0)
	conv.vote(ada, multiple, 0)
	for _, step := range []struct {
		name       string
		poll       protocol.MessageID
		answers    []int
		isRefused  bool
		wantMine   []int
		wantCounts []int
		wantVoters int
	}{
		{"vote", single, []int{1}, false, []int{1}, []int{1, 1, 0}, 2},
		{"repeat", single, []int{1}, false, []int{1}, []int{1, 1, 0}, 2},
		{"change", single, []int{0}, false, []int{0}, []int{2, 0, 0}, 2},
		{"two answers", single, []int{1, 2}, true, []int{0}, []int{2, 0, 0}, 2},
		{"unknown answer", single, []int{3}, true, []int{0}, []int{2, 0, 0}, 2},
		{"negative answer", single, []int{-1}, true, []int{0}, []int{2, 0, 0}, 2},
		{"withdraw", single, nil, false, nil, []int{1, 0, 0}, 1},
		{"several, one of them twice", multiple, []int{2, 0, 2}, false, []int{0, 2}, []int{2, 0, 1}, 2},
	} {
		if err := conv.tryVote(ben, step.poll, step.answers...); (err != nil) != step.isRefused {
			t.Errorf("%s: %v", step.name, err)
		}
		for _, source := range []string{"memory", "Postgres"} {
			got := conv.pollStates(ben, step.poll)[0]
			if !slices.Equal(got.Mine, step.wantMine) || !slices.Equal(got.Results.Counts, step.wantCounts) || got.Results.Voters != step.wantVoters {
				t.Errorf("%s, from %s: %+v", step.name, source, got)
			}
			conv.restart()
		}
	}
}

func TestPollRefusals(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	ada, ben, silenced := env.users[0], env.users[1], env.users[2]
	conv.rules.timeout[silenced] = conv.now + hour
	poll, plain, elsewhere := conv.createPoll(ada, nil), conv.send(ada, "hi"), env.newChannel(t).createPoll(ada, nil)
	inThread := conv.createPoll(ada, func(req *protocol.CreatePoll) { req.ParentMessageID = &plain.ID })
	conv.vote(ben, inThread.ID, 0)
	conv.mustDelete(by(ada), plain.ID)
	errOf := func(_ any, err error) error { return err }
	for name, c := range map[string]struct {
		err  error
		want protocol.Reason
	}{
		"vote during a timeout":    {conv.tryVote(silenced, poll.ID, 0), protocol.ReasonTimedOut},
		"vote on a plain message":  {conv.tryVote(ben, conv.send(ada, "hi").ID, 0), protocol.ReasonMessageNotFound},
		"vote in another channel":  {conv.tryVote(ben, elsewhere.ID, 0), protocol.ReasonMessageNotFound},
		"vote in a deleted thread": {conv.tryVote(ben, inThread.ID, 1), protocol.ReasonMessageNotFound},
		"end another user's poll":  {errOf(do(conv, (*State).endPoll, by(ben), protocol.EndPoll{MessageID: poll.ID})), protocol.ReasonForbidden},
		"edit": {
			errOf(do(conv, (*State).editMessage, by(ada), protocol.EditMessage{ID: poll.ID, Spans: new(text("Dinner?"))})), protocol.ReasonPollNotEditable,
		},
	} {
		if refusal, ok := errors.AsType[*protocol.Error](c.err); !ok || refusal.Reason != c.want {
			t.Errorf("%s: %v, want %s", name, c.err, c.want)
		}
	}
	conv.flush()
}

func TestPollEnds(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	ada, ben, moderator := env.users[0], env.users[1], env.users[2]
	endAs := func(user protocol.UserID) func(*testConversation, protocol.MessageID) {
		return func(conv *testConversation, id protocol.MessageID) {
			if _, err := do(conv, (*State).endPoll, by(user), protocol.EndPoll{MessageID: id}); err != nil {
				conv.t.Fatalf("end poll: %v", err)
			}
		}
	}
	for _, c := range []struct {
		name     string
		inThread bool
		after    protocol.Instant
		end      func(*testConversation, protocol.MessageID)
	}{
		{"by the author", false, hour, endAs(ada)},
		{"by a moderator, in a thread", true, hour, endAs(moderator)},
		{"by the job", false, 24 * hour, (*testConversation).expirePoll},
	} {
		t.Run(c.name, func(t *testing.T) {
			conv := env.newChannel(t)
			conv.rules.allow(moderator, protocol.ActionReadMessage, protocol.ActionDeleteAnyMessage)
			var parent *protocol.MessageID
			if c.inThread {
				parent = &conv.send(ben, "hi").ID
			}
			poll := conv.createPoll(ada, func(req *protocol.CreatePoll) { req.ParentMessageID = parent })
			conv.vote(ben, poll.ID, 1)
			conv.now += c.after
			for range 2 {
				conv.restart()
				c.end(conv, poll.ID)
				c.end(conv, poll.ID)
				if err := conv.tryVote(ben, poll.ID); !errors.Is(err, errPollEnded) {
					t.Errorf("a vote after the end: %v", err)
				}
			}
			announced := conv.storedAnnouncements()
			if len(announced) != 1 {
				t.Fatalf("%d announcements", len(announced))
			}
			const want = "Poll ended: Lunch?\n• 🍕 Pizza: 0 votes\n• Sushi: 1 vote\n• Soup: 0 votes"
			if m := announced[0]; *m.Spans[0].Text != want || *m.AuthorID != ada || (m.ParentMessageID != nil) != c.inThread {
				t.Errorf("announced %s", encode(m))
			}
			if results := conv.publishedResults(); protocol.ValueOr(results[len(results)-1].EndedAt, 0) != conv.now {
				t.Errorf("published %+v", results)
			}
			conv.checkReplyCounts(t)
		})
	}
}

func TestResultsGoWithTheirPoll(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	ada, ben := env.users[0], env.users[1]
	for name, c := range map[string]struct {
		conv   *testConversation
		remove func(*testConversation, *protocol.Message)
	}{
		"deletion":     {env.newChannel(t), func(conv *testConversation, m *protocol.Message) { conv.mustDelete(by(ada), m.ID) }},
		"removal":      {env.newChannel(t), func(conv *testConversation, m *protocol.Message) { conv.mustRemove(ben, m.ID) }},
		"expiry":       {env.newChannel(t), func(conv *testConversation, m *protocol.Message) { conv.expire(m) }},
		"emptied post": {env.newForum(t), func(conv *testConversation, m *protocol.Message) { conv.mustDelete(by(ada), m.ID) }},
	} {
		poll := c.conv.createPoll(ada, nil)
		c.conv.expirePoll(poll.ID)
		c.remove(c.conv, poll)
		c.conv.flush()
		c.conv.clearOrphans()
		if announced := c.conv.storedAnnouncements(); len(announced) != 1 || strings.Contains(string(encode(announced)), "Lunch") {
			t.Errorf("%s: %s", name, encode(announced))
		}
	}
}

// The job must get rid of every expired poll, also of those that can't be announced.
func TestExpiredPolls(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	ada, leaving := env.users[0], env.users[1]
	removed, inArchive, orphan := conv.createPoll(ada, nil), conv.createPoll(ada, nil), conv.createPoll(leaving, nil)
	conv.createPoll(ada, func(req *protocol.CreatePoll) { req.DurationHours = new(25) })
	conv.vote(leaving, orphan.ID, 0)
	conv.flush()
	env.exec(t, `UPDATE message SET deleted_at = now() WHERE id = $1`, removed.ID)
	env.exec(t, `DELETE FROM app_user WHERE id = $1`, leaving)
	_, _ = conv.perform(conv.state.RemoveDeletedAuthor(conv.turn(protocol.Caller{}), &protocol.AuthorDeleted{User: leaving}))
	conv.now += 24 * hour
	expectExpired := func(want int) {
		t.Helper()
		conv.flush()
		if expired, err := env.db.ExpiredPolls(t.Context(), conv.now, 10); err != nil || len(expired) != want {
			t.Fatalf("expired: %v, %v; want %d", expired, err, want)
		}
	}
	expectExpired(3)
	if err := conv.tryVote(ada, orphan.ID, 0); !errors.Is(err, errPollEnded) {
		t.Errorf("a vote before the job has run: %v", err)
	}
	conv.expirePoll(removed.ID)
	conv.expirePoll(orphan.ID)
	conv.rules.timeout[protocol.UserID{}] = conv.now + hour // the rules refuse even the server, as in an archived channel
	conv.expirePoll(inArchive.ID)
	expectExpired(0)
	announced := conv.storedAnnouncements()
	if len(announced) != 1 || announced[0].AuthorID != nil || announced[0].Extra.EndedPoll.Results.Voters != 0 {
		t.Errorf("announced %s, want only the poll of the deleted user, without their vote", encode(announced))
	}
}

func TestRefusedVoteIsUndone(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	ada := env.users[0]
	poll := conv.createPoll(ada, nil).ID
	conv.vote(ada, poll, 0)
	conv.endIntervals()
	conv.refuseNext = true
	if conv.tryVote(ada, poll, 1) == nil {
		t.Fatal("the vote has succeeded")
	}
	conv.flush()
	conv.endIntervals()
	results, want := conv.publishedResults(), []int{1, 0, 0}
	if last := results[len(results)-1]; !slices.Equal(last.Counts, want) || !slices.Equal(conv.pollStates(ada, poll)[0].Results.Counts, want) {
		t.Errorf("published %+v, and the state is %+v", results, conv.pollStates(ada, poll))
	}
}

// statementCounter counts the statements of a pool. Those of the writer don't use the pool.
type statementCounter struct{ atomic.Int64 }

func (c *statementCounter) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	c.Add(1)
	return ctx
}

func (*statementCounter) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}

// newCountedChannel is like newChannel, and counts the statements with which the channel reads.
func (env *environment) newCountedChannel(t *testing.T) (*testConversation, *statementCounter) {
	t.Helper()
	counter := &statementCounter{}
	db, err := persistence.Open(t.Context(), persistence.Config{URL: env.db.Pool().Config().ConnString(), Tracer: counter})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	counted := *env
	counted.db = db
	return counted.newChannel(t), counter
}

func TestThousandsOfVotesCauseFewEventsAndStatements(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const intervals, votesPerInterval = 3, 1000
	env := newEnvironment(t)
	conv, statements := env.newCountedChannel(t)
	voters := make([]protocol.UserID, intervals*votesPerInterval)
	for i := range voters {
		voters[i] = newUserID()
	}
	env.exec(t, `INSERT INTO app_user (id, username, password_hash) SELECT id, 'user-' || id, 'x' FROM unnest($1::uuid[]) AS id`, voters)
	poll := conv.createPoll(env.users[0], nil).ID
	conv.pollStates(env.users[0], poll)
	conv.events = nil

	// The writer stores together what arrives during a commit. The lock stands for a slow commit, so the test needs no timing.
	slowCommit, err := env.db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer slowCommit.Rollback(context.Background())
	if _, err := slowCommit.Exec(t.Context(), `LOCK TABLE poll_vote`); err != nil {
		t.Fatal(err)
	}
	statements.Store(0)
	for i, voter := range voters {
		conv.vote(voter, poll, i%3)
		if (i+1)%votesPerInterval == 0 {
			conv.endIntervals()
		}
	}
	if err := slowCommit.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	var writes int // a row records the transaction and the statement that wrote it
	if err := env.db.Pool().QueryRow(t.Context(), `SELECT count(DISTINCT (xmin::text, cmin::text)) FROM poll_vote`).Scan(&writes); err != nil {
		t.Fatal(err)
	}
	if reads := statements.Load(); reads > 0 || writes > 10 {
		t.Errorf("%d votes took %d statements that read, and %d that write", len(voters), reads, writes)
	}
	results := conv.publishedResults()
	if len(results) != 1+intervals || results[intervals].Voters != len(voters) {
		t.Errorf("published %+v, want the first vote and one event for each interval", results)
	}
	for _, e := range conv.events {
		if isForVoter := e.Topics[0].Kind == protocol.TopicKindUser; len(e.Payload) > 256 || isForVoter == (e.Name == protocol.EventPollUpdated.Name) {
			t.Fatalf("%s to %v: %s", e.Name, e.Topics, e.Payload)
		}
	}
	conv.restart()
	if got := conv.pollStates(env.users[0], poll)[0].Results.Counts; !slices.Equal(got, []int{1000, 1000, 1000}) {
		t.Errorf("stored %v", got)
	}
}

func TestPageOfPollsTakesFixedStatements(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, statements := env.newCountedChannel(t)
	ada := env.users[0]
	var ids []protocol.MessageID
	for range protocol.MaxPage {
		ids = append(ids, conv.createPoll(ada, nil).ID)
		conv.vote(ada, ids[len(ids)-1], 2)
	}
	conv.restart()
	for _, want := range []int64{2 /* the messages, and their votes */, 0 /* from memory */} {
		statements.Store(0)
		page := conv.list(protocol.ListMessages{Limit: protocol.MaxPage})
		states := conv.pollStates(ada, messageIDs(page.Messages)...)
		if n := statements.Load(); n != want || len(states) != len(ids) || !slices.Equal(states[0].Mine, []int{2}) {
			t.Errorf("%d polls took %d statements, want %d polls and %d", len(states), n, len(ids), want)
		}
	}
}

// A vote that arrives while the poll is loading must not overtake an earlier one.
func TestVotesKeepTheirOrderDuringLoad(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	ada := env.users[0]
	poll := conv.createPoll(ada, nil).ID
	start := func(answer int) turn.Outcome {
		out, _ := conv.state.vote(conv.turn(by(ada)), protocol.Vote{MessageID: poll, Answers: []int{answer}})
		return out
	}
	first, second := start(0), start(1)
	_, _ = conv.perform(first, nil)
	third := start(2)
	_, _ = conv.perform(second, nil)
	_, _ = conv.perform(third, nil)
	conv.restart()
	if mine := conv.pollStates(ada, poll)[0].Mine; !slices.Equal(mine, []int{2}) {
		t.Errorf("the vote is %v", mine)
	}
}
