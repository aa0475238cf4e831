package settings

import (
	"bytes"
	"fmt"
	"io"
	"net/url"
	"strings"
	"text/tabwriter"

	"github.com/BurntSushi/toml"
)

const masked = "********"

// Print writes each setting as a line of a configuration file, with the origin of its value as a comment. A secret is
// masked, and its line is a comment, so that no server takes the mask for the secret.
func (s *Set) Print(out io.Writer) error {
	const padding = 2 // spaces between the longest setting and the column of comments
	lines := tabwriter.NewWriter(out, 0 /* minwidth */, 0 /* tabwidth */, padding, ' ', 0 /* flags */)
	for _, item := range s.all {
		origin := item.origin // the variable or file that supplied the value, if any
		switch {
		case !item.flag.IsSet():
			origin = "default"
		case origin == "": // the value came from the command line
			origin = "--" + item.name
		}
		value, comment := item.flag.Get(), ""
		if secret, _ := value.(string); item.isSecret && item.mask(secret) != secret {
			value, comment = item.mask(secret), "# "
		}
		line, err := toml.Marshal(map[string]any{item.name: value})
		if err != nil {
			return fmt.Errorf("print %s: %w", item.name, err)
		}
		fmt.Fprintf(lines, "%s%s\t# %s\n", comment, bytes.TrimSpace(line), origin)
	}
	return lines.Flush() //nolint:wrapcheck // the caller knows what it writes to
}

// mask hides a secret. If the setting is a URL, it hides only the password and the query, which can contain credentials.
func (item *setting) mask(secret string) string {
	if secret == "" {
		return ""
	}
	u, err := url.Parse(secret)
	if !strings.HasSuffix(item.name, "-url") || err != nil || u.Scheme == "" || u.Opaque != "" {
		return masked
	}
	if _, hasPassword := u.User.Password(); !hasPassword && u.RawQuery == "" {
		return secret
	}
	if u.RawQuery != "" {
		u.RawQuery = masked
	}
	return strings.Replace(u.Redacted(), ":xxxxx@", ":"+masked+"@", 1) // Redacted writes xxxxx for the password
}

// IsMasked reports whether a value is what Print shows instead of a secret.
func IsMasked(value string) bool {
	return value == masked || strings.Contains(value, ":"+masked+"@") || strings.HasSuffix(value, "?"+masked)
}
