package semaphore

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestModerationLogMovesAlong(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newestVersion(t, `
		INSERT INTO "ModerationLog" VALUES
			('ban', '`+home+`', NULL, '`+annaID+`', NULL, 'BAN_USER', 'Spam', '{"expiresAt": "2024-04-01T00:00:00.000Z"}', '2024-03-01'),
			('pin', '`+home+`', '`+annaID+`', NULL, 'b0000000-0000-4000-8000-000000000001', 'PIN_MESSAGE', NULL, NULL, '2024-03-02'),
			('purged', '`+home+`', NULL, NULL, NULL, 'DELETE_MESSAGE', NULL, '{"authorId": null}', '2024-03-03')`)
	for range 2 {
		m.report(Config{}, importcli.Command{})
	}
	community, _ := protocol.ParseID[protocol.CommunityID](home)
	page := protocol.ListModerationLog{CommunityID: community, Limit: 10}
	log, err := m.to.DB.ModerationLog(t.Context(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
	var got []string
	for _, e := range log.Logs {
		got = append(got, fmt.Sprintf("%s %s user=%t message=%t", e.Action, e.Metadata, e.TargetUser != nil, e.TargetMessageID != nil))
	}
	want := []string{
		`DELETE_MESSAGE {"authorId": null} user=false message=false`,
		`PIN_MESSAGE null user=false message=true`,
		`BAN_USER {"expiresAt": "2024-04-01T00:00:00.000Z"} user=true message=false`,
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
	m.wantRows(`SELECT kind FROM staff_message`)
}
