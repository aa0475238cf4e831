package mattermost

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
)

// TestKeys: the keys are those of the first release, which stored only the first of several twins, but the replies of all.
func TestKeys(t *testing.T) {
	t.Parallel()
	post := func(text, replies string) string {
		return `{"type":"post","post":{"team":"t","channel":"c","user":"ann","create_at":5,"message":"` + text + `","replies":[` + replies + `]}}` + "\n"
	}
	reply := func(text string) string { return `{"user":"ben","create_at":6,"message":"` + text + `"}` }
	_, out := read(t, archivetest.Files{"x.jsonl": post("", "") + post("first", "") +
		`{"type":"direct_post","direct_post":{"channel_members":["ben","ann"],"user":"ann","message":"direct","create_at":5}}` + "\n" +
		post("second", reply("a")+","+reply("b")) + post("second", reply("b")+","+reply("c"))}.Folder(t, "x"))
	var got []string
	for _, m := range archivetest.Of[importer.Message](out) {
		got = append(got, strings.TrimSpace(archivetest.TextOf(m)+" "+string(m.Key)+" "+string(m.Thread)))
	}
	want := []string{
		"first t/c/ann/5", "direct direct/82559816b0d7f434700e016f2207c1f7/ann/5", "second t/c/ann/5#2",
		"a t/c/ann/5/ben/6 t/c/ann/5#2", "b t/c/ann/5/ben/6#2 t/c/ann/5#2", "c t/c/ann/5/ben/6#3 t/c/ann/5#2",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	if len(out.LeftOut) != 3 || !out.HasLeftOut("line 5:", "a copy") || !out.HasLeftOut("line 5, reply 1", "a copy") {
		t.Errorf("%q", out.LeftOut)
	}
}
