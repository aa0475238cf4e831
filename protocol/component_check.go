package protocol

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"
)

// fieldCheck collects the errors in a part of a request that is too deeply nested for the tag "rule".
type fieldCheck struct {
	path   string // of the part, such as "components.0"
	errors *[]FieldError
}

// maxFieldErrors limits the size of a refusal.
const maxFieldErrors = 20

func newFieldCheck(path string) fieldCheck { return fieldCheck{path, new([]FieldError)} }

// in returns the check of a field or an element.
func (c fieldCheck) in(name any) fieldCheck {
	return fieldCheck{strings.TrimPrefix(fmt.Sprint(c.path, ".", name), "."), c.errors}
}

func (c fieldCheck) fail(rule string, limit int, problem string) {
	if len(*c.errors) < maxFieldErrors {
		*c.errors = append(*c.errors, FieldError{Field: c.path, Rule: rule, Limit: limit, Message: c.path + " " + problem})
	}
}

func (c fieldCheck) require(holds bool, problem string) {
	if !holds {
		c.fail("isValid", 0, problem)
	}
}

func (c fieldCheck) length(text string, least, most int) {
	switch n := utf8.RuneCountInString(text); {
	case !utf8.ValidString(text) || strings.Contains(text, "\x00"):
		c.fail("isText", 0, "must not contain NUL or invalid characters")
	case n < least:
		c.fail("minLength", least, fmt.Sprintf("must have at least %d characters", least))
	case n > most:
		c.fail("maxLength", most, fmt.Sprintf("must have at most %d characters", most))
	}
}

func (c fieldCheck) count(n, least, most int) {
	if n < least {
		c.fail("arrayMinSize", least, fmt.Sprintf("must have at least %d elements", least))
	} else if n > most {
		c.fail("arrayMaxSize", most, fmt.Sprintf("must have at most %d elements", most))
	}
}

func (c fieldCheck) between(n, least, most int) {
	if n < least {
		c.fail("min", least, fmt.Sprintf("must not be less than %d", least))
	} else if n > most {
		c.fail("max", most, fmt.Sprintf("must not be greater than %d", most))
	}
}

func (c fieldCheck) oneOf(value string, allowed ...string) {
	if !slices.Contains(allowed, value) {
		c.fail("isEnum", 0, "must be one of "+strings.Join(allowed, ", "))
	}
}

// unique also adds the value to seen.
func (c fieldCheck) unique(value string, seen map[string]bool) {
	c.require(!seen[value], "must be unique")
	seen[value] = true
}

func (c fieldCheck) channelTypes(types []string) {
	all := []string{ChoosesText, ChoosesVoice, ChoosesForum, ChoosesCategory, ChoosesThread}
	c.count(len(types), 0, len(all))
	for _, t := range types {
		c.oneOf(t, all...)
	}
}

func (c fieldCheck) err() error {
	if len(*c.errors) == 0 {
		return nil
	}
	return Invalid(*c.errors)
}

// CheckComponents returns an error that names each field of a message's components that breaks a rule or a limit.
func CheckComponents(rows []ActionRow) error {
	check, customIDs := newFieldCheck("components"), map[string]bool{}
	check.count(len(rows), 0, MaxActionRows)
	for i, row := range rows {
		check.in(i).in("beforeEmbed").between(row.BeforeEmbed, 0, MaxEmbeds)
		inRow := check.in(i).in("components")
		inRow.count(len(row.Components), 1, MaxRowButtons)
		for j := range row.Components {
			c, at := &row.Components[j], inRow.in(j)
			at.require(c.Type != ComponentTextInput, "must be in a modal")
			at.require(!c.IsSelect() || len(row.Components) == 1, "must be alone in its row")
			c.check(at, customIDs)
		}
	}
	return check.err()
}

// Check returns an error that names each field of the modal that breaks a rule or a limit.
func (m *Modal) Check() error {
	check, customIDs := newFieldCheck("modal"), map[string]bool{}
	check.in("customId").length(m.CustomID, 1, MaxCustomID)
	check.in("title").length(m.Title, 1, MaxModalLabel)
	check.in("fields").count(len(m.Fields), 1, MaxModalFields)
	for i, f := range m.Fields {
		at := check.in("fields").in(i)
		at.in("description").length(f.Description, 0, MaxModalDescription)
		if f.Component == nil {
			at.in("text").length(f.Text, 1, MaxInputText)
			at.require(f.Label == "", "must have a component if it has a label")
			continue
		}
		at.in("label").length(f.Label, 1, MaxModalLabel)
		at.require(f.Text == "", "must not have both a component and a text")
		at.in("component").require(f.Component.Type != ComponentButton && !f.Component.Disabled, "must be neither a button nor disabled")
		f.Component.check(at.in("component"), customIDs)
	}
	return check.err()
}

// check also limits the fields that the type doesn't use, because they are stored too.
func (c *Component) check(at fieldCheck, customIDs map[string]bool) {
	at.in("type").oneOf(c.Type, ComponentButton, ComponentStringSelect, ComponentUserSelect, ComponentRoleSelect,
		ComponentMentionableSelect, ComponentChannelSelect, ComponentTextInput)
	if c.Type == ComponentButton && c.Style == ButtonLink {
		link, err := url.Parse(c.URL)
		at.in("url").require(err == nil && (link.Scheme == "http" || link.Scheme == "https") && link.Host != "", "must begin with http:// or https://")
		at.in("url").length(c.URL, 0, MaxButtonURL)
		at.in("customId").require(c.CustomID == "", "must be absent in a link")
	} else {
		at.in("url").require(c.URL == "", "must be absent except in a link")
		at.in("customId").length(c.CustomID, 1, MaxCustomID)
		at.in("customId").unique(c.CustomID, customIDs)
	}
	at.in("label").length(c.Label, 0, MaxButtonLabel)
	at.in("emoji").length(c.Emoji, 0, MaxComponentEmoji)
	at.in("placeholder").length(c.Placeholder, 0, MaxPlaceholder)
	at.in("value").length(c.Value, 0, MaxInputText)
	at.in("channelTypes").channelTypes(c.ChannelTypes)
	at.in("options").require(len(c.Options) == 0 || c.Type == ComponentStringSelect, "must be absent in this type")
	at.in("defaultValues").require(len(c.DefaultValues) == 0 || c.IsSelect(), "must be absent in this type")
	switch {
	case c.Type == ComponentButton:
		at.in("style").oneOf(c.Style, ButtonPrimary, ButtonSecondary, ButtonSuccess, ButtonDanger, ButtonLink)
		at.require(c.Label != "" || c.Emoji != "", "must have a label or an emoji")
	case c.Type == ComponentTextInput:
		at.in("style").oneOf(c.Style, InputShort, InputParagraph)
		at.in("maxLength").between(c.MaxLength, 0, MaxInputText)
		at.in("minLength").between(c.MinLength, 0, cmp.Or(c.MaxLength, MaxInputText))
	case c.IsSelect():
		c.checkSelect(at)
	}
}

func (c *Component) checkSelect(at fieldCheck) {
	least, most := c.ValueRange()
	at.in("style").require(c.Style == "", "must be absent in this type")
	at.in("maxValues").between(most, 1, MaxSelectOptions)
	at.in("minValues").between(least, 0, most)
	at.in("defaultValues").count(len(c.DefaultValues), 0, most)
	for i, v := range c.DefaultValues {
		at.in("defaultValues").in(i).in("type").oneOf(v.Type, OptionUser, OptionRole, OptionChannel)
	}
	if c.Type != ComponentStringSelect {
		return
	}
	at.in("options").count(len(c.Options), max(least, 1), MaxSelectOptions)
	values := map[string]bool{}
	for i, o := range c.Options {
		option := at.in("options").in(i)
		option.in("label").length(o.Label, 1, MaxSelectText)
		option.in("value").length(o.Value, 1, MaxSelectText)
		option.in("value").unique(o.Value, values)
		option.in("description").length(o.Description, 0, MaxSelectText)
		option.in("emoji").length(o.Emoji, 0, MaxComponentEmoji)
	}
}
