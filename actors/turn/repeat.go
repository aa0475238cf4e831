package turn

import (
	"context"
	"errors"
	"reflect"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	commandMemory = time.Minute // callers repeat a command for at most this time
	maxCommands   = 256         // an activation remembers at most this number of commands
)

// recentCommand is a request of a client to a structural handler, which must not run again when the client repeats it.
type recentCommand struct {
	answered bool
	value    any
	err      error
	repeats  []replyFunc // one for each repetition that is waiting for the answer
}

type commandCache = simplelru.LRU[uint64, *recentCommand] // by command id

// rememberCommand records that a structural command starts. The returned function answers the command and its repetitions.
func (a *activation[S]) rememberCommand(r request) replyFunc {
	cmd, ok := r.msg.(protocol.AnyCommand)
	if !ok || cmd.Parts().ID == 0 { // only commands with an id are repeated
		return r.reply
	}
	if a.recentCommands == nil {
		a.recentCommands, _ = simplelru.NewLRU[uint64, *recentCommand](maxCommands, nil) // fails only for sizes below one
	}
	id, recent := cmd.Parts().ID, &recentCommand{}
	a.recentCommands.Add(id, recent)
	a.pendingWork.Add(1) // the activation must not stop before it has answered the repetitions
	return func(value any, err error) {
		r.reply(value, err)
		a.post(func(a *activation[S]) { a.finishCommand(id, recent, value, err) })
	}
}

// finishCommand passes a command's answer to the repetitions that are waiting, and keeps it for later repetitions.
func (a *activation[S]) finishCommand(id uint64, recent *recentCommand, value any, err error) {
	a.pendingWork.Add(-1)
	for _, reply := range recent.repeats {
		reply(value, err)
	}
	*recent = recentCommand{answered: true, value: value, err: err}
	a.postAfter(commandMemory, func(a *activation[S]) { a.forgetCommand(id) })
}

// forgetCommand removes a command. An empty cache is freed, because most activations are idle.
func (a *activation[S]) forgetCommand(id uint64) {
	if a.recentCommands == nil {
		return
	}
	a.recentCommands.Remove(id)
	if a.recentCommands.Len() == 0 {
		a.recentCommands = nil
	}
}

// answerIfRepeated reports whether a request repeats a recent command. If so, it gives the request the answer of the
// first one, or makes finishCommand do that.
func (a *activation[S]) answerIfRepeated(r request) bool {
	cmd, ok := r.msg.(protocol.AnyCommand)
	if !ok || a.recentCommands == nil {
		return false
	}
	first, isRepeated := a.recentCommands.Get(cmd.Parts().ID)
	switch {
	case !isRepeated:
		return false
	case first.answered:
		r.reply(first.value, first.err)
	default:
		first.repeats = append(first.repeats, r.reply)
	}
	return true
}

// successReplies are the replies that say only that an operation succeeded, by reply type.
var successReplies = map[reflect.Type]any{
	reflect.TypeFor[protocol.None]():      &protocol.Done{},
	reflect.TypeFor[protocol.Success]():   &protocol.Success{Success: true},
	reflect.TypeFor[protocol.Moderated](): &protocol.Moderated{Success: true, Message: "Done"},
}

// successReply returns the reply to a structural command whose effect a previous activation has stored. It returns
// nil for all operations whose reply depends on the state.
func (h *handler[S]) successReply() any {
	if h.op == nil || !h.has(Structural) { // op is nil for messages between actors
		return nil
	}
	return successReplies[h.op.Reply()]
}

// successIfStored returns a reply function that replaces an error by success if a previous activation has already
// stored this command. lease identifies the actor and the command; lease.Command is 0 if the command has no id.
//
// Example: an activation deletes a channel, and its node crashes before the reply. The caller repeats the command, the
// next activation does not find the channel, and the caller must get "success" instead of "not found".
func (a *activation[S]) successIfStored(h *handler[S], lease persistence.Lease, reply replyFunc) replyFunc {
	success := h.successReply()
	// Callers repeat a command for at most commandMemory, so only a young activation can get its predecessor's commands.
	mayBeStored := lease.Command != 0 && time.Since(a.startedAt) <= commandMemory
	if success == nil || !mayBeStored {
		return reply
	}
	var unconfirmed error
	if h.has(NeedsAcknowledgement) && len(a.unacknowledged) > 0 {
		unconfirmed = protocol.ErrNotConfirmed
	}
	return func(value any, err error) {
		if _, isRefused := errors.AsType[*protocol.Error](err); !isRefused {
			reply(value, err) // the command succeeded, or the actor is moving to another node and the caller will retry
			return
		}
		go func() {
			defer panics.Log(a.env.Log, "look up a repeated command")
			ctx, cancel := context.WithTimeout(context.Background(), loadTimeout)
			defer cancel()
			isStored, lookupErr := a.env.DB.CommandDone(ctx, lease)
			if lookupErr != nil {
				a.log().Warn("could not read whether a repeated command was stored before, its caller gets an error", "error", lookupErr)
			}
			if isStored {
				value, err = success, unconfirmed
			}
			reply(value, err)
		}()
	}
}
