package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

const outputFile = "httpapi/license/notices.txt"

const introduction = `Rookery's license, and the licenses and notices of the software and data that Rookery contains

Each section names components, followed by the text that applies to them. Not every build contains every component.

Rookery uses Go modules and npm packages without changes. To get the source code of a Go module, including those under
the Mozilla Public License, run "go mod download MODULE@VERSION", or follow the repository link on
https://pkg.go.dev/MODULE@VERSION. Rookery's own source code is at https://github.com/rookery-chat/rookery.
`

// notice is a license or another legal text of a component.
type notice struct {
	component, text string
}

func main() {
	text, err := generate(".")
	if err == nil {
		err = os.WriteFile(outputFile, []byte(text), 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "notices:", err)
		os.Exit(1)
	}
}

// generate returns the content of outputFile for the repository in the directory root.
func generate(root string) (string, error) {
	own, err := ownNotices(root)
	if err != nil {
		return "", err
	}
	modules, err := moduleNotices(root)
	if err != nil {
		return "", err
	}
	extras, err := extraNotices(root)
	if err != nil {
		return "", err
	}
	packages, err := npmNotices(root, extras)
	if err != nil {
		return "", err
	}
	return introduction + render(slices.Concat(own, extras, packages, modules)), nil
}

// render writes each text once, below the names of its components. Texts that differ only in white space are the same.
func render(notices []notice) string {
	var texts []string
	components := map[string][]string{}
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	for _, n := range notices {
		key := words(n.text)
		if components[key] == nil {
			texts = append(texts, n.text)
		}
		components[key] = append(components[key], n.component)
	}
	var out strings.Builder
	for _, text := range texts {
		fmt.Fprintf(&out, "\n%s\n%s\n%s\n\n", strings.Repeat("=", 80), strings.Join(components[words(text)], "\n"), strings.Repeat("-", 80))
		for line := range strings.Lines(strings.Trim(text, "\r\n")) {
			fmt.Fprintln(&out, strings.TrimRight(line, " \t\r\n"))
		}
	}
	return out.String()
}
