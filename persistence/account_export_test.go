package persistence_test

import (
	"bytes"
	"io"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// addFileMessage stores a message of ada with a file, a poll, her vote and her reaction, which all have the given name.
func (s *claimScene) addFileMessage(name string, channel protocol.ChannelID, group protocol.GroupID) (id protocol.MessageID) {
	s.t.Helper()
	id = protocol.NewID[protocol.MessageID]()
	run(s.t, s.db, `INSERT INTO message (id, channel_id, direct_message_group_id, seq, author_id, spans)
		SELECT $1, $2, $3, count(*) + 1, $4, $5 FROM message`, id, channel, group, s.ada, protocol.AppendSpans(nil, newSpans(id, name)))
	run(s.t, s.db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
		VALUES ($1, $2, 'text/plain', 'OTHER', 1, 'c', $3, 'MESSAGE_ATTACHMENT', 'p')`, id, name, s.ada)
	run(s.t, s.db, `INSERT INTO message_attachment (id, message_id, file_id) VALUES ($1, $1, $1)`, id)
	run(s.t, s.db, `INSERT INTO message_reaction (id, message_id, emoji, user_id) VALUES ($1, $1, left($2, 30), $3)`, id, name, s.ada)
	poll := &protocol.Poll{Question: name, Answers: []protocol.PollAnswer{{Text: "a"}, {Text: "b"}, {Text: "c"}}}
	run(s.t, s.db, `UPDATE message SET extra = $2 WHERE id = $1`, id, (&protocol.MessageExtra{Poll: poll}).AppendJSON(nil))
	run(s.t, s.db, `INSERT INTO poll (message_id, ends_at) VALUES ($1, now())`, id)
	run(s.t, s.db, `INSERT INTO poll_vote (message_id, user_id, answers) VALUES ($1, $2, $3)`, id, s.ada, persistence.NewAnswerSet(0, 2))
	return id
}

// An export has no message, file or name from a place that its user cannot read now.
func TestExportHasOnlyWhatIsReadable(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	former := newCommunity("hidden community", s.ada, s.now)
	s.create(former)
	run(t, s.db, `DELETE FROM membership WHERE community_id = $1`, former.Community.ID)
	general, private, noChannel := s.community.Channels[0].ID, protocol.ChannelID{1}, protocol.ChannelID{}
	ownGroup, formerGroup, noGroup := protocol.GroupID{1}, protocol.GroupID{2}, protocol.GroupID{}
	run(t, s.db, `INSERT INTO channel (id, name, community_id, is_private) VALUES ($1, 'hidden channel', $2, true)`, private, s.community.Community.ID)
	run(t, s.db, `INSERT INTO channel_notification_override (id, user_id, channel_id, level) VALUES ($2, $1, $2, 'all')`, s.ada, private)
	run(t, s.db, `INSERT INTO direct_message_group (id, name, is_group) VALUES ($1, 'Rowers', true), ($2, 'hidden group', true)`, ownGroup, formerGroup)
	run(t, s.db, `INSERT INTO direct_message_group_member (id, group_id, user_id, muted_until, closed_seq)
		VALUES ($1, $1, $2, 'infinity', 1000)`, ownGroup, s.ada)
	inChannel := s.addFileMessage("in-channel.txt", general, noGroup)
	s.addFileMessage("Con.txt", general, noGroup)
	s.addFileMessage("../in:group.", noChannel, ownGroup)
	s.addFileMessage(strings.Repeat("я", 200)+".txt", general, noGroup)
	s.addFileMessage("hidden in a private channel", private, noGroup)
	s.addFileMessage("hidden in a former community", former.Channels[0].ID, noGroup)
	s.addFileMessage("hidden in a former group", noChannel, formerGroup)
	removed, reply := s.addFileMessage("hidden by a moderator", general, noGroup), s.addFileMessage("hidden with its thread", general, noGroup)
	run(t, s.db, `UPDATE message SET deleted_at = now() WHERE id = $1`, removed)
	run(t, s.db, `UPDATE message SET parent_message_id = $1 WHERE id = $2`, removed, reply)
	run(t, s.db, `UPDATE file SET memo = $2 WHERE id = $1`, inChannel, protocol.Memo{DurationMs: 1500, Waveform: "AID/"})

	parts := map[string]*bytes.Buffer{}
	if err := s.db.ExportAccount(t.Context(), s.ada, func(file string) (io.Writer, error) {
		parts[file] = &bytes.Buffer{}
		return parts[file], nil
	}); err != nil {
		t.Fatal(err)
	}
	for name, part := range parts {
		if strings.Contains(part.String(), "hidden") {
			t.Errorf("%s has something hidden: %s", name, part)
		}
	}
	for name, wanted := range map[string][]string{
		"messages.jsonl":      {"in-channel.txt", "in:group", `"channelName" : "general"`, `"communityName" : "Nest"`, `"fileIds" : ["` + inChannel.String()},
		"files.jsonl":         {`"path" : "files/` + inChannel.String() + `/in-channel.txt"`, `"messageId" : "` + inChannel.String(), `"channelName" : "general"`, "AID/"},
		"reactions.jsonl":     {"in-channel.txt"},
		"votes.jsonl":         {`"question" : "in-channel.txt"`, `"answers" : ["a","c"]`},
		"conversations.jsonl": {"Rowers", `"ada"`, `"muted" : true, "mutedUntil" : null, "closed" : true`},
		"memberships.jsonl":   {`"muted" : false`},
		"profile.jsonl":       {`"availability" : "online"`},
	} {
		for _, want := range wanted {
			if !strings.Contains(parts[name].String(), want) {
				t.Errorf("%s lacks %s: %s", name, want, parts[name])
			}
		}
	}
	files, err := s.db.ExportedFiles(t.Context(), s.ada)
	var names []string
	for _, f := range files {
		names = append(names, path.Base(f.Path))
	}
	slices.Sort(names)
	if want := []string{".._in_group_", "_Con.txt", "in-channel.txt", strings.Repeat("я", 45) + "_" + strings.Repeat("я", 11) + ".txt"}; err != nil || !slices.Equal(names, want) {
		t.Errorf("files %q, %v, want %q", names, err, want)
	}
}
