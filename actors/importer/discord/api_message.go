package discord

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/names"
)

// messageWriter gives the messages of the API to a placeReader. As its Output, it adds what exports don't have, and drops
// what the reader guesses about members and emoji.
type messageWriter struct {
	importer.Output
	*history
	reader *placeReader

	// Of the current message.
	votes       []importer.Vote
	attachments []apiAttachment
	reactions   []importer.UnfetchedReaction
}

// Add implements importer.Output.
func (w *messageWriter) Add(location string, r importer.Record) error {
	switch r := r.(type) {
	case importer.Member, importer.Emoji:
		return nil
	case importer.Message:
		if !r.IsStandIn {
			r.Votes, r.Unfetched = w.votes, w.reactions
		}
		for i, a := range w.attachments[:min(len(w.attachments), len(r.Files))] {
			r.Files[i].AltText = a.Description
			r.Files[i].Memo, _ = protocol.ParseMemo(1000*a.DurationSecs, a.Waveform) // it fails unless this is a voice message
		}
		if thread := w.threadsByID[r.Key]; thread != nil && r.Extra != nil && r.Extra.Thread != nil {
			r.Extra.Thread.Locked = thread.Metadata.Locked
			for _, tag := range thread.AppliedTags {
				r.Extra.Thread.TagIDs = append(r.Extra.Thread.TagIDs, w.ids.Tag(keyOf(tag)))
			}
			if thread.RateLimitPerUser > 0 {
				w.Repaired(location, importer.KindMessage, "threads have no slow mode of their own here")
			}
			if thread.Flags&discord.ChannelPinned != 0 {
				w.reader.pins.pinned[string(r.Key)] = location
			}
		}
		if slices.ContainsFunc(r.Text, func(s importer.Span) bool { return w.isForeign(s.Emoji) }) ||
			slices.ContainsFunc(r.Unfetched, func(r importer.UnfetchedReaction) bool { return w.isForeign(r.Custom) }) {
			w.Repaired(location, importer.KindMessage, "it has an emoji that was deleted or belongs to another server: only its name is imported")
		}
		return w.Output.Add(location, r)
	}
	return w.Output.Add(location, r)
}

func (g *Guild) isForeign(emoji importer.Key) bool {
	_, id, isCustom := strings.Cut(string(emoji), "/")
	wanted := discord.Snowflake(numberOf(id))
	return isCustom && !slices.ContainsFunc(g.guild.Emojis, func(e discord.Emoji) bool { return e.ID == wanted })
}

func messageRoute(channel string, id discord.Snowflake) string {
	return "/channels/" + channel + "/messages/" + id.String()
}

func (w *messageWriter) addMessage(m *apiMessage) (err error) {
	id := m.ID.String()
	route := messageRoute(w.reader.place.channel.ID, m.ID)
	if m.isDamaged {
		w.reader.reportRepair(id, "a detail of it can't be read: left out")
	}
	converted := m.exported(route)
	var hasOthers bool
	if converted.buttons, hasOthers = m.linkButtons(); hasOthers {
		w.reader.reportRepair(id, "its buttons and menus work only with its bot on Discord: left out")
	}
	w.reactions = w.unfetchedReactions(route, m)
	if w.votes, w.attachments = nil, m.Attachments; len(m.Snapshots) > 0 {
		w.attachments = slices.Concat(m.Attachments, m.Snapshots[0].Message.Attachments)
	}
	if m.Poll != nil && len(m.Poll.Answers) > 0 {
		if converted.poll, err = w.convertPoll(m); err != nil {
			return err
		}
	}
	return w.reader.addMessage(converted)
}

// checkContentIntent stops the import if messages are empty because someone has turned off the intent meanwhile.
func (w *messageWriter) checkContentIntent(ctx context.Context) error {
	counts := w.reader.contents
	if w.reader.contents = (contentCounts{}); counts.empty == 0 {
		return nil
	}
	var application discord.Application
	if err := w.client.Get(ctx, "/applications/@me", &application); err != nil || application.Flags&contentIntent != 0 {
		return err
	}
	return protocol.ErrDiscordContent
}

// endPage passes on what the reader holds back, because the cursor is about to pass it.
func (w *messageWriter) endPage() error {
	r := w.reader
	err := r.addThreadStarts()
	if err == nil {
		err = r.addPins()
	}
	r.place.hasFirstMessage = true
	clear(r.threads)
	clear(r.pins.pinned)
	return err
}

// convertPoll also sets w.votes.
func (w *messageWriter) convertPoll(m *apiMessage) (*protocol.Poll, error) {
	fit := func(text string, limit int) string {
		return cmp.Or(fmt.Sprintf("%.*s", limit, names.Clean(text)), "…")
	}
	poll := &protocol.Poll{
		Question: fit(m.Poll.Question.Text, protocol.MaxPollQuestion), Multiple: m.Poll.Multiselect,
		EndsAt: cmp.Or(protocol.Instant(m.Poll.Expiry), m.ID.Time()),
	}
	if m.Poll.Results.Finalized {
		poll.EndsAt = min(poll.EndsAt, protocol.InstantOf(time.Now()))
	}
	for i, a := range m.Poll.Answers[:min(len(m.Poll.Answers), protocol.MaxPollAnswers)] {
		answer := protocol.PollAnswer{Text: fit(a.Media.Text, protocol.MaxPollAnswer)}
		if e := a.Media.Emoji; e != nil && e.ID == 0 {
			answer.Emoji = fit(e.Name, protocol.MaxPollEmoji)
		} else if e != nil {
			w.reader.reportRepair(m.ID.String(), "an answer of its poll has a custom emoji: left out")
		}
		poll.Answers = append(poll.Answers, answer)
		for _, voter := range m.voters[i] {
			key, err := w.reader.addUser(w.reader.locationOf(m.ID.String()), new(exportedUser(voter)), asReactor)
			if err != nil {
				return nil, err
			}
			w.votes = append(w.votes, importer.Vote{User: key, Answer: i})
		}
	}
	return poll, nil
}
