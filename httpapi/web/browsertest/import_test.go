package browsertest

import (
	"archive/zip"
	"bytes"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestImport has the owner import an export of Slack. The upload is interrupted after the first part.
func TestImport(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Go("/instance/overview")
	bea.Click("Communities")
	bea.Click("Imports")
	bea.See("New community name")
	webtest.Eval[bool](bea, `(() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File(["Buy bulbs"], "notes.txt"));
		return !find("control", "Choose file").dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
	})()`)
	bea.See("The export must be a ZIP file.")

	export := slackExport(t)
	webtest.Eval[bool](bea, `(() => {
		const { send } = XMLHttpRequest.prototype;
		let count = 0;
		XMLHttpRequest.prototype.send = function (body) { if (count++ === 0) send.call(this, body); };
		return true;
	})()`)
	bea.Fill("New community name", "Garden Club")
	bea.AttachFile("Choose file", export)
	bea.See("256 kB of 4.8 MB")
	bea.Open("/instance/import")
	bea.See("Upload paused")
	showThemes(bea, "import-paused")
	bea.Attach("Choose file again", "other.zip", []byte("PK"))
	bea.See("That's a different file")
	bea.AttachFile("Choose file again", export)
	bea.See("Ready")
	showThemes(bea, "import-ready")
	bea.Click("Import")
	bea.See("Complete")
	bea.See("Already present")
	showThemes(bea, "import-complete")
	bea.Resize(webtest.Phone)
	showThemes(bea, "import-complete-phone")
	bea.Resize(webtest.Desktop)

	bea.Click("Users")
	bea.Click("Ann")
	bea.See("Create claim link")
	bea.Go("/instance/communities")
	bea.See("Garden Club")

	bea.Go("/instance/import")
	bea.Click("Delete import of Garden")
	bea.See("Delete import?")
	bea.Click("Delete")
	bea.SeeNot("Complete")

	for _, export := range []struct{ platform, file, content, community string }{
		{"Discord", "Boat House - Talk - quay.json", `{"guild": {"id": "1100000000000000000", "name": "Boat House"},
			"channel": {"id": "1100000000000000001", "type": "GuildTextChat", "name": "quay"}, "messages": [
			{"id": "1200000000000000000", "type": "Default", "timestamp": "2024-02-28T00:00:00+00:00", "content": "Low tide",
				"author": {"id": "1100000000000000002", "name": "eve"}}], "messageCount": 1}`, "Boat House"},
		{"Mattermost", "import.jsonl", `{"type":"version","version":1}
			{"type":"team","team":{"name":"mill","display_name":"Old Mill","type":"O"}}
			{"type":"channel","channel":{"team":"mill","name":"wheel","display_name":"Wheel","type":"O"}}
			{"type":"user","user":{"username":"max","teams":[{"name":"mill","channels":[{"name":"wheel"}]}]}}
			{"type":"post","post":{"team":"mill","channel":"wheel","user":"max","message":"It turns","create_at":1700000001000}}`, "Old Mill"},
	} {
		bea.Go("/instance/import")
		bea.Click(export.platform)
		if export.platform == "Discord" {
			bea.Click("Export file")
		}
		bea.Attach("Choose file", export.platform+".zip", zipOf(t, map[string]string{export.file: export.content}))
		bea.See("Ready")
		bea.Click("Import")
		bea.See("Complete")
		bea.Go("/instance/communities")
		bea.See(export.community)
		bea.Go("/instance/import")
		bea.Click("Delete import of")
		bea.See("Delete import?")
		bea.Click("Delete")
		bea.SeeNot("Complete")
	}

	bea.Click("Discord")
	bea.Click("Export file")
	bea.Attach("Choose file", "quay.json", []byte(`{"guild": {"id": "1100000000000000000", "name": "Boat House"},
		"channel": {"id": "1100000000000000001", "type": "GuildTextChat", "name": "quay"}, "messages": [
		{"id": "1190000000000000000", "type": "Default", "timestamp": "2024-01-01T00:00:00+00:00", "content": "High tide",
			"author": {"id": "1100000000000000002", "name": "eve"}}, {"id": "11`))
	bea.See("1 message is older than messages that are already here.")
	bea.See("appear below the newer messages in: #quay")
	bea.See("Will be skipped")
	bea.See("Will be out of order")
	bea.SeeNot("Will be repaired")
	showThemes(bea, "import-warning")

	noor := server.Join(t, webtest.Desktop, "noor", bea.Invite())
	noor.Go("/instance/import")
	noor.See("You don't have permission to do that.")
}

// TestImportSemaphore moves a Semaphore server in the browser. Its owner corrects a wrong address first.
func TestImportSemaphore(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	anna := server.NewVisitor(t, webtest.Desktop)
	anna.SetUp("anna", "Heron & Hull")
	anna.Go("/instance/import")
	anna.Click("Semaphore")
	const field = "Old database URL"
	database := semaphoretest.Database(t, webtest.Password)
	address, err := url.Parse(database)
	if err != nil {
		t.Fatal(err)
	}
	password, _ := address.User.Password()
	anna.Fill(field, "postgres://semaphore:"+password+"@127.0.0.1:1/semaphore")
	anna.Click("Continue without files")
	anna.See("Can't reach Postgres at 127.0.0.1:1")
	showThemes(anna, "import-semaphore")
	anna.Resize(webtest.Phone)
	showThemes(anna, "import-semaphore-phone")
	anna.Resize(webtest.Desktop)

	anna.Fill(field, database)
	const secret = "moss and driftwood"
	anna.Fill("Refresh secret", secret)
	anna.Attach("Choose file", "uploads.zip", zipOf(t, map[string]string{"uploads/avatar": archivetest.Image}))
	anna.See("Ready")
	showThemes(anna, "import-semaphore-ready")
	anna.Click("Import")
	anna.See("Complete")
	anna.See("Users log in with their old passwords")
	showThemes(anna, "import-semaphore-complete")
	anna.Until(`![document.documentElement.outerHTML, ...[...document.querySelectorAll("input")].map(({ value }) => value)].join().match(/` + password + `|` + secret + `/)`)

	// The first login in the old database. Her browser still has its cookie.
	cookie, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.RegisteredClaims{
		Subject: "00000000-0000-4000-8000-000000000002", ID: "1b000000-0000-4000-8000-000000000001", ExpiresAt: jwt.NewNumericDate(time.Now().Add(time.Hour)),
	}).SignedString([]byte(secret))
	if err != nil {
		t.Fatal(err)
	}
	refresh, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL+"/api/auth/refresh", nil)
	if err != nil {
		t.Fatal(err)
	}
	refresh.AddCookie(&http.Cookie{Name: "refresh_token", Value: cookie})
	reply, err := http.DefaultClient.Do(refresh)
	if err != nil {
		t.Fatal(err)
	}
	if _ = reply.Body.Close(); reply.StatusCode != http.StatusOK {
		t.Errorf("continue a login of the old server: %s", reply.Status)
	}

	old := server.NewVisitor(t, webtest.Desktop)
	old.Open("/login")
	old.Fill("Username", "anna_2")
	old.Fill("Password", webtest.Password)
	old.Click("Log in")
	old.See("first of all")
}

// slackExport writes a small export with a file that needs a second part of the upload. It returns its path.
func slackExport(t *testing.T) string {
	t.Helper()
	files := map[string]string{
		"users.json":    `[{"id":"U1","team_id":"T1","name":"ann","profile":{"real_name":"Ann Example","display_name":"Ann"}}]`,
		"channels.json": `[{"id":"C1","name":"plants","members":["U1"]}]`,
		"plants/2023-11-14.json": `[{"type":"message","user":"U1","text":"The tulips are out","ts":"1700000001.000200",
			"files":[{"id":"F1","name":"plan.txt","mimetype":"text/plain","mode":"hosted","url_private":"https://files.slack.com/plan.txt"}]}]`,
		"__uploads/F1/plan.txt": string(bytes.Repeat([]byte("tulip"), 1_000_000)),
	}
	path := filepath.Join(t.TempDir(), "Garden Slack export Nov 1 2023 - Nov 30 2023.zip")
	if err := os.WriteFile(path, zipOf(t, files), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func zipOf(t *testing.T, files map[string]string) []byte {
	t.Helper()
	var content bytes.Buffer
	w := zip.NewWriter(&content)
	for name, text := range files {
		file, err := w.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store}) // smaller, it would fit into one part
		if err != nil {
			t.Fatal(err)
		}
		if _, err := file.Write([]byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return content.Bytes()
}
