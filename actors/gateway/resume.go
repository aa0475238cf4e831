package gateway

import (
	"bytes"
	"compress/flate"
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/rookery-chat/rookery/protocol/discord"
)

// savedSession is a session between two connections. Its tags, and the names of the fields of the types in it, are part
// of the protocol between nodes.
type savedSession struct {
	Intents    discord.Intents    `cbor:"i"`
	Feed       []byte             `cbor:"f"`
	LastEvent  int64              `cbor:"n"` // the number that the bot has received last
	Missed     []discord.Dispatch `cbor:"o"`
	Tasks      []task             `cbor:"t"`
	SentChunks int                `cbor:"c"`
}

// maxSavedBytes fits into a message between nodes. Events compress so well that a full inbox usually stays below it.
const maxSavedBytes = 12 << 20

// save returns the stopped session for a bot that has received the dispatches up to lastEvent, or nil if some are lost.
func (s *session) save(lastEvent int64) []byte {
	tasks, hasAllTasks := s.inbox.close()
	missed, hasAllDispatches := s.outbox.after(lastEvent)
	if !hasAllTasks || !hasAllDispatches {
		return nil
	}
	var state bytes.Buffer
	compressor, _ := flate.NewWriter(&state, flate.BestSpeed) // fails only for an invalid level
	err := cbor.NewEncoder(compressor).Encode(&savedSession{
		Intents: s.intents, Feed: s.feed.Save(), LastEvent: lastEvent, Missed: missed, Tasks: tasks, SentChunks: s.sentChunks,
	})
	if err := errors.Join(err, compressor.Close()); err != nil || state.Len() > maxSavedBytes {
		s.server.cfg.Log.Warn("the session of a bot cannot resume; the bot must identify again",
			"bot", s.bot.UserID.String(), "bytes", state.Len(), "error", err)
		return nil
	}
	return state.Bytes()
}

// restore continues a saved session. The bot gets the dispatches that it has missed, RESUMED, and then the waiting tasks.
func (s *session) restore(state []byte) (err error) {
	var saved savedSession
	if err := cbor.NewDecoder(flate.NewReader(bytes.NewReader(state))).Decode(&saved); err != nil {
		return fmt.Errorf("restore the session of a bot: %w", err)
	}
	if s.feed, err = s.server.cfg.NewFeed(s.bot, saved.Intents, saved.Feed); err != nil {
		return fmt.Errorf("restore the feed of a bot: %w", err)
	}
	s.intents, s.sentChunks, s.outbox.lastNumber = saved.Intents, saved.SentChunks, saved.LastEvent
	s.outbox.add(saved.Missed...)
	s.outbox.add(discord.Dispatch{Name: discord.EventResumed, Data: []byte("{}")}) // discord.py crashes on null
	s.inbox.prepend(saved.Tasks)
	s.server.resumed.Add(1)
	return nil
}
