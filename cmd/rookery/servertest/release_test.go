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
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// A release is named by its commit.
type release string

const (
	firstRelease    release = "2671042"
	secondRelease   release = "1fa4d355"
	thirdRelease    release = "1ae122e4"
	fourthRelease   release = "d4d70ccd"
	fifthRelease    release = "7659a20f" // 1.0.0
	previousRelease release = "bb377a4b" // 1.1.0, from which clusters are upgraded node by node
)

// releases lists all releases whose data and programs must keep working.
var releases = []release{firstRelease, secondRelease, thirdRelease, fourthRelease, fifthRelease, previousRelease}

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

// TestReleasedData starts the server with the data of each release. Every user must be able to log in,
// and every answer must have all values that it had in that release.
func TestReleasedData(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	forEachRelease(t, checkReleasedData)
}

// restore starts a server with the data of the release, as if it had been recorded just now.
func (r release) restore(t *testing.T, age time.Duration) *stage {
	db := pgtest.Empty(t)
	files := t.TempDir()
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
	untar(t, r.readGzip(t, "files.tar.gz"), files)
	args := []string{"--database-url", db.Pool().Config().ConnString(), "--files", files}
	if r.has(credentialsFile) {
		args = append(args, "--public-url", recordedURL)
	}
	return &stage{nodes: []*node{startNode(t, args...)}, db: db.Pool()}
}

func checkReleasedData(t *testing.T, r release) {
	age := r.age(t)
	stage := r.restore(t, age)
	n := stage.nodes[0]
	var answers []recordedAnswer
	if err := json.Unmarshal(shiftTimes(r.readGzip(t, "answers.json.gz"), age), &answers); err != nil {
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
			r.compareAnswer(t, was, readAsBot(t, n, was.As, was.Path))
			continue
		}
		if was.As == "" {
			r.compareAnswer(t, was, readAsVisitor(t, n, was.Path))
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
		r.compareAnswer(t, was, sendJSON(t, method, n.url()+was.Path, was.Request, "Authorization: Bearer "+tokens[was.As]))
	}
	if r.has(unfinishedFile) {
		stage.checkUnfinished(t, r)
	}
	if r.has(credentialsFile) {
		stage.checkCredentials(t, r)
	}
}

func (r release) compareAnswer(t *testing.T, was recordedAnswer, got answer) {
	is := newRecordedAnswer(was.As, was.Path, got)
	if is.Status != was.Status {
		if change := fmt.Sprintf("%s has the status %d, was %d", was.Path, is.Status, was.Status); !r.expectsLoss(change) {
			t.Errorf("%s: %s, was %s", change, is.Body, was.Body)
		}
		return
	}
	before, now := decodeJSON(t, was.Body), decodeJSON(t, is.Body)
	if was.Path == "/api/read-receipts/unread-counts" { // they have no order
		sortByConversation(before)
		sortByConversation(now)
	}
	if lacksSplits := r == firstRelease || r == secondRelease; lacksSplits && is.Status == http.StatusOK && communityRolesPath.MatchString(was.Path) {
		addNewerActions(before)
	}
	if r == thirdRelease {
		dropNewerActions(now)
	}
	if r == thirdRelease || r == fourthRelease {
		dropEventPermissions(now)
		dropOverwriteEntries(now)
	}
	lost := lostValues(before, now, was.Path)
	if is.Sum != was.Sum {
		lost = append(lost, was.Path+" has another content")
	}
	for _, l := range lost {
		if !r.expectsLoss(l) {
			t.Error(l)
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

// dropNewerActions removes what an upgrade adds to an answer: REPLY_IN_THREADS beside CREATE_MESSAGE, from which it was
// split, and the decisions on actions that a channel could not override.
func dropNewerActions(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for name, field := range v {
			v[name] = dropNewerActions(field)
		}
	case []any:
		maySend := slices.Contains(v, any("CREATE_MESSAGE"))
		return slices.DeleteFunc(v, func(item any) bool {
			decision, _ := dropNewerActions(item).(map[string]any)
			return maySend && item == "REPLY_IN_THREADS" ||
				slices.Contains([]any{"REPLY_IN_THREADS", "EMBED_LINKS", "CREATE_POLL"}, decision["action"])
		})
	}
	return value
}

// dropEventPermissions removes the permissions for events where an upgrade adds them: beside that for managing channels.
func dropEventPermissions(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for name, field := range v {
			v[name] = dropEventPermissions(field)
		}
		text, _ := v["permissions"].(string)
		bits, _ := strconv.ParseUint(text, 10, 64)
		if p := discord.Permissions(bits); p&discord.ManageChannels != 0 && p != discord.AllPermissions {
			v["permissions"] = fmt.Sprintf("%d", p&^(discord.CreateEvents|discord.ManageEvents))
		}
	case []any:
		managesChannels := slices.Contains(v, any("UPDATE_CHANNEL"))
		return slices.DeleteFunc(v, func(item any) bool {
			dropEventPermissions(item)
			return managesChannels && (item == "CREATE_EVENTS" || item == "MANAGE_EVENTS")
		})
	}
	return value
}

// dropOverwriteEntries removes the entries from a bot's audit log that no release before 1.0.0 had.
func dropOverwriteEntries(answer any) {
	log, _ := answer.(map[string]any)
	if entries, isLog := log["audit_log_entries"].([]any); isLog {
		log["audit_log_entries"] = slices.DeleteFunc(entries, func(entry any) bool {
			return slices.Contains([]string{"13", "14", "15"}, fmt.Sprint(entry.(map[string]any)["action_type"]))
		})
	}
}

func sortByConversation(list any) {
	id := func(count any) string {
		return fmt.Sprint(count.(map[string]any)["channelId"], count.(map[string]any)["directMessageGroupId"])
	}
	slices.SortStableFunc(list.([]any), func(a, b any) int { return strings.Compare(id(a), id(b)) })
}

var unorderedLists = regexp.MustCompile(`\.permission_overwrites$|/(audit-log|reports|moderation).*\.users$|\.nicknames$`)

func sortByID(list []any) {
	id := func(item any) string { return fmt.Sprint(item.(map[string]any)["id"], item.(map[string]any)["userId"]) }
	slices.SortFunc(list, func(a, b any) int { return strings.Compare(id(a), id(b)) })
}

// changingValues matches the differences in values that depend on the time, the machine, the build and the logins of the test.
var changingValues = regexp.MustCompile(strings.Join([]string{
	`^/api/auth/sessions is another list`, `/signed-url\.(url|expiresAt) `, `^/api/account/export has another content`,
	`^/api/storage/instance\.server\.`, `^/api/(start\.(serverTime|version)|instance/console|instance/nodes).*, was `,
	`^READY\.session_id is "`, `\.(tokenUsedAt|lastSeen) is "`, `/newcomers\?.*\.since is "`,
	// Each start repeats the alert of a current raid.
	`^/api/reports/community/.*=open\.reports\[\]\.(updatedAt is "|count is (4, was 3|5, was 4))`,
	// These contain times that shiftTimes can't reach.
	`audit.*\.continuationToken is "`, `\.interaction(_metadata)?\.id is "\d+"`,
}, "|"))

// correctedValues matches the differences in values that were wrong in a release, and in those before it.
var correctedValues = map[release][]string{
	firstRelease: {
		`^/api/instance/settings\.vapidSubject is null`, // push services refused the default
		`^/api/invite.*\.disabled is true`,              // the users who created them may not invite any more
	},
	thirdRelease: {
		`^/api/v10/.*/invites is another list: \[\{`, // managers see the invites of all members
		`\.last_message_id is .*, was null`,
		// The top role can manage a private channel without being its member.
		`^/api/channel-membership/channel/\S+ has the status 200, was 403`,
		`/permissions/me\S*actions is another list: .*, was \["MANAGE_CHANNEL_PERMISSIONS"\]$`,
	},
	fourthRelease: {
		fmt.Sprintf(`\.permissions is "%d"`, discord.AllPermissions), // a bot with every permission is an administrator
	},
	fifthRelease: {
		`^/api/livekit/clips/user/\S+\.channelId is null`, // the caller can't read that channel
	},
}

// expectsLoss reports whether a difference from an answer of the release is no loss.
func (r release) expectsLoss(difference string) bool {
	var corrected []string
	for _, later := range releases[slices.Index(releases, r):] {
		corrected = append(corrected, correctedValues[later]...)
	}
	return changingValues.MatchString(difference) || slices.ContainsFunc(corrected, func(pattern string) bool {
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
