package discord

import (
	"fmt"
	"net/http"
	"strings"
	"time"
)

// Error is the body of a failed request. Bots branch on its code.
type Error struct {
	Status     int            `json:"-"`
	Code       int            `json:"code"`
	Message    string         `json:"message"`
	Errors     map[string]any `json:"errors,omitempty"` // by field
	Detail     string         `json:"-"`                // what Errors says, for people
	RetryAfter time.Duration  `json:"-"`                // with the status 429
}

func (e *Error) Error() string { return fmt.Sprintf("%s (code %d)", e.Message, e.Code) }

// Is makes errors.Is compare the status and the code.
func (e *Error) Is(target error) bool {
	t, ok := target.(*Error)
	return ok && t.Status == e.Status && t.Code == e.Code
}

// Because returns the error with a more exact message.
func (e *Error) Because(message string) *Error {
	exact := *e
	exact.Message = message
	return &exact
}

// NewError returns an error with one of Discord's codes, or 0 for none.
func NewError(status, code int, message string) *Error {
	return &Error{Status: status, Code: code, Message: message}
}

// Errors with Discord's codes. Do not change their fields.
var (
	ErrUnauthorized = NewError(http.StatusUnauthorized, 0, "401: Unauthorized")
	ErrUnknownRoute = NewError(http.StatusNotFound, 0, "404: Not Found")

	ErrUnknownApplication = NewError(http.StatusNotFound, 10002, "Unknown Application")
	ErrUnknownChannel     = NewError(http.StatusNotFound, 10003, "Unknown Channel")
	ErrUnknownGuild       = NewError(http.StatusNotFound, 10004, "Unknown Guild")
	ErrUnknownInvite      = NewError(http.StatusNotFound, 10006, "Unknown Invite")
	ErrUnknownMember      = NewError(http.StatusNotFound, 10007, "Unknown Member")
	ErrUnknownMessage     = NewError(http.StatusNotFound, 10008, "Unknown Message")
	ErrUnknownOverwrite   = NewError(http.StatusNotFound, 10009, "Unknown Overwrite")
	ErrUnknownRole        = NewError(http.StatusNotFound, 10011, "Unknown Role")
	ErrUnknownUser        = NewError(http.StatusNotFound, 10013, "Unknown User")
	ErrUnknownEmoji       = NewError(http.StatusNotFound, 10014, "Unknown Emoji")
	ErrUnknownWebhook     = NewError(http.StatusNotFound, 10015, "Unknown Webhook")
	ErrUnknownBan         = NewError(http.StatusNotFound, 10026, "Unknown Ban")
	ErrUnknownSticker     = NewError(http.StatusNotFound, 10060, "Unknown Sticker")
	ErrUnknownInteraction = NewError(http.StatusNotFound, 10062, "Unknown interaction")
	ErrUnknownCommand     = NewError(http.StatusNotFound, 10063, "Unknown application command")
	ErrUnknownEvent       = NewError(http.StatusNotFound, 10070, "Unknown Guild Scheduled Event")

	ErrMissingAccess      = NewError(http.StatusForbidden, 50001, "Missing Access")
	ErrForeignMessage     = NewError(http.StatusForbidden, 50005, "Cannot edit a message authored by another user")
	ErrCannotDM           = NewError(http.StatusForbidden, 50007, "Cannot send messages to this user")
	ErrMissingPermissions = NewError(http.StatusForbidden, 50013, "Missing Permissions")
	ErrInvalidSticker     = NewError(http.StatusBadRequest, 50081, "Cannot use this sticker")
	ErrThreadLocked       = NewError(http.StatusForbidden, 160005, "Thread is locked")
	ErrAutoModBlocked     = NewError(http.StatusBadRequest, 200000, "Message was blocked by automatic moderation")

	ErrTooManyReactions = NewError(http.StatusBadRequest, 30010, "Maximum number of reactions reached (20)")
	ErrTooLarge         = NewError(http.StatusRequestEntityTooLarge, 40005, "Request entity too large")
	ErrAlreadyAnswered  = NewError(http.StatusBadRequest, 40060, "Interaction has already been acknowledged.")
	ErrNotInDM          = NewError(http.StatusBadRequest, 50003, "Cannot execute action on a DM channel")
	ErrEmptyMessage     = NewError(http.StatusBadRequest, 50006, "Cannot send an empty message")
	ErrNotTextChannel   = NewError(http.StatusBadRequest, 50008, "Cannot send messages in a non-text channel")
	ErrChannelType      = NewError(http.StatusBadRequest, 50024, "Cannot execute action on this channel type")
	ErrInvalidForm      = NewError(http.StatusBadRequest, 50035, "Invalid Form Body")
	ErrInvalidJSON      = NewError(http.StatusBadRequest, 50109, "The request body contains invalid JSON.")
)

// Invalid returns ErrInvalidForm for one field. The names of nested fields are joined by dots.
func Invalid(field, message string) *Error {
	e := *ErrInvalidForm
	e.Detail = strings.TrimPrefix(field+": "+message, ": ")
	e.Errors = map[string]any{"_errors": []map[string]string{{"code": "INVALID", "message": message}}}
	for names := strings.Split(field, "."); len(names) > 0 && field != ""; names = names[:len(names)-1] {
		e.Errors = map[string]any{names[len(names)-1]: e.Errors}
	}
	return &e
}

// Unsupported returns the error for a feature of Discord that this server lacks. Libraries don't retry its status.
func Unsupported(feature string) *Error {
	return NewError(http.StatusBadRequest, 0, "Rookery does not support "+feature)
}
