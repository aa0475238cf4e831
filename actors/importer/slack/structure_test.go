package slack

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
)

func TestTopicsArchivesAndAdmins(t *testing.T) {
	t.Parallel()
	_, out := read(t, archivetest.Files{
		"users.json": `[{"id":"U1","name":"ann","is_admin":true},{"id":"U2","name":"ben"},{"id":"U3","name":"gone","is_admin":true,"deleted":true}]`,
		"channels.json": `[{"id":"C1","name":"a","topic":{"value":"*Q&amp;A* in <#C2> :tada:"},"purpose":{"value":"Ask <@U1>"}},
			{"id":"C2","name":"b","is_archived":true,"topic":{"value":"Same"},"purpose":{"value":"Same"}},
			{"id":"C3","name":"c","purpose":{"value":"Purpose"}}]`,
	}.Folder(t, "x"))
	var got []string
	for _, r := range out.Records {
		switch r := r.(type) {
		case importer.Role:
			got = append(got, "role "+r.Name)
		case importer.Member:
			got = append(got, fmt.Sprint(r.User, " ", len(r.Roles)))
		case importer.Channel:
			got = append(got, fmt.Sprint(r.Topic, " ", r.Archived))
		}
	}
	if want := []string{"role Admin", "U1 1", "U2 0", "**Q&A** in #b 🎉\nAsk @ann false", "Same true", "Purpose false"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
