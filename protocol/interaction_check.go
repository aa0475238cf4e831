package protocol

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// These functions check what a user has entered against what the bot has asked for. What only Postgres knows, they
// return as References.

// Reference is a value that must be the ID of something that exists, and that the user may choose.
type Reference struct {
	Field        string // the name of the option, or the custom ID
	Type         string // OptionUser, OptionRole, OptionMentionable, OptionChannel or OptionAttachment
	ID           AnyID
	ChannelTypes []string // empty: all
}

// ErrUnknown returns the error for a reference to something that the user can't choose.
func (r Reference) ErrUnknown() error {
	check := newFieldCheck(r.Field)
	check.require(false, "must be something that can be chosen here")
	return check.err()
}

// Use checks the values that a user has entered for a command. In an autocomplete request, which has Focused, it leaves
// out the values that are wrong.
func (c *BotCommand) Use(req *UseCommand) (*UsedCommand, []Reference, error) {
	used := &UsedCommand{ID: c.ID, Type: c.Type, Name: c.Name, CommunityID: c.CommunityID, Subcommand: req.Subcommand, Focused: req.Focused}
	check := newFieldCheck("")
	options, isFound := c.optionsOf(req.Subcommand)
	check.in("subcommand").require(isFound, "must name a subcommand of the command")
	check.in("targetId").require((req.TargetID == nil) == (c.Type == CommandChat), "must be present in user and message commands only")
	check.in("focused").require(req.Focused == "" ||
		slices.ContainsFunc(options, func(o CommandOption) bool { return o.Name == req.Focused && o.Autocomplete }), "must name an option with autocomplete")
	entered, names := map[string]string{}, map[string]bool{}
	for _, v := range req.Options {
		isKnown := slices.ContainsFunc(options, func(o CommandOption) bool { return o.Name == v.Name })
		check.in("options").require(isKnown && !names[v.Name], "must name options of the command, each once")
		entered[v.Name], names[v.Name] = v.Value, true
	}
	var references []Reference
	if used.TargetID = req.TargetID; c.Type == CommandUser && req.TargetID != nil {
		references = append(references, Reference{Field: "targetId", Type: OptionUser, ID: *req.TargetID})
	}
	for i := range options {
		o := &options[i]
		value, isEntered := entered[o.Name]
		at := check.in(o.Name)
		if req.Focused != "" && o.Name != req.Focused {
			at = newFieldCheck(o.Name) // its errors only leave the value out
		}
		switch {
		case o.Name == req.Focused:
			at.length(value, 0, MaxOptionText)
		case isEntered:
			value = o.checkValue(at, value, &references)
		case o.Required:
			at.fail("isNotEmpty", 0, "is required")
		default:
			continue
		}
		if at.err() == nil {
			used.Options = append(used.Options, OptionValue{Name: o.Name, Type: o.Type, Value: value})
		}
	}
	return used, references, check.err()
}

// optionsOf returns the options with values of the command itself, or of a subcommand.
func (c *CommandDefinition) optionsOf(subcommand []string) (options []CommandOption, isFound bool) {
	options, isFound = c.Options, true
	for _, name := range subcommand {
		i := slices.IndexFunc(options, func(o CommandOption) bool { return o.Name == name && o.IsSubcommand() })
		if i < 0 {
			return nil, false
		}
		options, isFound = options[i].Options, options[i].Type == OptionSubcommand
	}
	if !isFound || len(options) > 0 && options[0].IsSubcommand() {
		return nil, false
	}
	return options, true
}

// checkValue returns the value in its canonical form.
func (o *CommandOption) checkValue(at fieldCheck, value string, references *[]Reference) string {
	isChosen := func(c Choice) bool { return c.Value == value }
	switch o.Type {
	case OptionString:
		at.length(value, ValueOr(o.MinLength, 0), ValueOr(o.MaxLength, MaxOptionText))
	case OptionBoolean:
		at.oneOf(value, "true", "false")
	case OptionInteger, OptionNumber:
		n, isNumber := parseOptionNumber(value, o.Type)
		switch {
		case !isNumber && o.Type == OptionInteger:
			at.fail("isInt", 0, "must be an integer")
		case !isNumber:
			at.fail("isNumber", 0, "must be a number")
		case n < ValueOr(o.MinValue, n):
			at.fail("min", int(*o.MinValue), fmt.Sprintf("must not be less than %v", *o.MinValue))
		case n > ValueOr(o.MaxValue, n):
			at.fail("max", int(*o.MaxValue), fmt.Sprintf("must not be greater than %v", *o.MaxValue))
		}
		value = strconv.FormatFloat(n, 'f', -1, 64)
		isChosen = func(c Choice) bool {
			choice, _ := parseOptionNumber(c.Value, o.Type)
			return choice == n
		}
	default:
		return at.reference(value, o.Type, o.ChannelTypes, references)
	}
	if len(o.Choices) > 0 && !slices.ContainsFunc(o.Choices, isChosen) {
		at.fail("isEnum", 0, "must be one of the choices")
	}
	return value
}

// reference adds the ID in value to references, and returns it in its canonical form.
func (c fieldCheck) reference(value, optionType string, channelTypes []string, references *[]Reference) string {
	id, err := ParseID[AnyID](value)
	if err != nil {
		c.fail("isUuid", 0, "must be a UUID")
		return value
	}
	*references = append(*references, Reference{Field: c.path, Type: optionType, ID: id, ChannelTypes: channelTypes})
	return id.String()
}

var selectedTypes = map[string]string{
	ComponentUserSelect: OptionUser, ComponentRoleSelect: OptionRole,
	ComponentMentionableSelect: OptionMentionable, ComponentChannelSelect: OptionChannel,
}

// Use checks the values that a user has selected in a component of a message, and returns them in their canonical form.
func (c *Component) Use(values []string) ([]string, []Reference, error) {
	var references []Reference
	check := newFieldCheck(c.CustomID)
	values = c.checkValues(check, values, &references)
	return values, references, check.err()
}

func (c *Component) checkValues(at fieldCheck, values []string, references *[]Reference) []string {
	if c.Type == ComponentTextInput {
		at.count(len(values), 0, 1)
		text := append(slices.Clip(values), "")[0]
		if text != "" || !c.Optional {
			at.length(text, max(c.MinLength, 1), cmp.Or(c.MaxLength, MaxInputText))
		}
		return []string{text}
	}
	least, most := c.ValueRange()
	if !c.IsSelect() {
		least, most = 0, 0
	}
	if len(values) > 0 || !c.Optional {
		at.count(len(values), least, most)
	}
	checked, seen := []string{}, map[string]bool{}
	for _, value := range values[:min(len(values), most)] {
		if c.Type != ComponentStringSelect {
			value = at.reference(value, selectedTypes[c.Type], c.ChannelTypes, references)
		} else if !slices.ContainsFunc(c.Options, func(o SelectOption) bool { return o.Value == value }) {
			at.fail("isEnum", 0, "must be one of the options")
		}
		at.unique(value, seen)
		checked = append(checked, value)
	}
	return checked
}

// Submit checks what a user has entered into a modal, and returns a value for each of its components.
func (m *Modal) Submit(entered []FieldValue) (fields []FieldValue, references []Reference, err error) {
	check, values := newFieldCheck(""), map[string][]string{}
	for _, f := range entered {
		values[f.CustomID] = f.Values
	}
	for _, f := range m.Fields {
		if c := f.Component; c != nil {
			fields = append(fields, FieldValue{c.CustomID, c.checkValues(check.in(c.CustomID), values[c.CustomID], &references)})
			delete(values, c.CustomID)
		}
	}
	check.in("fields").require(len(values) == 0, "must name fields of the modal")
	return fields, references, check.err()
}
