package translate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Config configures a Translator. All fields are required.
type Config struct {
	// Do runs an operation, like Dispatcher.Do.
	Do    func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error)
	Store Store
	Files protocol.FileSigner // makes the links to files unguessable

	// JoinCall returns a token for the voice gateway, if the bot may join. LeaveCall revokes it, and disconnects the bot.
	JoinCall  func(ctx context.Context, bot protocol.Caller, channel protocol.ChannelID) (token string, err error)
	LeaveCall func(ctx context.Context, bot protocol.UserID, channel protocol.ChannelID) error
}

// Store is the part of *persistence.DB that a Translator needs, which documents the methods.
type Store interface {
	Snowflakes(ctx context.Context, wanted []discord.Mapping) (map[discord.Ref]discord.Snowflake, error)
	RefsOf(ctx context.Context, kinds []discord.Kind, ids []discord.Snowflake) (map[discord.Snowflake]discord.Ref, error)
	Labels(ctx context.Context, ids []protocol.AnyID) ([]discord.Label, error)
	PublicUsers(ctx context.Context, ids []protocol.UserID) ([]protocol.PublicUser, error)
	MessageRefs(ctx context.Context, ids []protocol.MessageID) ([]protocol.MessageRef, error)
	LastMessages(ctx context.Context, reader protocol.UserID, conversations []protocol.AnyID) ([]protocol.MessageRef, error)
	FileSummary(ctx context.Context, id protocol.FileID) (protocol.FileSummary, error)
}

// Limits of the caches. They take memory only as they fill, at most about 100 MB together.
const (
	maxCachedIDs     = 100_000 // in each direction
	maxCachedDetails = 20_000  // of each of users, members and labels

	idLifetime     = 5 * time.Minute // an ID changes only when an account claims a placeholder
	detailLifetime = time.Minute
)

// Translator has the caches of a node.
type Translator struct {
	cfg Config

	ids     *cache[discord.Ref, discord.Snowflake]
	refs    *cache[refKey, discord.Ref]
	users   *cache[protocol.UserID, protocol.PublicUser]
	members *cache[memberKey, protocol.MemberDetails] // the profile in a value is not used
	labels  *cache[protocol.AnyID, discord.Label]

	results sharedResults // of the feeds
}

// New returns a Translator.
func New(cfg Config) *Translator {
	return &Translator{
		cfg:     cfg,
		ids:     newCache[discord.Ref, discord.Snowflake](maxCachedIDs, idLifetime),
		refs:    newCache[refKey, discord.Ref](maxCachedIDs, idLifetime),
		users:   newCache[protocol.UserID, protocol.PublicUser](maxCachedDetails, detailLifetime),
		members: newCache[memberKey, protocol.MemberDetails](maxCachedDetails, detailLifetime),
		labels:  newCache[protocol.AnyID, discord.Label](maxCachedDetails, detailLifetime),
	}
}

// ForgetUser invalidates a profile.
func (t *Translator) ForgetUser(user protocol.UserID) { t.users.forget(user) }

// ForgetMember invalidates whether a user is a member, and with which roles, nickname and timeout.
func (t *Translator) ForgetMember(community protocol.CommunityID, user protocol.UserID) {
	t.members.forget(memberKey{community, user})
}

// ForgetCommunity invalidates all members of a community, and the names of its channels, roles and emoji.
func (t *Translator) ForgetCommunity(community protocol.CommunityID) {
	t.members.forgetIf(func(k memberKey, _ protocol.MemberDetails) bool { return k.community == community })
	t.labels.forgetIf(func(_ protocol.AnyID, l discord.Label) bool { return l.Community == community || l.ID.IsZero() })
}

// View translates for one caller.
type View struct {
	Ctx    context.Context
	Caller protocol.Caller
	discord.Address

	Denied protocol.Action // the permission of the last operation, if it has failed with protocol.ErrForbidden

	t          *Translator
	usesCaches bool
}

// View returns a View that reads everything anew.
func (t *Translator) View(ctx context.Context, caller protocol.Caller, address discord.Address) *View {
	return &View{Ctx: ctx, Caller: caller, Address: address, t: t}
}

// CachedView returns a View for events. All callers share its caches, so it doesn't check that this one may read members.
func (t *Translator) CachedView(ctx context.Context, caller protocol.Caller, address discord.Address) *View {
	return &View{Ctx: ctx, Caller: caller, Address: address, t: t, usesCaches: true}
}

// Fields is a request by the JSON names of its fields, including those of the path and the query.
type Fields map[string]any

// Do runs an operation as the caller. Reply is the type that clients get, or protocol.None to ignore the reply. The
// caller must not change what the reply refers to, because it may belong to an actor.
func Do[Reply, Req, Rep any](v *View, op *protocol.Op[Req, Rep], request any) (reply Reply, err error) {
	body, err := json.Marshal(request)
	if err != nil {
		return reply, fmt.Errorf("encode the request of %s: %w", op.Name, err)
	}
	result, err := v.t.cfg.Do(v.Ctx, &op.Operation, v.Caller, protocol.Input{Body: body})
	v.Denied = protocol.ActionNone
	if e, isOurs := errors.AsType[*protocol.Error](err); isOurs && e.Message == protocol.ErrForbidden.Message {
		v.Denied = op.Permission
	}
	if _, isIgnored := any(reply).(protocol.None); isIgnored || err != nil {
		return reply, err
	}
	switch typed := result.(type) {
	case *Reply:
		return *typed, nil
	case json.RawMessage:
		err = json.Unmarshal(typed, &reply)
		return reply, err
	}
	return reply, fmt.Errorf("operation %s returned %T, not %T", op.Name, result, reply)
}

// IsRefusal reports whether an operation has failed because its target is missing or hidden.
func IsRefusal(err error) bool {
	return protocol.HasCode(err, protocol.CodeForbidden) || protocol.HasCode(err, protocol.CodeNotFound)
}
