package semaphore

import (
	"io"
	"testing"

	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// hiddenChannels decides for the role Member, which anna has. odd has no role.
const hiddenChannels = `
	INSERT INTO "Channel" (id, name, "communityId", "isPrivate")
	SELECT name, name, '` + home + `', name <> 'hidden' FROM unnest('{allowed,denied,listed,hidden}'::text[]) name;
	INSERT INTO "ChannelPermissionOverwrite"
	SELECT name, name, 'ROLE', '70000000-0000-4000-8000-000000000001', NULL, allow::"RbacActions"[], deny::"RbacActions"[] FROM (
		VALUES ('allowed', '{READ_CHANNEL}', '{}'), ('denied', '{}', '{READ_CHANNEL}'), ('hidden', '{}', '{READ_CHANNEL}')
	) AS o (name, allow, deny);
	INSERT INTO "ChannelMembership" (id, "userId", "channelId") SELECT u.id || name, u.id, name
	FROM "User" u, unnest('{denied,listed,hidden}'::text[]) name WHERE u.username IN ('anna', 'odd');
	ALTER TABLE "MessageSpan" ALTER type TYPE text, ADD "channelId" text;
	INSERT INTO "Message" (id, "channelId", "sentAt") VALUES ('mention', 'news', '2024-05-01');
	INSERT INTO "MessageSpan" (id, "messageId", position, type, "channelId") VALUES ('mention', 'mention', 0, 'CHANNEL_MENTION', 'hidden')`

// Each version's rule for private channels holds after the import.
func TestHiddenChannels(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for version, readable := range map[string][]string{
		`SELECT`:                               {"anna listed"},
		`ALTER TABLE "Role" ADD hoist boolean`: {"anna allowed", "anna denied", "anna listed"},
	} {
		m := newMigration(t)
		m.changeOld(upgrade...)
		m.changeOld(hiddenChannels, version)
		for range 2 {
			job, closeSource, err := Open(t.Context(), Config{Database: m.old.Config()})
			if err != nil {
				t.Fatal(err)
			}
			err = importcli.Command{Out: io.Discard}.Run(t.Context(), m.to, job)
			if closeSource(); err != nil {
				t.Fatal(err)
			}
			m.wantRows(`SELECT u.username || ' ' || c.name FROM app_user u, readable_channels(u.id) AS r JOIN channel c USING (id)
				WHERE u.role <> 'OWNER' AND c.is_private ORDER BY 1`, readable...)
			m.wantRows(`SELECT search_text FROM message WHERE spans::text LIKE '%CHANNEL_MENTION%'`, "#private-channel")
		}
	}
}
