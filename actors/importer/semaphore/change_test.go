package semaphore

import (
	"context"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	memberRole = "70000000-0000-4000-8000-000000000001"
	otherHash  = "$2b$04$" + "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
	twoReaders = `'{READ_MESSAGE,READ_CHANNEL}'`
)

// livelyRows give the old server something of everything. Each user is a member of Home, and of the private channel "staff".
const livelyRows = `
	INSERT INTO "User" (id, username, "hashedPassword", "createdAt")
	SELECT name, name, (SELECT "hashedPassword" FROM "User" WHERE username = 'owner'), '2024-01-05'
	FROM unnest('{ben,cleo,dan,eve,finn,gus}'::text[]) name;
	INSERT INTO "Membership" (id, "userId", "communityId", "joinedAt")
	SELECT id, id, '` + home + `', '2024-01-05' FROM "User" WHERE id = username;
	INSERT INTO "UserRoles" (id, "userId", "communityId", "roleId")
	SELECT id, id, '` + home + `', '` + memberRole + `' FROM "User" WHERE id = username;
	INSERT INTO "UserRoles" (id, "userId", "communityId", "roleId") VALUES ('crew', 'ben', '` + home + `', 'Crew');
	INSERT INTO "Channel" (id, name, "communityId", "isPrivate") VALUES ('staff', 'staff', '` + home + `', true);
	INSERT INTO "ChannelMembership" (id, "userId", "channelId") SELECT id, id, 'staff' FROM "User" WHERE id = username;
	INSERT INTO "ChannelPermissionOverwrite" VALUES ('news', 'news', 'EVERYONE', NULL, NULL, '{}', '{CREATE_MESSAGE}');
	INSERT INTO "UserBlock" (id, "blockerId", "blockedId") VALUES ('block', 'ben', 'cleo');
	INSERT INTO "CommunityBan" (id, "communityId", "userId") VALUES ('ban', '` + home + `', '00000000-0000-4000-8000-000000000003');
	INSERT INTO "CommunityTimeout" (id, "communityId", "userId", "expiresAt") VALUES ('timeout', '` + home + `', 'ben', '2100-01-01');
	INSERT INTO "InstanceInvite" (id, code) VALUES ('a', 'a'), ('b', 'b');
	INSERT INTO "DirectMessageGroup" (id, "isGroup") VALUES ('trio', true);
	INSERT INTO "DirectMessageGroupMember" (id, "groupId", "userId") SELECT id, 'trio', id FROM unnest('{ben,cleo,dan}'::text[]) id;
	INSERT INTO "RefreshToken" (id, "userId", "tokenHash", "expiresAt", "lastUsedAt")
	SELECT id, id, '', '2100-01-01', '2024-01-05' FROM unnest('{ben,cleo}'::text[]) id;
	CREATE TABLE "Webhook" (id text, "channelId" text, name text, "tokenHash" text, "createdAt" timestamp(3) DEFAULT '2024-01-01');
	INSERT INTO "Webhook" SELECT id, 'news', id, encode(sha256(id::bytea), 'hex') FROM unnest('{old,renewed}'::text[]) id;
	INSERT INTO "Message" (id, "channelId", "directMessageGroupId", "sentAt", pinned, "pinnedAt")
	SELECT id, CASE WHEN id <> 'whisper' THEN CASE id WHEN 'labeled' THEN 'label' ELSE 'news' END END,
		CASE id WHEN 'whisper' THEN 'trio' END,
		'2024-05-01'::timestamp + n * interval '1 day', id = 'pinned', '2024-06-01'
	FROM unnest('{pinned,plain,removed,deleted,whisper,labeled}'::text[]) WITH ORDINALITY AS m (id, n);
	INSERT INTO "MessageSpan" (id, "messageId", position, type, text)
	SELECT id, id, 0, 'PLAINTEXT', id FROM "Message" WHERE id NOT LIKE '%-%';
	INSERT INTO "ReadReceipt" (id, "userId", "channelId", "lastReadMessageId", "lastReadAt")
	VALUES ('read', 'ben', 'news', 'pinned', '2024-06-01')`

// activity is what a user does on the old server after the first import.
const activity = `UPDATE "User" SET "lastSeen" = clock_timestamp() - interval '1 millisecond' WHERE username = 'gus'`

// change is something that happens on the old server between two imports. got is a query of one text on this server.
type change struct {
	sql, got      string
	before, after string
	isAccess      bool // it is also applied if the first import has recorded nothing
}

func joined(from string) string {
	return `SELECT string_agg(name, ' ' ORDER BY name) FROM (SELECT ` + from + `) AS list (name)`
}

func readersOf(channel string) string {
	return joined(`u.username FROM app_user u, readable_channels(u.id) AS r JOIN channel c USING (id)
		WHERE c.name = '` + channel + `' AND u.username IN ('ben', 'cleo', 'dan')`)
}

// changes don't interfere with each other.
var changes = map[string]change{
	"privacy": {`UPDATE "Channel" SET "isPrivate" = true WHERE name = 'general';
		INSERT INTO "ChannelMembership" (id, "userId", "channelId") SELECT 'listed', 'ben', id FROM "Channel" WHERE name = 'general'`,
		readersOf("general"), "ben cleo dan", "ben", true},
	"list": {`DELETE FROM "ChannelMembership" WHERE id = 'cleo'; DELETE FROM "UserRoles" WHERE id = 'dan'`,
		readersOf("staff"), "ben cleo dan", "ben", true},
	"overwrites": {`UPDATE "ChannelPermissionOverwrite" SET deny = '{READ_CHANNEL}'`, readersOf("news"), "ben cleo dan", "", true},
	"members": {`DELETE FROM "Membership" WHERE id = 'eve'; UPDATE "Membership" SET id = 'rejoined' WHERE id = 'gus';
		UPDATE "UserRoles" SET id = 'rejoined' WHERE id = 'gus'`,
		joined(`u.username FROM membership m JOIN app_user u ON u.id = m.user_id JOIN role_assignment a USING (user_id)
			WHERE u.username IN ('eve', 'gus')`), "eve gus", "gus", true},
	"roles": {`DELETE FROM "UserRoles" WHERE id = 'crew'; DELETE FROM "Role" WHERE id = 'Low'`,
		joined(`name || (SELECT count(*) FROM role_assignment WHERE role_id = r.id) FROM role r WHERE name IN ('Crew', 'Low')`),
		"Crew1 Low0", "Crew0", true},
	"permissions": {`UPDATE "Role" SET actions = ` + twoReaders + ` WHERE name = 'Member'`,
		`SELECT cardinality(actions) FROM role WHERE name = 'Member'`, "4", "2", true},
	"newer permissions": {`UPDATE "Role" SET actions = '{}' WHERE name = 'Crew'`,
		`SELECT granted_actions FROM role WHERE name = 'Crew'`, "{MANAGE_EMOJIS}", "{}", true},
	"look of a role": {`UPDATE "Role" SET name = 'Visitor', colour = '#112233', position = 7 WHERE name = 'Guest'`,
		joined(`concat_ws(' ', name, color, position) FROM role WHERE name IN ('Guest', 'Visitor')`),
		"Guest 100", "Visitor #112233 7", false},
	"password": {`UPDATE "User" SET "hashedPassword" = '` + otherHash + `' WHERE id = 'ben'`,
		`SELECT (password_hash = '` + otherHash + `') || ' ' || (SELECT count(*) FROM refresh_token WHERE user_id = u.id)
			FROM app_user u WHERE username = 'ben'`, "false 1", "true 0", true},
	"session": {`DELETE FROM "RefreshToken" WHERE id = 'cleo'`,
		`SELECT count(*) FROM refresh_token t JOIN app_user u ON u.id = t.user_id WHERE username = 'cleo'`, "1", "0", true},
	"accounts": {`UPDATE "User" SET banned = true WHERE id = 'eve'; DELETE FROM "User" WHERE id = 'finn'`,
		joined(`username || ' ' || (id IN (SELECT id FROM trash_account)) FROM app_user WHERE banned`), "", "eve false finn true", true},
	"former owner": {`UPDATE "User" SET role = 'USER' WHERE username = 'owner'`,
		`SELECT role FROM app_user WHERE username = 'owner'`, "OWNER", "USER", true},
	"new owner": {`UPDATE "User" SET role = 'OWNER' WHERE id = 'gus'`,
		`SELECT role FROM app_user WHERE username = 'gus'`, "USER", "OWNER", false},
	"lifted ban": {`UPDATE "CommunityBan" SET active = false`, `SELECT active FROM community_ban`, "true", "false", false},
	"timeout": {`UPDATE "CommunityTimeout" SET "expiresAt" = '2101-06-01'`,
		`SELECT extract(year FROM expires_at + interval '1 day') FROM community_timeout`, "2100", "2101", true},
	"block": {`DELETE FROM "UserBlock"`, `SELECT count(*) FROM user_block`, "1", "0", true},
	"invites": {`DELETE FROM "InstanceInvite" WHERE id = 'a'; UPDATE "InstanceInvite" SET disabled = true`,
		joined(`code FROM instance_invite WHERE NOT disabled`), "a b", "", true},
	"webhooks": {`DELETE FROM "Webhook" WHERE id = 'old'; UPDATE "Webhook" SET "tokenHash" = encode(sha256('new'), 'hex')`,
		joined(`name || ' ' || (token_hash = sha256('new')) FROM webhook`), "old false renewed false", "renewed true", true},
	"DM members": {`UPDATE "DirectMessageGroupMember" SET id = 'gus', "userId" = 'gus' WHERE id = 'dan'`,
		joined(`username FROM direct_message_group_member m JOIN app_user u ON u.id = m.user_id`), "ben cleo dan", "ben cleo gus", true},
	"messages": {`DELETE FROM "Message" WHERE id IN ('deleted', 'whisper'); UPDATE "Message" SET "deletedAt" = now() WHERE id = 'removed'`,
		joined(`search_text FROM message WHERE deleted_at IS NULL AND search_text IN ('plain', 'removed', 'deleted', 'whisper')`),
		"deleted plain removed whisper", "plain", true},
	"pins": {`UPDATE "Message" SET pinned = NOT pinned, "pinnedAt" = now() WHERE id IN ('pinned', 'plain')`,
		joined(`search_text FROM message WHERE pinned AND search_text IN ('pinned', 'plain')`), "pinned", "plain", true},
	"reaction": {`DELETE FROM "MessageReaction"`, `SELECT count(*) FROM message_reaction`, "1", "0", true},
	"receipt": {`UPDATE "ReadReceipt" SET "lastReadMessageId" = 'plain', "lastReadAt" = '2024-07-01' WHERE id = 'read'`,
		joined(`m.search_text FROM read_receipt r JOIN message m ON (m.channel_id, m.seq) = (r.channel_id, r.last_read_seq)
			WHERE m.search_text IN ('pinned', 'plain')`), "pinned", "plain", true},
	"files": {`DELETE FROM "MessageAttachment"; UPDATE "File" SET "deletedAt" = now() WHERE filename = 'me.png'`,
		`SELECT count(*) || ' ' || (SELECT count(avatar_file_id) FROM app_user) FROM file WHERE deleted_at IS NULL`, "3 1", "1 0", true},
	"deleted channel": {`DELETE FROM "Message" WHERE "channelId" = 'label'; DELETE FROM "Channel" WHERE id = 'label'`,
		joined(`c.name || ' ' || m.search_text FROM channel c JOIN message m ON m.channel_id = c.id WHERE c.kept_until IS NOT NULL`),
		"", "label labeled", true},
	"deleted community": {`DELETE FROM "Community" WHERE name = 'Other'; DELETE FROM "Role" WHERE name = 'Boss'`,
		joined(`r.name FROM community c JOIN role r ON r.community_id = c.id WHERE c.kept_until IS NOT NULL`), "", "Boss", true},
	"name": {`UPDATE "InstanceSettings" SET name = 'New Place'`, `SELECT name FROM instance_settings`, "Old Place", "New Place", false},
	"registration": {`UPDATE "InstanceSettings" SET "registrationMode" = 'CLOSED'`,
		`SELECT registration_mode FROM instance_settings`, "INVITE_ONLY", "CLOSED", true},
}

func importedOnce(t *testing.T) migration {
	t.Helper()
	m := newestVersion(t, livelyRows, upgrade[0], `UPDATE "Role" SET actions = '{MANAGE_EMOJIS}' WHERE name = 'Crew'`)
	m.wantTexts(m.report(Config{}, importcli.Command{}), "!on the old server:", "!earlier import")
	return m
}

func (m migration) makeChanges() {
	for _, c := range changes {
		m.changeOld(c.sql)
	}
	m.changeOld(activity)
}

func (m migration) wantChanges(isApplied func(name string, c change) bool) {
	m.Helper()
	for name, c := range changes {
		want, got := c.before, ""
		if isApplied(name, c) {
			want = c.after
		}
		err := m.to.DB.Pool().QueryRow(m.Context(), `SELECT coalesce((`+c.got+`)::text, '')`).Scan(&got)
		if err != nil || got != want {
			m.Errorf("%s: got %q, %v, want %q", name, got, err, want)
		}
	}
}

func TestSecondImportFollowsChanges(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := importedOnce(t)
	m.makeChanges()
	lines := []string{
		"channels: its privacy has changed on the old server: the same happens here: 1 (Channel general)",
		"channels: it was deleted on the old server: the same happens here: 1 (Channel label)",
		"users: its password has changed on the old server: the same happens here: 1",
		"messages: it was deleted on the old server: the same happens here: 3", "they have changed on the old server", "!ours stays",
	}
	m.wantTexts(m.report(Config{}, importcli.Command{DryRun: true}), lines[:5]...)
	m.wantChanges(func(string, change) bool { return false })

	m.to.Reload = func(context.Context) error { // at the latest before the messages
		m.wantRows(`SELECT coalesce((`+readersOf("general")+`), '')`, "ben")
		return nil
	}
	m.wantTexts(m.report(Config{}, importcli.Command{}), lines...)
	m.wantChanges(func(string, change) bool { return true })
	m.wantTexts(m.report(Config{}, importcli.Command{}), "!on the old server:", "!ours stays")
	m.wantChanges(func(string, change) bool { return true })
}

func TestSecondImportAfterOlderRelease(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := importedOnce(t)
	m.changeHere(`DELETE FROM import_row WHERE kind LIKE 'baseline of %'; DELETE FROM import_part WHERE name = '` + ageStep + `'`)
	m.makeChanges()
	m.wantTexts(m.report(Config{}, importcli.Command{}), "its name differs, and no earlier import has recorded it: ours stays")
	m.wantChanges(func(_ string, c change) bool { return c.isAccess })
}

// hidingChanges are all that an import applies if it may not follow the source.
var hidingChanges = []string{"privacy", "overwrites"}

func TestSecondImportWithoutFreshLogin(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := importedOnce(t)
	m.makeChanges()
	command := importcli.Command{}
	command.KeepsMessages = true
	m.wantTexts(m.report(Config{WithoutStaff: true}, command), withheldForLogin)
	m.changeHere(`UPDATE message SET pinned = false, pinned_at = NULL WHERE search_text = 'plain'`) // a new pin is only an addition
	m.wantChanges(func(name string, _ change) bool { return slices.Contains(hidingChanges, name) })
}

// copyOfOld returns the migration from another database, which has the rows of the first import.
func (m migration) copyOfOld(scripts ...string) migration {
	m.Helper()
	var err error
	if m.old, err = pgx.Connect(m.Context(), semaphoretest.Database(m.T, "password")); err != nil {
		m.Fatal(err)
	}
	m.Cleanup(func() { _ = m.old.Close(context.Background()) })
	m.changeOld(slices.Concat([]string{olderRows, semaphoretest.Upgrade, livelyRows}, scripts)...)
	return m
}

func TestOnlyCurrentSourceDeletes(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const isBlocked = `SELECT count(*)::text FROM user_block`
	const lastYear = `UPDATE "User" SET "lastActiveAt" = '2024-01-01'; UPDATE "RefreshToken" SET "lastUsedAt" = '2024-01-01'`
	m := importedOnce(t)
	for _, script := range []string{
		lastYear, `DELETE FROM "Message"; ` + activity, `DELETE FROM "User"`,
		`DELETE FROM "Message" WHERE "sentAt" = (SELECT max("sentAt") FROM "Message" WHERE "sentAt" <= now()); ` + activity,
		`ALTER TABLE "InstanceInvite" RENAME disabled TO revoked; ` + activity,
	} {
		stale := m.copyOfOld(`DELETE FROM "UserBlock"`, script)
		m.wantTexts(stale.report(Config{}, importcli.Command{}), withheldForAge, "!the same happens")
		m.wantRows(isBlocked, "1")
	}
	m.copyOfOld(`DELETE FROM "UserBlock"`, activity).report(Config{}, importcli.Command{})
	m.wantRows(isBlocked, "0")
}

func TestSecondImportOpensNothingOfOurs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := importedOnce(t)
	m.changeHere(`
		INSERT INTO channel_membership (id, user_id, channel_id)
		SELECT gen_random_uuid(), u.id, c.id FROM app_user u, channel c WHERE u.username = 'cleo' AND c.name = 'general';
		INSERT INTO message (id, channel_id, seq, spans) SELECT gen_random_uuid(), id, 5000000, '[]' FROM channel WHERE name = 'staff'`)
	m.changeOld(changes["privacy"].sql, `UPDATE "Channel" SET "isPrivate" = false WHERE id = 'staff'`)
	m.report(Config{}, importcli.Command{})
	m.wantRows(readersOf("general"), "ben")
	m.wantRows(`SELECT is_private::text FROM channel WHERE name = 'staff'`, "true")
}

func TestSecondImportKeepsOurChanges(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := importedOnce(t)
	m.changeHere(`
		UPDATE instance_settings SET name = 'Ours';
		UPDATE app_user SET password_hash = 'ours' WHERE username = 'ben';
		UPDATE app_user SET last_seen = now() + interval '1 second', display_name = 'Finn' WHERE username = 'finn';
		UPDATE role SET actions = actions || '{PIN_MESSAGE}' WHERE name = 'Member';
		UPDATE message SET edited_at = now() + interval '1 second' WHERE search_text = 'deleted';
		UPDATE permission_override SET deny = '{PIN_MESSAGE}';
		INSERT INTO message (id, channel_id, seq, spans) SELECT gen_random_uuid(), id, 5000000, '[]' FROM channel WHERE name = 'label'`)
	m.makeChanges()
	const kept = " on the old server, but it was changed or used here: ours stays: 1"
	m.wantTexts(m.report(Config{}, importcli.Command{}), "its name has changed"+kept, "its password has changed"+kept,
		"its set of permissions has changed"+kept, "users: it was deleted"+kept, "channels: it was deleted"+kept,
		"messages: it was deleted"+kept, lossDiffers)
	m.wantRows(`SELECT name || ' ' || registration_mode FROM instance_settings`, "Ours CLOSED")
	m.wantRows(`SELECT password_hash FROM app_user WHERE username = 'ben'`, "ours")
	m.wantRows(`SELECT display_name FROM app_user WHERE username = 'finn' AND NOT banned`, "Finn")
	m.wantRows(`SELECT cardinality(actions)::text FROM role WHERE name = 'Member'`, "5")
	m.wantRows(`SELECT m.search_text FROM message m JOIN channel c ON c.id = m.channel_id
		WHERE m.search_text IN ('deleted', 'labeled') AND c.deleted_at IS NULL ORDER BY 1`, "deleted", "labeled")
	m.wantRows(`SELECT unnest(deny) FROM permission_override ORDER BY 1`, "PIN_MESSAGE", "READ_CHANNEL")

	m.changeHere(`UPDATE community SET deleted_at = NULL, kept_until = NULL`) // restored from the trash
	m.report(Config{}, importcli.Command{})
	m.wantRows(`SELECT name FROM community WHERE deleted_at IS NULL ORDER BY 1`, "Home", "Other")
}

// A login here replaces the hash, but not the password. A database that is named in the browser may be forged.
func TestPasswordOfUsedAccount(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := importedOnce(t)
	anna, _ := protocol.ParseID[protocol.UserID](annaID)
	imported, err := m.to.DB.PasswordHash(t.Context(), anna)
	if err == nil {
		err = m.to.DB.RenewPasswordHash(t.Context(), anna, imported, "renewed")
	}
	if err != nil {
		t.Fatal(err)
	}
	m.changeHere(`UPDATE app_user SET last_seen = now() + interval '1 second' WHERE username = 'anna'`)
	m.changeOld(`UPDATE "User" SET "hashedPassword" = '`+otherHash+`', role = 'OWNER' WHERE username = 'anna'`,
		`INSERT INTO "DirectMessageGroupMember" (id, "groupId", "userId") VALUES ('spy', 'trio', 'gus')`)
	const state = `SELECT concat_ws(' ', password_hash, role, (SELECT count(*) FROM direct_message_group_member))
		FROM app_user WHERE username = 'anna'`
	m.report(Config{WithoutStaff: true}, importcli.Command{})
	m.wantRows(state, "renewed USER 3")
	m.report(Config{}, importcli.Command{})
	m.wantRows(state, otherHash+" OWNER 4")
}
