package admin

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"

	"github.com/urfave/cli/v3"
	"golang.org/x/term"
)

// jsonFlag returns the flag of commands that can print JSON; see printResult.
func jsonFlag() cli.Flag { return &cli.BoolFlag{Name: "json", Usage: "print JSON"} }

// yesFlag returns the flag of commands that ask for confirmation; see confirm.
func yesFlag() cli.Flag { return &cli.BoolFlag{Name: "yes", Usage: "do not ask for confirmation"} }

// confirm asks a yes-or-no question on the terminal, and returns an error unless the answer is yes. With --yes it does
// not ask.
func confirm(command *cli.Command, question string) error {
	if command.Bool("yes") {
		return nil
	}
	if !term.IsTerminal(int(os.Stdin.Fd())) {
		return fmt.Errorf("can't ask for confirmation without a terminal: add --yes, %w", ErrUsage) // ErrUsage reads "see --help"
	}
	fmt.Fprintf(os.Stderr, "%s [y/N] ", escapeLine(question))
	answer, err := bufio.NewReader(os.Stdin).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("read the answer: %w", err)
	}
	switch strings.ToLower(strings.TrimSpace(answer)) {
	case "y", "yes":
		return nil
	}
	return errors.New("not confirmed, nothing has changed")
}

// askPassword reads a new password twice from the terminal, without showing it.
func askPassword(username string) (string, error) {
	if !term.IsTerminal(int(os.Stdin.Fd())) {
		return "", fmt.Errorf("--set asks for the password on a terminal, and there is none: leave it out to get a link, %w",
			ErrUsage)
	}
	var typed [2]string
	for i, question := range []string{"New password for " + username, "Repeat password"} {
		fmt.Fprintf(os.Stderr, "%s: ", escapeLine(question))
		password, err := term.ReadPassword(int(os.Stdin.Fd()))
		fmt.Fprintln(os.Stderr)
		if err != nil {
			return "", fmt.Errorf("read the password: %w", err)
		}
		typed[i] = string(password)
	}
	if typed[0] != typed[1] {
		return "", errors.New("the passwords differ, nothing has changed")
	}
	return typed[0], nil
}

// printResult prints the result of a command. With --json it prints value as JSON. Otherwise it calls writeText.
func printResult(command *cli.Command, value any, writeText func(out io.Writer)) error {
	out := command.Root().Writer
	if command.Bool("json") {
		encoder := json.NewEncoder(out)
		encoder.SetIndent("", "  ")
		encoder.SetEscapeHTML(false)
		return encoder.Encode(value)
	}
	writeText(out)
	return nil
}

// writeTable writes rows in columns. The cells of a row are separated by tabs.
func writeTable(out io.Writer, rows []string) {
	const minWidth, tabWidth, padding, flags = 0, 0, 2, 0
	columns := tabwriter.NewWriter(out, minWidth, tabWidth, padding, ' ', flags)
	for _, row := range rows {
		fmt.Fprintln(columns, escapeLine(row))
	}
	_ = columns.Flush() // it fails only if the output is closed, and then nobody reads the table
}

// pluralize returns a number with its noun, such as "1 session" and "2 sessions".
func pluralize(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}
