package main

import (
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestAdminHelp: the help of each command lists its own flags, and not all settings of the server.
func TestAdminHelp(t *testing.T) {
	for command, flags := range map[string]string{
		"user list":           "search owners banned json config data",
		"user make-owner":     "undo json reason config data",
		"user ban":            "yes json reason config data",
		"user unban":          "json reason config data",
		"user delete":         "yes reason config data",
		"user reset-password": "set json reason config data",
		"user sessions":       "end yes json reason config data",
		"invite":              "community uses days json config data",
		"cluster":             "yes json config data",
		"doctor":              "json config data",
	} {
		var out bytes.Buffer
		if err := run(t.Context(), append(append([]string{"rookery"}, strings.Fields(command)...), "--help"), &out); err != nil {
			t.Errorf("%s: %v", command, err)
		}
		var listed []string
		for _, m := range regexp.MustCompile(`(?m)^   --([a-z-]+)`).FindAllStringSubmatch(out.String(), -1) {
			listed = append(listed, m[1])
		}
		if got := strings.Join(listed, " "); got != flags+" help" {
			t.Errorf("the help of %s lists %s, want %s help", command, got, flags)
		}
	}
}

// TestAdminMistakes: a wrong command line is an error of one line that leads to the help.
func TestAdminMistakes(t *testing.T) {
	for line, want := range map[string]string{
		"user lst":                     `unknown command "user lst", did you mean list`,
		"user ban":                     "name one user",
		"user ban ada eva":             "name one user",
		"user list ada":                `unexpected argument "ada"`,
		"user delete ada --force":      "force",
		"invite --uses -1":             "--uses must not be negative",
		"invite --days 9999":           "--days must be from 0 to 3650",
		"cluster stop":                 `unknown command "cluster stop"`,
		"cluster drain one two":        "one node at a time",
		"doctor everything":            `unexpected argument "everything"`,
		"user list --data /nowhere -x": "-x",
	} {
		err := run(t.Context(), append([]string{"rookery"}, strings.Fields(line)...), &bytes.Buffer{})
		if !errors.Is(err, errUsage) || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v, want one line with %s", line, err, want)
		}
	}
}

// TestAdminSettings: a command finds the files of a server that runs in another directory.
func TestAdminSettings(t *testing.T) {
	t.Parallel()
	c, err := parseConfig([]string{"--files", "uploads"}, io.Discard)
	if err != nil || !filepath.IsAbs(c.adminSettings().Files) {
		t.Errorf("%+v, %v", c, err)
	}
	if c, err = parseConfig(nil, io.Discard); err != nil || c.adminSettings().Files != "" {
		t.Errorf("without --files: %+v, %v", c, err)
	}
	args := []string{"--domain", "chat.example.com", "--metrics-listen", "127.0.0.1:9464", "--cluster-listen", "127.0.0.1:7946"}
	if c, err = parseConfig(args, io.Discard); err != nil {
		t.Fatal(err)
	}
	var ports []string
	for _, p := range c.adminSettings().Ports {
		ports = append(ports, p.Network+" "+p.Address)
	}
	slices.Sort(ports)
	want := []string{"tcp 127.0.0.1:3000", "tcp 127.0.0.1:7946", "tcp 127.0.0.1:7947", "tcp 127.0.0.1:9464", "tcp :443", "tcp :80", "udp 127.0.0.1:7946"}
	if !slices.Equal(ports, want) {
		t.Errorf("doctor checks the ports %q, want %q", ports, want)
	}
}
