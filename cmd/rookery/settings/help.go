package settings

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
)

// Group names the group of the settings that are defined next.
func (s *Set) Group(name string) { s.group = name }

// Hide leaves settings out of PrintHelp. They still work.
func (s *Set) Hide(names ...string) {
	for _, name := range names {
		s.find(name).group = ""
	}
}

// ShowOnly limits a command's --help to --config and the named settings. The others still work.
func (s *Set) ShowOnly(names ...string) {
	for _, item := range s.all {
		*item.hidden = !slices.Contains(names, item.name)
	}
}

// PrintHelp describes all settings that aren't hidden, in their groups.
func (s *Set) PrintHelp(out io.Writer) {
	lines := tabwriter.NewWriter(out, 0 /* minwidth */, 0 /* tabwidth */, 2 /* padding */, ' ', 0 /* flags */)
	fmt.Fprintf(lines, "OPTIONS:\n   %s\n", s.flags[0]) // --config
	group := ""
	for _, item := range s.all {
		if item.group == "" {
			continue
		}
		if item.group != group {
			group = item.group
			fmt.Fprintf(lines, "\n%s:\n", strings.ToUpper(group))
		}
		fmt.Fprintf(lines, "   %s\n", item.flag)
	}
	_ = lines.Flush() // package cli also ignores a help that it can't write
}
