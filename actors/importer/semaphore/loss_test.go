package semaphore

import (
	"bytes"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const annaID, ownerID = "00000000-0000-4000-8000-000000000002", "00000000-0000-4000-8000-000000000001"

// newestVersion begins a test with a database of version 0.19, in which the scripts have run.
func newestVersion(t *testing.T, scripts ...string) migration {
	t.Helper()
	m := newMigration(t)
	m.changeOld(semaphoretest.Upgrade)
	m.changeOld(scripts...)
	return m
}

// report imports, and returns what the command prints.
func (m migration) report(cfg Config, command importcli.Command) string {
	m.Helper()
	cfg.Database = m.old.Config()
	job, closeSource, err := Open(m.Context(), cfg)
	if err != nil {
		m.Fatal(err)
	}
	defer closeSource()
	var out bytes.Buffer
	command.Out = &out
	if err := command.Run(m.Context(), m.to, job); err != nil {
		m.Fatal(err)
	}
	return out.String()
}

// wantTexts checks that a report has each text, or lacks it if it begins with "!".
func (m migration) wantTexts(report string, texts ...string) {
	m.Helper()
	for _, text := range texts {
		if text, isUnwanted := strings.CutPrefix(text, "!"); strings.Contains(report, text) == isUnwanted {
			m.Errorf("the report has %q: %t\n%s", text, isUnwanted, report)
		}
	}
}

func TestSettingsMoveAlong(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newestVersion(t, `
		UPDATE "Role" SET colour = '#2ECC71', hoist = true WHERE name = 'Crew'; UPDATE "Role" SET colour = 'red' WHERE name = 'Guest';
		INSERT INTO "UserAppearanceSettings" (id, "userId", "updatedAt", "baseColor", "matchSystem", "loadRemoteContent", "darkTheme")
		VALUES ('look', '`+annaID+`', now(), '#112233', true, false, 'dusk');
		INSERT INTO "UserNotificationSettings" (id, "userId", "updatedAt", "friendRequestNotifications")
		VALUES ('quiet', '`+annaID+`', now(), false);
		UPDATE "UserAppearanceSettings" SET "customDark" = '{"shade": "deep"}', "customLight" = '{"tint": "much"}';
		INSERT INTO "UserDictionaryWord" VALUES ('1', '`+annaID+`', 'radicchio'), ('2', '`+annaID+`', 'two words');
		UPDATE "RefreshToken" SET "deviceId" = '`+owl+`', "familyId" = '`+builds+`';
		INSERT INTO "PushSubscription" (id, "userId", endpoint, keys, "updatedAt", "sessionId")
		VALUES ('phone', '`+annaID+`', 'https://push.test/1', '{}', now(), '`+builds+`')`)
	m.wantTexts(m.report(Config{}, importcli.Command{}), "a color is not valid", "!unknown", "!Warning", "!features")
	m.wantRows(`SELECT concat_ws(' ', name, color, hoist) FROM role WHERE community_id = '`+home+`' ORDER BY name`,
		"Crew #2ecc71 t", "Guest f", "Low f", "Member f")
	m.wantRows(`SELECT concat_ws(' ', base_color, match_system, load_remote_content, dark_theme, custom_dark, custom_light)
		FROM user_appearance_settings`, `#112233 t f dusk {"shade": "deep"}`)
	m.wantRows(`SELECT friend_request_notifications::text FROM user_notification_settings`, "false")
	m.wantRows(`SELECT t.device_id::text FROM refresh_token t JOIN push_subscription s ON s.session_id = t.family_id`, owl)
	m.wantRows(`SELECT concat_ws(' ', member_invites, sso_required) FROM instance_settings`, "t f")
	m.wantRows(`SELECT word FROM dictionary_word`, "radicchio")

	m.changeHere(`DELETE FROM dictionary_word; UPDATE role SET color = NULL WHERE name = 'Crew'`)
	m.report(Config{}, importcli.Command{})
	m.wantRows(`SELECT word FROM dictionary_word UNION ALL SELECT color FROM role WHERE color IS NOT NULL`)
}

// Before version 0.8, the admins of a community couldn't bring in people without an account.
func TestOlderVersionHasNoMemberInvites(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMigration(t)
	m.report(Config{}, importcli.Command{})
	m.wantRows(`SELECT member_invites::text FROM instance_settings`, "false")
}

// encryptedDMs has a conversation that was always encrypted, and one that was plain at first.
const encryptedDMs = `
	INSERT INTO "DirectMessageGroup" (id, name, "isGroup") VALUES ('secret', 'secret', false), ('later', 'later', true);
	INSERT INTO "DirectMessageGroupMember" (id, "groupId", "userId")
	SELECT gen_random_uuid(), g.id, u.id FROM "DirectMessageGroup" g, "User" u WHERE u.username IN ('anna', 'owner');
	INSERT INTO "DmEncryptionChange" VALUES ('secret', 1, true), ('later', 1, false), ('later', 2, true);
	INSERT INTO "Message" (id, "directMessageGroupId", "sentAt", sealed) VALUES
		('plain', 'later', '2024-05-01', NULL), ('sealed-1', 'later', '2024-05-02', 'x'), ('sealed-2', 'secret', '2024-05-02', 'x');
	INSERT INTO "MessageSpan" (id, "messageId", position, type, text) VALUES ('plain', 'plain', 0, 'PLAINTEXT', 'hello');
	INSERT INTO "File" (id, filename, "mimeType", "fileType", size, checksum, "resourceType", "storagePath")
	VALUES ('blob', 'blob', 'application/octet-stream', 'OTHER', 1, '', 'ENCRYPTED_ATTACHMENT', 'blob');
	INSERT INTO "MessageAttachment" (id, "messageId", "fileId") VALUES ('sealed-3', 'sealed-1', 'blob');
	INSERT INTO "Notification" (id, "userId", type, "messageId", "authorId")
	VALUES ('sealed-4', '` + annaID + `', 'DIRECT_MESSAGE', 'sealed-1', '` + ownerID + `');
	INSERT INTO "ReadReceipt" (id, "userId", "directMessageGroupId", "lastReadMessageId") VALUES
		(gen_random_uuid(), '` + annaID + `', 'later', 'sealed-1'), ('sealed-5', '` + annaID + `', 'secret', 'sealed-2');
	INSERT INTO "E2eeDevice" VALUES ('phone', '` + annaID + `')`

func TestEncryptedDMsAreLeftOut(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newestVersion(t, encryptedDMs)
	for _, isDryRun := range []bool{true, false} {
		m.wantTexts(m.report(Config{}, importcli.Command{DryRun: isDryRun}),
			"can show it: 2 (Message sealed-1, Message sealed-2)", "can show it: 1 (File blob)",
			"won't be encrypted: 2 (anna and owner, anna and owner)", "!sealed-3", "!sealed-4", "!sealed-5", "!unknown")
	}
	m.wantRows(`SELECT name FROM direct_message_group`, "later")
	m.wantRows(`SELECT search_text FROM message WHERE channel_id IS NULL`, "hello")
	m.wantRows(`SELECT last_read_seq::text FROM read_receipt WHERE channel_id IS NULL`, "1")
	m.wantRows(`SELECT filename FROM file WHERE filename = 'blob'`)
}

func TestReportNamesLostFeatures(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newestVersion(t, `
		INSERT INTO "CommunityCustomLink" VALUES ('`+home+`', 'our-home', 0);
		INSERT INTO "EntranceSound" VALUES ('`+annaID+`', '`+home+`', 'horn'), ('`+ownerID+`', '`+home+`', NULL);
		UPDATE "Channel" SET "voiceBitrateKbps" = 96 WHERE name = 'news';
		INSERT INTO "UserAppearanceSettings" (id, "userId", "updatedAt", "keepVoiceOutOfReplays")
		VALUES ('shy', '`+annaID+`', now(), true), ('bold', '`+ownerID+`', now(), false)`)
	m.wantTexts(m.report(Config{}, importcli.Command{}), "ordinary invite instead: 1 (our-home)", "don't play here: 1 (anna)",
		"audio quality setting: 1 (news)", "tell those who did: 1 (anna)", "!encrypted", "!unknown")
}

func TestNewerVersionIsNamedFirst(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const migrations = `CREATE TABLE _prisma_migrations (migration_name text);
		INSERT INTO _prisma_migrations VALUES ('` + knownMigration + `');`
	m := newestVersion(t)
	for _, c := range []struct {
		change  string
		isNewer bool
		texts   []string
	}{
		{`SELECT`, false, nil},
		{`ALTER TABLE "User" ADD mood text DEFAULT 'calm', ADD shy boolean DEFAULT false, ADD tags text[]; UPDATE "User" SET tags = '{}'`,
			true, []string{"!unknown columns"}},
		{`UPDATE "User" SET mood = 'wild', shy = true WHERE username = 'anna'`, true, []string{`"User.mood": 1 `, `"User.shy": 1 `}},
		{migrations, false, nil}, // the operator has added the columns
		{`INSERT INTO _prisma_migrations VALUES ('20990101000000_next')`, true, nil},
	} {
		m.changeOld(c.change)
		report := m.report(Config{}, importcli.Command{DryRun: true})
		m.wantTexts(report, c.texts...)
		isFirstLine := strings.HasPrefix(report, "Warning: the old server is newer")
		isFirstReason := strings.Contains(report, "Would be skipped:\n  Semaphore version: the old server is newer")
		if isFirstLine != c.isNewer || isFirstReason != c.isNewer {
			t.Errorf("after %s:\n%s", c.change, report)
		}
	}
}
