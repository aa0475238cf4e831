package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestOnlyTheFirstStatementCounts(t *testing.T) {
	const refused = "refused"
	for source, want := range map[string]string{
		`func TestA(t *testing.T) { testenv.Part(t, "media"); t.Parallel() }`:        "media",
		`func TestA(t *testing.T) { t.Log("testenv.Part(t, \"media\")") }`:           "",
		`func TestA(t *testing.T) { t.Parallel(); testenv.Part(t, "media") }`:        refused,
		`func TestA(t *testing.T) { testenv.Part(t, name) }`:                         refused,
		`func TestA(t *testing.T) { testenv.Part(t, "bots"); testenv.Part(t, "x") }`: refused,
		`func helper(t *testing.T) { testenv.Part(t, "media") }`:                     refused,
		`import env "x/testenv"; func TestA(t *testing.T) { env.Part(t, "media") }`:  refused,
	} {
		tests, err := list(fstest.MapFS{".git": {}, "data": {}, "z/z_test.go": {Data: []byte("package z; " + source)}})
		got := ""
		if err != nil {
			got = refused
		} else if len(tests) > 0 {
			got = tests[0].part
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", source, got, want)
		}
	}
}

// TestEveryPartRuns: make knows each part that a test names, and the workflow runs each part of make test-all.
func TestEveryPartRuns(t *testing.T) {
	read := func(path string) string {
		text, err := os.ReadFile("../../../" + path)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	partsIn := func(variable string) []string {
		return strings.Fields(regexp.MustCompile(`(?m)^` + variable + ` := (.*)`).FindStringSubmatch(read("Makefile"))[1])
	}
	tests, err := list(os.DirFS("../../.."))
	if err != nil || len(tests) == 0 {
		t.Fatalf("found %d tests: %v", len(tests), err)
	}
	withoutCall := []string{"quick", "race", "repeat"}
	known := slices.Concat(partsIn("PARTS"), partsIn("SOAK_ONLY_PARTS"))
	for _, test := range tests {
		if !slices.Contains(known, test.part) || slices.Contains(withoutCall, test.part) {
			t.Errorf("%s in %s can't be in the part %q", test.name, test.dir, test.part)
		}
	}
	for _, part := range partsIn("PARTS") {
		if !strings.Contains(read(".github/workflows/test.yml"), "- test-all PART="+part+"\n") {
			t.Errorf("test.yml doesn't run the part %s", part)
		}
	}
}
