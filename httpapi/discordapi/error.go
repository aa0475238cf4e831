package discordapi

import (
	"cmp"
	"context"
	"errors"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
	"github.com/rookery-chat/rookery/protocol/replybudget"
)

// errorsByReason has the errors for which Discord has a code of its own.
var errorsByReason = map[protocol.Reason]*discord.Error{
	protocol.ReasonChannelNotFound:   discord.ErrUnknownChannel,
	protocol.ReasonCategoryNotFound:  discord.ErrUnknownChannel,
	protocol.ReasonDMNotFound:        discord.ErrUnknownChannel,
	protocol.ReasonCommunityNotFound: discord.ErrUnknownGuild,
	protocol.ReasonInviteNotFound:    discord.ErrUnknownInvite,
	protocol.ReasonMemberNotFound:    discord.ErrUnknownMember,
	protocol.ReasonMessageNotFound:   discord.ErrUnknownMessage,
	protocol.ReasonMessageDeleted:    discord.ErrUnknownMessage,
	protocol.ReasonRoleNotFound:      discord.ErrUnknownRole,
	protocol.ReasonUserNotFound:      discord.ErrUnknownUser,
	protocol.ReasonEmojiNotFound:     discord.ErrUnknownEmoji,
	protocol.ReasonStickerNotFound:   discord.ErrUnknownSticker,
	protocol.ReasonWebhookNotFound:   discord.ErrUnknownWebhook,
	protocol.ReasonNotBanned:         discord.ErrUnknownBan,
	protocol.ReasonCommandNotFound:   discord.ErrUnknownCommand,
	protocol.ReasonEventNotFound:     discord.ErrUnknownEvent,

	protocol.ReasonInteractionNotFound: discord.ErrUnknownInteraction,
	protocol.ReasonAlreadyAnswered:     discord.ErrAlreadyAnswered,

	protocol.ReasonDMBlocked:        discord.ErrCannotDM,
	protocol.ReasonDMNotAccepted:    discord.ErrCannotDM,
	protocol.ReasonNotPossibleInDM:  discord.ErrNotInDM,
	protocol.ReasonTagRequired:      discord.NewError(http.StatusBadRequest, 40067, "Posts in this forum need a name and applied_tags"),
	protocol.ReasonThreadLocked:     discord.ErrThreadLocked,
	protocol.ReasonAutoModBlocked:   discord.ErrAutoModBlocked,
	protocol.ReasonTooManyReactions: discord.ErrTooManyReactions,
	protocol.ReasonStickerNotUsable: discord.ErrInvalidSticker,

	protocol.ReasonManagedRole:     discord.ErrMissingPermissions,
	protocol.ReasonTooManyRoles:    discord.NewError(http.StatusBadRequest, 30005, "Maximum number of guild roles reached (250)"),
	protocol.ReasonTooManyEmoji:    discord.NewError(http.StatusBadRequest, 30008, "Maximum number of emojis reached (2000)"),
	protocol.ReasonTooManyChannels: discord.NewError(http.StatusBadRequest, 30013, "Maximum number of guild channels reached (500)"),
	protocol.ReasonTooManyEvents:   discord.NewError(http.StatusBadRequest, 30038, "Maximum number of uncompleted events reached (100)"),
	protocol.ReasonTooManyStickers: discord.NewError(http.StatusBadRequest, 30039, "Maximum number of stickers reached (500)"),

	protocol.ReasonParticipantNotFound: discord.NewError(http.StatusBadRequest, 40032, "Target user is not connected to voice."),
}

var errorsByStatus = map[int]*discord.Error{
	http.StatusBadRequest:            discord.ErrInvalidForm,
	http.StatusUnauthorized:          discord.ErrUnauthorized,
	http.StatusForbidden:             discord.ErrMissingPermissions,
	http.StatusConflict:              discord.ErrInvalidForm,
	http.StatusRequestEntityTooLarge: discord.ErrTooLarge,
	http.StatusUnprocessableEntity:   discord.ErrInvalidForm,
}

// errorOf returns the error that the client gets. It has our message, which often says more than Discord's.
func (r *request) errorOf(err error) *discord.Error {
	if e, isTranslated := errors.AsType[*discord.Error](err); isTranslated {
		return e
	}
	e, isForClient := errors.AsType[*protocol.Error](err)
	switch {
	case isForClient:
	case errors.Is(err, context.Canceled) || persistence.IsUnreachable(err):
		e = protocol.ErrUnavailable
	default:
		e = protocol.ErrInternal
	}
	switch {
	case errorsByReason[e.Reason] != nil:
		return errorsByReason[e.Reason]
	case e.Reason == protocol.ReasonUpgradeInProgress:
		return discord.NewError(http.StatusServiceUnavailable, 0, e.Message)
	case e.Code == protocol.CodeRateLimited || e.Code == protocol.CodeSlowMode,
		e == replybudget.ErrFull: // some libraries don't retry after 503
		return rateLimited(e.RetryAfter)
	case e.Code == protocol.CodeForbidden:
		return r.refusalOf(e)
	case len(e.Fields) > 0 && e.Fields[0].Field == "spans" && e.Fields[0].Rule == "isNotEmpty":
		return discord.ErrEmptyMessage
	case len(e.Fields) > 0:
		return discord.Invalid(e.Fields[0].Field, e.Fields[0].Message)
	}
	return cmp.Or(errorsByStatus[e.Status()], discord.NewError(e.Status(), 0, "")).Because(e.Message)
}

// refusalOf distinguishes a missing permission from a channel or guild that the bot can't see.
func (r *request) refusalOf(e *protocol.Error) *discord.Error {
	switch {
	case !r.place.IsZero() && translate.IsRefusal(do(r, protocol.MessageFind, translate.Conversation{Place: r.place}.Fields())):
		return discord.ErrMissingAccess
	case !r.community.IsZero() && translate.IsRefusal(do(r, protocol.EmojiList, translate.Fields{"communityId": r.community})):
		return discord.ErrUnknownGuild // each member may list the emoji
	case e.Reason == protocol.ReasonForbidden:
		return discord.ErrMissingPermissions
	}
	return discord.ErrMissingPermissions.Because("Missing Permissions: " + e.Message)
}

func rateLimited(retryAfter time.Duration) *discord.Error {
	return &discord.Error{Status: http.StatusTooManyRequests, Message: "You are being rate limited.", RetryAfter: max(retryAfter, time.Second)}
}

func writeError(w http.ResponseWriter, e *discord.Error) {
	if e.Status != http.StatusTooManyRequests {
		_ = writeJSON(w, e.Status, e) // has only strings and numbers
		return
	}
	h, seconds := w.Header(), math.Ceil(e.RetryAfter.Seconds())
	h.Set("Retry-After", strconv.Itoa(int(seconds)))
	h.Set("Via", "1.1 rookery") // without it, discord.py takes the refusal for a ban by Discord's proxy
	if h.Get(scopeHeader) == "" {
		h.Set(scopeHeader, "shared")
	}
	_ = writeJSON(w, e.Status, map[string]any{"code": e.Code, "message": e.Message, "retry_after": seconds, "global": h.Get(scopeHeader) == "global"})
}
