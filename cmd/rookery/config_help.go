package main

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/urfave/cli/v3"
)

const (
	helpAllFlag = "help-all"
	helpWidth   = 100 // columns
)

// commonSettings are those that a new operator needs. With --config, they are all that serve --help lists.
var commonSettings = []string{
	"listen", "public-url", "trust-proxy", "domain", "data", "database-url", "blob-url", "backup-to", encryptToSetting,
	"media-address", "log-level",
}

// configureHelp sets the global variables with which package cli formats the help.
var configureHelp = sync.OnceFunc(func() {
	cli.HelpPrinter = printHelp
	// Show only the long name of each flag, so that the names line up.
	cli.FlagNamePrefixer = func(names []string, placeholder string) string {
		return strings.TrimSpace("--" + names[0] + " " + placeholder) // "--name value", or only "--name"
	}
})

// withHelpAll adds --help-all to a command. That flag sets --help, so it works even if a setting has an invalid value.
func withHelpAll(command *cli.Command) *cli.Command {
	command.Flags = append(command.Flags, &cli.BoolFlag{
		Name: helpAllFlag, Hidden: true, Validator: func(isOn bool) error { return command.Set("help", strconv.FormatBool(isOn)) },
	})
	return command
}

// printHelp implements cli.HelpPrinter.
func printHelp(out io.Writer, template string, data any) {
	var text strings.Builder
	command, _ := data.(*cli.Command)
	if command.Bool(helpAllFlag) {
		newConfig().settings.PrintHelp(&text)
	} else {
		cli.DefaultPrintHelp(&text, template, command)
		if hasFlagNamed(command.Flags, helpAllFlag) {
			fmt.Fprintf(&text, "\nFor email, clusters and all other settings, run: %s --%s\n", command.FullName(), helpAllFlag)
		}
	}
	for line := range strings.Lines(text.String()) {
		fmt.Fprintln(out, wrapHelpLine(strings.TrimRight(line, " \n")))
	}
}

// wrapHelpLine breaks a line that is too long. The rest continues below the line's last column, which follows two spaces.
func wrapHelpLine(line string) string {
	gap := strings.LastIndex(line, "  ")
	if gap < 0 {
		return line
	}
	var text strings.Builder
	text.WriteString(line[:gap+1])
	margin := utf8.RuneCountInString(text.String())
	column := margin
	for word := range strings.FieldsSeq(line[gap:]) {
		width := 1 + utf8.RuneCountInString(word)
		if column+width > helpWidth && column > margin {
			text.WriteString("\n" + strings.Repeat(" ", margin))
			column = margin
		}
		text.WriteString(" " + word)
		column += width
	}
	return text.String()
}
