package settings

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/BurntSushi/toml"
	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/persistence/textfile"
)

// fileSuffix ends the name of a variable that contains the path of a file with the secret, such as JWT_SECRET_FILE.
const fileSuffix = "_FILE"

// source is a place that may have the value of a setting. Package cli asks the sources of a flag in order,
// unless the flag is on the command line.
type source struct {
	item   *setting
	origin string // describes the source in errors and in the output of Print, such as "$ROOKERY_LISTEN"
	lookup func() (string, bool)
}

// Lookup returns the value, if the source has one, and records in the setting where it came from. Lookup, String
// and GoString implement cli.ValueSource.
func (s source) Lookup() (string, bool) {
	value, ok := s.lookup()
	if ok {
		s.item.origin = s.origin
	}
	return value, ok
}

func (s source) String() string   { return s.origin }
func (s source) GoString() string { return s.origin }

// variableSource is a source that is an environment variable. Its methods let package cli show the variable in the help.
type variableSource struct{ source }

func (s variableSource) IsFromEnv() bool { return true }
func (s variableSource) Key() string     { return s.item.variable }

// sources returns the places to look up a setting that is not on the command line, in order of precedence.
func (s *Set) sources(item *setting) cli.ValueSourceChain {
	fromVariable := func() (string, bool) {
		value, ok := os.LookupEnv(item.variable)
		if value == "" && !item.allowsEmpty { // for example, an empty JWT_SECRET must not hide JWT_SECRET_FILE
			return "", false
		}
		return value, ok
	}
	fromSecretFile := func() (string, bool) { return s.secretFile(item) }
	fromConfigFile := func() (string, bool) {
		value, ok := s.configFile().values[item.name]
		return value, ok
	}
	variable := source{item: item, origin: "$" + item.variable, lookup: fromVariable}
	chain := []cli.ValueSource{variableSource{variable}}
	if item.isSecret {
		chain = append(chain, source{item: item, origin: "$" + item.variable + fileSuffix, lookup: fromSecretFile})
	}
	chain = append(chain, source{item: item, origin: "the configuration file", lookup: fromConfigFile})
	return cli.NewValueSourceChain(chain...)
}

// secretFile reads a secret from the file that the setting's _FILE variable names, and removes trailing line breaks.
func (s *Set) secretFile(item *setting) (string, bool) {
	path := os.Getenv(item.variable + fileSuffix)
	if path == "" {
		return "", false
	}
	read := textfile.Read
	if verbatimKeys[item.variable] {
		read = os.ReadFile
	}
	content, err := read(path)
	if err != nil {
		// Check reports this error later, together with those of the configuration file.
		s.configFile().errs = append(s.configFile().errs, fmt.Errorf("$%s%s: %w", item.variable, fileSuffix, err))
		return "", false
	}
	return strings.TrimRight(string(content), "\r\n"), true
}

// file is the content of the configuration file. A source cannot return an error to package cli, so errors are kept here
// until Check returns them.
type file struct {
	values map[string]string // by name of the setting
	errs   []error           // from reading the configuration file or a file with a secret
}

// configFile returns the content of the configuration file. The first call reads the file. By that time s.configPath is
// already set, because package cli looks up the values in the order of the flags, and --config is the first flag.
func (s *Set) configFile() *file {
	if s.file == nil {
		s.file = readFile(s.configPath)
	}
	return s.file
}

// readFile reads a configuration file. Without a path the result is empty.
func readFile(path string) *file {
	f := &file{values: map[string]string{}}
	if path == "" {
		return f
	}
	var content map[string]any
	text, err := textfile.Read(path)
	if err == nil {
		err = toml.Unmarshal(text, &content)
	}
	if err != nil {
		if syntax, ok := errors.AsType[toml.ParseError](err); ok {
			err = fmt.Errorf("%s, line %d: %s", path, syntax.Position.Line, syntax.Message)
		}
		f.errs = append(f.errs, fmt.Errorf("--config: %w", err))
		return f
	}
	for name, value := range content {
		switch v := value.(type) {
		case string, bool, int64:
			f.values[name] = fmt.Sprint(v)
		case []any: // such as the addresses of other nodes
			list := make([]string, len(v))
			for i, entry := range v {
				list[i] = fmt.Sprint(entry)
			}
			f.values[name] = strings.Join(list, ",")
		default:
			f.errs = append(f.errs, fmt.Errorf("--config: %s of %s is not a string, integer, boolean or list", name, path))
		}
	}
	return f
}
