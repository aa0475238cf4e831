package protocol

import (
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// maxOptionNumber is the largest integer that JavaScript represents exactly.
const maxOptionNumber = 1<<53 - 1

var (
	commandName   = regexp.MustCompile(`^[-_'\p{L}\p{N}\p{M}]*$`)
	localeName    = regexp.MustCompile(`^[a-z]{2,3}(-[A-Za-z0-9]{2,8})?$`)
	discordBitSet = regexp.MustCompile(`^\d{0,20}$`)
)

// IsLocale reports whether text has the form of a locale, such as "de" or "en-US".
func IsLocale(text string) bool { return localeName.MatchString(text) }

// CheckCommands returns an error unless a bot may have these commands together, globally or in one community.
func CheckCommands(commands []CommandDefinition) error {
	check, names, counts, size := newFieldCheck("commands"), map[string]bool{}, map[string]int{}, 0
	for i := range commands {
		c := &commands[i]
		c.check(check.in(i))
		check.in(i).in("name").unique(c.Type+" "+c.Name, names)
		counts[c.Type]++
		encoded, _ := json.Marshal(c) // fails only for numbers that a request can't contain
		size += len(encoded)
	}
	check.require(counts[CommandChat] <= MaxChatCommands, fmt.Sprintf("must have at most %d chat commands", MaxChatCommands))
	check.require(max(counts[CommandUser], counts[CommandMessage]) <= MaxContextCommands,
		fmt.Sprintf("must have at most %d user commands and as many message commands", MaxContextCommands))
	check.require(size <= MaxCommandBytes, fmt.Sprintf("must not exceed %d bytes together", MaxCommandBytes))
	return check.err()
}

func (c *CommandDefinition) check(at fieldCheck) {
	at.in("type").oneOf(c.Type, CommandChat, CommandUser, CommandMessage)
	if c.Type == CommandChat {
		at.nameAndDescription(c.Name, c.Names, c.Description, c.Descriptions)
		checkOptions(at.in("options"), c.Options, "")
	} else {
		at.translated("name", c.Name, c.Names, func(at fieldCheck, text string) { at.length(text, 1, MaxCommandName) })
		at.require(c.Description == "" && len(c.Descriptions)+len(c.Options) == 0, "must have no description and no options in this type")
	}
	at.require(textLength(c.Name, c.Description, c.Options) <= MaxCommandText, fmt.Sprintf("must not exceed %d characters", MaxCommandText))
	if c.Discord != nil {
		at.in("discord").require(discordBitSet.MatchString(c.Discord.Permissions), "must have a number as its permissions")
	}
}

func textLength(name, description string, options []CommandOption) int {
	n := utf8.RuneCountInString(name + description)
	for i := range options {
		o := &options[i]
		n += textLength(o.Name, o.Description, o.Options)
		for _, c := range o.Choices {
			n += utf8.RuneCountInString(c.Name + c.Value)
		}
	}
	return n
}

// translated runs check on a text and on each of its translations.
func (c fieldCheck) translated(field, text string, translations Translations, check func(fieldCheck, string)) {
	check(c.in(field), text)
	all := c.in(field + "s")
	all.count(len(translations), 0, MaxLocales)
	for locale, translation := range translations {
		if IsLocale(locale) {
			check(all.in(locale), translation)
		} else {
			all.require(false, "must have locales as its keys")
		}
	}
}

func (c fieldCheck) nameAndDescription(name string, names Translations, description string, descriptions Translations) {
	c.translated("name", name, names, func(at fieldCheck, text string) {
		at.length(text, 1, MaxCommandName)
		at.require(commandName.MatchString(text) && text == strings.ToLower(text), "must consist of lowercase letters, digits, - and _")
	})
	c.translated("description", description, descriptions, func(at fieldCheck, text string) { at.length(text, 1, MaxCommandDescription) })
}

// IsSubcommand reports whether the option is a subcommand or a group of them, and so has no value.
func (o *CommandOption) IsSubcommand() bool {
	return o.Type == OptionSubcommand || o.Type == OptionGroup
}

// checkOptions checks the options of a command, or of an option of the type parent.
func checkOptions(list fieldCheck, options []CommandOption, parent string) {
	list.count(len(options), 0, MaxCommandOptions)
	names := map[string]bool{}
	for i := range options {
		o, at := &options[i], list.in(i)
		at.nameAndDescription(o.Name, o.Names, o.Description, o.Descriptions)
		at.in("name").unique(o.Name, names)
		at.in("required").require(i == 0 || !o.Required || options[i-1].Required, "must not follow an optional option")
		o.checkConstraints(at)
		switch {
		case parent == OptionGroup && o.Type != OptionSubcommand:
			at.in("type").oneOf(o.Type, OptionSubcommand)
		case parent == OptionSubcommand && o.IsSubcommand():
			at.require(false, "must not be a subcommand or group inside a subcommand")
		case o.IsSubcommand() != options[0].IsSubcommand():
			at.require(false, "must not mix subcommands with other options")
		case o.IsSubcommand():
			checkOptions(at.in("options"), o.Options, o.Type)
		default:
			at.in("type").oneOf(o.Type, OptionString, OptionInteger, OptionBoolean, OptionUser, OptionChannel, OptionRole,
				OptionMentionable, OptionNumber, OptionAttachment)
			at.in("options").count(len(o.Options), 0, 0)
		}
	}
}

func (o *CommandOption) checkConstraints(at fieldCheck) {
	isNumber := o.Type == OptionInteger || o.Type == OptionNumber
	at.require(isNumber || o.Type == OptionString || len(o.Choices) == 0 && !o.Autocomplete, "must have no choices and no autocomplete in this type")
	at.require(len(o.Choices) == 0 || !o.Autocomplete, "must not have both choices and autocomplete")
	at.in("minValue").require(ValueOr(o.MinValue, math.Inf(-1)) <= ValueOr(o.MaxValue, math.Inf(1)), "must not be greater than maxValue")
	at.in("maxLength").between(ValueOr(o.MaxLength, MaxOptionText), 1, MaxOptionText)
	at.in("minLength").between(ValueOr(o.MinLength, 0), 0, ValueOr(o.MaxLength, MaxOptionText))
	at.in("channelTypes").channelTypes(o.ChannelTypes)
	checkChoices(at.in("choices"), o.Choices, o.Type)
}

// CheckChoices returns an error unless a bot may offer these choices for an option of a type.
func CheckChoices(choices []Choice, optionType string) error {
	check := newFieldCheck("choices")
	checkChoices(check, choices, optionType)
	return check.err()
}

func checkChoices(list fieldCheck, choices []Choice, optionType string) {
	list.count(len(choices), 0, MaxChoices)
	for i, c := range choices {
		list.in(i).translated("name", c.Name, c.Names, func(at fieldCheck, text string) { at.length(text, 1, MaxChoiceText) })
		list.in(i).in("value").length(c.Value, 0, MaxChoiceText)
		if optionType == OptionInteger || optionType == OptionNumber {
			_, isNumber := parseOptionNumber(c.Value, optionType)
			list.in(i).in("value").require(isNumber, "must fit the type of the option")
		}
	}
}

// parseOptionNumber parses the value of an option of the type INTEGER or NUMBER.
func parseOptionNumber(text, optionType string) (n float64, ok bool) {
	n, err := strconv.ParseFloat(text, 64)
	return n, err == nil && math.Abs(n) <= maxOptionNumber && (optionType == OptionNumber || n == math.Trunc(n))
}
