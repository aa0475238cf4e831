package settings

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v3"
)

// ParseSwitch reads the value of a switch: on, true, yes or 1, or their opposites, in any case.
func ParseSwitch(text string) (isOn bool, err error) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "on", "true", "t", "yes", "1":
		return true, nil
	case "off", "false", "f", "no", "0":
		return false, nil
	}
	return false, errors.New("it must be on or off, or true or false")
}

// JoinSwitches rewrites "--secure-cookies on" in a command line as "--secure-cookies=on". Such a flag also works without
// a value, so package cli would take the value for an argument.
func (s *Set) JoinSwitches(args []string) []string {
	args = slices.Clone(args)
	for i := 0; i+1 < len(args) && args[i] != "--"; i++ {
		item := s.find(strings.TrimLeft(args[i], "-"))
		if item == nil || !item.hasOptionalValue || !strings.HasPrefix(args[i], "-") {
			continue
		}
		if _, err := ParseSwitch(args[i+1]); err == nil {
			args = slices.Replace(args, i, i+2, args[i]+"="+args[i+1])
		}
	}
	return args
}

// boolValue is the value of a flag that Set.Bool defines. Its methods implement cli.ValueCreator and cli.Value.
type boolValue struct{ target *bool }

func (boolValue) Create(value bool, target *bool, _ cli.NoConfig) cli.Value {
	*target = value
	return boolValue{target}
}

func (boolValue) ToString(value bool) string { return strconv.FormatBool(value) }
func (v boolValue) String() string           { return v.ToString(*v.target) }
func (v boolValue) Get() any                 { return *v.target }
func (boolValue) IsBoolFlag() bool           { return true }

func (v boolValue) Set(text string) (err error) {
	*v.target, err = ParseSwitch(text)
	return err
}

// onOffValue is the value of a flag that Set.OnOff defines.
type onOffValue struct{ target *string }

func (onOffValue) Create(value string, target *string, _ cli.NoConfig) cli.Value {
	*target = value
	return onOffValue{target}
}

func (onOffValue) ToString(value string) string { return value }
func (v onOffValue) String() string             { return *v.target }
func (v onOffValue) Get() any                   { return *v.target }

func (v onOffValue) Set(text string) error {
	isOn, err := ParseSwitch(text)
	*v.target = FormatOnOff(isOn)
	return err
}

// FormatOnOff returns "on" or "off".
func FormatOnOff(isOn bool) string {
	if isOn {
		return "on"
	}
	return "off"
}
