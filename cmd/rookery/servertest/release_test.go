package servertest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// A release is named by its commit.
type release string

const (
	firstRelease    release = "2671042"
	previousRelease release = "1fa4d355" // from which clusters are upgraded node by node
)

// releases lists all releases whose data and programs must keep working.
var releases = []release{firstRelease, previousRelease}

// path returns the path of a file that was recorded with the release.
func (r release) path(name string) string {
	return filepath.Join("testdata", "release", string(r), name)
}

// forEachRelease runs a parallel subtest for each release.
func forEachRelease(t *testing.T, test func(*testing.T, release)) {
	for _, r := range releases {
		t.Run(string(r), func(t *testing.T) {
			t.Parallel()
			test(t, r)
		})
	}
}

// recordedAnswer is a GET request to the released server and its answer.
type recordedAnswer struct {
	As     string // username of the caller
	Path   string
	Status int
	Body   json.RawMessage `json:",omitempty"`
	Sum    string          `json:",omitempty"` // SHA-256 of a body that is not JSON
}

// TestRecordRelease writes the data and answers of a release into $ROOKERY_TEST_RECORD.
// Run it in a checkout of that release.
func TestRecordRelease(t *testing.T) {
	dir := os.Getenv("ROOKERY_TEST_RECORD")
	if dir == "" {
		t.Skip("needs ROOKERY_TEST_RECORD: it records a release")
	}
	url, files := pgtest.URL(t), t.TempDir()
	n := startNode(t, "--database-url", url, "--files", files)
	stage := newStage(t, url, n)
	rows := readMatrix(t)
	var scenes []*scene
	for _, letter := range []byte("OAmU") {
		scene := stage.newScene(t, personaOf(letter))
		if letter == 'A' {
			scene.addServerContent(t, n)
		}
		scenes = append(scenes, scene)
	}
	if err := n.stop(); err != nil { // stores everything
		t.Fatal(err)
	}
	n.start()
	var answers []recordedAnswer
	for _, scene := range scenes {
		for _, r := range rows {
			if r.op.Method == http.MethodGet && !r.op.Public {
				answers = append(answers, scene.recordAnswer(t, n, r))
			}
		}
	}
	recordDescription(t, dir, n)
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	text, err := json.MarshalIndent(answers, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	writeGzip(t, filepath.Join(dir, "answers.json.gz"), text)
	recordData(t, dir, url, files)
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
	helpSetting     = regexp.MustCompile(`(?m)^ +(--[a-z0-9-]+)|\[(\$[A-Z0-9_]+)\]$`)
)

// describeCommand returns a line with the flags and variables of a command, and one for each of its subcommands.
func describeCommand(t *testing.T, command ...string) string {
	t.Helper()
	help, err := exec.Command(binary, slices.Concat(command, []string{"--help"})...).Output()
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
			lines += describeCommand(t, slices.Concat(command, strings.Fields(line)[:1])...)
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

// addServerContent has the server store an upload, messages and reactions, which scenes can't write into the
// database themselves.
func (s *scene) addServerContent(t *testing.T, n *node) {
	t.Helper()
	api := n.api().WithToken(s.token)
	uploader{t, n, s.token}.mustUpload("photo.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": s.vars["own"]})
	for _, channel := range []string{"general", "second"} {
		for _, text := range []string{"Grüße aus Łódź 👋", "https://example.org/a?b=c", "v1.2.3 ist da"} {
			var m load.Message
			if err := api.Call(within(t), "POST", "/api/messages", load.MessageBody(s.vars[channel], text), &m); err != nil {
				t.Fatal(err)
			}
			reaction := map[string]any{"messageId": m.ID, "emoji": "❤️"}
			if err := api.Call(within(t), "POST", "/api/messages/reactions", reaction, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// recordAnswer performs a GET row and returns the answer with the path of the request.
func (s *scene) recordAnswer(t *testing.T, n *node, r row) recordedAnswer {
	t.Helper()
	var sent string
	old := http.DefaultClient.Transport
	http.DefaultClient.Transport = roundTripFunc(func(req *http.Request) (*http.Response, error) {
		sent = req.URL.RequestURI()
		return http.DefaultTransport.RoundTrip(req)
	})
	defer func() { http.DefaultClient.Transport = old }()
	got := call{r.op, s.fill(t, r.request)}.send(t, n, s.token)
	return newRecordedAnswer(s.vars["me.name"], sent, got)
}

type roundTripFunc func(*http.Request) (*http.Response, error)

func (f roundTripFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func newRecordedAnswer(as, path string, a answer) recordedAnswer {
	r := recordedAnswer{As: as, Path: path, Status: a.status}
	if json.Valid([]byte(a.body)) {
		r.Body = json.RawMessage(a.body)
	} else {
		sum := sha256.Sum256([]byte(a.body))
		r.Sum = hex.EncodeToString(sum[:])
	}
	return r
}

// TestReleasedData starts the server with the data of each release. Every user must be able to log in,
// and every answer must have all values that it had in that release.
func TestReleasedData(t *testing.T) {
	t.Parallel()
	forEachRelease(t, checkReleasedData)
}

func checkReleasedData(t *testing.T, r release) {
	db := pgtest.Empty(t)
	files := t.TempDir()
	age := r.age(t)
	dump := string(shiftTimes(r.readGzip(t, "database.sql.gz"), age))
	// The server can't execute commands of psql. The setting would hide the tables from later users of the
	// connection.
	dump = regexp.MustCompile(`(?m)^\\.*$|^SELECT pg_catalog.set_config\('search_path'.*$`).ReplaceAllString(dump, "")
	if _, err := db.Pool().Exec(within(t), dump); err != nil {
		t.Fatalf("restore the database: %v", err)
	}
	untar(t, r.readGzip(t, "files.tar.gz"), files)
	n := startNode(t, "--database-url", db.Pool().Config().ConnString(), "--files", files)

	var answers []recordedAnswer
	if err := json.Unmarshal(shiftTimes(r.readGzip(t, "answers.json.gz"), age), &answers); err != nil {
		t.Fatal(err)
	}
	tokens := map[string]string{}
	for _, was := range answers {
		if tokens[was.As] == "" {
			token, err := n.api().Login(within(t), was.As)
			if err != nil {
				t.Fatalf("%s can't log in: %v", was.As, err)
			}
			tokens[was.As] = token
		}
		is := newRecordedAnswer(was.As, was.Path, getAs(t, n, tokens[was.As], was.Path))
		if is.Status != was.Status {
			t.Errorf("GET %s: %d %s, was %d %s", was.Path, is.Status, is.Body, was.Status, was.Body)
			continue
		}
		before, now := decodeJSON(t, was.Body), decodeJSON(t, is.Body)
		if was.Path == "/api/read-receipts/unread-counts" { // they have no order
			sortByConversation(before)
			sortByConversation(now)
		}
		if is.Status == http.StatusOK && communityRolesPath.MatchString(was.Path) {
			addNewerActions(before)
		}
		lost := lostValues(before, now, "")
		if is.Sum != was.Sum {
			lost = append(lost, " has another content")
		}
		for _, l := range lost {
			if l = was.Path + l; !r.expectsLoss(l) {
				t.Error(l)
			}
		}
	}
}

var communityRolesPath = regexp.MustCompile(`^/api/roles/(my/|user/[^/]+/)?(community|channel)/[^/]+$`)

// addNewerActions gives the roles in an answer of a release all that an upgrade may add: the actions that were split from
// theirs, and BAN_USER for Community Admin.
func addNewerActions(answer any) {
	for _, entry := range answer.(map[string]any)["roles"].([]any) {
		role := entry.(map[string]any)
		actions := role["actions"].([]any)
		if ban := any("BAN_USER"); role["name"] == "Community Admin" && !slices.Contains(actions, ban) {
			actions = append(actions, ban)
		}
		for _, s := range protocol.Splits() {
			if slices.Contains(actions, any(s.Parent.String())) {
				actions = append(actions, s.Action.String())
			}
		}
		role["actions"] = actions
	}
}

func sortByConversation(list any) {
	id := func(count any) string {
		return fmt.Sprint(count.(map[string]any)["channelId"], count.(map[string]any)["directMessageGroupId"])
	}
	slices.SortStableFunc(list.([]any), func(a, b any) int { return strings.Compare(id(a), id(b)) })
}

// changingValues matches the differences in values that depend on the time, the machine, the build and the logins of the test.
var changingValues = regexp.MustCompile(strings.Join([]string{
	`^/api/auth/sessions is another list`, `/signed-url\.(url|expiresAt) `, `^/api/account/export has another content`,
	`^/api/storage/instance\.server\.`, `^/api/(start\.(serverTime|version)|instance/console|instance/nodes).*, was `,
}, "|"))

// correctedValues matches the differences in values that were wrong in a release.
var correctedValues = map[release][]string{
	firstRelease: {
		`^/api/instance/settings\.vapidSubject is null`, // push services refused the default
		`^/api/invite.*\.disabled is true`,              // the users who created them may not invite any more
	},
}

// expectsLoss reports whether a difference from an answer of the release is no loss.
func (r release) expectsLoss(difference string) bool {
	return changingValues.MatchString(difference) || slices.ContainsFunc(correctedValues[r], func(pattern string) bool {
		return regexp.MustCompile(pattern).MatchString(difference)
	})
}

// recordedFile contains the time at which a release was recorded.
const recordedFile = "recorded.txt"

// age is the time since the release was recorded.
func (r release) age(t *testing.T) time.Duration {
	t.Helper()
	raw, err := os.ReadFile(r.path(recordedFile))
	if err != nil {
		t.Fatal(err)
	}
	recorded, err := time.Parse(time.RFC3339, string(raw))
	if err != nil {
		t.Fatal(err)
	}
	return time.Since(recorded).Truncate(time.Second)
}

// timestampPattern matches the timestamps in a Postgres dump and in JSON.
var timestampPattern = regexp.MustCompile(`\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(\.\d+)?(\+00|Z)`)

// shiftTimes adds the age of the release to all timestamps, so that sessions and invites have not expired.
func shiftTimes(text []byte, age time.Duration) []byte {
	return timestampPattern.ReplaceAllFunc(text, func(old []byte) []byte {
		layout := "2006-01-02 15:04:05.999999-07"
		if old[10] == 'T' {
			layout = "2006-01-02T15:04:05.000Z07:00"
		}
		at, err := time.Parse(layout, string(old))
		if err != nil {
			return old
		}
		return []byte(at.Add(age).UTC().Format(layout))
	})
}

// getAs sends a GET request with an access token.
func getAs(t *testing.T, n *node, token, path string) answer {
	t.Helper()
	req, err := http.NewRequestWithContext(within(t), "GET", n.url()+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return answer{res.StatusCode, string(text)}
}

// getOK fetches a URL, which must answer with 200.
func getOK(t *testing.T, url string) string {
	t.Helper()
	res, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("GET %s: got %d, %v, want 200", url, res.StatusCode, err)
	}
	return string(text)
}

func decodeJSON(t *testing.T, text json.RawMessage) (v any) {
	t.Helper()
	if len(text) == 0 {
		return nil
	}
	if err := json.Unmarshal(text, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

// lostValues lists the values of the first JSON value that the second one lacks. It accepts new fields.
func lostValues(was, is any, at string) (list []string) {
	switch was := was.(type) {
	case map[string]any:
		now, ok := is.(map[string]any)
		if !ok {
			return []string{at + " is no object any more"}
		}
		for name, v := range was {
			if _, ok := now[name]; !ok {
				list = append(list, at+"."+name+" is missing")
				continue
			}
			list = append(list, lostValues(v, now[name], at+"."+name)...)
		}
	case []any:
		now, ok := is.([]any)
		if !ok || len(now) != len(was) {
			return []string{at + " is another list: " + jsonExcerpt(is) + ", was " + jsonExcerpt(was)}
		}
		for i := range was {
			list = append(list, lostValues(was[i], now[i], at+"[]")...)
		}
	default:
		if was != is {
			return []string{at + " is " + jsonExcerpt(is) + ", was " + jsonExcerpt(was)}
		}
	}
	return list
}

// jsonExcerpt is the beginning of a value as JSON.
func jsonExcerpt(v any) string {
	raw, _ := json.Marshal(v) // can't fail: the value was decoded from JSON
	return string(raw[:min(len(raw), 300)])
}

func writeGzip(t *testing.T, path string, content []byte) {
	t.Helper()
	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, gzip.BestCompression) // fails for unknown levels only
	_, err := w.Write(content)
	if err := errors.Join(err, w.Close(), os.WriteFile(path, b.Bytes(), 0o644)); err != nil {
		t.Fatal(err)
	}
}

// readGzip decompresses a file that was recorded with the release.
func (r release) readGzip(t *testing.T, name string) []byte {
	t.Helper()
	f, err := os.Open(r.path(name))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	unzipped, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	content, err := io.ReadAll(unzipped)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func untar(t *testing.T, archive []byte, dir string) {
	t.Helper()
	r := tar.NewReader(bytes.NewReader(archive))
	for {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, filepath.FromSlash(h.Name))
		if h.Typeflag == tar.TypeDir {
			err = os.MkdirAll(path, 0o755)
		} else {
			var content []byte
			content, err = io.ReadAll(r)
			err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, content, 0o644))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}
