package main

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

// In a bundle, every import of `text` has the name of its declaration in client/text/index.ts.
var (
	textUse         = regexp.MustCompile(`\btrackedTexts\d*\b((?:\.\w+){0,2})`)
	textDeclaration = regexp.MustCompile(`\b(?:import|export)\{[^}]*\}|\btrackedTexts=\w`)
)

// textKeys returns the content of linker.TextKeysFile.
func (all scripts) textKeys() ([]byte, error) {
	read := map[string][]string{}
	for name, s := range all {
		keys, err := keysReadBy(s.code)
		if err != nil {
			return nil, fmt.Errorf("script %s: %w", name, err)
		}
		read[name] = keys
	}
	keysOf := func(names []string) (keys []string) {
		for _, name := range names {
			keys = append(keys, read[name]...)
		}
		slices.Sort(keys)
		return slices.Compact(keys)
	}
	keys := linker.TextKeys{Early: keysOf(all.early()), Late: map[string][]string{}}
	isEarly := func(key string) bool {
		file, _, _ := strings.Cut(key, ".")
		return slices.Contains(keys.Early, key) || slices.Contains(keys.Early, file)
	}
	for name, s := range all {
		if !s.isEntryPoint {
			continue
		}
		if late := slices.DeleteFunc(keysOf(all.withImports(name)), isEarly); len(late) > 0 {
			keys.Late[name] = late
		}
	}
	return json.MarshalIndent(keys, "", "")
}

// keysReadBy returns the keys of all texts that bundled code can reach. Code that indexes a group, or passes it on, reads all of it.
func keysReadBy(code string) ([]string, error) {
	if !strings.Contains(code, "trackedTexts") {
		return nil, nil // searching a large library is slow
	}
	code = textDeclaration.ReplaceAllString(code, "")
	var keys []string
	for _, match := range textUse.FindAllStringSubmatchIndex(code, -1) {
		key := code[match[2]:match[3]]
		if key == "" {
			return nil, fmt.Errorf("can't tell which texts %.100q reads: write text.FILE, not text alone", code[max(0, match[0]-50):])
		}
		keys = append(keys, key[1:])
	}
	return keys, nil
}

// withTextLoading makes each dynamic import of a script wait for the script's texts. client/boot.ts defines the function.
func withTextLoading(code string) string {
	return strings.ReplaceAll(code, `import("`+linker.ImportPrefix, `importWithTexts("`+linker.ImportPrefix)
}
