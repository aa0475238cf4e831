package importer_test

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// An imported mention doesn't have the name of a channel that is hidden here, even if it is public in the export.
func TestMentionOfHiddenChannel(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	records := []importer.Record{
		importer.Channel{Key: "private", Community: "c", Name: "private", Private: true},
		importer.Channel{Key: "denied", Community: "c", Name: "denied"},
	}
	run(t, to, exportOf(records...))
	execSQL(t, to, `UPDATE channel SET is_private = true, private_by_override = true WHERE name = 'denied'`)
	for day, channel := range []importer.Key{"general", "private", "denied"} {
		m := onDay(day+1, 0)
		m.Text = []importer.Span{{Channel: channel, Text: "#" + string(channel)}}
		records = append(records, m)
	}
	run(t, to, exportOf(records...))
	wantRows(t, to, `SELECT concat_ws(' ', c.name, m.spans -> 0 ->> 'text', m.search_text)
		FROM message m JOIN channel c ON c.id::text = m.spans -> 0 ->> 'communityId' ORDER BY m.seq`,
		"general #general #general", "private #private-channel #private-channel", "denied #private-channel #private-channel")
}
