package main

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"
)

// TestReleasedCommands: every command of every release still exists, with all its flags and variables. Each line of
// commands.txt is a command followed by those.
func TestReleasedCommands(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob("servertest/testdata/release/*/commands.txt")
	if err != nil || len(paths) == 0 {
		t.Fatalf("found no recorded commands: %v", err)
	}
	for _, path := range paths {
		released, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(released)) {
			command := &cli.Command{Name: "rookery", Commands: commands()}
			for _, word := range strings.Fields(line)[1:] {
				if subcommand := command.Command(word); subcommand != nil {
					command = subcommand
				} else if !slices.Contains(flagsAndVariables(command), word) {
					t.Errorf("%s: the command %s does not know %s", path, command.Name, word)
				}
			}
		}
	}
	if _, err := parseConfig([]string{"-rate-limits", "off", "-debug-panel"}, io.Discard); err != nil {
		t.Errorf("flags with one dash, as in the first release: %v", err)
	}
}

func flagsAndVariables(command *cli.Command) (words []string) {
	for _, flag := range command.Flags {
		for _, name := range flag.Names() {
			words = append(words, "--"+name)
		}
		for _, name := range flag.(cli.DocGenerationFlag).GetEnvVars() {
			words = append(words, "$"+name)
		}
	}
	return words
}
