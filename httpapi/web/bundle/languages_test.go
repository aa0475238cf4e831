package main

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestLanguageNeedsNoDescription(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]string{
		"pl/language.json":       `[{"code":"pl","name":"Own",`,
		"pl/client/chat.json":    `[{"code":"pl","name":"Polski","machineTranslated":false}]`,
		"uk/server/email.json":   `"Українська"`,
		"ka/client/chat.json":    `"ქართული"`,
		"pt-PT/client/chat.json": `"Português europeu (pt-PT)"`,
		"qaa/client/chat.json":   `"name":"qaa"`,
		"pl/glossary.md":         `[]`,
	} {
		modules, err := writeLanguageModules(t.TempDir(), fstest.MapFS{file: {Data: []byte(`{"name":"Own"}`)}})
		if err != nil || !strings.Contains(modules["list"], want) {
			t.Errorf("%s: got %s, %v, want %s", file, modules["list"], err, want)
		}
	}
}
