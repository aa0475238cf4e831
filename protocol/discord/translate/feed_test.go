package translate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// countingServer is a community in memory that counts how often it is read. Package servertest tests the events themselves.
type countingServer struct {
	Store // panics for what a plain message must not need

	outline protocol.Outline
	reads   map[string]int // by operation or method
	failing string         // the operation that is unavailable
}

func newCountingServer() (*countingServer, *Translator) {
	s := &countingServer{reads: map[string]int{}}
	s.outline.Community.ID = protocol.NewID[protocol.CommunityID]()
	s.addChannel()
	return s, New(Config{Do: s.do, Store: s, Files: func() []byte { return []byte("key") }})
}

func (s *countingServer) addChannel() protocol.Event {
	c := protocol.Channel{ID: protocol.NewID[protocol.ChannelID](), CommunityID: s.outline.Community.ID, Type: protocol.ChannelText}
	s.outline.Channels = append(slices.Clip(s.outline.Channels), protocol.OutlineChannel{Channel: c})
	return protocol.EventChannelCreated.With(protocol.ChannelChanged{CommunityID: c.CommunityID, Channel: c})
}

// newMessage returns the event of a message in the newest channel.
func (s *countingServer) newMessage(files ...protocol.Attachment) protocol.Event {
	m := protocol.Message{
		ID: protocol.NewID[protocol.MessageID](), ChannelID: &s.outline.Channels[len(s.outline.Channels)-1].ID,
		AuthorID: new(protocol.NewID[protocol.UserID]()), SentAt: 1_700_000_000_000, Attachments: files,
	}
	return protocol.EventNewMessage.With(protocol.NewMessage{Message: m.AppendJSON(nil)})
}

func (s *countingServer) do(_ context.Context, op *protocol.Operation, _ protocol.Caller, _ protocol.Input) (any, error) {
	s.reads[op.Name]++
	switch op.Name {
	case s.failing:
		return nil, protocol.ErrUnavailable
	case protocol.CommunityOutline.Name:
		return new(s.outline), nil
	case protocol.MemberMine.Name:
		return &[]protocol.Membership{{CommunityID: s.outline.Community.ID}}, nil
	case protocol.MemberDescribe.Name:
		return &[]protocol.MemberDetails{}, nil
	}
	return nil, protocol.ErrForbidden
}

func (s *countingServer) Snowflakes(_ context.Context, wanted []discord.Mapping) (map[discord.Ref]discord.Snowflake, error) {
	s.reads["Snowflakes"]++
	ids := map[discord.Ref]discord.Snowflake{}
	for _, m := range wanted {
		ids[m.Ref] = discord.NewSnowflake(1_700_000_000_000+protocol.Instant(s.reads["Snowflakes"]), m.ID)
	}
	return ids, nil
}

func (s *countingServer) RefsOf(context.Context, []discord.Kind, []discord.Snowflake) (map[discord.Snowflake]discord.Ref, error) {
	return nil, errors.New("events need no reverse lookup")
}

func (s *countingServer) LastMessages(context.Context, protocol.UserID, []protocol.AnyID) ([]protocol.MessageRef, error) {
	return nil, nil
}

func (s *countingServer) Labels(_ context.Context, ids []protocol.AnyID) (labels []discord.Label, _ error) {
	s.reads["Labels"]++
	for _, id := range ids {
		labels = append(labels, discord.Label{Ref: discord.RefTo(discord.KindChannel, id), Community: s.outline.Community.ID})
	}
	return labels, nil
}

func (s *countingServer) PublicUsers(context.Context, []protocol.UserID) ([]protocol.PublicUser, error) {
	s.reads["PublicUsers"]++
	return nil, nil
}

func startFeed(t *testing.T, translator *Translator) *Feed {
	t.Helper()
	bot := protocol.Caller{UserID: protocol.NewID[protocol.UserID](), Bot: true}
	feed, _ := translator.NewFeed(bot, discord.IntentGuilds|discord.IntentGuildMembers|discord.IntentGuildMessages|discord.IntentMessageContent, nil)
	if _, err := feed.Start(t.Context(), "session", discord.Address{Origin: "http://localhost"}, 10); err != nil {
		t.Fatal(err)
	}
	return feed
}

// expectDispatches translates an event that has just arrived.
func expectDispatches(t *testing.T, f *Feed, e protocol.Event, position uint64, want ...string) []discord.Dispatch {
	t.Helper()
	dispatches, err := f.Translate(t.Context(), e, position, time.Now())
	var got []string
	for _, d := range dispatches {
		got = append(got, d.Name)
	}
	if err != nil || !slices.Equal(got, want) {
		t.Fatalf("%s becomes %v with the error %v, want %v", e.Name, got, err, want)
	}
	return dispatches
}

func TestFurtherBotsCostNoReads(t *testing.T) {
	server, translator := newCountingServer()
	first, second := startFeed(t, translator), startFeed(t, translator)
	joined := protocol.MemberChanged{CommunityID: server.outline.Community.ID, UserID: protocol.NewID[protocol.UserID](), Change: protocol.MemberChangeJoined}
	position := uint64(0)
	for want, e := range map[string]protocol.Event{
		discord.EventMessageCreate: server.newMessage(), discord.EventMemberAdd: protocol.EventMemberChanged.With(joined),
	} {
		position++
		ofFirst := expectDispatches(t, first, e, position, want)
		clear(server.reads)
		ofSecond := expectDispatches(t, second, e, position, want)
		if len(server.reads) > 0 || &ofFirst[0].Data[0] != &ofSecond[0].Data[0] {
			t.Errorf("%s was translated again, with the reads %v", want, server.reads)
		}
	}
}

func TestBotsDoNotShareLinksToFiles(t *testing.T) {
	server, translator := newCountingServer()
	e := server.newMessage(protocol.Attachment{ID: protocol.NewID[protocol.FileID](), Filename: "a.png"})
	ofFirst := expectDispatches(t, startFeed(t, translator), e, 1, discord.EventMessageCreate)
	ofSecond := expectDispatches(t, startFeed(t, translator), e, 1, discord.EventMessageCreate)
	if string(ofFirst[0].Data) == string(ofSecond[0].Data) {
		t.Errorf("both bots get %s", ofFirst[0].Data)
	}
}

func TestBurstOfChangesReadsOneOutline(t *testing.T) {
	server, translator := newCountingServer()
	feed := startFeed(t, translator)
	queuedAt := time.Now()
	events := []protocol.Event{server.addChannel(), server.addChannel(), server.addChannel()}
	clear(server.reads)
	var counts []int
	for i, e := range events {
		dispatches, err := feed.Translate(t.Context(), e, uint64(i+1), queuedAt)
		if err != nil {
			t.Fatal(err)
		}
		counts = append(counts, len(dispatches))
	}
	if got := fmt.Sprint(counts, server.reads[protocol.CommunityOutline.Name]); got != "[3 0 0] 1" {
		t.Errorf("dispatches and outlines: %s", got)
	}
}

// The message overtakes the event of its channel, so the feed changes before it fails.
func TestFailureLeavesTheFeedUnchanged(t *testing.T) {
	server, translator := newCountingServer()
	feed := startFeed(t, translator)
	created, message, before := server.addChannel(), server.newMessage(), feed.Save()
	server.failing = protocol.MemberDescribe.Name
	if _, err := feed.Translate(t.Context(), message, 1, time.Now()); !errors.Is(err, protocol.ErrUnavailable) || string(feed.Save()) != string(before) {
		t.Fatalf("after the error %v the state is\n%s\ninstead of\n%s", err, feed.Save(), before)
	}
	server.failing = ""
	expectDispatches(t, feed, message, 1, discord.EventChannelCreate, discord.EventMessageCreate)

	restored, err := translator.NewFeed(feed.bot, feed.intents, feed.Save())
	if err != nil {
		t.Fatal(err)
	}
	expectDispatches(t, restored, created, 0)
}
