package main

import (
	"cmp"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/urfave/cli/v3"
)

var flagInHelp = regexp.MustCompile(`(?m)^   --([a-z-]+)`)

func helpOf(t *testing.T, line string) string {
	t.Helper()
	var out strings.Builder
	if err := run(t.Context(), strings.Fields(line), &out); err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return out.String()
}

// TestEverySettingIsListed: --help-all and the manual have the same flags in the same groups, and lack only the hidden ones.
func TestEverySettingIsListed(t *testing.T) {
	hidden := map[string]string{ // with a valid value
		"discord-url": "http://127.0.0.1:1", "discord-cdn-url": "http://127.0.0.1:1", "discord-media-url": "http://127.0.0.1:1",
		"push-private": "on", "voice-reconcile-interval": "2s", "replay-segment-length": "2s",
	}
	for _, env := range []string{"NODE_ENV", "ENABLE_SWAGGER"} {
		t.Setenv(env, "") // restores it afterwards
		if err := os.Unsetenv(env); err != nil {
			t.Fatal(err)
		}
	}
	groups := map[string]string{} // by flag
	for section := range strings.SplitSeq(helpOf(t, "rookery serve --help-all"), "\n\n") {
		heading, _, _ := strings.Cut(section, ":")
		for _, m := range flagInHelp.FindAllStringSubmatch(section, -1) {
			groups[m[1]] = heading
		}
	}
	page, err := os.ReadFile("../../deploy/docs/settings.md")
	if err != nil {
		t.Fatal(err)
	}
	row := regexp.MustCompile("(?m)^\\| `--([a-z-]+)` \\| `?([A-Z_]*)`? *\\| `?([^`|]*?)`? *\\| .+ \\|$")
	listed := map[string][]string{} // by flag: group, variable and default
	for section := range strings.SplitSeq("OPTIONS\n"+string(page), "\n## ") {
		heading, _, _ := strings.Cut(section, "\n")
		for _, m := range row.FindAllStringSubmatch(section, -1) {
			listed[m[1]] = []string{strings.ToUpper(heading), m[2], m[3]}
		}
	}
	for _, f := range serveFlags() {
		name, documented := f.Names()[0], f.(cli.DocGenerationFlag)
		want := []string{cmp.Or(groups[name], "no group"), documented.GetEnvVars()[0], strings.Trim(documented.GetValue(), `"`)}
		if value, isHidden := hidden[name]; isHidden {
			want = nil
			if _, err := parseConfig([]string{"--" + name + "=" + value}, io.Discard); err != nil || groups[name] != "" {
				t.Errorf("the hidden --%s is in the group %q, or fails: %v", name, groups[name], err)
			}
		}
		if !slices.Equal(listed[name], want) {
			t.Errorf("--%s: the page has %q, the help %q", name, listed[name], want)
		}
		delete(listed, name)
	}
	for name := range listed {
		t.Errorf("there is no flag --%s", name)
	}
}

func TestHelpOfServe(t *testing.T) {
	t.Setenv("ROOKERY_WRITE_QUEUE", "many") // the help must work when the settings are wrong
	short, all := helpOf(t, "rookery serve --help"), helpOf(t, "rookery serve --help-all")
	if n := len(flagInHelp.FindAllString(short, -1)); n != 12+1 || !strings.HasSuffix(short, "rookery serve --help-all\n") {
		t.Errorf("want twelve settings, --help and a pointer to the rest:\n%s", short)
	}
	for line, want := range map[string]string{
		"serve -h": short, "serve -help": short, "help serve": short, "serve --listen :1 --help": short,
		"serve -help-all": all, "serve --listen :1 --help-all": all, "serve --help --help-all": all, "config --help-all": all,
	} {
		if got := helpOf(t, "rookery "+line); got != want {
			t.Errorf("%s prints:\n%s", line, got)
		}
	}
	var out strings.Builder
	err := run(t.Context(), []string{"rookery", "serve", "--lisen"}, &out)
	if err == nil || err.Error() != "flag provided but not defined: -lisen, see --help" || out.Len() > 0 {
		t.Errorf("an unknown flag: %v\n%s", err, &out)
	}
}

// TestHelpIsShort: no command lists all settings, or has a line that is too long.
func TestHelpIsShort(t *testing.T) {
	t.Parallel()
	all := helpOf(t, "rookery serve --help-all")
	var check func(name string, subcommands []*cli.Command)
	check = func(name string, subcommands []*cli.Command) {
		help := helpOf(t, "rookery help"+name)
		if help != helpOf(t, "rookery"+name+" --help") || len(flagInHelp.FindAllString(help, -1)) > 20 {
			t.Errorf("rookery help%s differs from --help, or has too many flags:\n%s", name, help)
		}
		all += help
		for _, command := range subcommands {
			check(name+" "+command.Name, command.Commands)
		}
	}
	check("", commands())
	for line := range strings.SplitSeq(all, "\n") {
		if utf8.RuneCountInString(line) > helpWidth {
			t.Errorf("too long: %s", line)
		}
	}
}
