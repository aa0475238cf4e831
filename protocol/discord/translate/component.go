package translate

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// numbering has our names at the indexes that are Discord's numbers for them.
type numbering []string

// name returns "" for an unknown number, which the checks of the operation then refuse.
func (n numbering) name(number int) string {
	if number < 0 || number >= len(n) {
		return ""
	}
	return n[number]
}

func (n numbering) number(name string) int { return max(slices.Index(n, name), 0) }

var (
	componentTypes = numbering{
		2: protocol.ComponentButton, protocol.ComponentStringSelect, protocol.ComponentTextInput, protocol.ComponentUserSelect,
		protocol.ComponentRoleSelect, protocol.ComponentMentionableSelect, protocol.ComponentChannelSelect,
	}
	buttonStyles = numbering{1: protocol.ButtonPrimary, protocol.ButtonSecondary, protocol.ButtonSuccess, protocol.ButtonDanger, protocol.ButtonLink}
	inputStyles  = numbering{1: protocol.InputShort, protocol.InputParagraph}

	chosenTypes = map[string]discord.ChannelType{
		protocol.ChoosesText: discord.ChannelText, protocol.ChoosesVoice: discord.ChannelVoice, protocol.ChoosesForum: discord.ChannelForum,
		protocol.ChoosesCategory: discord.ChannelCategory, protocol.ChoosesThread: discord.ChannelThread,
	}
	// closestTypes also has the types that don't exist here: announcement channels and their threads, private threads,
	// stages and media channels.
	closestTypes = numbering{
		0: protocol.ChoosesText, 2: protocol.ChoosesVoice, 4: protocol.ChoosesCategory, 5: protocol.ChoosesText, 10: protocol.ChoosesThread,
		11: protocol.ChoosesThread, 12: protocol.ChoosesThread, 13: protocol.ChoosesVoice, 15: protocol.ChoosesForum, 16: protocol.ChoosesForum,
	}
	defaultValueKinds = map[string][]discord.Kind{
		protocol.OptionUser: {discord.KindUser}, protocol.OptionRole: {discord.KindRole},
		protocol.OptionChannel: {discord.KindChannel, discord.KindCategory},
	}
)

func channelTypesOf(types []discord.ChannelType) (names []string) {
	for _, t := range types {
		if name := closestTypes.name(int(t)); name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func channelTypes(names []string) (types []discord.ChannelType) {
	for _, name := range names {
		types = append(types, chosenTypes[name])
	}
	return types
}

// actionRowsOf converts the components of a request, and may replace its content and embeds: see MessageRequest.ActionRows.
func (v *View) actionRowsOf(req *discord.MessageRequest) (*[]protocol.ActionRow, error) {
	sent, err := req.ActionRows()
	if err != nil || !req.Components.Given {
		return nil, err
	}
	if w := v.Caller.Webhook; w != nil && w.Bot == nil {
		sent = onlyLinkButtons(sent)
	}
	if len(sent) > protocol.MaxActionRows {
		return nil, discord.Invalid("components", "Must have 20 or fewer rows of buttons and menus.")
	}
	rows := make([]protocol.ActionRow, len(sent))
	for i := range sent {
		rows[i].ID, rows[i].BeforeEmbed = sent[i].ID, sent[i].BeforeEmbed
		if len(sent[i].Components) > protocol.MaxRowButtons {
			return nil, discord.Invalid(fmt.Sprint("components.", i, ".components"), "Must be 5 or fewer in length.")
		}
		for j := range sent[i].Components {
			if menu := &sent[i].Components[j]; j > 0 && menu.Type != discord.ComponentButton && len(menu.Options)+len(menu.DefaultValues) > 0 {
				return nil, discord.Invalid(fmt.Sprint("components.", i), "A select menu must be alone in its row.") // its entries can cost queries
			}
			c, err := v.componentOf(&sent[i].Components[j])
			if err != nil {
				return nil, err
			}
			rows[i].Components = append(rows[i].Components, c)
		}
	}
	var ids []*int
	for i := range rows {
		ids = append(ids, &rows[i].ID)
		for j := range rows[i].Components {
			ids = append(ids, &rows[i].Components[j].ID)
		}
	}
	numberComponents(ids)
	return &rows, nil
}

// onlyLinkButtons removes what needs a bot to answer.
func onlyLinkButtons(rows []discord.Component) []discord.Component {
	for i := range rows {
		rows[i].Components = slices.DeleteFunc(rows[i].Components, func(c discord.Component) bool { return buttonStyles.name(c.Style) != protocol.ButtonLink })
	}
	return slices.DeleteFunc(rows, func(row discord.Component) bool { return len(row.Components) == 0 })
}

// numberComponents replaces each 0 by the lowest number that is free.
func numberComponents(ids []*int) {
	next := 1
	for _, id := range ids {
		for ; *id == 0; next++ {
			if !slices.ContainsFunc(ids, func(other *int) bool { return *other == next }) {
				*id = next
			}
		}
	}
}

func (v *View) componentOf(sent *discord.Component) (c protocol.Component, err error) {
	c = protocol.Component{
		Type: componentTypes.name(sent.Type), ID: sent.ID, CustomID: sent.CustomID, Disabled: bool(sent.Disabled), Placeholder: sent.Placeholder,
	}
	switch c.Type {
	case "":
		return c, discord.Unsupported(fmt.Sprintf("components of the type %d in this place", sent.Type))
	case protocol.ComponentButton:
		c.Style, c.Label, c.URL = buttonStyles.name(sent.Style), sent.Label, sent.URL
		if c.Emoji, err = v.componentEmojiOf(sent.Emoji); c.Emoji == "" && sent.Emoji != nil {
			c.Label = cmp.Or(c.Label, sent.Emoji.Name, "…")
		}
		return c, err
	case protocol.ComponentTextInput:
		c.Style, c.Value = inputStyles.name(cmp.Or(sent.Style, 1)), sent.Value
		c.MinLength, c.MaxLength = sent.MinLength, sent.MaxLength
		return c, nil
	}
	if max(len(sent.Options), len(sent.DefaultValues)) > protocol.MaxSelectOptions {
		return c, discord.Invalid("components", "A select menu must have 25 or fewer options.")
	}
	c.MinValues, c.ChannelTypes = sent.MinValues, channelTypesOf(sent.ChannelTypes)
	if orZero(sent.MaxValues) != 0 {
		c.MaxValues = sent.MaxValues
	}
	for _, o := range sent.Options {
		emoji, err := v.componentEmojiOf(o.Emoji)
		if err != nil {
			return c, err
		}
		c.Options = append(c.Options,
			protocol.SelectOption{Label: o.Label, Value: string(o.Value), Description: o.Description, Emoji: emoji, Default: bool(o.Default)})
	}
	for _, d := range sent.DefaultValues {
		valueType := strings.ToUpper(d.Type)
		if defaultValueKinds[valueType] == nil {
			return c, discord.Invalid("components", "A default value must have the type user, role or channel.")
		}
		refs, err := v.RefsOf(defaultValueKinds[valueType], d.ID)
		if err != nil {
			return c, err
		}
		if ref, isKnown := refs[d.ID]; isKnown {
			c.DefaultValues = append(c.DefaultValues, protocol.DefaultValue{Type: valueType, ID: ref.ID})
		}
	}
	return c, nil
}

// componentEmojiOf leaves out an unknown custom emoji, because bots often name those of a guild that only Discord has.
func (v *View) componentEmojiOf(e *discord.ComponentEmoji) (string, error) {
	emoji, err := v.ReactionOf(discord.PartialEmoji(orZero(e)))
	if errors.Is(err, discord.ErrUnknownEmoji) {
		return "", nil
	}
	return emoji, err
}

// ModalOf converts the modal of a callback.
func (v *View) ModalOf(callback *discord.Callback) (*protocol.Modal, error) {
	sent, err := callback.Data.SentComponents()
	if err != nil {
		return nil, err
	}
	if len(sent) > protocol.MaxModalFields {
		return nil, discord.Invalid("data.components", "Must be 5 or fewer in length.")
	}
	modal := &protocol.Modal{CustomID: callback.Data.CustomID, Title: callback.Data.Title, Fields: make([]protocol.ModalField, len(sent))}
	var ids []*int
	for i := range sent {
		f := &modal.Fields[i]
		if *f, err = v.modalFieldOf(&sent[i]); err != nil {
			return nil, err
		}
		if ids = append(ids, &f.ID); f.Component != nil {
			ids = append(ids, &f.Component.ID)
		}
	}
	numberComponents(ids)
	return modal, nil
}

func (v *View) modalFieldOf(sent *discord.Component) (f protocol.ModalField, err error) {
	f = protocol.ModalField{ID: sent.ID, Label: sent.Label, Description: sent.Description}
	input := sent.Component
	switch {
	case sent.Type == discord.ComponentText:
		f.Text = sent.Content
		err = v.TagsToUUIDs(&f.Text)
		return f, err
	case sent.Type == discord.ComponentRow && len(sent.Components) == 1:
		input = &sent.Components[0]
		f.Label, f.IsRow = input.Label, true
	case sent.Type != discord.ComponentLabel || input == nil:
		return f, discord.Invalid("data.components", "Must be labels, texts, or action rows with one text input.")
	}
	c, err := v.componentOf(input)
	c.Optional = !bool(protocol.ValueOr(input.Required, true))
	f.Component = &c
	return f, err
}

// refsInComponents returns the custom emoji and the default values.
func refsInComponents(rows []protocol.ActionRow) (refs []discord.Ref) {
	addEmoji := func(emoji string) {
		id, _ := protocol.ParseCustomReaction(emoji)
		refs = append(refs, discord.RefTo(discord.KindEmoji, id))
	}
	for _, row := range rows {
		for i := range row.Components {
			c := &row.Components[i]
			addEmoji(c.Emoji)
			for _, o := range c.Options {
				addEmoji(o.Emoji)
			}
			for _, d := range c.DefaultValues {
				refs = append(refs, refOfDefault(c, d))
			}
		}
	}
	return refs
}

// refOfDefault takes a channel for a category only in a menu of categories, which spares a read for each message.
func refOfDefault(c *protocol.Component, d protocol.DefaultValue) discord.Ref {
	if slices.Equal(c.ChannelTypes, []string{protocol.ChoosesCategory}) {
		return discord.RefTo(discord.KindCategory, d.ID)
	}
	return discord.RefTo(defaultValueKinds[d.Type][0], d.ID)
}

func (b *messageBatch) actionRows(rows []protocol.ActionRow) (list []discord.Component) {
	for _, row := range rows {
		out := discord.Component{Type: discord.ComponentRow, ID: row.ID}
		for i := range row.Components {
			out.Components = append(out.Components, b.component(&row.Components[i]))
		}
		list = append(list, out)
	}
	return list
}

func (b *messageBatch) component(c *protocol.Component) discord.Component {
	emoji := func(reaction string) *discord.ComponentEmoji {
		if reaction == "" {
			return nil
		}
		return new(discord.ComponentEmoji(partialEmoji(reaction, b.ids, b.emoji)))
	}
	out := discord.Component{
		Type: componentTypes.number(c.Type), ID: c.ID, CustomID: c.CustomID, Style: buttonStyles.number(c.Style), Label: c.Label,
		Disabled: discord.Bool(c.Disabled), Emoji: emoji(c.Emoji), URL: c.URL, Placeholder: c.Placeholder, ChannelTypes: channelTypes(c.ChannelTypes),
	}
	if c.IsSelect() {
		least, most := c.ValueRange()
		out.MinValues, out.MaxValues = &least, &most
	}
	for _, o := range c.Options {
		out.Options = append(out.Options, discord.SelectOption{
			Label: o.Label, Value: discord.Scalar(o.Value), Description: o.Description, Emoji: emoji(o.Emoji), Default: discord.Bool(o.Default),
		})
	}
	for _, d := range c.DefaultValues {
		out.DefaultValues = append(out.DefaultValues, discord.DefaultValue{ID: b.ids[refOfDefault(c, d)], Type: strings.ToLower(d.Type)})
	}
	return out
}
