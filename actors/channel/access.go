package channel

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxCachedAccess     = 8192   // users
	refusalExpiryMillis = 10_000 // how long the answer that a user has no permission stays in the cache
	holdRecheckMillis   = 250    // the least time between two questions about a hold or timeout, in case the community's clock is slower
)

type cachedAccess struct {
	protocol.Access
	receivedAt protocol.Instant
	screen     *automod.Screen // nil until the user writes in a community with AutoMod rules
}

type accessCache struct {
	users       map[protocol.UserID]*cachedAccess
	minVersion  int64             // answers with a lower version are out of date
	mentionable []protocol.RoleID // of the last answer; it is the same for all users
	isScreened  bool              // likewise
}

// get returns the answer about a user, or nil when the community must be asked, for example because a refusal expired.
func (c *accessCache) get(user protocol.UserID, now protocol.Instant) *cachedAccess {
	a := c.users[user]
	if a != nil && a.Actions.IsEmpty() && now-a.receivedAt >= refusalExpiryMillis { // a refusal is an answer without permissions
		return nil
	}
	if a != nil && (a.hasOutlasted(a.Hold.Until, now) || a.hasOutlasted(a.TimeoutUntil, now)) {
		return nil
	}
	return a
}

// hasOutlasted reports whether a hold or timeout that has limited the answer is over. The community sends no message then.
func (a *cachedAccess) hasOutlasted(end, now protocol.Instant) bool {
	return end != 0 && now >= max(end, a.receivedAt+holdRecheckMillis)
}

// put caches an answer. It returns false for an answer that is out of date.
func (c *accessCache) put(now protocol.Instant, user protocol.UserID, a *protocol.Access) bool {
	if a.Version < c.minVersion {
		return false
	}
	if len(c.users) >= maxCachedAccess { // evict an arbitrary entry
		for arbitrary := range c.users {
			delete(c.users, arbitrary)
			break
		}
	}
	cached := &cachedAccess{Access: *a, receivedAt: now}
	cached.Settings.Forum = nil // State.settings has it once for all users
	c.users[user], c.mentionable, cached.Mentionable = cached, protocol.ValueOr(a.Mentionable, nil), nil
	c.isScreened = a.Screened
	return true
}

// invalidate drops the answers about the users that m names, or about all users when m.Users is nil.
func (c *accessCache) invalidate(m *protocol.AccessChanged) {
	c.minVersion = max(c.minVersion, m.Version)
	if m.Users == nil {
		clear(c.users)
	}
	for _, u := range m.Users {
		delete(c.users, u)
	}
}

// authorize says whether the caller may use an operation. Package turn calls it before the handler. If the user is not
// cached, the verdict has an Ask for the community. Package turn sends it, calls StoreAnswer, and calls authorize again.
func (s *State) authorize(t turn.Turn, op *protocol.Operation) turn.Verdict {
	user := t.Caller.UserID
	switch {
	case t.Caller.Owner && s.settings.Archived && rules.ArchiveForbids(op.Permission):
		return turn.Verdict{Err: rules.ErrArchived}
	case t.Caller.Owner && !s.lacksSender(t, op):
		return turn.Allow
	case s.settings.NotFound: // the channel is deleted or never existed
		return turn.Deny
	}
	if a := s.access.get(user, t.Now); a != nil {
		if a.lacksScreen() && showsText[op.Name] && !s.ActionsOf(t.Caller).IsEmpty() {
			return s.askForScreen(t.Caller, a)
		}
		if t.Caller.Webhook != nil { // the community has no permissions for it, but has sent the roles that it may mention
			return turn.Verdict{Allowed: s.ActionsOf(t.Caller).Has(op.Permission)}
		}
		err := a.checkOperation(t.Caller, op)
		return turn.Verdict{Allowed: err == nil, Err: err}
	}
	ask := s.newAccessAsk(user)
	return turn.Verdict{
		Key:         user, // requests of the same user wait for the same answer
		Ask:         &ask,
		StoreAnswer: func(t turn.Turn, answer turn.Answer) { s.storeAccess(t, user, answer.Reply) },
	}
}

func (a *cachedAccess) checkOperation(c protocol.Caller, op *protocol.Operation) *protocol.Error {
	if servesThreadsToo[op.Name] && a.Actions.Has(protocol.ActionReplyInThreads) {
		return nil
	}
	err := rules.CheckAccess(&a.Access, rules.NeededAction(c, op.Permission))
	if err == nil && changesOwnMessage(op) && rules.DeniesWriting(a.Denied) {
		return rules.CheckAccess(&a.Access, rules.NeededAction(c, protocol.ActionCreateMessage))
	}
	return err
}

// servesThreadsToo has the operations for which replying in threads can stand in for sending. Their handlers check the place.
var servesThreadsToo = map[string]bool{
	protocol.FileForMessage.Name: true, protocol.ThreadUpdate.Name: true, protocol.CommandUse.Name: true, protocol.CommandComplete.Name: true,
	protocol.TypingShow.Name: true,
}

// lacksSender reports whether a request may publish a protocol.Sender whose nickname and roles aren't cached.
func (s *State) lacksSender(t turn.Turn, op *protocol.Operation) bool {
	sends := op.Permission == protocol.ActionCreateMessage || op.Permission == protocol.ActionReplyInThreads
	return sends && t.Caller.Profile != nil && !s.settings.NotFound &&
		s.access.get(t.Caller.UserID, t.Now) == nil
}

// changesOwnMessage reports whether an operation needs no permission to send, but is refused where an override denies
// sending. Otherwise members could go on writing in a read-only channel by editing their old messages.
func changesOwnMessage(op *protocol.Operation) bool {
	return op.Name == protocol.MessageEdit.Name || op.Name == protocol.AttachmentAdd.Name
}

func (s *State) newAccessAsk(user protocol.UserID) turn.Ask {
	return turn.Ask{Kind: protocol.KindCommunity, ID: s.settings.Community.String(), Msg: &protocol.AskAccess{Channel: s.id, User: user}}
}

// withAccess calls next once the cache has the permissions of all given users, and asks the community for missing ones.
// If the channel is deleted (settings.NotFound), it calls next at once.
func (s *State) withAccess(t turn.Turn, users []protocol.UserID, next turn.Continuation) (turn.Outcome, error) {
	var unknown []protocol.UserID
	var asks []turn.Ask
	for _, u := range users {
		if s.access.get(u, t.Now) == nil {
			unknown, asks = append(unknown, u), append(asks, s.newAccessAsk(u))
		}
	}
	if s.settings.NotFound || len(asks) == 0 {
		return next(t)
	}
	return turn.Outcome{Asks: asks, OnAnswers: func(t turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
		for i, a := range answers {
			if a.Err != nil {
				return turn.Outcome{}, a.Err
			}
			s.storeAccess(t, unknown[i], a.Reply)
		}
		return s.withAccess(t, users, next) // asks again if an answer was out of date
	}}, nil
}

// storeAccess stores the user's permissions and the channel's settings, unless the community's reply is out of date.
func (s *State) storeAccess(t turn.Turn, user protocol.UserID, reply any) {
	access, ok := reply.(*protocol.Access)
	if !ok { // treat an unexpected reply as an up-to-date refusal; otherwise the channel would keep asking forever
		access = &protocol.Access{User: user, Settings: s.settings, Version: s.access.minVersion}
	}
	if isCurrent := s.access.put(t.Now, user, access); !isCurrent {
		return
	}
	switch {
	case access.Settings.NotFound:
		s.markDeleted()
	case !s.settings.NotFound: // only a new activation has a restored channel
		s.settings = access.Settings
	}
}

// accessChanged drops outdated permissions and stores new settings. The reply acknowledges the change to the community.
func (s *State) accessChanged(t turn.Turn, m *protocol.AccessChanged) (turn.Outcome, error) {
	s.access.invalidate(m)
	s.conversation.ForgetListeners()
	if isRestored := m.Settings != nil && s.settings.NotFound; m.Deleted || isRestored {
		s.markDeleted()
		// The next activation reads from Postgres whether the channel exists, so these messages may arrive in any order.
		return s.call.WithPermissionCheck(turn.Outcome{Reply: &protocol.Done{}, Stop: true}), nil
	}
	if m.Settings != nil {
		s.settings = *m.Settings
	}
	return s.replyWhenEnforced(t)
}

func (s *State) replyWhenEnforced(turn.Turn) (turn.Outcome, error) {
	return s.call.WithPermissionCheck(turn.Outcome{Reply: &protocol.Done{}}), nil
}

func (s *State) markDeleted() {
	s.settings.NotFound = true
	clear(s.access.users)
}

var errNoChannel = protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found")

// Package conversation calls the following methods, which implement conversation.Rules.

// CheckExists returns an error if there is no such channel. Only instance owners see this error: authorize refuses all others.
func (s *State) CheckExists() error {
	if s.settings.NotFound {
		return errNoChannel
	}
	return nil
}

// RenewAccess implements conversation.Rules. No operation needs more answers than sending does.
func (s *State) RenewAccess(t turn.Turn) turn.Verdict {
	return s.authorize(t, &protocol.MessageSend.Operation)
}

// CheckStillAllowed repeats the check of authorize for a request that has waited for Postgres in the meantime.
func (s *State) CheckStillAllowed(c protocol.Caller, needs protocol.Action) error {
	if c.Owner {
		return s.CheckExists()
	}
	a, needs := s.access.users[c.UserID], rules.NeededAction(c, needs)
	switch {
	case s.settings.NotFound, c.Webhook != nil && !s.ActionsOf(c).Has(needs):
		return protocol.ErrForbidden
	case c.Webhook != nil:
		return nil
	case a == nil: // invalidated in the meantime
		return protocol.ErrUnavailable // the client repeats the request, and authorize asks the community
	case !a.Actions.Has(needs):
		return rules.CheckAccess(&a.Access, needs)
	}
	return nil
}

// CheckOperation implements conversation.Rules.
func (s *State) CheckOperation(c protocol.Caller, op *protocol.Operation) error {
	a := s.access.users[c.UserID]
	if a == nil || c.Owner || c.Webhook != nil {
		return s.CheckStillAllowed(c, op.Permission)
	}
	if refusal := a.checkOperation(c, op); refusal != nil {
		return refusal
	}
	return nil
}

// Community returns the community of the channel.
func (s *State) Community() protocol.CommunityID { return s.settings.Community }

// Forum implements conversation.Rules.
func (s *State) Forum() *protocol.Forum { return s.settings.Forum }

// Members implements conversation.Rules.
func (s *State) Members() []protocol.UserID { return nil }

// MemberOf implements conversation.Rules.
func (s *State) MemberOf(user protocol.UserID) *protocol.SenderMember {
	if a := s.access.users[user]; a != nil {
		return a.Sender
	}
	return nil
}

// FollowsAccess implements conversation.Rules.
func (s *State) FollowsAccess() bool { return len(s.access.users) > 0 }

// SlowsThreads implements conversation.Rules.
func (s *State) SlowsThreads() bool { return s.settings.SlowsThreads }

// HasBots implements conversation.Rules.
func (s *State) HasBots() bool { return s.settings.HasBots }

// IsWatched implements conversation.Rules.
func (s *State) IsWatched(t turn.Turn) bool {
	a := s.access.users[t.Caller.UserID]
	return a != nil && !t.Caller.Owner && t.Now < a.WatchedUntil
}

// ActionsOf returns the permissions of a caller whom authorize has allowed.
func (s *State) ActionsOf(c protocol.Caller) protocol.ActionSet {
	if c.Webhook != nil {
		return rules.WebhookActions(c.Webhook, s.id)
	}
	var asMember protocol.ActionSet // stays empty if the answer about the caller was dropped in the meantime
	if a := s.access.users[c.UserID]; a != nil {
		asMember = a.Actions
	}
	return rules.CallerActions(c, asMember)
}

// CheckChange refuses changes, such as edits and reactions, in an archived channel, before the caller has accepted the
// community's rules, during a hold, and while the caller is in a timeout: a temporary ban on writing.
func (s *State) CheckChange(t turn.Turn) error {
	a := s.access.users[t.Caller.UserID]
	switch {
	case s.settings.Archived:
		return rules.ErrArchived
	case a == nil || t.Caller.Owner: // a may be nil for typing indicators, which skip authorize
		return nil
	case a.Pending:
		return rules.ErrPending
	case a.Hold.Until > t.Now:
		return rules.HoldRefusal(a.Hold)
	}
	return rules.CheckTimeout(a.TimeoutUntil, t.Now)
}

// CheckSend returns an error during a timeout, or if slow mode requires a longer wait since the caller's last message.
func (s *State) CheckSend(t turn.Turn, lastSent protocol.Instant) error {
	if err := s.CheckChange(t); err != nil {
		return err
	}
	if s.settings.Slowmode <= 0 || t.Caller.IsProgram() || rules.ExemptFromSlowmode(t.Caller.Owner, s.ActionsOf(t.Caller)) {
		return nil
	}
	return rules.CheckSlowmode(s.settings.Slowmode, lastSent, t.Now)
}
