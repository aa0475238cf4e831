package semaphore

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
)

const kindFeature importer.Kind = "features"

// loss is something that people had on the old server, and will miss here.
type loss struct {
	table, column string // sources without this column never had it
	where         string // an SQL condition for the rows that use it
	place         string // an SQL expression that tells the operator whom a row concerns
	kind          importer.Kind
	why           string
}

func usernameOf(id string) string { return `(SELECT u.username FROM "User" u WHERE u.id = ` + id + `)` }

func membersOfDM(id string) string {
	return `(SELECT string_agg(u.username, ' and ' ORDER BY u.username) FROM "DirectMessageGroupMember" m
		JOIN "User" u ON u.id = m."userId" WHERE m."groupId" = ` + id + `)`
}

var losses = []loss{
	{"Message", "sealed", `t.sealed IS NOT NULL`, `'Message ' || t.id`, importer.KindMessage,
		"it is end-to-end encrypted, so only the old server's apps can show it"},
	{"File", "resourceType", isEncryptedFile("t"), `'File ' || t.id`, importer.KindFile,
		"it is end-to-end encrypted, so only the old server's apps can show it"},
	{encryptionTable, "encrypted", isLatestChange + ` AND t.encrypted`, membersOfDM(`t."directMessageGroupId"`), kindFeature,
		"encrypted DMs: tell these members that their new messages won't be encrypted"},
	{"CommunityCustomLink", "name", `true`, `t.name`, kindFeature,
		"custom invite links stop working: share an ordinary invite instead"},
	{"EntranceSound", "soundId", `t."soundId" IS NOT NULL`, usernameOf(`t."userId"`), kindFeature,
		"entrance sounds don't play here"},
	{"Channel", "voiceBitrateKbps", `t."voiceBitrateKbps" IS NOT NULL`, `t.name`, kindFeature,
		"voice channels lose their own audio quality setting"},
	{"UserAppearanceSettings", "keepVoiceOutOfReplays", `t."keepVoiceOutOfReplays"`, usernameOf(`t."userId"`), kindFeature,
		"members can't keep their voice out of clips here: tell those who did"},
	{providerTable, "autoLaunch", `t.enabled AND t."autoLaunch"`, `t."issuerUrl"`, kindFeature,
		"the login page doesn't open the identity provider by itself"},
}

// isLatestChange is an SQL condition for a row of DmEncryptionChange.
const isLatestChange = `NOT EXISTS (
	SELECT FROM "DmEncryptionChange" later WHERE later."directMessageGroupId" = t."directMessageGroupId" AND later.number > t.number)`

// reportLosses is the step that reports the features which were in use on the old server, and which this server lacks.
func (s *source) reportLosses(ctx context.Context, to *importer.Store) error {
	for _, l := range losses {
		if !s.columns[l.table][l.column] {
			continue
		}
		sql := `SELECT left((` + l.place + `)::text, 200) FROM ` + quote(l.table) + ` t WHERE ` + l.where + ` ORDER BY 1`
		err := s.readBatches(ctx, sql, batchRows, func(rows [][]*string) error {
			for _, row := range rows {
				to.LeaveOut(protocol.ValueOr(row[0], l.table), l.kind, l.why)
			}
			return nil
		})
		if err != nil {
			return fmt.Errorf("read the table %q: %w", l.table, err)
		}
	}
	return nil
}
