package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// MayUseCommand reports whether a user who may write in a conversation may use a command there. isAdmin is true for
// Community Admins and instance owners whose privileges aren't suspended.
func MayUseCommand(c *protocol.CommandDefinition, in protocol.Place, actions protocol.ActionSet, isAdmin bool) bool {
	isForAdults := c.Discord != nil && c.Discord.NSFW // no channel or account has an age here
	if in.Kind() == protocol.KindDM {
		return !c.NotInDMs && !isForAdults
	}
	return !c.OnlyInDMs && (isAdmin || !c.AdminsOnly && !isForAdults && c.Needs.Without(actions).IsEmpty())
}

// answering is what a bot may do without a permission of its own while it answers an interaction.
var answering = protocol.NewActionSet(protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionAttachFiles, protocol.ActionEmbedLinks)

// NeededAction returns the permission that a caller needs in a channel to perform an action. A bot may answer an
// interaction wherever it can read.
func NeededAction(c protocol.Caller, action protocol.Action) protocol.Action {
	if c.Answers != nil && action != protocol.ActionNone && answering.Has(action) {
		return protocol.ActionReadMessage
	}
	return action
}

// MayAnswerWith reports whether a type of answer fits an interaction. hasMessage is true if a component of a message has
// caused the interaction, or has opened its modal.
func MayAnswerWith(answer, interaction string, hasMessage bool) bool {
	switch answer {
	case protocol.AnswerChoices:
		return interaction == protocol.InteractionAutocomplete
	case protocol.AnswerUpdate, protocol.AnswerDeferredUpdate:
		return hasMessage
	case protocol.AnswerModal:
		return interaction == protocol.InteractionCommand || interaction == protocol.InteractionComponent
	}
	return interaction != protocol.InteractionAutocomplete
}

// MarkedAsAnswer returns a copy of extra, which may be nil, that says which interaction the message answers.
func MarkedAsAnswer(extra *protocol.MessageExtra, source *protocol.InteractionSource) *protocol.MessageExtra {
	marked := MarkedAsBot(extra)
	marked.Interaction = source
	return marked
}

// StopThinking prepares an edit of m, and reports whether the edit gives a deferred answer its first content.
func StopThinking(m *protocol.Message) (wasThinking bool) {
	if !m.Extra.IsThinking() {
		return false
	}
	source := *m.Extra.Interaction
	source.Thinking = false
	m.Extra = MarkedAsAnswer(m.Extra, &source)
	return true
}

// describeInteraction returns the fallback of an answer. It doesn't name the user, because the name would outlast their account.
func describeInteraction(source *protocol.InteractionSource) (lines []string) {
	if source.Thinking {
		lines = append(lines, "Thinking…")
	}
	switch {
	case source.Command == "" || source.FollowUp:
		return lines
	case source.CommandType == protocol.CommandChat:
		return append(lines, "Answer to /"+source.Command)
	}
	return append(lines, "Answer to "+source.Command)
}

// IsResolved reports whether the reference names one of the things in resolved, and that fits its type.
func IsResolved(r protocol.Reference, resolved *protocol.Resolved) bool {
	isUser := slices.ContainsFunc(resolved.Users, func(u protocol.Author) bool { return protocol.AnyID(u.ID) == r.ID })
	isRole := slices.Contains(resolved.RoleIDs, protocol.RoleID(r.ID))
	switch r.Type {
	case protocol.OptionUser:
		return isUser
	case protocol.OptionRole:
		return isRole
	case protocol.OptionMentionable:
		return isUser || isRole
	case protocol.OptionChannel:
		return slices.ContainsFunc(resolved.Channels, func(c protocol.ChosenChannel) bool {
			return c.ID == r.ID && (len(r.ChannelTypes) == 0 || slices.Contains(r.ChannelTypes, c.Type))
		})
	}
	return slices.ContainsFunc(resolved.Attachments, func(a protocol.Attachment) bool { return protocol.AnyID(a.ID) == r.ID })
}
