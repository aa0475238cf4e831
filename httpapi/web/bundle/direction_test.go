package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	cssDeclaration = regexp.MustCompile(`([a-z-]+): ([^;{}]+)[;}]`)
	cssValue       = regexp.MustCompile(`(?:[^\s()]|\((?:[^()]|\([^()]*\))*\))+`)
	// physicalSide matches the name of a side, or a horizontal offset.
	physicalSide = regexp.MustCompile(`\b(left|right)\b|(translate: |translateX?\(|shadow: (inset )?)-?[1-9]`)
	// eitherDirection matches what follows the direction, is placed by a script, or is centered.
	eitherDirection = regexp.MustCompile(`--dir|--start|--left|^(left|inset):.* 50%$|^translate: -50%`)
)

// isPhysical reports whether a declaration would stay on its side in a right-to-left interface.
func isPhysical(property, value string) bool {
	declaration := property + ": " + value
	if eitherDirection.MatchString(declaration) {
		return false
	}
	values := cssValue.FindAllString(value, -1)
	switch property {
	case "margin", "padding", "inset", "border-width", "border-color", "border-style":
		return len(values) == 4 && values[1] != values[3]
	case "border-radius":
		return len(values) > 1 && (len(values) != 4 || values[0] != values[1] || values[2] != values[3])
	}
	return physicalSide.MatchString(declaration)
}

// Biome's useLogicalProperties doesn't fit, because it also refuses width, height and top.
func TestStylesFollowTheDirection(t *testing.T) {
	t.Parallel()
	modules, err := filepath.Glob("../client/*/*.css")
	if err != nil || len(modules) == 0 {
		t.Fatalf("found no styles: %v", err)
	}
	for _, name := range append(modules, "../client/base.css", "../client/theme.css") {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for i, line := range strings.Split(string(source), "\n") {
			code, comment, _ := strings.Cut(line, "/* ")
			for _, match := range cssDeclaration.FindAllStringSubmatch(code, -1) {
				if isPhysical(match[1], match[2]) && !strings.HasPrefix(comment, "physical: ") {
					t.Errorf("%s:%d: %s Use a logical property or var(--dir), or add /* physical: reason */", name, i+1, match[0])
				}
			}
		}
	}
}
