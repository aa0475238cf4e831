package main

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

func TestKeysThatCodeReads(t *testing.T) {
	t.Parallel()
	const refused = ""
	for code, want := range map[string]string{
		`import{a,trackedTexts}from"~text";f(trackedTexts.a.b.c,trackedTexts.d.e(1))`: "a.b d.e",

		`trackedTexts.a[kind]`:    "a",
		`let{b}=trackedTexts.a`:   "a",
		`let{a}=trackedTexts`:     refused,
		`trackedTexts[kind].b`:    refused,
		`{text:()=>trackedTexts}`: refused,
	} {
		if got, err := keysReadBy(code); strings.Join(got, " ") != want || (err != nil) != (want == refused) {
			t.Errorf("%s: got %v and %v, want %q", code, got, err, want)
		}
	}
}

func TestTextsOfAdministrationLoadWithTheirScreens(t *testing.T) {
	testenv.Part(t, "client")
	t.Parallel()
	testenv.File(t, "httpapi/web/client/node_modules")
	files, err := builtClient()
	must(t, err)
	var keys linker.TextKeys
	must(t, json.Unmarshal(files[linker.TextKeysFile], &keys))
	for _, file := range strings.Fields("account audit autoMod backup bot console imports instance publication raid role sso webhook") {
		if slices.Contains(keys.Early, file) {
			t.Errorf("every start loads all of %s.json: write text.%[1]s.KEY in code that doesn't load on demand", file)
		}
	}
	if !slices.Contains(keys.Late["community-settings"], "audit.actor") {
		t.Errorf("the settings of a community lack the audit log's texts: %v", keys.Late["community-settings"])
	}
}
