package settings

import (
	"bytes"
	"fmt"
	"io"
	"net/url"
	"strings"
	"text/tabwriter"

	"github.com/BurntSushi/toml"
	"github.com/urfave/cli/v3"
)

const masked = "********"

// Print writes each setting as a line of a configuration file, with the origin of its value as a comment. It masks secrets.
func (s *Set) Print(out io.Writer, command *cli.Command) error {
	const padding = 2 // spaces between the longest setting and the column of comments
	lines := tabwriter.NewWriter(out, 0 /* minwidth */, 0 /* tabwidth */, padding, ' ', 0 /* flags */)
	for _, item := range s.all {
		origin := item.origin // the variable or file that supplied the value, if any
		switch {
		case !command.IsSet(item.name):
			origin = "default"
		case origin == "": // the value came from the command line
			origin = "--" + item.name
		}
		value := command.Value(item.name)
		if item.isSecret {
			value = mask(command.String(item.name))
		}
		line, err := toml.Marshal(map[string]any{item.name: value})
		if err != nil {
			return fmt.Errorf("print %s: %w", item.name, err)
		}
		fmt.Fprintf(lines, "%s\t# %s\n", bytes.TrimSpace(line), origin)
	}
	return lines.Flush() //nolint:wrapcheck // the caller knows what it writes to
}

// mask hides a secret. If the secret is a URL, it hides only the password and the query, which can contain credentials.
func mask(secret string) string {
	if secret == "" {
		return ""
	}
	u, err := url.Parse(secret)
	if err != nil || u.Host == "" {
		return masked
	}
	if u.RawQuery != "" {
		u.RawQuery = masked
	}
	return strings.Replace(u.Redacted(), ":xxxxx@", ":"+masked+"@", 1) // Redacted writes xxxxx for the password
}
