package discord

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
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
}

// Add implements importer.Output.
func (w *messageWriter) Add(location string, r importer.Record) error {
	switch r := r.(type) {
	case importer.Member, importer.Emoji:
		return nil
	case importer.Message:
		r.Votes = w.votes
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
			slices.ContainsFunc(r.Reactions, func(r importer.Reaction) bool { return w.isForeign(r.Custom) }) {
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

func (w *messageWriter) addMessage(ctx context.Context, m *apiMessage) (err error) {
	id := m.ID.String()
	route := "/channels/" + w.reader.place.channel.ID + "/messages/" + id
	if m.isDamaged {
		w.reader.reportRepair(id, "a detail of it can't be read: left out")
	}
	if len(m.Components) > len("null") {
		w.reader.reportRepair(id, "its buttons and menus work only with its bot on Discord: left out")
	}
	converted := m.exported(route)
	if converted.Reactions, err = w.fetchReactions(ctx, route, m); err != nil {
		return err
	}
	if w.votes, w.attachments = nil, m.Attachments; len(m.Snapshots) > 0 {
		w.attachments = slices.Concat(m.Attachments, m.Snapshots[0].Message.Attachments)
	}
	if m.Poll != nil && len(m.Poll.Answers) > 0 {
		if converted.poll, err = w.fetchPoll(ctx, m); err != nil {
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

func (w *messageWriter) fetchUsers(ctx context.Context, route string) ([]user, error) {
	found, err := rest.List(ctx, w.client, route, 100, func(u *discord.User) discord.Snowflake { return u.ID })
	if rest.IsInaccessible(err) { // the message or the emoji was deleted
		err = nil
	}
	return convertAll(found, exportedUser), err
}

func (w *messageWriter) fetchReactions(ctx context.Context, route string, m *apiMessage) (json.RawMessage, error) {
	var list []reaction
	for _, r := range m.Reactions {
		e, name := emoji{Name: r.Emoji.Name}, r.Emoji.Name
		if r.Emoji.ID != 0 {
			e = emoji{ID: r.Emoji.ID.String(), Name: cmp.Or(name, "deleted")}
			name = e.Name + ":" + e.ID
		}
		var users []user
		for reactionType, count := range []int{r.Count - r.CountDetails.Burst, r.CountDetails.Burst} {
			if count <= 0 || name == "" {
				continue
			}
			found, err := w.fetchUsers(ctx, fmt.Sprintf("%s/reactions/%s?type=%d&", route, url.PathEscape(name), reactionType))
			if err != nil {
				return nil, err
			}
			users = append(users, found...)
		}
		list = append(list, reaction{Emoji: e, Count: r.Count, Users: rawList(users)})
	}
	return rawList(list), nil
}

// fetchPoll also sets w.votes.
func (w *messageWriter) fetchPoll(ctx context.Context, m *apiMessage) (*protocol.Poll, error) {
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
		voters, err := w.fetchUsers(ctx, fmt.Sprintf("/channels/%s/polls/%s/answers/%d?", w.reader.place.channel.ID, m.ID, a.ID))
		for n := 0; err == nil && n < len(voters); n++ {
			_, err = w.reader.addUser(w.reader.locationOf(m.ID.String()), &voters[n], asReactor)
			w.votes = append(w.votes, importer.Vote{User: voters[n].key(), Answer: i})
		}
		if err != nil {
			return nil, err
		}
	}
	return poll, nil
}
