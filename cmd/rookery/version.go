package main

import (
	"context"
	"fmt"
	"regexp"
	"runtime/debug"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/persistence"
)

// releaseVersion is Rookery's version number. deploy/package/version.sh reads this line.
const releaseVersion = "1.3.0"

var version = buildVersion(moduleVersion())

// pseudoVersion matches the end of what Go records for a commit without a tag, or for a checkout with changes.
var pseudoVersion = regexp.MustCompile(`(?:\d{14}-([0-9a-f]{8})[0-9a-f]{4})?(?:\+(dirty))?$`)

// buildVersion marks builds between releases, as in 1.0.0+1ae122e4.dirty, so that operators can tell their nodes apart.
func buildVersion(module string) string {
	text, separator := releaseVersion, "+"
	for _, part := range pseudoVersion.FindStringSubmatch(module)[1:] {
		if part != "" {
			text, separator = text+separator+part, "."
		}
	}
	return text
}

func moduleVersion() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info.Main.Version
	}
	return ""
}

// printVersion writes the schema to standard error, because scripts read the version.
func printVersion(_ context.Context, command *cli.Command) error {
	if _, err := fmt.Fprintln(command.Root().Writer, version); err != nil {
		return err
	}
	_, err := fmt.Fprintln(command.Root().ErrWriter, "schema", persistence.NewestSchema())
	return err
}
