package importer_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// sendInGeneral stores a message with the seq that the channel's actor would choose.
func sendInGeneral(t *testing.T, to importer.Target, text string, sentAt time.Time) protocol.ChannelID {
	t.Helper()
	channel, _ := protocol.ParseID[protocol.ChannelID](list(t, to.DB, `SELECT id::text FROM channel WHERE name = 'general'`)[0])
	_, log, err := to.DB.ChannelLog(t.Context(), channel, persistence.LogScope{})
	if err != nil {
		t.Fatal(err)
	}
	execSQL(t, to, `INSERT INTO message (id, channel_id, seq, sent_at, search_text) VALUES (gen_random_uuid(), $1, $2, $3, $4)`,
		channel, log.LastSeq+1, sentAt, text)
	return channel
}

// In the steps, 5 imports a message of day 5, and +5 sends one here. After 5! the preview and the report must warn.
func TestLateHistory(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for steps, want := range map[string]string{
		"+8 +9 1 2":    "1 2 8 9",
		"1 +8 2 9":     "1 2 8 9",
		"+3 +9 1 5":    "1 5 3 9",
		"+3 5 +9 1 6!": "1 3 5 9 6",
		"2 +9 1!":      "2 1 9",
	} {
		t.Run(steps, func(t *testing.T) {
			t.Parallel()
			to := newTargetWithOwner(t)
			run(t, to, exportOf())
			for step := range strings.FieldsSeq(steps) {
				day, _ := strconv.Atoi(strings.Trim(step, "+!"))
				if step[0] == '+' {
					sendInGeneral(t, to, "day "+step[1:], at(day))
					continue
				}
				preview, err := dryRun(t, to, exportOf(onDay(day, 0)))
				report, warns := run(t, to, exportOf(onDay(day, 0))), strings.HasSuffix(step, "!")
				if err != nil || strings.Contains(preview, "(in #general)") != warns || strings.Contains(report, "appears below") != warns {
					t.Errorf("step %s: %v\n%s\n%s", step, err, preview, report)
				}
			}
			wantRows(t, to, `SELECT string_agg(substr(search_text, 5), ' ' ORDER BY seq) FROM message`, want)
			wantRows(t, to, `SELECT search_text FROM message m
				WHERE `+persistence.PositionTime+` <> (SELECT max(sent_at) FROM message WHERE seq <= m.seq)`)
		})
	}
}

func TestLateHistoryIsSearchable(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	run(t, to, exportOf())
	for day := 1; day <= 3; day++ {
		channel := sendInGeneral(t, to, "day here", time.Now())
		run(t, to, exportOf(onDay(day, 0)))
		search := persistence.MessageSearch{Query: "day", Channels: []protocol.ChannelID{channel}, Limit: 10}
		if result, err := to.DB.SearchMessages(t.Context(), search); err != nil || len(result.Messages) != 2*day {
			t.Errorf("after import %d: %d messages, %v", day, len(result.Messages), err)
		}
	}
}

func TestGuildHistoryAfterOpening(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for isOfEarlierRelease, wantLast := range map[bool]string{false: "true", true: "false"} {
		to, s := newTarget(t), startDiscord(t)
		run(t, to, openGuild(t, s, protocol.DiscordSource{}))
		execSQL(t, to, `UPDATE channel SET reserved_seqs = 0 WHERE $1`, isOfEarlierRelease)
		channel := sendInGeneral(t, to, "here", time.Now())
		preview, err := dryRun(t, to, openGuild(t, s, withHistory))
		if err != nil || strings.Contains(preview, "(in #general)") != isOfEarlierRelease {
			t.Errorf("%v\n%s", err, preview)
		}
		run(t, to, openGuild(t, s, withHistory))
		wantRows(t, to, `SELECT (search_text IS NOT DISTINCT FROM 'here')::text FROM message
			WHERE channel_id = '`+channel.String()+`' ORDER BY seq DESC LIMIT 1`, wantLast)
	}
}

func TestSampleHasTheNewestMessages(t *testing.T) {
	testenv.Part(t, "packages")
	m := newMove(t)
	guild, err := readerOf(m.Server).Open(t.Context(), withHistory, fake.Token)
	if err != nil {
		t.Fatal(err)
	}
	sample, err := guild.Sample(t.Context(), importer.Key(m.Channel("general").ID.String()), "")
	if !slices.ContainsFunc(sample, func(m importer.Message) bool { return string(m.Key) == fake.IDAt(1008).String() }) {
		t.Errorf("the newest message isn't among %d: %v", len(sample), err)
	}
}

func TestPreviewWarnsOfOrderInVoiceChat(t *testing.T) {
	testenv.Part(t, "packages")
	m := newMove(t)
	m.Edit(func() { m.Channel("Porch").Overwrites = []fake.Overwrite{{ID: m.ID, Deny: fake.History}} })
	m.post("Porch", &fake.Message{ID: fake.IDAt(5000), Author: fake.Mia, Content: "on the porch"})
	m.run(withHistory)
	m.want(`SELECT c.type FROM channel c JOIN message m ON m.channel_id = c.id WHERE search_text = 'on the porch'`, "TEXT")
	execute(t, m.to, `UPDATE message SET sent_at = now() WHERE search_text = 'on the porch'`)
	m.post("Porch", &fake.Message{ID: fake.IDAt(5001), Author: fake.Mia, Content: "older"})
	if preview, err := dryRun(t, m.to, openGuild(t, m.Server, withHistory)); !strings.Contains(preview, "(in #Porch") {
		t.Errorf("%v\n%s", err, preview)
	}
}
