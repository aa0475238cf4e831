package translate

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Content converts the text, embeds, components, flags and allowed mentions of a request. What is absent there is nil here.
func (v *View) Content(c Conversation, req *discord.MessageRequest) (spans []protocol.SpanInput, rich *protocol.RichContent, err error) {
	rich = &protocol.RichContent{Silent: req.Flags.OrZero()&discord.FlagSuppressNotifications != 0}
	if rich.Components, err = v.actionRowsOf(req); err != nil { // first, because it can change the text and the embeds
		return nil, nil, err
	}
	if req.Flags.Given {
		rich.NoPreviews = new(req.Flags.OrZero()&discord.FlagSuppressEmbeds != 0)
	}
	links := localizer{View: v, to: c, done: map[string]string{}}
	if req.Content.Given {
		if protocol.CountCharacters(req.Content.OrZero()) > protocol.MaxMessageText {
			return nil, nil, discord.Invalid("content", "Must be 20000 or fewer in length.")
		}
		sent := req.Content.OrZero()
		text := links.textUpTo(protocol.MaxMessageText, sent)
		if spans, rich.OriginalText, err = v.Spans(c, text); err != nil {
			return nil, nil, err
		}
		if text != sent {
			rich.OriginalText = sent
		}
	}
	if req.Embeds.Given {
		embeds, err := v.EmbedsOf(req.Embeds.OrZero())
		if err != nil {
			return nil, nil, err
		}
		rich.Embeds = &embeds
	}
	links.rich(rich)
	rich.Mentions, err = v.allowedMentions(req.AllowedMentions)
	return spans, rich, cmp.Or(err, links.err)
}

func (v *View) allowedMentions(a *discord.AllowedMentions) (allowed *protocol.AllowedMentions, err error) {
	if a == nil {
		return nil, nil
	}
	if max(len(a.Users), len(a.Roles)) > protocol.MaxAllowedMentions {
		return nil, discord.Invalid("allowed_mentions", "Must list 100 or fewer users and roles.")
	}
	allowed = &protocol.AllowedMentions{
		Everyone: slices.Contains(a.Parse, "everyone"), AllUsers: slices.Contains(a.Parse, "users"), AllRoles: slices.Contains(a.Parse, "roles"),
	}
	if allowed.UserIDs, err = KnownIDs[protocol.UserID](v, discord.KindUser, a.Users); err != nil {
		return nil, err
	}
	allowed.RoleIDs, err = KnownIDs[protocol.RoleID](v, discord.KindRole, a.Roles)
	return allowed, err
}

// KnownIDs returns the UUIDs of those snowflakes that are known, in order.
func KnownIDs[ID ~[16]byte](v *View, kind discord.Kind, snowflakes []discord.Snowflake) (ids []ID, err error) {
	refs, err := v.RefsOf([]discord.Kind{kind}, snowflakes...)
	for _, snowflake := range snowflakes {
		if ref, isKnown := refs[snowflake]; isKnown {
			ids = append(ids, ID(ref.ID))
		}
	}
	return ids, err
}

// SendFields returns the fields that message.send, thread.reply and post.create share. files are uploaded already.
func (v *View) SendFields(c Conversation, req *discord.MessageRequest, files []protocol.FileID) (Fields, error) {
	if req.Poll != nil {
		return nil, discord.Unsupported("polls in posts, or in the messages of webhooks and interactions")
	}
	spans, rich, err := v.Content(c, req)
	if err != nil {
		return nil, err
	}
	if spans == nil {
		spans = []protocol.SpanInput{plainSpan("")}
	}
	request := Fields{"spans": spans, "rich": rich, "attachments": append([]protocol.FileID{}, files...)}
	if len(req.StickerIDs) > 0 {
		if request["stickerIds"], err = v.stickersToSend(req.StickerIDs); err != nil {
			return nil, err
		}
	}
	if req.EnforceNonce {
		request["nonce"] = req.Nonce
	}
	if req.Reference != nil && req.Reference.MessageID != 0 {
		original, err := v.FindMessage(c, req.Reference.MessageID)
		switch isMissing := errors.Is(err, discord.ErrUnknownMessage); {
		case isMissing && bool(protocol.ValueOr(req.Reference.FailIfNotExists, true)):
			return nil, discord.Invalid("message_reference", "Unknown message")
		case isMissing:
		case err != nil:
			return nil, err
		default:
			request["replyToId"], request["silentReply"] = original.ID, req.AllowedMentions != nil && !bool(req.AllowedMentions.RepliedUser)
		}
	}
	return request, nil
}

// Send sends a message, a reply, a forward or a poll.
func (v *View) Send(c Conversation, req *discord.MessageRequest, files []protocol.FileID) (protocol.Message, error) {
	switch {
	case c.Place.IsZero() || c.InForum && !c.IsThread():
		return protocol.Message{}, discord.ErrNotTextChannel
	case req.Reference != nil && req.Reference.Type == discord.ReferenceForward:
		return v.forward(c, req)
	case req.Poll != nil:
		return v.sendPoll(c, req, files)
	}
	request, err := v.SendFields(c, req, files)
	if err != nil {
		return protocol.Message{}, err
	}
	if c.IsThread() {
		request["parentMessageId"] = c.Parent
		return Do[protocol.Message](v, protocol.ThreadReply, request)
	}
	maps.Copy(request, c.Fields())
	return Do[protocol.Message](v, protocol.MessageSend, request)
}

func (v *View) forward(to Conversation, req *discord.MessageRequest) (m protocol.Message, err error) {
	if to.IsThread() {
		return m, discord.Unsupported("forwards into threads")
	}
	from, err := v.Conversation(req.Reference.ChannelID)
	if err != nil {
		return m, err
	}
	original, err := v.FindMessage(from, req.Reference.MessageID)
	if err != nil {
		return m, err
	}
	request := to.Fields()
	request["messageId"] = original.ID
	if req.EnforceNonce {
		request["nonce"] = req.Nonce
	}
	return Do[protocol.Message](v, protocol.MessageForward, request)
}

// EditFields returns the fields of message.edit, without the ID. files are uploaded already.
func (v *View) EditFields(c Conversation, old *protocol.Message, req *discord.MessageRequest, files []protocol.FileID) (Fields, error) {
	spans, rich, err := v.Content(c, req)
	request := Fields{"spans": spans, "rich": rich}
	if req.Attachments.Given || len(files) > 0 {
		kept := []protocol.FileID{}
		for _, a := range old.Attachments {
			isListed := func(listed discord.AttachmentRequest) bool {
				return listed.ID == discord.NewSnowflake(old.SentAt, a.ID)
			}
			i := slices.IndexFunc(req.Attachments.OrZero(), isListed)
			if i >= 0 && req.Attachments.OrZero()[i].AsksForSpoiler() && !strings.HasPrefix(a.Filename, protocol.SpoilerPrefix) {
				return nil, discord.Unsupported("making a sent file a spoiler; upload it again")
			}
			if !req.Attachments.Given || i >= 0 {
				kept = append(kept, a.ID)
			}
		}
		request["attachments"] = append(kept, files...)
	}
	return request, err
}

// Edit edits a message of the caller.
func (v *View) Edit(c Conversation, old *protocol.Message, req *discord.MessageRequest, files []protocol.FileID) (protocol.Message, error) {
	request, err := v.EditFields(c, old, req, files)
	if err != nil {
		return protocol.Message{}, err
	}
	request["id"] = old.ID
	return Do[protocol.Message](v, protocol.MessageEdit, request)
}
