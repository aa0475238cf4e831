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
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// A release is named by its commit.
type release string

// previousRelease is 1.2.0. Its programs must keep working, and clusters are upgraded from it node by node.
const previousRelease release = "574b68456"

// releases lists all releases, whose data must open whole: four previews, 1.0.0, 1.1.0 and the previous one.
var releases = []release{"2671042", "1fa4d355", "1ae122e4", "d4d70ccd", "7659a20f", "bb377a4b", previousRelease}

// path returns the path of a file that was recorded with the release.
func (r release) path(name string) string {
	return filepath.Join("testdata", "release", string(r), name)
}

// has reports whether a file was recorded with the release. Earlier ones had fewer features.
func (r release) has(name string) bool {
	_, err := os.Stat(r.path(name))
	return err == nil
}

// The public URL of the releases that have a credentialsFile. Passkeys depend on it.
const (
	recordedDomain = "localhost"
	recordedURL    = "http://localhost:3000"
)

// forEachRelease runs a parallel subtest for each release.
func forEachRelease(t *testing.T, test func(*testing.T, release)) {
	for _, r := range releases {
		t.Run(string(r), func(t *testing.T) {
			t.Parallel()
			test(t, r)
		})
	}
}

// recordedAnswer is a read from the released server and its answer.
type recordedAnswer struct {
	As      string // username of the caller, or the token of a bot; empty: a visitor
	Path    string // or the name of a dispatch
	Request string `json:",omitempty"` // the body of a POST; empty: a GET
	Status  int
	Body    json.RawMessage `json:",omitempty"`
	Sum     string          `json:",omitempty"` // SHA-256 of a body that is not JSON
}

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

// TestReleasedData starts the server with the data of each release. Users must be able to log in, read its messages and files,
// and finish what they have begun. With the data of the previous release, every answer must have all values that it had.
func TestReleasedData(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	forEachRelease(t, func(t *testing.T, r release) {
		age, files := r.age(t), t.TempDir()
		stage := r.restore(t, age, files)
		if r == previousRelease {
			compareAnswers(t, stage.nodes[0], shiftTimes(r.readGzip(t, "answers.json.gz"), age))
		}
		stage.checkMessages(t, files)
		if r.has(unfinishedFile) {
			stage.checkUnfinished(t, r)
		}
		if r.has(credentialsFile) {
			stage.checkCredentials(t, r)
		}
	})
}

// loadDatabase returns the database of the release with its old schema, as if it had been recorded just now.
func (r release) loadDatabase(t *testing.T, age time.Duration) *persistence.DB {
	db := pgtest.Empty(t)
	dump := string(shiftTimes(r.readGzip(t, "database.sql.gz"), age))
	// The server can't execute commands of psql. The setting would hide the tables from later users of the
	// connection.
	dump = regexp.MustCompile(`(?m)^\\.*$|^SELECT pg_catalog.set_config\('search_path'.*$`).ReplaceAllString(dump, "")
	if strings.Contains(dump, "CREATE TABLE public.snowflake ") {
		// A new server soon deletes the IDs of deleted things. It would derive them again from UUIDs, which aren't shifted.
		dump += "\nCREATE RULE keep_shifted_ids AS ON DELETE TO public.snowflake DO INSTEAD NOTHING;"
	}
	if _, err := db.Pool().Exec(within(t), dump); err != nil {
		t.Fatalf("restore the database: %v", err)
	}
	return db
}

// restore starts a server with the data of the release, and puts its uploads into the folder files.
func (r release) restore(t *testing.T, age time.Duration, files string) *stage {
	db := r.loadDatabase(t, age)
	untar(t, r.readGzip(t, "files.tar.gz"), files)
	args := []string{"--database-url", db.Pool().Config().ConnString(), "--files", files}
	if r.has(credentialsFile) {
		args = append(args, "--public-url", recordedURL)
	}
	return &stage{nodes: []*node{startNode(t, args...)}, db: db.Pool()}
}

func compareAnswers(t *testing.T, n *node, recorded []byte) {
	var answers []recordedAnswer
	if err := json.Unmarshal(recorded, &answers); err != nil {
		t.Fatal(err)
	}
	for _, was := range answers {
		if was.Path == discord.EventReady { // the bot was online, and goes offline soon after the start unless it reconnects
			readAsBot(t, n, was.As, was.Path)
		}
	}
	tokens := map[string]string{}
	for _, was := range answers {
		if strings.HasPrefix(was.Path, discordPrefix) || was.Path[0] != '/' {
			compareAnswer(t, was, readAsBot(t, n, was.As, was.Path))
			continue
		}
		if was.As == "" {
			compareAnswer(t, was, readAsVisitor(t, n, was.Path))
			continue
		}
		if tokens[was.As] == "" {
			token, err := n.api().Login(within(t), was.As)
			if err != nil {
				t.Fatalf("%s can't log in: %v", was.As, err)
			}
			tokens[was.As] = token
		}
		method := http.MethodGet
		if was.Request != "" {
			method = http.MethodPost
		}
		compareAnswer(t, was, sendJSON(t, method, n.url()+was.Path, was.Request, "Authorization: Bearer "+tokens[was.As]))
	}
}

func compareAnswer(t *testing.T, was recordedAnswer, got answer) {
	is := newRecordedAnswer(was.As, was.Path, got)
	const serverOwner = "me-63520bd0-7900-4635" // the release refused them the files of channels that they hadn't joined
	if was.As == serverOwner && was.Status == http.StatusForbidden && strings.HasPrefix(was.Path, "/api/file/") {
		return
	}
	if is.Status != was.Status {
		t.Errorf("%s has the status %d, was %d: %s, was %s", was.Path, is.Status, was.Status, is.Body, was.Body)
		return
	}
	before, now := decodeJSON(t, was.Body), decodeJSON(t, is.Body)
	lost := lostValues(before, now, was.Path)
	if is.Sum != was.Sum {
		lost = append(lost, was.Path+" has another content")
	}
	for _, l := range lost {
		if !changingValues.MatchString(l) {
			t.Error(l)
		}
	}
}

var unorderedLists = regexp.MustCompile(`\.permission_overwrites$|/(audit-log|reports|moderation).*\.users$|\.nicknames$|` +
	`^/api/read-receipts/unread-counts$|^/api/latest-messages\.conversations$`)

func sortByID(list []any) {
	id := func(item any) string {
		fields := item.(map[string]any)
		return fmt.Sprint(fields["id"], fields["userId"], fields["channelId"], fields["directMessageGroupId"])
	}
	slices.SortFunc(list, func(a, b any) int { return strings.Compare(id(a), id(b)) })
}

// changingValues matches the differences in values that depend on the time, the machine, the build and the logins of the test.
var changingValues = regexp.MustCompile(strings.Join([]string{
	`^/api/auth/sessions is another list`, `/signed-url\.(url|expiresAt) `, `^/api/account/export has another content`,
	`^/api/latest-messages\.at `,
	`^/api/storage/instance\.server\.`, `^/api/(start\.(serverTime|version)|instance/console|instance/nodes).*, was `,
	`^READY\.session_id is "`, `\.(tokenUsedAt|lastSeen) is "`, `/newcomers\?.*\.since is "`,
	// Each start repeats the report of a current raid.
	`^/api/reports/community/.*=open\.reports\[\]\.(updatedAt is "|count is (4, was 3|5, was 4))`,
	// The release found strangers too.
	`^/api/users/search\?communityId=.* is another list`,
	// The release had no thumbnails of pictures. Those that were recorded without their bytes now lack these instead.
	`\.hasThumbnail is true, was false`, `/thumbnail\.(errorCode is "FILE_NOT_FOUND"|message is "File not found")`,
	// The release didn't count the entry about a raider, which only its moderation log had.
	`^/api/retention/preview/server.*\.logEntries\.count is 185, was 184`,
	// Sending limits have replaced the default rule on repeated messages.
	`/rules\[\]\.((limit|skipShort|removeCopies|timeoutSeconds) is missing|name is "Sending limits"|kind is "ALLOWANCE")`,
	// These contain times that shiftTimes can't reach.
	`audit.*\.continuationToken is "`, `\.interaction(_metadata)?\.id is "\d+"`,
}, "|"))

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

// These patterns match parts of a Postgres dump and of JSON.
var (
	timestampPattern = regexp.MustCompile(`20\d\d-\d\d-\d\d[ T]\d\d:\d\d:\d\d`)
	snowflakePattern = regexp.MustCompile(`\d{19}\b`) // also after an escape such as \u0026
)

// shiftTimes adds the age of the release to all timestamps, so that sessions and invites have not expired. Discord's IDs
// contain times too.
func shiftTimes(text []byte, age time.Duration) []byte {
	text = timestampPattern.ReplaceAllFunc(text, func(old []byte) []byte {
		layout := time.DateOnly + string(old[10:11]) + time.TimeOnly
		at, err := time.Parse(layout, string(old))
		if err != nil || at.Year() > 2070 { // the dates of an event must agree with its schedule
			return old
		}
		return at.Add(age).AppendFormat(nil, layout)
	})
	return snowflakePattern.ReplaceAllFunc(text, func(old []byte) []byte {
		id, err := discord.ParseSnowflake(string(old))
		if err != nil || time.Since(id.Time().Time().Add(age)).Abs() > 48*time.Hour { // some other number
			return old
		}
		return strconv.AppendInt(nil, int64(id)+age.Milliseconds()<<22, 10)
	})
}

// getAs sends a GET request with an access token.
func getAs(t *testing.T, n *node, token, path string) answer {
	t.Helper()
	return sendJSON(t, "GET", n.url()+path, "", "Authorization: Bearer "+token)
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
		if unorderedLists.MatchString(at) {
			sortByID(was)
			sortByID(now)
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
