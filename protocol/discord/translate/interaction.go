package translate

import (
	"cmp"
	"errors"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

var (
	interactionTypes = numbering{2: protocol.InteractionCommand, protocol.InteractionComponent, protocol.InteractionAutocomplete, protocol.InteractionModal}
	answerTypes      = numbering{
		4: protocol.AnswerMessage, protocol.AnswerThinking, protocol.AnswerDeferredUpdate, protocol.AnswerUpdate, protocol.AnswerChoices, protocol.AnswerModal,
	}
)

// reportedFileLimit is Discord's limit, in bytes. The server's own limit decides.
const reportedFileLimit = 10 << 20

// AnswerTypeOf returns our name of the type of a callback, or "".
func AnswerTypeOf(callback *discord.Callback) string { return answerTypes.name(callback.Type) }

// InteractionType returns Discord's number of a type of interaction.
func InteractionType(name string) int { return interactionTypes.number(name) }

// InteractionID returns the snowflake of an interaction. It needs no row, because each request has the token too.
func InteractionID(id protocol.AnyID) discord.Snowflake {
	return discord.NewSnowflake(protocol.InstantOf(id.Time()), id)
}

// PrivateAnswerID returns the snowflake of a private answer, which has no seq.
func PrivateAnswerID(id protocol.MessageID) discord.Snowflake {
	return discord.NewSnowflake(protocol.InstantOf(id.Time()), id)
}

func ownersOf(guild discord.Snowflake) discord.IntegrationOwners {
	return discord.IntegrationOwners{Guild: guild.String()}
}

// markAnswer says in a message which interaction it answers.
func (b *messageBatch) markAnswer(out *discord.Message, source *protocol.InteractionSource) {
	out.ApplicationID, out.WebhookID = out.Author.ID, out.Author.ID
	out.InteractionMetadata = &discord.InteractionMetadata{
		ID: InteractionID(source.ID), Type: InteractionType(source.Type), Name: source.Command, User: b.users[source.UserID], Owners: ownersOf(out.GuildID),
	}
	if source.Type == protocol.InteractionModal {
		opener := *out.InteractionMetadata
		opener.Type = InteractionType(protocol.InteractionComponent)
		if source.Command != "" {
			opener.Type = InteractionType(protocol.InteractionCommand)
		}
		out.InteractionMetadata.Opener = &opener
	}
	if source.Type == protocol.InteractionCommand && !source.FollowUp {
		out.Interaction, out.Type = out.InteractionMetadata, discord.MessageMenuCommand
		if source.CommandType == protocol.CommandChat {
			out.Type = discord.MessageCommand
		}
	}
	if source.Thinking {
		out.Flags |= discord.FlagLoading
	}
	if source.Private {
		out.Flags |= discord.FlagEphemeral
	}
}

func (s *step) interactionCreated(i protocol.Interaction) error {
	in, _ := protocol.PlaceOf(i.ChannelID, i.DirectMessageGroupID) // exactly one is set
	c, err := s.enter(in, i.ParentMessageID)
	if err != nil {
		return err
	}
	// The bot decides by the member's roles, so the caches won't do.
	translation := interactionTranslation{View: s.t.View(s.Ctx, s.Caller, s.Address), native: &i, in: c, snowflakes: map[string]discord.Snowflake{}}
	out, err := translation.interaction()
	if err == nil {
		s.send(discord.EventInteractionCreate, out)
	}
	return err
}

// interactionTranslation translates one interaction.
type interactionTranslation struct {
	*View
	native  *protocol.Interaction
	in      Conversation
	outline *Outline // nil in a DM

	resolved   discord.Resolved
	snowflakes map[string]discord.Snowflake // of what is resolved, by UUID
}

// dmPermissions is what Discord reports for a bot in a DM.
const dmPermissions = discord.ViewChannel | discord.SendMessages | discord.ReadMessageHistory | discord.AddReactions | discord.EmbedLinks |
	discord.AttachFiles | discord.MentionEveryone | discord.UseExternalEmojis

func (t *interactionTranslation) interaction() (*discord.Interaction, error) {
	i := t.native
	out := &discord.Interaction{
		ID: InteractionID(i.ID), Type: InteractionType(i.Type), Token: i.Token, Version: 1, GuildID: t.in.GuildID, ChannelID: t.in.ID,
		Locale: i.Locale, Owners: ownersOf(t.in.GuildID), AttachmentSizeLimit: reportedFileLimit,
	}
	var err error
	if out.ApplicationID, err = t.ID(discord.KindUser, i.BotID); err != nil {
		return nil, err
	}
	if i.CommunityID != nil {
		err = t.addGuild(out)
	} else {
		err = t.addDM(out)
	}
	if err != nil {
		return nil, err
	}
	if i.Message != nil {
		i.Message.Seq = i.MessageSeq
		message, err := t.Message(*i.Message)
		if err != nil {
			return nil, err
		}
		if out.Message = &message; i.Command != nil {
			out.Message, t.resolved.Messages = nil, map[discord.Snowflake]discord.Message{message.ID: message}
			t.snowflakes[i.Message.ID.String()] = message.ID
		}
	}
	if err := errors.Join(t.resolveUsers(), t.resolveRest()); err != nil {
		return nil, err
	}
	switch {
	case i.Command != nil:
		out.Data, err = t.commandData(i.Command)
	case i.Modal != nil:
		out.Data = t.modalData(i.Modal)
	default:
		c := i.Component
		out.Data = discord.ComponentData{
			Type: componentTypes.number(c.Type), ID: c.ID, CustomID: c.CustomID, Values: t.selected(c, i.Values), Resolved: t.resolvedOrNil(),
		}
	}
	return out, err
}

func (t *interactionTranslation) addDM(out *discord.Interaction) (err error) {
	if out.Channel, err = t.Channel(t.in); err != nil {
		return err
	}
	out.Context, out.AppPermissions = discord.ContextBotDM, dmPermissions
	if out.Channel.Type == discord.ChannelGroupDM {
		out.Context = discord.ContextGroup
	}
	user, err := t.User(t.native.User.ID)
	out.User = &user
	return err
}

func (t *interactionTranslation) addGuild(out *discord.Interaction) (err error) {
	i := t.native
	if t.outline, err = t.Outline(t.in.Community); err != nil {
		return err
	}
	if t.in.IsThread() {
		out.Channel, err = t.Channel(t.in)
	} else {
		out.Channel, err = t.outline.Channel(t.in.Ref.ID)
	}
	if err != nil {
		return err
	}
	members, err := t.Members(t.in.Community, i.User.ID, i.BotID)
	if err != nil {
		return err
	}
	member, isMember := members[i.User.ID]
	if !isMember { // an instance owner who hasn't joined
		user, err := t.User(i.User.ID)
		if err != nil {
			return err
		}
		member = discord.Member{User: &user, JoinedAt: discord.Time(protocol.InstantOf(i.ID.Time()))}
	}
	member.Permissions = new(t.usablePermissions(i.UserActions, member, i.UserLacksFactor))
	if i.UserActions == protocol.EveryAction() { // an instance owner
		member.Permissions = new(discord.AllPermissions)
	}
	out.Member, out.Channel.Permissions = &member, member.Permissions
	out.AppPermissions = t.usablePermissions(i.BotActions, members[i.BotID], i.BotLacksFactor)
	out.GuildLocale = discord.LocaleOf(t.outline.Native.Community.Language)
	out.Guild = &discord.InteractionGuild{ID: t.in.GuildID, Locale: out.GuildLocale}
	return nil
}

// rolePermissions returns what a member's roles allow, without the overrides of a channel.
func (t *interactionTranslation) rolePermissions(member discord.Member) (p discord.Permissions) {
	for _, role := range t.outline.Roles() {
		if role.ID == t.in.GuildID || slices.Contains(member.Roles, role.ID) {
			p |= role.Permissions
		}
	}
	return p
}

func (t *interactionTranslation) usablePermissions(actions protocol.ActionSet, member discord.Member, lacksFactor bool) discord.Permissions {
	if isSuspended := member.TimedOutUntil != 0 && !actions.Has(protocol.ActionUpdateCommunity); lacksFactor || isSuspended {
		return discord.PermissionsOf(actions)
	}
	return t.withAdministrator(discord.PermissionsOf(actions), member)
}

func (t *interactionTranslation) withAdministrator(p discord.Permissions, member discord.Member) discord.Permissions {
	if t.rolePermissions(member).Has(discord.Administrator) {
		return discord.AllPermissions
	}
	return p
}

func (t *interactionTranslation) resolveUsers() error {
	var ids []protocol.UserID
	for _, u := range t.native.Resolved.Users {
		ids = append(ids, u.ID)
	}
	if len(ids) == 0 {
		return nil
	}
	users, err := t.Users(ids...)
	var members map[protocol.UserID]discord.Member
	if err == nil && t.outline != nil {
		members, err = t.Members(t.in.Community, ids...)
	}
	t.resolved.Users, t.resolved.Members = map[discord.Snowflake]discord.User{}, map[discord.Snowflake]*discord.Member{}
	for _, id := range ids {
		user := users[id]
		t.snowflakes[id.String()], t.resolved.Users[user.ID] = user.ID, user
		if member, isMember := members[id]; isMember {
			member.Permissions = new(t.withAdministrator(t.rolePermissions(member), member))
			t.resolved.Members[user.ID] = member.WithoutUser()
		}
	}
	return err
}

// resolveRest resolves files, roles and channels.
func (t *interactionTranslation) resolveRest() error {
	native, r := &t.native.Resolved, &t.resolved
	r.Attachments, r.Roles, r.Channels = map[discord.Snowflake]discord.Attachment{}, map[discord.Snowflake]discord.Role{}, map[discord.Snowflake]discord.Channel{}
	for _, a := range native.Attachments {
		file := t.Attachment(a, protocol.InstantOf(t.native.ID.Time()))
		t.snowflakes[a.ID.String()], r.Attachments[file.ID] = file.ID, file
	}
	for _, id := range native.RoleIDs {
		role, err := t.outline.Role(id)
		if err != nil {
			return err
		}
		t.snowflakes[id.String()], r.Roles[role.ID] = role.ID, role
	}
	for _, chosen := range native.Channels {
		channel, err := t.outline.Channel(chosen.ID)
		if err != nil { // the bot can't see it, and learns only what the user has chosen
			kind := discord.KindChannel
			if chosen.Type == protocol.ChoosesCategory {
				kind = discord.KindCategory
			}
			channel = discord.Channel{Type: chosenTypes[chosen.Type], GuildID: t.in.GuildID, Name: discord.Name(chosen.Name), GuildChannel: &discord.GuildChannel{}}
			if channel.ID, err = t.ID(kind, chosen.ID); err != nil {
				return err
			}
		}
		channel.Permissions = new(discord.ViewChannel)
		t.snowflakes[chosen.ID.String()], r.Channels[channel.ID] = channel.ID, channel
	}
	return nil
}

func (t *interactionTranslation) resolvedOrNil() *discord.Resolved {
	if len(t.snowflakes) == 0 {
		return nil
	}
	return &t.resolved
}

func (t *interactionTranslation) commandData(c *protocol.UsedCommand) (data discord.CommandData, err error) {
	data = discord.CommandData{
		Type: commandTypes.number(c.Type), Name: c.Name, TargetID: t.snowflakes[orZero(c.TargetID).String()], Resolved: t.resolvedOrNil(),
	}
	if c.CommunityID != nil {
		data.GuildID = t.in.GuildID
	}
	for _, o := range c.Options {
		value := discord.OptionValue{Type: optionTypes.number(o.Type), Name: o.Name, Value: typedValue(o.Value, o.Type), Focused: o.Name == c.Focused}
		id, isReference := t.snowflakes[o.Value]
		switch {
		case o.Type == protocol.OptionString:
			if value.Value, err = t.TagsToSnowflakes(o.Value); err != nil {
				return data, err
			}
		case value.Focused: // what the user has typed so far, which may not be a number yet
			value.Value = o.Value
		case isReference:
			value.Value = id
		}
		data.Options = append(data.Options, value)
	}
	optionType := protocol.OptionSubcommand
	for _, name := range slices.Backward(c.Subcommand) {
		data.Options = []discord.OptionValue{{Type: optionTypes.number(optionType), Name: name, Options: new(discord.List[discord.OptionValue](data.Options))}}
		optionType = protocol.OptionGroup
	}
	data.ID, err = t.ID(discord.KindCommand, c.ID)
	return data, err
}

// selected returns the values of a select menu, and nil for other components.
func (t *interactionTranslation) selected(c *protocol.Component, values []string) *discord.List[string] {
	if !c.IsSelect() {
		return nil
	}
	list := discord.List[string](slices.Clone(values))
	for i := range list {
		if c.Type != protocol.ComponentStringSelect {
			list[i] = t.snowflakes[list[i]].String()
		}
	}
	return &list
}

func (t *interactionTranslation) modalData(modal *protocol.Modal) discord.ModalData {
	data, entered := discord.ModalData{CustomID: modal.CustomID, Resolved: t.resolvedOrNil()}, map[string][]string{}
	for _, f := range t.native.Fields {
		entered[f.CustomID] = f.Values
	}
	for _, f := range modal.Fields {
		field := discord.ModalValue{Type: discord.ComponentText, ID: f.ID}
		if c := f.Component; c != nil {
			input := discord.ModalValue{Type: componentTypes.number(c.Type), ID: c.ID, CustomID: c.CustomID, Values: t.selected(c, entered[c.CustomID])}
			if !c.IsSelect() {
				input.Value = new(cmp.Or(entered[c.CustomID]...))
			}
			if field.Type, field.Component = discord.ComponentLabel, &input; f.IsRow {
				field.Type, field.Component, field.Components = discord.ComponentRow, nil, []discord.ModalValue{input}
			}
		}
		data.Components = append(data.Components, field)
	}
	return data
}
