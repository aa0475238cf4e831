package importer_test

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func reviewOf(t *testing.T, to importer.Target, s *fake.Server) protocol.PermissionReview {
	t.Helper()
	job, err := importer.NewJob(t.Context(), openGuild(t, s, withHistory), importer.Options{})
	if err != nil {
		t.Fatal(err)
	}
	preview, err := importer.Preview(t.Context(), to, job, importer.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return protocol.ValueOr(preview.Permissions, protocol.PermissionReview{})
}

func runWith(t *testing.T, to importer.Target, s *fake.Server, consent protocol.ImportConsent) string {
	t.Helper()
	return run(t, to, openGuild(t, s, protocol.DiscordSource{History: true, Consent: consent}))
}

func runAccepting(t *testing.T, to importer.Target, s *fake.Server) {
	t.Helper()
	runWith(t, to, s, protocol.ImportConsent{Permissions: reviewOf(t, to, s).Code})
}

func say(c *fake.Channel, at int) {
	c.Messages = append(c.Messages, &fake.Message{ID: fake.IDAt(at), Author: fake.Mia, Content: "fresh"})
}

const selectFresh = `SELECT c.name || ' ' || c.type FROM message m JOIN channel c ON c.id = m.channel_id
	WHERE search_text = 'fresh' ORDER BY c.name COLLATE "C"`

var removingDeleted = protocol.DiscordSource{History: true, Reread: true, RemoveDeleted: true}

func TestLockStaysOnDiscord(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	if reviewOf(t, to, s).IsLocked {
		t.Error("an open server counts as locked")
	}
	runAccepting(t, to, s)
	s.Edit(func() { s.Roles[2].Permissions |= fake.Ban })
	beforeLock := reviewOf(t, to, s).Code
	s.Edit(func() {
		s.Roles[0].Permissions &^= fake.Send
		talk := s.Channel("Talk")
		talk.Overwrites = append(talk.Overwrites, fake.Overwrite{ID: s.ID, Deny: fake.Send})
		s.Channel("general").Overwrites = talk.Overwrites
		s.Channels = append(s.Channels, &fake.Channel{ID: fake.IDAt(106), Name: "new", Parent: talk.ID, Overwrites: talk.Overwrites})
		say(s.Channel("general"), 5000)
		say(s.Channel("new"), 5001)
	})
	if !reviewOf(t, importer.Target{}, s).IsLocked {
		t.Error("a first import doesn't warn of the lock")
	}
	const selectLocked = `SELECT name FROM role WHERE kind = 'MEMBER' AND 'CREATE_MESSAGE' <> ALL (actions) UNION ALL (
		SELECT c.name FROM channel c JOIN permission_override o ON o.channel_id = c.id
		WHERE o.role_id IS NULL AND 'CREATE_MESSAGE' = ANY (o.deny) ORDER BY 1)`
	wantLines(t, runWith(t, to, s, protocol.ImportConsent{Permissions: beforeLock}),
		"--accept-permissions", "role Staff: gains BAN_USER", "role @everyone: loses CREATE_MESSAGE", "#general @everyone: ")
	wantRows(t, to, selectLocked)
	wantRows(t, to, selectFresh, "general TEXT", "new TEXT")
	runAccepting(t, to, s)
	wantRows(t, to, selectLocked, "Member", "general", "new")
	if left := reviewOf(t, to, s).Changes; len(left) > 0 {
		t.Errorf("after accepting: %+v", left)
	}
}

func TestHiddenChannelGetsNoMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTargetWithOwner(t), startDiscord(t)
	runAccepting(t, to, s)
	s.Edit(func() {
		s.Roles[0].Permissions &^= fake.View
		s.Channels = append(s.Channels, &fake.Channel{ID: fake.IDAt(106), Name: "new"})
		for i, name := range []string{"general", "Watering", "Question 1", "staff", "new"} {
			say(s.Channel(name), 5000+i)
		}
	})
	code := reviewOf(t, to, s).Code
	wantLines(t, runWith(t, to, s, protocol.ImportConsent{}), "no new messages for #help, #general", "--import-withheld "+code)
	wantRows(t, to, selectFresh, "new TEXT", "staff TEXT")
	wantRows(t, to, `SELECT is_private::text FROM channel WHERE name = 'new'`, "true")
	runWith(t, to, s, protocol.ImportConsent{Withheld: code})
	run(t, to, openGuild(t, s, removingDeleted)) // it withholds them again, and must not take their messages for deleted
	wantRows(t, to, selectFresh, "general TEXT", "general TEXT", "help TEXT", "new TEXT", "staff TEXT")
}

func TestLockKeepsVoiceChatTogether(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	runAccepting(t, to, s)
	s.Edit(func() {
		s.Roles[0].Permissions &^= fake.Send | fake.Connect
		say(s.Channel("Porch"), 5000)
	})
	wantLines(t, runWith(t, to, s, protocol.ImportConsent{}), "no new messages for #Porch")
	runWith(t, to, s, protocol.ImportConsent{Withheld: reviewOf(t, to, s).Code})
	wantRows(t, to, selectFresh, "Porch VOICE")
}

func TestUsualRoles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() {
		s.Roles[1].Name, s.Roles[2].Name = "Member", "Moderator"
		porch := s.Channel("Porch")
		porch.Overwrites = slices.Concat(s.Channel("staff").Overwrites, []fake.Overwrite{{ID: fake.MutedRole, Deny: fake.History}})
		say(porch, 5000)
	})
	for range 2 {
		runAccepting(t, to, s)
		wantRows(t, to, `SELECT concat_ws(' ', name, kind) FROM role ORDER BY name COLLATE "C"`,
			"@everyone MEMBER", "Community Admin COMMUNITY_ADMIN", "Default Moderator MODERATOR", "Member", "Moderator")
		wantRows(t, to, selectFresh, "Porch TEXT")
		wantRows(t, to, `SELECT c.type FROM app_user u, readable_channels(u.id) r JOIN channel c USING (id)
			WHERE u.display_name = 'Mia.k' AND c.name = 'Porch'`, "VOICE")
	}
	s.Edit(func() {
		s.Channel("Porch").Messages = nil
		say(s.Channel("Porch"), 5001)
	})
	run(t, to, openGuild(t, s, removingDeleted))
	wantRows(t, to, selectFresh, "Porch TEXT")
}

func TestVoiceChatOfStaff(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() {
		s.Channel("Porch").Overwrites = []fake.Overwrite{{ID: s.ID, Deny: fake.Connect}, {ID: fake.StaffRole, Allow: fake.Connect}}
		say(s.Channel("Porch"), 5000)
	})
	runAccepting(t, to, s)
	wantRows(t, to, selectFresh, "Porch VOICE")
	for action, users := range map[string][]string{"READ_CHANNEL": {"Leo", "Mia.k", "Olga", "Tom"}, "READ_MESSAGE": {"Mia.k", "Olga"}} {
		wantRows(t, to, `SELECT u.display_name FROM app_user u, channel c,
			channel_permission(u.id, '`+action+`', c.community_id, c.id, false, c.view_overridden)
			WHERE c.name = 'Porch' ORDER BY 1`, users...)
	}
}
