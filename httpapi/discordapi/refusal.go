package discordapi

import (
	"errors"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// recordedRefusals limits what a bot that fails in a loop writes.
var recordedRefusals = []ratelimit.Limit{{Name: "short", Max: 20, Per: 10 * time.Second}}

// refuse answers with an error, after it has listed it for the owner of the bot. It returns the error of that.
func (r *request) refuse(cause error) error {
	denied := r.Denied // errorOf runs further operations
	failure := r.errorOf(cause)
	defer writeError(r.w, failure)
	if !r.Caller.Bot || failure.Status >= http.StatusInternalServerError {
		return nil
	}
	if _, limit := r.api.cfg.Limiter.Hit(r.Ctx, "bot refusal|"+r.Caller.UserID.String(), recordedRefusals); limit != nil {
		return nil // the flood is recorded already
	}
	refusal := protocol.BotRefusal{
		Request: r.http.Method + " " + r.pathWithoutSecrets(), At: protocol.InstantOf(time.Now()),
		Status: failure.Status, Code: failure.Code, Reason: describeFailure(failure),
	}
	if ours, isOurs := errors.AsType[*protocol.Error](cause); isOurs && failure.Message == discord.ErrMissingPermissions.Message {
		if denied != protocol.ActionNone {
			refusal.Permission = denied.String()
		} else if ours.Message != protocol.ErrForbidden.Message {
			refusal.Reason += ": " + ours.Message
		}
	}
	return r.api.cfg.RecordRefusal(r.Ctx, r.Caller.UserID, refusal)
}

// possibleToken also finds those in the paths of unknown routes. It is longer than a UUID.
var possibleToken = regexp.MustCompile(`[^/]{37,}`)

func (r *request) pathWithoutSecrets() string {
	path := r.http.URL.Path
	if before, _, hasCode := strings.Cut(path, "/invites/"); hasCode {
		path = before + "/invites/…"
	}
	return possibleToken.ReplaceAllString(strings.TrimPrefix(path, discord.APIPath), "…")
}
