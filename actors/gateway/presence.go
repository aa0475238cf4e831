package gateway

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"
	"unicode/utf16"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// presence is how a bot wants to appear.
type presence struct {
	availability protocol.Availability
	status       string // the text in its profile
}

const maxStatusLength = 128 // of protocol.UpdateProfile.Status

var (
	availabilities = map[string]protocol.Availability{
		"idle": protocol.AvailabilityIdle, "dnd": protocol.AvailabilityDoNotDisturb,
		"invisible": protocol.AvailabilityInvisible, "offline": protocol.AvailabilityInvisible,
	}
	activityVerbs = map[int]string{0: "Playing ", 1: "Streaming ", 2: "Listening to ", 3: "Watching ", 5: "Competing in "}
)

type activity struct {
	Type  int    `json:"type"`
	Name  string `json:"name"`
	State string `json:"state"`
}

func (a activity) text() string {
	verb, hasVerb := activityVerbs[a.Type]
	switch {
	case !hasVerb: // a custom status
		return cmp.Or(a.State, a.Name)
	case a.Name == "":
		return ""
	}
	return verb + a.Name
}

// decodePresence ignores what it does not understand. Without any data, a bot is online and has no status.
func decodePresence(data []byte) presence {
	var m struct {
		Status     string     `json:"status"`
		Activities []activity `json:"activities"`
		Game       activity   `json:"game"` // discord.py and discordgo still use it in identify
	}
	_ = boundedjson.Unmarshal(data, &m)
	if len(m.Activities) > 0 {
		m.Game = m.Activities[0]
	}
	return presence{
		availability: cmp.Or(availabilities[m.Status], protocol.AvailabilityOnline), status: cutStatus(m.Game.text()),
	}
}

func cutStatus(text string) string {
	text = strings.ReplaceAll(text, "\x00", "") // Postgres cannot store it
	length := 0
	for i, r := range text {
		if length += utf16.RuneLen(r); length > maxStatusLength {
			return text[:i]
		}
	}
	return text
}

// wantPresence replaces the presence that waits to be stored.
func (c *client) wantPresence(p presence) {
	select {
	case <-c.presences:
	default:
	}
	c.presences <- p // never waits, because only the actor sends
}

// storePresences stores the latest presence of a bot as often as presenceLimit allows, until ctx ends.
func (s *Server) storePresences(ctx context.Context, bot protocol.Caller, stored presence, wanted <-chan presence) {
	defer panics.Log(s.cfg.Log, "store the presence of a bot")
	run := func(op *protocol.Operation, field, value string) (ok bool) {
		body, _ := json.Marshal(map[string]string{field: value}) // cannot fail
		_, err := s.cfg.Do(ctx, op, bot, protocol.Input{Body: body})
		if err != nil && ctx.Err() == nil && !protocol.HasCode(err, protocol.CodeUnauthorized) {
			s.cfg.Log.Warn("the presence of a bot was not stored and stays as it was", "bot", bot.UserID.String(), "error", err)
		}
		return err == nil
	}
	for limiter := s.newLimiter(presenceLimit); limiter.Wait(ctx) == nil; {
		select {
		case p := <-wanted:
			if p.availability != stored.availability && run(&protocol.PresenceSet.Operation, "availability", string(p.availability)) {
				stored.availability = p.availability
			}
			if p.status != stored.status && run(&protocol.ProfileUpdate.Operation, "status", p.status) {
				stored.status = p.status
			}
		case <-ctx.Done():
		}
	}
}
