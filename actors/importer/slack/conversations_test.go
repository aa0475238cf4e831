package slack

import (
	"maps"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
)

func TestEquivalentFolders(t *testing.T) {
	t.Parallel()
	files := archivetest.Files{
		"channels.json": `[{"id":"half","name":"ガイド"},{"id":"full","name":"ﾒﾓ"},{"id":"case","name":"büro"},
			{"id":"exact","name":"a1"},{"id":"empty","name":"a①"},{"id":"public","name":"b2"},{"id":"two folders","name":"c3"}]`,
		"groups.json": `[{"id":"private","name":"b②"}]`,
	}
	for _, folder := range []string{"ｶﾞｲﾄﾞ", "メモ", "BÜRO", "a1", "b２", "c３", "c③"} {
		files[folder+"/2024-01-01.json"] = "[]"
	}
	s, err := Open(t.Context(), Config{Path: files.Folder(t, "x")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	got := map[string]string{}
	for _, c := range s.workspaces[0].conversations {
		if c.size > 0 {
			got[c.id] = c.folder
		}
	}
	if want := map[string]string{"half": "ｶﾞｲﾄﾞ", "full": "メモ", "case": "BÜRO", "exact": "a1"}; !maps.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
