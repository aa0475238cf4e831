package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Rules has the checks in which channels and groups differ. Package turn has already checked the operation's permission.
type Rules interface {
	// CheckExists returns an error if the conversation was deleted or never existed.
	CheckExists() error
	// RenewAccess returns a verdict with an Ask if CheckStillAllowed or Screen lacks an answer about the caller.
	RenewAccess(t turn.Turn) turn.Verdict
	// CheckStillAllowed checks the permission again, for a request that had to wait for Postgres.
	CheckStillAllowed(c protocol.Caller, needs protocol.Action) error
	// CheckOperation is CheckStillAllowed for an operation that depends on more than one permission.
	CheckOperation(c protocol.Caller, op *protocol.Operation) error
	// CheckSend returns an error if a moderator has timed the caller out, if a block between users forbids the message,
	// or if slow mode requires a longer wait. lastSent is the time of the caller's last message, or 0.
	CheckSend(t turn.Turn, lastSent protocol.Instant) error
	// SlowsThreads reports whether thread replies count for slow mode.
	SlowsThreads() bool
	// CheckChange returns an error if the caller may not change anything now, for example add a reaction.
	CheckChange(t turn.Turn) error
	// CheckAttach returns an error if the caller may not add files to messages.
	CheckAttach(c protocol.Caller) error
	// MayMention reports whether a span of the caller may notify those whom it names.
	MayMention(c protocol.Caller, span *protocol.Span) bool
	// ActionsOf returns the caller's permissions, which decide what the caller may do to other users' messages.
	ActionsOf(c protocol.Caller) protocol.ActionSet
	// Community returns the community whose moderation log records changes by moderators, or the zero id.
	Community() protocol.CommunityID
	// Forum returns the settings of a forum, without its guidelines, and nil for any other conversation.
	Forum() *protocol.Forum
	// Members returns the members of a group, and nil for a channel. Neither side may change the list.
	Members() []protocol.UserID
	// MemberOf describes a user as a member of the community. It returns nil if that is unknown.
	MemberOf(user protocol.UserID) *protocol.SenderMember
	// FollowsAccess reports whether the actor would learn that someone has lost the right to read.
	FollowsAccess() bool
	// HasBots reports whether a bot may be among the readers.
	HasBots() bool
	// IsWatched reports whether the community wants a protocol.MessageSeen for the caller's messages.
	IsWatched(t turn.Turn) bool
	// IsScreened reports whether the community has AutoMod rules, for anyone.
	IsScreened() bool
	// Screen returns the AutoMod rules that apply to the caller.
	Screen(c protocol.Caller) (automod.Screen, error)
}

// Register registers the handlers that all conversations have. S is the state of the actor, and stateOf returns the
// conversation in that state. A request marked turn.WritesRows is refused while too many rows are waiting to be stored.
func Register[S any](k *turn.Kind[S], stateOf func(*S) *State) {
	k.MustStayInMemory = func(s *S) bool { return len(stateOf(s).pendingReceipts) > 0 }
	k.LastTurn = func(s *S, t turn.Turn) turn.Outcome { return stateOf(s).stop(t) }
	onOperation(k, protocol.MessageSend, stateOf, (*State).sendMessage, turn.WritesRows)
	onOperation(k, protocol.MessageForward, stateOf, (*State).forwardMessage, turn.WritesRows)
	onMessage(k, stateOf, (*State).clearForwards, turn.WritesRows)
	onMessage(k, stateOf, (*State).restoreForwards, turn.WritesRows)
	onOperation(k, protocol.MessageGet, stateOf, (*State).getMessage)
	onOperation(k, protocol.MessageFind, stateOf, grantSeqs[protocol.FindMessages])
	onOperation(k, protocol.MessageRange, stateOf, grantSeqs[protocol.ListMessageRange])
	onOperation(k, protocol.MessageEdit, stateOf, (*State).editMessage, turn.WritesRows)
	onOperation(k, protocol.MessageDelete, stateOf, (*State).deleteMessage, turn.WritesRows)
	onOperation(k, protocol.ReactionAdd, stateOf, (*State).addReaction, turn.WritesRows)
	onOperation(k, protocol.ReactionRemove, stateOf, (*State).removeReaction, turn.WritesRows)
	onMessage(k, stateOf, (*State).endInterval)
	onOperation(k, protocol.PollCreate, stateOf, (*State).createPoll, turn.WritesRows)
	onOperation(k, protocol.PollList, stateOf, (*State).listPolls)
	onOperation(k, protocol.PollVote, stateOf, (*State).vote, turn.WritesRows)
	onOperation(k, protocol.PollEnd, stateOf, (*State).endPoll, turn.WritesRows)
	onOperation(k, protocol.PollVoters, stateOf, (*State).listVoters)
	onMessage(k, stateOf, (*State).expirePoll, turn.WritesRows)
	onOperation(k, protocol.CommandList, stateOf, grantInteractionList[protocol.ListCommands])
	onOperation(k, protocol.CommandUse, stateOf, (*State).grantCommand)
	onOperation(k, protocol.CommandComplete, stateOf, (*State).grantAutocomplete)
	onOperation(k, protocol.ComponentUse, stateOf, grantInteraction[protocol.UseComponent])
	onOperation(k, protocol.ModalSubmit, stateOf, grantInteraction[protocol.SubmitModal])
	onOperation(k, protocol.PrivateAnswerList, stateOf, grantInteractionList[protocol.ListPrivateAnswers])
	onMessage(k, stateOf, (*State).addPreviews, turn.WritesRows)
	onOperation(k, protocol.PreviewRemove, stateOf, (*State).removePreview, turn.WritesRows)
	onOperation(k, protocol.AttachmentAdd, stateOf, (*State).addAttachment, turn.WritesRows)
	onOperation(k, protocol.FileForMessage, stateOf, (*State).checkUploadForMessage)
	onMessage(k, stateOf, (*State).reloadAfterFileChange)
	onMessage(k, stateOf, (*State).removeDeletedFiles)
	onMessage(k, stateOf, (*State).expireUploads)
	onMessage(k, stateOf, (*State).eraseMessages, turn.WritesRows)
	onMessage(k, stateOf, (*State).removeCopies, turn.WritesRows)
	onMessage(k, stateOf, (*State).endErasureInterval)
	onOperation(k, protocol.ThreadReply, stateOf, (*State).sendReply, turn.WritesRows)
	onOperation(k, protocol.ThreadList, stateOf, (*State).listReplies)
	onOperation(k, protocol.ThreadGet, stateOf, (*State).getThread)
	onOperation(k, protocol.ThreadSubscribe, stateOf, (*State).subscribe, turn.WritesRows)
	onOperation(k, protocol.ThreadUnsubscribe, stateOf, (*State).unsubscribe, turn.WritesRows)
	onOperation(k, protocol.ReceiptMark, stateOf, (*State).markRead)
	onOperation(k, protocol.ReceiptMarkUnread, stateOf, (*State).markUnread)
	onOperation(k, protocol.ReceiptCount, stateOf, (*State).countUnread)
	onOperation(k, protocol.ReceiptLast, stateOf, (*State).getLastRead)
	onOperation(k, protocol.ReceiptReaders, stateOf, (*State).listReaders)
	onMessage(k, stateOf, (*State).storeReceipts)
	onMessage(k, stateOf, (*State).storeReads)
	onMessage(k, stateOf, (*State).markNotificationsRead)
	onMessage(k, stateOf, (*State).removeDeletedAlias)
	onMessage(k, stateOf, (*State).reloadForRestoredAccount)
	onMessage(k, stateOf, (*State).publishTyping)
	onOperation(k, protocol.TypingShow, stateOf, (*State).showTyping)
	onMessage(k, stateOf, (*State).replyWithMissedEvents)
}

// RegisterChannel registers the handlers that only channels have. Package dm has variants of some of them for groups.
func RegisterChannel[S any](k *turn.Kind[S], stateOf func(*S) *State) {
	onMessage(k, stateOf, (*State).RemoveDeletedAuthor)
	onMessage(k, stateOf, (*State).announceJoin, turn.WritesRows)
	onOperation(k, protocol.MessageList, stateOf, (*State).listMessages)
	onOperation(k, protocol.MessageAround, stateOf, (*State).aroundMessage)
	onOperation(k, protocol.SearchInChannel, stateOf, (*State).searchChannel)
	onOperation(k, protocol.NotificationOverrideGet, stateOf, grantOverride[protocol.GetChannelOverride])
	onOperation(k, protocol.NotificationOverrideSet, stateOf, grantOverride[protocol.SetChannelOverride])
	onOperation(k, protocol.NotificationOverrideDelete, stateOf, grantOverride[protocol.DeleteChannelOverride])
	onMessage(k, stateOf, (*State).outdateListeners)
	onOperation(k, protocol.MessagePin, stateOf, (*State).pinMessage, turn.WritesRows)
	onOperation(k, protocol.MessageUnpin, stateOf, (*State).unpinMessage, turn.WritesRows)
	onOperation(k, protocol.MessageDeleteByModerator, stateOf, (*State).deleteByModerator, turn.WritesRows)
	onOperation(k, protocol.MessageDeleteMany, stateOf, (*State).deleteMany, turn.WritesRows)
	onOperation(k, protocol.ReactionClear, stateOf, (*State).clearReactions, turn.WritesRows)
	onOperation(k, protocol.PinList, stateOf, grantPins[protocol.ListPins])
	onOperation(k, protocol.ThreadsInChannel, stateOf, (*State).listThreads)
	onOperation(k, protocol.ThreadUpdate, stateOf, (*State).updateThread, turn.WritesRows)
	onOperation(k, protocol.ThreadRemoveName, stateOf, (*State).removeThreadName, turn.WritesRows)
	onMessage(k, stateOf, (*State).eraseAdditions, turn.WritesRows)
	onMessage(k, stateOf, (*State).restoreMessages, turn.Structural)
	onOperation(k, protocol.ThreadRemove, stateOf, (*State).removeThread, turn.WritesRows)
	onOperation(k, protocol.ThreadFollowers, stateOf, (*State).listFollowers)
	onOperation(k, protocol.ThreadAddFollower, stateOf, (*State).addFollower)
	onOperation(k, protocol.ThreadRemoveFollower, stateOf, (*State).removeFollower, turn.WritesRows)
	onOperation(k, protocol.PostCreate, stateOf, (*State).createPost, turn.WritesRows)
	onOperation(k, protocol.PostList, stateOf, grantPosts[protocol.ListPosts])
	onOperation(k, protocol.PostGet, stateOf, grantPosts[protocol.GetPost])
	onOperation(k, protocol.PostMarkRead, stateOf, (*State).markPostRead, turn.WritesRows)
	onOperation(k, protocol.PostMarkAllRead, stateOf, (*State).markAllPostsRead, turn.WritesRows)
}

// RegisterGroup registers the handlers that only direct message groups have.
func RegisterGroup[S any](k *turn.Kind[S], stateOf func(*S) *State) {
	onOperation(k, protocol.ReceiptPeers, stateOf, (*State).listPeerReceipts)
	onOperation(k, protocol.DirectPin, stateOf, (*State).pinInGroup, turn.WritesRows)
	onOperation(k, protocol.DirectPins, stateOf, grantPins[protocol.ListDirectPins])
	onMessage(k, stateOf, (*State).announceCall, turn.WritesRows)
}

// onOperation registers a handler for an API operation. The handler is not called if the conversation does not exist.
//
//go:noinline
func onOperation[S, Req, Rep any](
	k *turn.Kind[S], op *protocol.Op[Req, Rep], stateOf func(*S) *State,
	handle func(*State, turn.Turn, Req) (turn.Outcome, error), opts ...turn.Option,
) {
	handle = ifExists(handle)
	turn.On(k, op, func(s *S, t turn.Turn, req Req) (turn.Outcome, error) { return handle(stateOf(s), t, req) }, opts...)
}

// onMessage registers a handler for a message between actors. The handler is called even if the conversation does not exist.
//
//go:noinline
func onMessage[S, M any](k *turn.Kind[S], stateOf func(*S) *State, handle func(*State, turn.Turn, *M) (turn.Outcome, error), opts ...turn.Option) {
	turn.OnMessage(k, func(s *S, t turn.Turn, m *M) (turn.Outcome, error) { return handle(stateOf(s), t, m) }, opts...)
}

// ifExists wraps a handler so that it fails if the conversation does not exist.
//
//go:noinline
func ifExists[Req any](handle func(*State, turn.Turn, Req) (turn.Outcome, error)) func(*State, turn.Turn, Req) (turn.Outcome, error) {
	return func(s *State, t turn.Turn, req Req) (turn.Outcome, error) {
		if err := s.rules.CheckExists(); err != nil {
			return turn.Outcome{}, err
		}
		return handle(s, t, req)
	}
}

// LoadScope says how much to read from Postgres for New. The "recent sends" serve to recognize a message that is sent twice.
func LoadScope(now protocol.Instant) persistence.LogScope {
	return persistence.LogScope{
		MaxMessages: maxRecent, MaxRecentSends: maxSends, RecentSendsSince: now - sendsKeptFor, Now: now,
	}
}

// New creates a conversation from the data that the actor has read from Postgres.
func New(env *turn.Env, t turn.Turn, place protocol.Place, rules Rules, stored *persistence.Log) *State {
	s := newState(place, rules, stored, storage{
		db: env.DB, writer: env.Writer, lease: t.Lease, place: place, ask: env.Node.Ask,
		pageCache: env.DB.NewCachedPages(), log: env.Log.With("in", place.String()), wakeNotice: env.WakeNotice,
		publishNotifications: env.PublishNotifications,
	})
	s.fetchPreviews = env.FetchPreviews
	s.changes.start(t.Lease.Epoch, stored.Mark, s.lastSeq) // Mark has the last rev of an earlier activation
	return s
}

// Start is the first turn of an activation. If the previous activation crashed, Start sends the last stored seq to the
// relays. They then withdraw the messages that the crashed activation published but did not store.
func (s *State) Start(t turn.Turn) turn.Outcome {
	// After a clean stop, the next activation continues the revs. After a crash, it starts them again at 1.
	startedRevsAtOne := s.changes.mark.FirstRevEpoch == t.Lease.Epoch
	isAfterCrash := startedRevsAtOne && t.Lease.Epoch > 1 // the very first activation starts at 1 too
	if s.isDeleted() || !isAfterCrash {
		return turn.Outcome{}
	}
	out := s.repeatNotifications(t)
	out.Events = []protocol.Event{{
		Name: protocol.ActivationReplaced, Topics: []protocol.Topic{s.topic()}, Stream: s.topic(), Epoch: t.Lease.Epoch, Seq: s.lastSeq,
		Payload: encode(protocol.Replacement{LastSentAt: s.lastLoadedSentAt}),
	}}
	return out
}

// stop is the last turn of an activation. It calls the handlers of timers early, to store pending receipts and publish delayed
// events about reactions, votes and erased messages. It also stores the last rev (in a ChangeMark), where the next activation continues.
func (s *State) stop(t turn.Turn) turn.Outcome {
	out, _ := s.storeReceipts(t, &receiptTimer{}) // never returns an error
	out.Rows = append(out.Rows, s.takeReads()...)
	for key := range s.throttled {
		deferred, _ := s.endInterval(t, &key) // never returns an error
		out.Events = append(out.Events, deferred.Events...)
	}
	erased, _ := s.endErasureInterval(t, &erasureTimer{}) // never returns an error
	out.Events = append(out.Events, erased.Events...)
	if !s.isDeleted() {
		out.Rows = append(out.Rows, &persistence.ChangeMarkRow{In: s.place, ChangeMark: s.changes.mark})
	}
	return out
}

// Clear drops all messages because the conversation was deleted. From now on Rules.CheckExists must return an error.
func (s *State) Clear() {
	s.recent, s.notRecent, s.changes = recentMessages{}, nil, changeLog{}
	s.dropFirstPages()
	clear(s.byID)
	s.polls.Purge()
	s.storage.pageCache.Clear()
}

// isDeleted reports whether the conversation was deleted or never existed.
func (s *State) isDeleted() bool { return s.rules.CheckExists() != nil }
