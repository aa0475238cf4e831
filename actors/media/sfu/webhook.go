package sfu

import (
	"net/http"
	"time"

	"github.com/livekit/protocol/auth"
	"github.com/livekit/protocol/livekit"
	"github.com/livekit/protocol/webhook"
	"google.golang.org/protobuf/encoding/protojson"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxReportSize     = 1 << 20 // bytes
	reportReadTimeout = 10 * time.Second
)

var (
	errNoCredentials    = protocol.Forbidden(protocol.ReasonCallsNotConfigured, "Webhook verification not configured - LIVEKIT_API_KEY and LIVEKIT_API_SECRET required")
	errUnverifiedReport = protocol.BadRequest(protocol.ReasonBadRequest, "Webhook verification failed")
)

// Report is an event that a media server sends to the webhook.
type Report struct {
	Event string
	Room  string
	Voice protocol.VoiceReport // the participant who joined or left, or the end of the room
}

// WebhookHandler returns the handler to which media servers send their reports. It calls onReport for each report about a
// room. The media server retries if onReport fails. The texts of the responses are part of the API and must not change.
func (s *Server) WebhookHandler(onReport func(*http.Request, Report) error) http.HandlerFunc {
	handle := func(r *http.Request) *protocol.Error {
		if s.cfg.Key == "" || *s.secret.Load() == "" {
			return errNoCredentials
		}
		if r.ContentLength > maxReportSize {
			return protocol.ErrBodyTooLarge(maxReportSize)
		}
		body, err := webhook.Receive(r, auth.NewSimpleKeyProvider(s.cfg.Key, *s.secret.Load())) // checks the signature
		if err != nil {
			return errUnverifiedReport
		}
		report, isRelevant := parseReport(body)
		if !isRelevant {
			return nil
		}
		if err := onReport(r, report); err != nil {
			s.log.Warn("could not handle a report of a media server, which will send it again",
				"event", report.Event, "room", report.Room, "error", err)
			return protocol.ErrUnavailable
		}
		return nil
	}
	return func(w http.ResponseWriter, r *http.Request) {
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(reportReadTimeout)) // fails if w has no deadlines
		r.Body = http.MaxBytesReader(w, r.Body, maxReportSize)
		status, body := http.StatusCreated, []byte(`{"success":true}`)
		if err := handle(r); err != nil {
			status, body = err.Status(), err.HTTPBody()
		}
		w.Header().Set("Content-Type", "application/json; charset=utf-8")
		w.WriteHeader(status)
		_, _ = w.Write(body) // if the media server does not receive the reply, it repeats the report
	}
}

// parseReport decodes the body of a webhook request. isRelevant is false if the body is malformed or names no room.
func parseReport(body []byte) (r Report, isRelevant bool) {
	var e livekit.WebhookEvent
	decoder := protojson.UnmarshalOptions{DiscardUnknown: true}
	if err := decoder.Unmarshal(body, &e); err != nil {
		return r, false
	}
	r = Report{Event: e.Event, Room: e.Room.GetName(), Voice: voiceReport(e.Event, e.Participant)}
	return r, r.Room != ""
}

// voiceReport converts a LiveKit event to a message for the actor of the call. It ignores participants that are hidden
// or are programs, such as recorders. If a user's new connection replaces the old one, that does not count as leaving.
func voiceReport(event string, p *livekit.ParticipantInfo) (r protocol.VoiceReport) {
	r.IsRoomEmpty = event == "room_finished"
	if p.GetIdentity() == "" || p.Kind != livekit.ParticipantInfo_STANDARD || p.Permission.GetHidden() {
		return r
	}
	r.HasJoined = event == "participant_joined"
	r.HasLeft = event == "participant_left" && p.DisconnectReason != livekit.DisconnectReason_DUPLICATE_IDENTITY
	if r.HasJoined || r.HasLeft {
		r.Participant = protocol.VoiceParticipant{SID: p.Sid, Identity: p.Identity, Metadata: p.Metadata}
	}
	return r
}
