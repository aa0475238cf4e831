package servertest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestImportUpload uploads exports in parts as the web client does. The upload and the import continue after interruptions.
func TestImportUpload(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	u := &importUploader{n: n, token: owner.Token}
	u.checkMemberRefused(t, owner.Invite)

	random := make([]byte, protocol.ImportPartSize)
	_, _ = rand.NewChaCha8([32]byte{}).Read(random) // never fails
	export := readFile(t, archivetest.Files{
		"users.json":             `[{"id":"U1","team_id":"T1","name":"ann","profile":{"display_name":"Ann"}}]`,
		"channels.json":          `[{"id":"C1","name":"plants","created":1700000000,"members":["U1"]}]`,
		"plants/2023-11-14.json": `[{"user":"U1","text":"first","ts":"1700000001.000100"},{"user":"U1","text":"second","ts":"1700000001.000200"}]`,
		"random.bin":             string(random), // so that the export needs two parts
	}.Zip(t, "export.zip"))
	i := u.create(t, "slack", "Garden Club Slack export.zip", len(export))
	u.uploadWithInterruptions(t, i.ID, export)
	i = u.awaitState(t, i.ID, protocol.ImportReady)
	if !slices.Contains(i.Found, protocol.ImportCount{Kind: "messages", Count: 2}) {
		t.Errorf("the server has found %+v, want 2 messages", i.Found)
	}

	// While the test has the lock of imports, this one cannot end.
	const importLock = 0x696d706f
	db := connectDatabase(t, url)
	if _, err := db.Exec(within(t), `SELECT pg_advisory_lock($1::integer, 0)`, importLock); err != nil {
		t.Fatal(err)
	}
	u.call(t, "POST", "/"+i.ID.String()+"/start", nil, &i)
	await(t, "the import runs", func() bool {
		i = u.find(t, i.ID)
		return i.Progress != nil && i.Progress.Phase == "IMPORTING"
	})
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	n.start()
	if _, err := db.Exec(within(t), `SELECT pg_advisory_unlock($1::integer, 0)`, importLock); err != nil {
		t.Fatal(err)
	}
	i = u.awaitState(t, i.ID, protocol.ImportDone)
	if i.Result == nil || !slices.Contains(i.Result.Kinds, protocol.ImportedKind{Kind: "messages", Imported: 2}) {
		t.Errorf("the result is %+v, want 2 imported messages", i.Result)
	}
	api := n.api().WithToken(owner.Token)
	history, err := api.History(within(t), findChannel(t, api, "Garden Club", "plants"))
	if err != nil || len(history) != 2 || history[0].Text() != "second" {
		t.Errorf("the channel has %+v, %v", history, err)
	}
	u.checkWrongFiles(t)
	u.checkMixedParts(t, export)
	expectCleanLogs(t, n)
}

// importUploader uploads exports as an owner of the instance.
type importUploader struct {
	n     *node
	token string
}

const importsPath = "/api/instance/imports"

func (u *importUploader) call(t *testing.T, method, path string, body, reply any) {
	t.Helper()
	if err := u.n.api().WithToken(u.token).Call(within(t), method, importsPath+path, body, reply); err != nil {
		t.Fatal(err)
	}
}

func (u *importUploader) create(t *testing.T, source, name string, size int) (i protocol.Import) {
	t.Helper()
	u.call(t, "POST", "", map[string]any{"source": source, "fileName": name, "fileSize": size, "fileModifiedAt": "2024-01-02T03:04:05.000Z"}, &i)
	return i
}

func (u *importUploader) find(t *testing.T, id protocol.AnyID) protocol.Import {
	t.Helper()
	var list []protocol.Import
	u.call(t, "GET", "", nil, &list)
	at := slices.IndexFunc(list, func(i protocol.Import) bool { return i.ID == id })
	if at < 0 {
		t.Fatalf("the import %s is not in %+v", id, list)
	}
	return list[at]
}

func (u *importUploader) awaitState(t *testing.T, id protocol.AnyID, state string) (i protocol.Import) {
	t.Helper()
	await(t, "the import is "+state, func() bool {
		i = u.find(t, id)
		if i.Error != nil && state != protocol.ImportFailed {
			t.Fatal(*i.Error)
		}
		return i.State == state
	})
	return i
}

// send uploads a part. It returns the status of the answer, or an error if there is none.
func (u *importUploader) send(t *testing.T, id protocol.AnyID, number int, part io.Reader, size int) (i protocol.Import, status int, err error) {
	t.Helper()
	req, err := http.NewRequestWithContext(within(t), "PUT", fmt.Sprintf("%s%s/%s/parts?number=%d", u.n.url(), importsPath, id, number), part)
	if err != nil {
		t.Fatal(err)
	}
	req.ContentLength = int64(size)
	req.Header.Set("Authorization", "Bearer "+u.token)
	req.Header.Set("Content-Type", "application/octet-stream")
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return i, 0, err
	}
	defer res.Body.Close()
	if res.StatusCode == http.StatusOK {
		err = json.NewDecoder(res.Body).Decode(&i)
	}
	return i, res.StatusCode, err
}

// uploadWithInterruptions uploads an export of two parts. Before that it makes each mistake that a client can make.
func (u *importUploader) uploadWithInterruptions(t *testing.T, id protocol.AnyID, export []byte) {
	t.Helper()
	first, last := export[:protocol.ImportPartSize], export[protocol.ImportPartSize:]
	lost := io.MultiReader(bytes.NewReader(first[:100_000]), iotest.ErrReader(errors.New("the connection is lost")))
	if _, _, err := u.send(t, id, 0, lost, len(first)); err == nil {
		t.Error("half a part was accepted")
	}
	for _, step := range []struct {
		name             string
		number           int
		part             []byte
		status, received int
		state            string
	}{
		{"a later part", 1, last, 200, 0, protocol.ImportUploading},
		{"a part that is too short", 0, first[1:], 400, 0, ""},
		{"the first part", 0, first, 200, 1, protocol.ImportUploading},
		{"the first part again", 0, first, 200, 1, protocol.ImportUploading},
		{"a part that is too long", 1, first, 400, 0, ""},
		{"the last part", 1, last, 200, 2, protocol.ImportChecking},
	} {
		i, status, err := u.send(t, id, step.number, bytes.NewReader(step.part), len(step.part))
		if err != nil || status != step.status || i.ReceivedParts != step.received || i.State != step.state {
			t.Errorf("%s: status %d, %+v, %v", step.name, status, i, err)
		}
	}
}

// checkMixedParts uploads an export with both routes, as when a rolling upgrade is interrupted.
func (u *importUploader) checkMixedParts(t *testing.T, export []byte) {
	t.Helper()
	i := u.create(t, "slack", "export.zip", len(export))
	for _, step := range []struct {
		route                string
		start, end, received int
	}{
		{"content?offset=", 0, 50_000, 50_000},
		{"content?offset=", 0, 60_000, 50_000},
		{"parts?number=", 0, protocol.ImportPartSize, protocol.ImportPartSize},
		{"content?offset=", protocol.ImportPartSize, len(export), len(export)},
	} {
		url := fmt.Sprintf("%s%s/%s/%s%d", u.n.url(), importsPath, i.ID, step.route, step.start)
		a := sendJSON(t, "PUT", url, string(export[step.start:step.end]), "Authorization: Bearer "+u.token)
		if !strings.Contains(a.body, fmt.Sprintf(`"receivedBytes":%d,`, step.received)) {
			t.Fatalf("%+v: %s", step, a)
		}
	}
	u.awaitState(t, i.ID, protocol.ImportReady)
}

// checkWrongFiles uploads files that are no exports of the chosen platform. The errors say what to do.
func (u *importUploader) checkWrongFiles(t *testing.T) {
	t.Helper()
	mattermost := readFile(t, archivetest.Files{"import.jsonl": `{"type":"version","version":1}` + "\n" + `{"type":"team","team":{"name":"club"}}`}.Zip(t, "export.zip"))
	for _, wrong := range []struct {
		file []byte
		want string
	}{
		{[]byte("no zip file"), "The server cannot read export.zip: it is neither a zip file nor a JSON file, or only the beginning of one. Delete this import, and upload the ZIP file"},
		{mattermost, "export.zip is an export of Mattermost, not of Slack. Delete this import, and choose Mattermost for a new one."},
	} {
		i := u.create(t, "slack", "export.zip", len(wrong.file))
		if _, status, err := u.send(t, i.ID, 0, bytes.NewReader(wrong.file), len(wrong.file)); status != http.StatusOK {
			t.Fatalf("status %d, %v", status, err)
		}
		i = u.awaitState(t, i.ID, protocol.ImportFailed)
		if i.Error == nil || !strings.HasPrefix(*i.Error, wrong.want) {
			t.Errorf("the error is %q, want %q", *i.Error, wrong.want)
		}
		u.call(t, "DELETE", "/"+i.ID.String(), nil, nil)
	}
}

func (u *importUploader) checkMemberRefused(t *testing.T, invite string) {
	t.Helper()
	_, token, err := u.n.api().Register(within(t), "mia", invite)
	if err != nil {
		t.Fatal(err)
	}
	err = u.n.api().WithToken(token).Call(within(t), "GET", importsPath, nil, nil)
	if refused, ok := errors.AsType[*load.StatusError](err); !ok || refused.Status != http.StatusForbidden {
		t.Errorf("a member gets %v, want 403", err)
	}
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return content
}
