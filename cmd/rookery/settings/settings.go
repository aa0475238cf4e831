package settings

import (
	"slices"
	"time"

	"github.com/urfave/cli/v3"
)

// Set holds the settings of a command.
type Set struct {
	flags      []cli.Flag
	all        []*setting
	configPath string // path of the configuration file; empty: none
	file       *file  // its content; nil until a setting needs it
	group      string // of the settings that are defined next
}

// setting describes one setting. Its value is stored through the pointer that was passed to Text, Int and so on.
type setting struct {
	name             string // of the flag and of the key in the configuration file
	variable         string // name of the environment variable
	isSecret         bool
	allowsEmpty      bool   // an empty environment variable sets the value to ""; if false, it counts as not set
	hasOptionalValue bool   // the flag alone means true
	origin           string // where the value came from, such as "$ROOKERY_LISTEN"; empty: the command line or the default

	group  string // heading in the output of PrintHelp; empty: not listed there
	flag   cli.Flag
	hidden *bool // the flag's field Hidden
}

// configVariable is the environment variable with the path of the configuration file.
const configVariable = "ROOKERY_CONFIG"

// New returns a set that has only the setting --config.
func New() *Set {
	s := &Set{}
	s.flags = []cli.Flag{&cli.StringFlag{
		Name: "config", Destination: &s.configPath, Sources: cli.EnvVars(configVariable),
		Usage: "TOML configuration `file`, whose keys are the flags in rookery serve --help-all",
	}}
	return s
}

// Flags returns the flags of all settings for a command.
func (s *Set) Flags() []cli.Flag { return s.flags }

// SecretVariables returns the environment variables of the secrets.
func (s *Set) SecretVariables() (variables []string) {
	for _, item := range s.all {
		if item.isSecret {
			variables = append(variables, item.variable)
		}
	}
	return variables
}

// Text defines a string setting, given the names of its flag and of its environment variable.
//
// An empty environment variable sets the value to "". For all other kinds of settings, an empty variable counts as not set.
func (s *Set) Text(value *string, name, variable, defaultValue, usage string) {
	s.text(&setting{name: name, variable: variable, allowsEmpty: true}, value, defaultValue, usage)
}

// OptionalText is like Text for a setting without a default, which an empty variable leaves unset. A variable that has expanded
// to nothing then can't override the configuration file.
func (s *Set) OptionalText(value *string, name, variable, usage string) {
	s.text(&setting{name: name, variable: variable}, value, "" /* default */, usage)
}

// Secret defines a string setting, such as a key or a URL with a password. Print, which lists all settings, hides its value.
// The value can also come from a file: for the variable JWT_SECRET, the path of that file is in JWT_SECRET_FILE.
func (s *Set) Secret(value *string, name, variable, usage string) {
	s.text(&setting{name: name, variable: variable, isSecret: true}, value, "" /* default */, usage)
}

func (s *Set) text(item *setting, value *string, defaultValue, usage string) {
	add(s, item, &cli.StringFlag{Name: item.name, Destination: value, Value: defaultValue, Usage: usage, Sources: s.sources(item)})
}

// Int defines a setting that is a whole number.
func (s *Set) Int(value *int, name, variable string, defaultValue int, usage string) {
	item := &setting{name: name, variable: variable}
	add(s, item, &cli.IntFlag{Name: name, Destination: value, Value: defaultValue, Usage: usage, Sources: s.sources(item)})
}

// Duration defines a setting like 90s or 2m.
func (s *Set) Duration(value *time.Duration, name, variable string, defaultValue time.Duration, usage string) {
	item := &setting{name: name, variable: variable}
	add(s, item, &cli.DurationFlag{Name: name, Destination: value, Value: defaultValue, Usage: usage, Sources: s.sources(item)})
}

// Bool defines a switch whose flag means true if it has no value. ParseSwitch reads the value.
func (s *Set) Bool(value *bool, name, variable string, defaultValue bool, usage string) {
	item := &setting{name: name, variable: variable, hasOptionalValue: true}
	add(s, item, &cli.FlagBase[bool, cli.NoConfig, boolValue]{
		Name: name, Destination: value, Value: defaultValue, Usage: usage, Sources: s.sources(item),
	})
}

// OnOff defines a switch whose flag needs a value. ParseSwitch reads it, and it is stored as "on" or "off".
func (s *Set) OnOff(value *string, name, variable, defaultValue, usage string) {
	item := &setting{name: name, variable: variable}
	add(s, item, &cli.FlagBase[string, cli.NoConfig, onOffValue]{
		Name: name, Destination: value, Value: defaultValue, Usage: usage, Sources: s.sources(item),
	})
}

func add[T, C any, V cli.ValueCreator[T, C]](s *Set, item *setting, flag *cli.FlagBase[T, C, V]) {
	item.group, item.flag, item.hidden = s.group, flag, &flag.Hidden
	s.all = append(s.all, item)
	s.flags = append(s.flags, flag)
}

// find returns the setting with a name, or nil.
func (s *Set) find(name string) *setting {
	if i := slices.IndexFunc(s.all, func(item *setting) bool { return item.name == name }); i >= 0 {
		return s.all[i]
	}
	return nil
}
