package translate

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	maxKnownThreads  = 5000 // per session; one that was forgotten is introduced again
	maxActiveThreads = 200  // in GUILD_CREATE
)

// knownThread is a thread that a bot has received.
type knownThread struct {
	Channel protocol.ChannelID `json:"channel"`
}

func (s *step) rememberThread(first protocol.MessageID, in protocol.ChannelID) {
	threads := s.feed.state.Threads
	if len(threads) >= maxKnownThreads {
		for arbitrary := range threads {
			put(s, threads, arbitrary, knownThread{})
			break
		}
	}
	put(s, threads, first, knownThread{in})
}

// activeThreads returns the threads for GUILD_CREATE.
func (s *step) activeThreads(p guildParts) ([]discord.Channel, error) {
	firsts, err := Do[[]protocol.Message](s.View, protocol.ThreadsInCommunity, Fields{"communityId": p.Native.Community.ID, "limit": maxActiveThreads})
	if err != nil && !IsRefusal(err) {
		return nil, err
	}
	firsts = slices.DeleteFunc(slices.Clone(firsts), func(m protocol.Message) bool {
		return !slices.Contains(p.channelIDs, m.Place().ID()) // the bot can read it, but doesn't see it
	})
	for i := range firsts {
		s.rememberThread(firsts[i].ID, *firsts[i].ChannelID)
	}
	return s.Threads(firsts...)
}

// introduceThread sends THREAD_CREATE unless the bot knows the thread, because libraries drop the events of an unknown one.
func (s *step) introduceThread(in protocol.Place, first protocol.MessageID) error {
	if _, isKnown := s.feed.state.Threads[first]; isKnown || !s.wants(discord.EventThreadCreate) {
		return nil
	}
	found, err := shared(s, "first message", first, func() ([]protocol.Message, error) { return s.MessagesByID(in, first) })
	if err != nil || len(found) == 0 { // it was deleted since
		return err
	}
	return s.sendThreadCreate(found[0], false /* isNew */)
}

func (s *step) sendThreadCreate(first protocol.Message, isNew bool) error {
	err := s.sendShared(discord.EventThreadCreate, first.ID, func() (any, error) {
		thread, err := s.Thread(first)
		if err == nil {
			thread.NewlyCreated = isNew
		}
		return thread, err
	})
	if err == nil {
		s.rememberThread(first.ID, *first.ChannelID)
	}
	return err
}

func (s *step) threadChanged(e protocol.ThreadChanged) error {
	first, err := decodeMessage(e.Message, e.Seq)
	if err != nil || first.ChannelID == nil { // Discord has no threads in DMs
		return err
	}
	if sees, err := s.seesChannel(*first.ChannelID); !sees {
		return err
	}
	if e.Deleted {
		channel, err := s.enter(first.Place(), nil)
		if err != nil {
			return err
		}
		return s.sendThreadDelete(first.Ref(), channel)
	}
	if e.Created {
		return s.sendThreadCreate(first, true /* isNew */)
	}
	return s.sendThreadUpdate(first)
}

func (s *step) sendThreadUpdate(first protocol.Message) error {
	if _, isKnown := s.feed.state.Threads[first.ID]; !isKnown {
		if err := s.sendThreadCreate(first, false /* isNew */); err != nil {
			return err
		}
	}
	return s.sendShared(discord.EventThreadUpdate, nil, func() (any, error) { return s.Thread(first) })
}

// threadIDOf returns the ID of the thread below a message that may be deleted.
func (s *step) threadIDOf(first protocol.MessageRef) (discord.Snowflake, error) {
	ref := discord.RefTo(discord.KindThread, first.ID)
	ids, err := s.idsWith([]discord.Ref{ref}, IDs{ref: messageIDOf(first)})
	return ids[ref], err
}

func (s *step) sendThreadDelete(first protocol.MessageRef, channel Conversation) error {
	put(s, s.feed.state.Threads, first.ID, knownThread{})
	return s.sendShared(discord.EventThreadDelete, first.ID, func() (any, error) {
		id, err := s.threadIDOf(first)
		return discord.ThreadDelete{ID: id, Type: discord.ChannelThread, GuildID: channel.GuildID, ParentID: channel.ID}, err
	})
}
