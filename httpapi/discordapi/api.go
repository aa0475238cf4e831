package discordapi

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strconv"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// Config configures an API.
type Config struct {
	// AuthenticateInteraction finds the interaction of a token, or returns protocol.ErrInteractionNotFound.
	AuthenticateInteraction func(ctx context.Context, token string) (protocol.InteractionOrigin, error)

	// FetchAvatar reports whether it has queued the request.
	FetchAvatar func(protocol.AvatarRequest) bool
	// RecordRefusal adds to the list that the owner of a bot sees.
	RecordRefusal func(ctx context.Context, bot protocol.UserID, refusal protocol.BotRefusal) error

	Translator *translate.Translator
	Webhooks   WebhookStore
	Limiter    *ratelimit.Limiter // nil: no rate limits
}

// API serves the routes.
type API struct{ cfg Config }

// New returns an API.
func New(cfg Config) *API { return &API{cfg} }

// Exchange is one request as package httpapi sees it.
type Exchange interface {
	// Address returns how the client reaches the server.
	Address() discord.Address
	// Authenticate returns the caller of the Authorization header.
	Authenticate() (protocol.Caller, error)
	// ActAs makes a caller the user in the log and the owner of uploads. It returns the caller with the client's address.
	ActAs(caller protocol.Caller) protocol.Caller
	// HasAnswered reports whether the response has begun.
	HasAnswered() bool
	// AwaitTurn waits until the caller may read a page of messages. See package replybudget.
	AwaitTurn() error
	// HoldReply counts the bytes of the response until it is sent. After an error, it must not be sent.
	HoldReply(size int) error

	// ReadBody reads a body of at most limit bytes.
	ReadBody(limit int64) ([]byte, error)
	// ReceiveForm reads a multipart body whose fields have at most limit bytes, and stores its files like uploads.
	ReceiveForm(limit int64, purpose protocol.UploadFile) (fields map[string]string, files []protocol.FileID, err error)
	// SetFileDetails completes a file from ReceiveForm.
	SetFileDetails(file protocol.FileID, details protocol.FileDetails) error
	// StoreFile stores a file like an upload.
	StoreFile(upload protocol.UploadFile, name string, content io.Reader) (protocol.FileID, error)

	// ServeFile sends a file if the reader may read it.
	ServeFile(file protocol.FileID, reader protocol.UserID) error
	// ServePicture sends a file to anybody if it has one of the resource types. It may scale it down to a width.
	ServePicture(file protocol.FileID, width int, resourceTypes ...string) error
}

// Serve answers a request. It returns the cause of a failure that it has already answered, for the log.
func (a *API) Serve(x Exchange, route Route, w http.ResponseWriter, httpRequest *http.Request, params map[string]string) error {
	r := &request{api: a, x: x, row: route.row, w: w, http: httpRequest, params: params}
	r.View = a.cfg.Translator.View(httpRequest.Context(), protocol.Caller{}, x.Address())
	r.actAs(protocol.Caller{})
	body, err := r.encode(r.run())
	switch {
	case x.HasAnswered():
	case err != nil:
		err = cmp.Or(r.refuse(err), err)
	case body == nil:
		w.WriteHeader(http.StatusNoContent)
	default:
		writeBody(w, cmp.Or(r.row.status, http.StatusOK), body)
	}
	return err
}

var errNotBot = discord.ErrUnauthorized.Because("401: Unauthorized. This API takes only the token of a bot")

func (r *request) run() (any, error) {
	if !r.row.public {
		caller, err := r.x.Authenticate()
		if err != nil {
			return nil, err
		}
		if !caller.Bot {
			return nil, errNotBot
		}
		r.actAs(caller)
		if err := r.limit(caller.UserID.String()); err != nil {
			return nil, err
		}
		if r.row.method == http.MethodGet { // many routes read messages on the way, such as the lists of threads
			if err := r.x.AwaitTurn(); err != nil {
				return nil, err
			}
		}
	}
	return r.row.handle(r)
}

// encode returns the body for the results of a route, or nil if there is none.
func (r *request) encode(reply any, err error) ([]byte, error) {
	if reply == nil || err != nil {
		return nil, err
	}
	body, err := json.Marshal(reply)
	if err != nil {
		return nil, err
	}
	return body, r.x.HoldReply(len(body))
}

func writeJSON(w http.ResponseWriter, status int, reply any) error {
	body, err := json.Marshal(reply)
	if err == nil {
		writeBody(w, status, body)
	}
	return err
}

func writeBody(w http.ResponseWriter, status int, body []byte) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(status)
	_, _ = w.Write(body) // if it fails, the client has disconnected
}
