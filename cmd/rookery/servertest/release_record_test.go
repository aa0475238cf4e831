package servertest

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/actors/service/gif/giftest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// TestRecordRelease writes the data and answers of a release into $ROOKERY_TEST_RECORD.
// Run it in a checkout of that release.
func TestRecordRelease(t *testing.T) {
	testenv.Part(t, "long")
	dir := os.Getenv("ROOKERY_TEST_RECORD")
	if dir == "" {
		t.Skip("needs ROOKERY_TEST_RECORD: it records a release")
	}
	url, files, smtp := pgtest.URL(t), t.TempDir(), emailtest.Start(t, "starttls")
	n := startNode(t, append(smtp.Flags(), variablePrefix+"SSL_CERT_FILE="+smtp.CertFile,
		"--database-url", url, "--files", files, "--public-url", recordedURL, "--setup-access", "anyone",
		"--link-previews", "on", "--outbound-allow", "127.0.0.1", "--outbound-deny", "0.0.0.0/0,::/0",
		"--gif-api-url", giftest.Start(t), "--gif-api-key", giftest.Key)...)
	stage := newStage(t, url, n)
	var scenes []*scene
	for _, letter := range []byte("AOmU") {
		scenes = append(scenes, stage.newScene(t, personaOf(letter)))
	}
	s := newScript(t, scenes[0])
	s.vars["hookSecret"], s.vars["serverIcon"] = unique("secret"), encodedIcon(t)
	s.vars["nextWeek"] = time.Now().AddDate(0, 0, 7).UTC().Format(time.RFC3339)
	s.vars["smtpPort"] = strconv.Itoa(smtp.Port)
	s.run("bot.txt")
	s.run("public.txt")
	s.addBroadcast()
	s.run("content.txt")
	s.run("staff.txt")
	s.run("audience.txt")
	// The server would do this with rate limits.
	stage.exec(t, `UPDATE direct_message_group SET is_uncounted = true WHERE $1 IN (pair_low, pair_high)`, s.id("deckhand"))
	stage.exec(t, `UPDATE saved_message SET remind_at = now() - interval '1 second' WHERE message_id = $1`, s.id("greeting"))
	runJob(t, stage.db, "reminder.fire")
	writeJSON(t, filepath.Join(dir, unfinishedFile), s.addUnfinished())
	s.perform(scriptStep{user: "dice", verb: "GET", object: "/channels/1"}) // the refusal is stored
	credentials := s.addCredentials(smtp)
	credentials.postToWebhook(t, n)
	writeJSON(t, filepath.Join(dir, credentialsFile), credentials)
	storage := []string{"--data", n.data, "--database-url", url, "--files", files}
	s.addImports(storage)
	runCommand(t, append([]string{"user", "reset-password", s.vars["friend.name"]}, storage...)...)
	stage.awaitAccountDeletions(t)
	stop := func() { // stores everything
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
	}
	stop()
	n.args = append(n.args, "--voice", "on", "--livekit-url", "", "--public-url", n.url())
	n.start()
	s.run("call.txt")
	stop()
	for _, table := range []string{"voice_ticket", "voice_member"} { // without a media server, they would restart the call
		stage.exec(t, `DELETE FROM `+table+` WHERE room_id = $1`, s.id("dm"))
	}

	n = startNode(t, append(storage, "--public-url", recordedURL)...) // with the settings of TestReleasedData
	stage.nodes[0] = n
	readAsBot(t, n, s.tokenOf("dice"), discord.EventReady) // so that it's online, as in TestReleasedData
	writeJSON(t, filepath.Join(dir, "answers.json.gz"), slices.Concat(recordMatrix(t, scenes), s.recordReads(), s.recordPublicPages()))
	recordDescription(t, dir, n)
	stop()
	recordData(t, dir, url, files)

	n.start()
	s.run("backup.txt")
	s.recordBackups(storage, filepath.Join(dir, "scheduled"), filepath.Join(dir, "backup.tar.zst"))
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "key.txt"), []byte("# Only for tests.\n"+key.String()+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	n.args = append(n.args, "--backup-encrypt-to", key.Recipient().String())
	s.recordBackups(storage, filepath.Join(dir, "encrypted"), filepath.Join(dir, "backup.tar.zst.age"))
	stage.logEmptyColumns(t)
}

// recordBackups restarts the server with a new destination, and writes a scheduled backup and an archive.
func (s *script) recordBackups(storage []string, folder, archive string) {
	n, destination := s.stage.nodes[0], s.t.TempDir()
	stopNodes(s.t, n)
	n.args = append(n.args, "--backup-to", destination)
	n.start()
	s.run("backup-start.txt")
	if err := os.CopyFS(folder, os.DirFS(destination)); err != nil {
		s.t.Fatal(err)
	}
	runCommand(s.t, append([]string{"backup", "--allow-missing", "1000", archive}, storage...)...) // the files of scenes have no content
}

func encodedIcon(t *testing.T) string {
	var icon bytes.Buffer
	if err := png.Encode(&icon, image.NewGray(image.Rect(0, 0, protocol.IconSize, protocol.IconSize))); err != nil {
		t.Fatal(err)
	}
	return base64.StdEncoding.EncodeToString(icon.Bytes())
}

// addBroadcast mentions everyone in a large community. The crowd is deleted afterward, to keep the recording small.
func (s *script) addBroadcast() {
	s.stage.exec(s.t, `WITH u AS (
			INSERT INTO app_user (id, username, password_hash)
			SELECT gen_random_uuid(), 'crowd' || i, 'x' FROM generate_series(1, $2::int) AS i RETURNING id
		) INSERT INTO membership (id, user_id, community_id) SELECT id, id, $1 FROM u`, s.id("yard"), persistence.NoticeBatch)
	got := s.perform(scriptStep{user: "owner", verb: "message.send",
		body: `{"channelId":"$bulletin","attachments":[],"spans":[{"type":"SPECIAL_MENTION","specialKind":"channel","text":"@channel"}]}`})
	await(s.t, "the broadcast of "+got.String(), func() (isStored bool) {
		return s.stage.db.QueryRow(within(s.t), `SELECT true FROM broadcast`).Scan(&isStored) == nil
	})
	s.stage.exec(s.t, `DELETE FROM app_user WHERE username LIKE 'crowd%'; DELETE FROM deleted_account`)
}

// addImports imports an export, and then an older message of its channel. It also uploads an export without importing it.
func (s *script) addImports(storage []string) {
	t, n := s.t, s.stage.nodes[0]
	const channel = "Garden club - Lobby - general [1200000000000000100].json"
	export, errRead := os.ReadFile(filepath.Join("testdata", "discord", channel))
	older, dir := strings.NewReplacer("1200000503316481000", "1200000003316481000", "08:53:34", "08:50:34"), t.TempDir()
	zipped, errZip := os.ReadFile(zipFolder(t, "testdata", "discord"))
	if err := errors.Join(errRead, errZip, os.WriteFile(filepath.Join(dir, channel), []byte(older.Replace(string(export))), 0o600)); err != nil {
		t.Fatal(err)
	}
	for _, source := range []string{"testdata/discord", dir} {
		runCommand(t, append([]string{"import", "discord", source}, storage...)...)
	}
	created := s.perform(scriptStep{user: "owner", verb: "import.create", body: fmt.Sprintf(
		`{"source":"discord","fileName":"export.zip","fileSize":%d,"fileModifiedAt":"2024-01-02T03:04:05.000Z"}`, len(zipped))})
	got := sendJSON(t, "PUT", n.url()+"/api/instance/imports/"+gjson.Get(created.body, "id").Str+"/parts?number=0", string(zipped),
		"Authorization: Bearer "+s.tokenOf("owner"), "Content-Type: application/octet-stream")
	await(t, "the check of the upload "+got.String(), func() bool {
		return strings.Contains(s.perform(scriptStep{user: "owner", verb: "import.list"}).body, `"preview":{`)
	})
}

// aboutTheMachine matches the operations whose answers don't move with the data.
var aboutTheMachine = regexp.MustCompile(`^(backup\.|doctor\.run|storage\.health|voice\.checkAddress)`)

// recordMatrix performs the GET rows of the matrix in each scene.
func recordMatrix(t *testing.T, scenes []*scene) (answers []recordedAnswer) {
	rows := readMatrix(t)
	for _, s := range scenes {
		for _, r := range rows {
			if r.op.Method == http.MethodGet && !r.op.Public && !aboutTheMachine.MatchString(r.op.Name) {
				answers = append(answers, recordAnswer(s.vars["me.name"], func() answer { return r.perform(t, s.stage.nodes[0], s) }))
			}
		}
	}
	return answers
}

// recordReads performs reads.txt, and connects its bot to the gateway.
func (s *script) recordReads() (answers []recordedAnswer) {
	for _, step := range s.steps("reads.txt") {
		got := recordAnswer(cmp.Or(s.vars[step.user+".name"], s.tokenOf(step.user)), func() answer { return s.perform(step) })
		if got.Status != http.StatusOK {
			s.t.Errorf("%s: %d %s", step.line, got.Status, got.Body)
		}
		answers = append(answers, got)
	}
	token := s.tokenOf("dice")
	for _, event := range []string{discord.EventReady, discord.EventGuildCreate} {
		answers = append(answers, newRecordedAnswer(token, event, readAsBot(s.t, s.stage.nodes[0], token, event)))
	}
	return answers
}

// logEmptyColumns shows which kinds of data a recording lacks.
func (s *stage) logEmptyColumns(t *testing.T) {
	var columns string
	err := s.db.QueryRow(within(t), `
		SELECT string_agg(table_name || '.' || column_name, ' ' ORDER BY table_name, ordinal_position) FROM information_schema.columns
		WHERE CASE WHEN table_schema = 'public' THEN query_to_xml(format(
			$$SELECT 1 AS found FROM %I WHERE %I::text NOT IN ('', '0', 'false', '{}', '[]') LIMIT 1$$, table_name, column_name),
			false, true, '')::text = '' END`).Scan(&columns)
	if err != nil {
		t.Fatal(err)
	}
	t.Log("columns without a value:", columns)
}

// recordDescription writes the time, the commands and the description of the API.
func recordDescription(t *testing.T, dir string, n *node) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, recordedFile), []byte(time.Now().UTC().Format(time.RFC3339)), 0o644); err != nil {
		t.Fatal(err)
	}
	writeGzip(t, filepath.Join(dir, "openapi.json.gz"), []byte(getOK(t, n.url()+"/api/openapi.json")))
	if err := os.WriteFile(filepath.Join(dir, "commands.txt"), []byte(describeCommand(t)), 0o644); err != nil {
		t.Fatal(err)
	}
}

// These patterns match parts of the help of a command.
var (
	helpSubcommands = regexp.MustCompile(`(?m)^COMMANDS:\n((?:.+\n)+)`)
	helpSetting     = regexp.MustCompile(`(?m)^   (--[a-z0-9-]+)|\[(\$[A-Z0-9_]+)\]$`)
)

// describeCommand returns a line with the flags and variables of a command, and one for each of its subcommands.
func describeCommand(t *testing.T, command ...string) string {
	t.Helper()
	help, err := exec.Command(testenv.Server(t), slices.Concat(command, []string{"--help"})...).Output()
	if bytes.HasSuffix(help, []byte("--help-all\n")) {
		help, err = exec.Command(testenv.Server(t), slices.Concat(command, []string{"--help-all"})...).Output()
	}
	if err != nil {
		t.Fatalf("help of %v: %v", command, err)
	}
	words := append([]string{"rookery"}, command...)
	for _, match := range helpSetting.FindAllStringSubmatch(string(help), -1) {
		if name := match[1] + match[2]; name != "--help" && name != "--version" { // package cli adds these two
			words = append(words, name)
		}
	}
	lines := strings.Join(words, " ") + "\n"
	if list := helpSubcommands.FindStringSubmatch(string(help)); list != nil {
		for line := range strings.Lines(list[1]) {
			if !strings.HasPrefix(line, "    ") { // not the rest of a wrapped line
				lines += describeCommand(t, slices.Concat(command, strings.Fields(line)[:1])...)
			}
		}
	}
	return lines
}

// recordData writes the database and the uploaded files of a stopped server.
func recordData(t *testing.T, dir, databaseURL, files string) {
	t.Helper()
	dump, err := exec.Command("pg_dump", "--inserts", "--rows-per-insert=100", "--no-owner", "--no-privileges", databaseURL).Output()
	if err != nil {
		t.Fatalf("pg_dump: %v", err)
	}
	writeGzip(t, filepath.Join(dir, "database.sql.gz"), dump)
	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	if err := errors.Join(w.AddFS(os.DirFS(files)), w.Close()); err != nil {
		t.Fatal(err)
	}
	writeGzip(t, filepath.Join(dir, "files.tar.gz"), archive.Bytes())
}

// recordAnswer returns the answer to a read with the request that was sent.
func recordAnswer(as string, get func() answer) recordedAnswer {
	var sent string
	var body bytes.Buffer
	old := http.DefaultClient.Transport
	http.DefaultClient.Transport = roundTripFunc(func(req *http.Request) (*http.Response, error) {
		if strings.HasPrefix(req.URL.Path, "/api/") { // not the client of a call that tries to reconnect
			sent = req.URL.RequestURI()
		}
		if req.Method == http.MethodPost {
			copied, _ := req.GetBody() // the body is in memory
			_, _ = body.ReadFrom(copied)
		}
		return http.DefaultTransport.RoundTrip(req)
	})
	defer func() { http.DefaultClient.Transport = old }()
	got := get()
	recorded := newRecordedAnswer(as, sent, got)
	recorded.Request = body.String()
	return recorded
}

type roundTripFunc func(*http.Request) (*http.Response, error)

func (f roundTripFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func writeGzip(t *testing.T, path string, content []byte) {
	t.Helper()
	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, gzip.BestCompression) // fails for unknown levels only
	_, err := w.Write(content)
	if err := errors.Join(err, w.Close(), os.WriteFile(path, b.Bytes(), 0o644)); err != nil {
		t.Fatal(err)
	}
}

func writeJSON(t *testing.T, path string, v any) {
	t.Helper()
	text, err := json.MarshalIndent(v, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	writeGzip(t, path, text)
}
