package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"
)

// TestReleasedCommands: every command of the previous release still exists, with all its flags and variables. Each line
// of commands.txt is a command followed by those.
func TestReleasedCommands(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob("servertest/testdata/release/*/commands.txt")
	if err != nil || len(paths) != 1 {
		t.Fatalf("the recorded commands are %v, want those of one release: %v", paths, err)
	}
	released, err := os.ReadFile(paths[0])
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(released)) {
		command := &cli.Command{Name: "rookery", Commands: commands()}
		for _, word := range strings.Fields(line)[1:] {
			if subcommand := command.Command(word); subcommand != nil {
				command = subcommand
			} else if !slices.Contains(flagsAndVariables(command), word) {
				t.Errorf("the command %s does not know %s", command.Name, word)
			}
		}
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
