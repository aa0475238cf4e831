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
}

// setting describes one setting. Its value is stored through the pointer that was passed to Text, Int and so on.
type setting struct {
	name        string // of the flag and of the key in the configuration file
	variable    string // name of the environment variable
	isSecret    bool
	allowsEmpty bool   // an empty environment variable sets the value to ""; if false, it counts as not set
	origin      string // where the value came from, such as "$ROOKERY_LISTEN"; empty: the command line or the default
}

// configVariable is the environment variable with the path of the configuration file.
const configVariable = "ROOKERY_CONFIG"

// New returns a set that has only the setting --config.
func New() *Set {
	s := &Set{}
	s.flags = []cli.Flag{&cli.StringFlag{
		Name: "config", Destination: &s.configPath, Sources: cli.EnvVars(configVariable),
		Usage: "TOML `file` with settings, named like these flags",
	}}
	return s
}

// Flags returns the flags of all settings for a command.
func (s *Set) Flags() []cli.Flag { return s.flags }

// Text defines a string setting, given the names of its flag and of its environment variable. Aliases are names that the
// flag had in earlier releases: they still work, but the help does not list them.
//
// An empty environment variable sets the value to "". For all other kinds of settings, an empty variable counts as not set.
func (s *Set) Text(value *string, name, variable, defaultValue, usage string, aliases ...string) {
	s.text(&setting{name: name, variable: variable, allowsEmpty: true}, value, defaultValue, usage, aliases)
}

// Secret defines a string setting, such as a key or a URL with a password. Print, which lists all settings, masks its value.
// The value can also come from a file: for the variable JWT_SECRET, the path of that file is in JWT_SECRET_FILE.
func (s *Set) Secret(value *string, name, variable, usage string) {
	s.text(&setting{name: name, variable: variable, isSecret: true}, value, "" /* default */, usage, nil /* aliases */)
}

func (s *Set) text(item *setting, value *string, defaultValue, usage string, aliases []string) {
	s.add(item, &cli.StringFlag{Name: item.name, Aliases: aliases, Destination: value, Value: defaultValue, Usage: usage,
		Sources: s.sources(item)})
}

// Int defines a setting that is a whole number.
func (s *Set) Int(value *int, name, variable string, defaultValue int, usage string) {
	item := &setting{name: name, variable: variable}
	s.add(item, &cli.IntFlag{Name: name, Destination: value, Value: defaultValue, Usage: usage, Sources: s.sources(item)})
}

// Duration defines a setting like 90s or 2m.
func (s *Set) Duration(value *time.Duration, name, variable string, defaultValue time.Duration, usage string,
	aliases ...string) {
	item := &setting{name: name, variable: variable}
	s.add(item, &cli.DurationFlag{Name: name, Aliases: aliases, Destination: value, Value: defaultValue, Usage: usage,
		Sources: s.sources(item)})
}

// Bool defines a setting that is true or false.
func (s *Set) Bool(value *bool, name, variable string, defaultValue bool, usage string) {
	item := &setting{name: name, variable: variable}
	s.add(item, &cli.BoolFlag{Name: name, Destination: value, Value: defaultValue, Usage: usage, Sources: s.sources(item)})
}

func (s *Set) add(item *setting, flag cli.Flag) {
	s.all = append(s.all, item)
	s.flags = append(s.flags, flag)
}

// ShowOnly hides all flags from the help, except --config and the named ones. Hidden flags still work. It is for commands
// that read all settings of the server, but for which only a few matter.
func (s *Set) ShowOnly(names ...string) {
	for _, flag := range s.flags {
		name := flag.Names()[0]
		if name == "config" || slices.Contains(names, name) {
			continue
		}
		switch f := flag.(type) {
		case *cli.StringFlag:
			f.Hidden = true
		case *cli.IntFlag:
			f.Hidden = true
		case *cli.DurationFlag:
			f.Hidden = true
		case *cli.BoolFlag:
			f.Hidden = true
		}
	}
}
