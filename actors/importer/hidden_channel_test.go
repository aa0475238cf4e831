package importer_test

import (
	"io"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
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

const (
	selectListed = `SELECT u.display_name || CASE WHEN cm.follows_roles THEN ' by roles' ELSE '' END
		FROM channel_membership cm JOIN app_user u ON u.id = cm.user_id WHERE u.placeholder ORDER BY 1`
	selectOpenRoles = `SELECT c.name || ' ' || r.name FROM channel c JOIN role r ON r.id = ANY (c.open_roles) ORDER BY 1`
)

// On Discord, the member of a private thread must also see its channel.
func TestListOfPrivateThread(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() {
		s.Channel("Surprise").Parent, s.Channel("Surprise").Members = s.Channel("staff").ID, []fake.ID{fake.Leo, fake.Mia}
	})
	runAccepting(t, to, s)
	wantRows(t, to, selectListed, "Leo by roles", "Mia.k")
	wantRows(t, to, selectOpenRoles)

	s.Edit(func() { s.Member(fake.Leo).Roles, s.Member(fake.Mia).Roles = []fake.ID{fake.StaffRole}, nil })
	run(t, to, openGuild(t, s, protocol.DiscordSource{})) // without history, it doesn't read the members of threads
	wantRows(t, to, selectListed, "Leo", "Mia.k by roles")
}

// A mirror opens a private channel to no role, and keeps one that was chosen here only while its override allows that.
func TestMirrorAndOpenRoles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTargetWithOwner(t), startDiscord(t)
	s.Edit(func() { s.Channel("Surprise").Parent = s.Channel("staff").ID })
	runAccepting(t, to, s)
	execSQL(t, to, `UPDATE channel SET open_roles = ARRAY (SELECT id FROM role WHERE name IN ('Staff', 'Muted'))
		WHERE name IN ('Surprise', 'staff')`)
	execSQL(t, to, `INSERT INTO channel_membership (id, user_id, channel_id)
		SELECT c.id, u.id, c.id FROM channel c, app_user u WHERE c.name = 'staff' AND u.display_name = 'Leo'`) // of an earlier list
	s.Edit(func() {
		staff := s.Channel("staff")
		staff.More = fake.Object{"nsfw": true}
		staff.Overwrites = append(staff.Overwrites, fake.Overwrite{ID: fake.MutedRole, Allow: fake.View})
	})
	wantLines(t, runWith(t, to, s, protocol.ImportConsent{}), "no new messages for #staff, #Surprise")
	runAccepting(t, to, s)
	wantRows(t, to, selectOpenRoles, "Surprise Staff")
	wantRows(t, to, selectListed, "Leo by roles", "Leo by roles")
}

func TestListOfExport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	export := func(isPrivate bool) *export {
		return exportOf(importer.Channel{Key: "p", Community: "c", Name: "plans", Private: isPrivate},
			importer.User{Key: "guest", Username: "guest"}, importer.ChannelMember{Channel: "p", User: "guest"},
			importer.ChannelMember{Channel: "p", User: "u"}, importer.Member{Community: "c", User: "u"})
	}
	run(t, to, export(true))
	wantRows(t, to, selectListed, "guest by roles", "mia")

	execSQL(t, to, `UPDATE channel SET open_roles = ARRAY (SELECT id FROM role WHERE kind = 'MODERATOR') WHERE name = 'plans'`)
	command := importcli.Command{OpenChannels: true, Out: io.Discard}
	job, err := command.NewJob(t.Context(), export(false))
	if err == nil {
		err = command.Run(t.Context(), to, job)
	}
	if err != nil {
		t.Fatal(err)
	}
	wantRows(t, to, `SELECT name FROM channel WHERE is_private`, "plans")
}
