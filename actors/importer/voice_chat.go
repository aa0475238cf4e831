package importer

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// On Discord, the chat of a voice channel can hide its history. Here, everyone who can join the call reads it. Where that makes
// a difference, the imported messages get a text channel with the stricter permissions, and stay with it in later imports.

const chatSuffix = " chat"

func chatKey(voice Key) Key { return voice + chatSuffix }

// chatOf returns the channel that gets the messages of a channel at the origin.
func (w *recordWriter) chatOf(channel Key) (Key, error) {
	if w.Import == nil || w.source.Origin() != protocol.DiscordOrigin {
		return channel, nil
	}
	if _, isCached := w.chats[channel]; !isCached {
		known, err := w.Import.KnownRows(w.ctx, "channel", []string{w.idOf("channel", chatKey(channel)).String()})
		if err != nil {
			return "", err
		}
		if w.chats[channel] = channel; len(known) > 0 {
			w.chats[channel] = chatKey(channel)
		}
	}
	return w.chats[channel], nil
}

// withChat returns a channel, followed by the text channel for its chat if it has one.
func (w *recordWriter) withChat(c Channel) ([]Channel, error) {
	chat := c.Details.Chat
	if chat == nil {
		return []Channel{c}, nil
	}
	if err := w.forget("channel", chatKey(c.Key), c.Community); err != nil {
		return nil, err
	}
	key, err := w.chatOf(c.Key)
	hasHistory := false
	if err == nil && chat.IsPrivate && w.Import != nil {
		hasHistory, err = w.Import.HasImportedMessages(w.ctx, w.idOf("channel", c.Key))
	}
	if hasHistory {
		c.Details.Overrides, c.Details.IsSynced = chat.Overrides, false
		w.Repaired("#"+c.Name, KindChannelPermissions, "the voice channel has messages of an earlier import: only their readers see it")
	}
	needsChannel := chat.IsPrivate && !hasHistory
	if key == c.Key && (!needsChannel || !chat.HasMessages) {
		w.review.withheld[c.Key] = needsChannel // its first message may be written during the import
		return []Channel{c}, err
	}
	text := c
	text.Key, text.Voice, text.Details = chatKey(c.Key), false, &ChannelDetails{Overrides: chat.Overrides}
	return []Channel{c, text}, err
}

// isChatOpenHere reports whether all who see a voice channel can join it, and its chat has no text channel yet.
func (c *comparison) isChatOpenHere(voice Key, here audience) bool {
	overrides, exists := c.overrides[c.w.idOf("channel", voice)]
	_, hasTextChannel := c.overrides[c.w.idOf("channel", chatKey(voice))]
	deniesJoining := func(o protocol.Override) bool { return protocol.ParseActionSet(o.Deny).Has(protocol.ActionJoinChannel) }
	return exists && !hasTextChannel && here.actions[here.everyone].Has(protocol.ActionJoinChannel) &&
		!slices.ContainsFunc(overrides.List(), deniesJoining)
}
