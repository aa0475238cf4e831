package servertest

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"maps"
	"mime/multipart"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// addQuarantine adds a closed entry of the server's queue with a file, and a quarantine.
func (s *scene) addQuarantine() {
	now := time.Now()
	file := s.setVar("reportedFile", s.insertNew("file", "filename,mime_type,file_type,size,checksum,resource_type,storage_path",
		"a.bin", "application/octet-stream", "OTHER", 0, newID().String(), "MESSAGE_ATTACHMENT", newID().String()))
	s.setVar("fileReport", s.insertNew("report", "kind,subject,status,on_server,evidence,created_at,updated_at",
		"message", newID().String(), "resolved", true, fmt.Sprintf(`[{"files":[{"id":"%s"}]}]`, file), now, now))
	s.setVar("quarantined", s.insertNew("quarantine", "created_at", now))
}

// uniqueImage returns a PNG whose checksum no other test has, and the same image with metadata.
func uniqueImage(t *testing.T) (clean, withMetadata []byte) {
	t.Helper()
	pixels, id := image.NewGray(image.Rect(0, 0, 600, 400)), newID()
	copy(pixels.Pix, id[:])
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, pixels); err != nil {
		t.Fatal(err)
	}
	const afterHeader, textChunk = 33, "\x00\x00\x00\x03tEXta\x00b\xdc\x49\xa2\x3b"
	clean = encoded.Bytes()
	return clean, slices.Concat(clean[:afterHeader], []byte(textChunk), clean[afterHeader:])
}

// quarantineTest has the image $photo in the public post $question of "target", which "witness" has reported as illegal
// in the server's entry $entry. "manager" is a server admin.
type quarantineTest struct {
	*interactionTest
	image, withMetadata []byte
}

func newQuarantineTest(t *testing.T, stage *stage) quarantineTest {
	t.Helper()
	q := quarantineTest{interactionTest: newAccountTrashTest(t, stage)}
	q.image, q.withMetadata = uniqueImage(t)
	forum := publicForum{q.scene, t}
	forum.sql(`UPDATE app_user SET created_at = '2020-01-01' WHERE id = '$target'`)
	forum.sql(`INSERT INTO login_place (user_id, network) VALUES ('$target', '192.0.2.7')`)
	forum.as("me", "PUT /api/channels/$forum/publication {}")
	q.vars["photo"] = q.upload("target", protocol.FileAttachment)
	q.vars["question"] = forum.write("target",
		`POST /api/forums/$forum/posts {"name":"Look","spans":[{"type":"PLAINTEXT","text":"here"}],"attachments":["$photo"]}`)
	q.must("witness", "report.message", `{"messageId":"$question","category":"illegal"}`)
	q.vars["entry"] = q.serverEntries().Get("0.id").Str
	return q
}

func (it *interactionTest) serverEntries() gjson.Result {
	it.t.Helper()
	return it.must("manager", "report.listOnServer", `{"userId":"$target","status":"open"}`).Get("reports")
}

func (q quarantineTest) upload(user, resourceType string) string {
	q.t.Helper()
	fields := map[string]any{"resourceType": resourceType}
	return uploader{q.t, q.stage.nodes[0], q.tokens[user]}.mustUpload("a.png", "image/png", q.image, fields).ID.String()
}

func (q quarantineTest) quarantine() {
	q.t.Helper()
	q.must("manager", "quarantine.add", `{"reportId":"$entry","fileId":"$photo"}`)
}

func (q quarantineTest) listed(caller string) gjson.Result {
	q.t.Helper()
	for token := ""; ; { // other tests fill the list too
		page := q.must(caller, "quarantine.list", `{"continuationToken":"`+token+`"}`)
		found := page.Get(`files.#(id=="` + q.vars["photo"] + `")`)
		if token = page.Get("continuationToken").Str; found.Exists() || token == "" {
			return found
		}
	}
}

func (q quarantineTest) expectRefusedUploads() {
	q.t.Helper()
	for _, resourceType := range []string{protocol.FileAttachment, protocol.FileUserAvatar} {
		for _, content := range [][]byte{q.image, q.withMetadata} {
			got := uploader{q.t, q.stage.nodes[1], q.tokens["witness"]}.try("b.png", "image/png", bytes.NewReader(content),
				map[string]any{"resourceType": resourceType})
			if !strings.Contains(got.body, string(protocol.ReasonFileBlocked)) {
				q.t.Errorf("upload of %d bytes as %s: %s", len(content), resourceType, got)
			}
		}
	}
}

func sendAsBot(b *discordCaller, content []byte) response {
	var form bytes.Buffer
	parts := multipart.NewWriter(&form)
	part, _ := parts.CreateFormFile("files[0]", "c.png")
	part.Write(content)
	parts.Close()
	return b.send("POST", "/channels/$general/messages", &form, "Content-Type: "+parts.FormDataContentType())
}

func TestQuarantineClosesEveryRoute(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	q := newQuarantineTest(t, newStage(t, database, startCluster(t, database, 2, "--public-url", publicOrigin)...))
	q.stage.exec(t, `UPDATE file SET thumbnail_path = storage_path WHERE id = $1`, q.id("photo"))
	q.vars["forward"] = q.must("witness", "message.forward", `{"directMessageGroupId":"$dm","messageId":"$question"}`).Get("id").Str
	q.vars["copy"] = q.upload("witness", protocol.FileAttachment)
	q.must("witness", "dm.send", `{"directMessageGroupId":"$dm","attachments":["$copy"],"spans":[{"type":"PLAINTEXT","text":"again"}]}`)
	bot := newDiscordCaller(t, q.stage)
	q.tokens["botAdmin"] = bot.scene.token
	q.vars["portrait"] = q.upload("botAdmin", protocol.FileUserAvatar)
	q.must("botAdmin", "profile.update", `{"avatar":"$portrait"}`)

	type route struct {
		path, reader string
		isOfAvatar   bool
	}
	hash := *discordCall[discord.User](bot, "GET", "/users/$me", "").Avatar
	ofBot := discordReply[discord.Message](t, sendAsBot(bot, q.image)).Attachments[0].URL
	signed := q.must("witness", "file.signedUrl", `{"id":"$photo"}`).Get("url").Str
	routes := []route{
		{path: "/api/file/$photo?w=320", reader: "witness"},
		{path: "/api/file/$photo", reader: "target"},
		{path: "/api/file/$photo", reader: "manager"}, // as evidence
		{path: "/api/file/$copy", reader: "me"},
		{path: pathFrom("/api/", signed)},
		{path: "/public/files/$question/$photo"},
		{path: "/public/files/$question/$photo?w=320"},
		{path: pathFrom(discord.CDNPath, ofBot)},
		{path: discord.CDNPath + "/avatars/1/" + hash + ".png?size=64", isOfAvatar: true},
		{path: "/api/file/$portrait", reader: "witness", isOfAvatar: true},
	}
	for _, op := range protocol.Operations() {
		if op.Method == "GET" && strings.HasPrefix(op.Path, "/api/file/") {
			routes = append(routes, route{path: strings.Replace(op.Path, "{id}", "$photo", 1), reader: "witness"})
		}
	}
	expectServed := func(when string, attachments, avatars bool) {
		t.Helper()
		for _, r := range routes {
			for _, n := range q.stage.nodes {
				got := fetch(t, "GET", n.url()+publicForum{q.scene, t}.expand(r.path), q.tokens[r.reader]).StatusCode
				want := http.StatusNotFound
				if r.isOfAvatar && avatars || !r.isOfAvatar && attachments {
					want = http.StatusOK
				}
				if got != want {
					t.Errorf("%s, %q gets %d for %s, want %d", when, r.reader, got, r.path, want)
				}
			}
		}
		for _, message := range []string{"question", "forward"} {
			await(t, when+", the "+message+" is up to date", func() bool {
				return q.must("witness", "message.get", `{"id":"$`+message+`"}`).Get("attachments.0").Exists() == attachments
			})
		}
	}
	isExported := func(user string) bool {
		return slices.Contains(slices.Collect(maps.Values(downloadExport(t, q.stage.nodes[0], q.tokens[user]))), string(q.image))
	}
	expectServed("at first", true, true)
	reader := dialNative(t, q.stage.nodes[1], q.tokens["botAdmin"])
	reader.awaitEvent("ready")

	q.quarantine()
	q.quarantine()
	expectServed("in quarantine", false, false)
	reader.awaitEvent(protocol.EventUserProfileUpdated.Name)
	if isExported("target") {
		t.Error("the export has the file")
	}
	q.expect(q.serverEntries(), "0.quarantinedFileIds.0", q.vars["photo"])
	q.expectRefusedUploads()
	if got := sendAsBot(bot, q.image); got.StatusCode != http.StatusBadRequest {
		t.Errorf("a bot uploads the file: %d %s", got.StatusCode, got.body)
	}
	q.expect(q.listed("manager"), "copyCount", "4",
		"copies.0.uploaderId", q.vars["target"], "copies.0.addresses", "", "copies.0.storagePath", "")

	q.must("owner", "quarantine.release", `{"id":"$photo"}`)
	expectServed("after the release", true, false)
	if !isExported("witness") {
		t.Error("the export lacks the released file")
	}
	if !q.isTrue(`array_agg(kind ORDER BY kind) = '{quarantine.add,quarantine.release}' FROM audit_entry WHERE target_id = $1`,
		q.id("photo")) {
		t.Error("the audit log doesn't have one entry for each change")
	}
}

func TestQuarantineOutlastsUploader(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	q := newQuarantineTest(t, sharedStage(t))
	var name, path string
	const selectUpload = `SELECT u.username, f.storage_path FROM file f JOIN app_user u ON u.id = f.uploaded_by WHERE f.id = $1`
	if err := q.stage.db.QueryRow(within(t), selectUpload, q.id("photo")).Scan(&name, &path); err != nil {
		t.Fatal(err)
	}
	onDisk := filepath.Join(q.stage.files, path)
	expectStored := func(when string, want bool) {
		t.Helper()
		runJob(t, q.stage.db, "file.sweep")
		if _, err := os.Stat(onDisk); (err == nil) != want {
			t.Errorf("%s, the file is stored: %t", when, !want)
		}
	}
	// An earlier release has stored the file with its metadata.
	if err := os.WriteFile(onDisk, q.withMetadata, 0o600); err != nil {
		t.Fatal(err)
	}
	q.stage.exec(t, `UPDATE file SET may_have_metadata = true, size = $2, checksum = encode(sha256($3), 'hex') WHERE id = $1`,
		q.id("photo"), len(q.withMetadata), q.withMetadata)
	q.must("manager", "user.ban", `{"id":"$target","banned":true}`)
	q.quarantine()

	q.stage.exec(t, `DELETE FROM report WHERE user_id = $1`, q.id("target"))
	q.stage.exec(t, `UPDATE file SET deleted_at = now() - interval '2 days', trash_id = NULL WHERE id = $1`, q.id("photo"))
	expectStored("after its deletion", true)
	q.must("owner", "user.erase", `{"id":"$target"}`)
	q.stage.exec(t, `UPDATE app_user SET erasing_at = erasing_at - interval '1 minute' WHERE id = $1`, q.id("target"))
	runJob(t, q.stage.db, "account.erase")
	await(t, "the account is erased", func() bool { return q.isTrue(`count(*) = 0 FROM app_user WHERE id = $1`, q.id("target")) })
	q.stage.exec(t, `DELETE FROM file WHERE id = $1`, q.id("photo")) // as the foreign keys do in a purge
	expectStored("after the erasure", true)
	q.expect(q.listed("owner"), "copies.0.uploaderName", name, "copies.0.addresses.0", "192.0.2.7", "copies.0.storagePath", path)

	for _, operation := range []string{"quarantine.delete", "quarantine.release"} {
		for _, caller := range []string{"thief", "manager"} {
			if got := q.try(caller, operation, `{"id":"$photo"}`); got.status != http.StatusForbidden {
				t.Errorf("%s by %s: %s", operation, caller, got)
			}
		}
	}
	q.must("owner", "quarantine.delete", `{"id":"$photo"}`)
	expectStored("after an owner has deleted it", false)
	q.expect(q.listed("owner"), "copyCount", "0", "checksums.#", "2")
	q.expectRefusedUploads()
}

func TestReportInTwoQueues(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	q := newQuarantineTest(t, sharedStage(t))
	inCommunity := func(message string) gjson.Result {
		queue := q.must("me", "report.list", `{"communityId":"$community","status":"open"}`)
		return queue.Get(`reports.#(messageId=="` + q.vars[message] + `")`)
	}
	q.vars["closed"] = inCommunity("question").Get("id").Str
	q.must("me", "report.close", `{"communityId":"$community","reportIds":["$closed"],"status":"dismissed"}`)
	q.expect(q.serverEntries(), "#", "1", "0.complaints.0.category", "illegal", "0.communityId", "$community")

	const shared = `{"messageId":"$direct","category":"spam","sharedCommunityId":"$community"}`
	q.must("witness", "report.message", `{"messageId":"$direct","category":"spam"}`)
	if inCommunity("direct").Exists() {
		t.Error("moderators get a direct message that the reporter hasn't shared")
	}
	q.must("target", "member.leave", `{"communityId":"$community"}`)
	q.expect(q.must("witness", "report.sharedCommunities", `{"userId":"$target"}`), "#", "1", "0.id", q.vars["community"])
	q.must("witness", "report.message", shared)
	q.expect(inCommunity("direct"), "userId", q.vars["target"], "channelId", "")
	q.expect(q.serverEntries(), "#", "2")
	if !q.isTrue(`count(*) = 3 FROM report_complaint WHERE reporter_id = $1 AND NOT is_copy`, q.id("witness")) {
		t.Error("three requests don't count as three reports")
	}

	q.mustFail("witness", "report.message", strings.Replace(shared, "$direct", "$question", 1), protocol.ReasonValidationFailed)
	q.mustFail("witness", "report.user", `{"userId":"$stranger","category":"spam","sharedCommunityId":"$community"}`,
		protocol.ReasonCommunityNotFound)
	q.stage.exec(t, `UPDATE role SET actions = array_remove(actions, 'READ_MEMBER') WHERE community_id = $1`, q.id("community"))
	q.expect(q.must("witness", "report.sharedCommunities", `{"userId":"$me"}`), "#", "0")
	q.mustFail("witness", "report.message", shared, protocol.ReasonCommunityNotFound)
}

func TestRemoveProfileImage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	q := quarantineTest{interactionTest: newAccountTrashTest(t, sharedStage(t)), image: pixel}
	q.vars["portrait"], q.vars["banner"] = q.upload("target", protocol.FileUserAvatar), q.upload("target", protocol.FileUserBanner)
	q.must("target", "profile.update", `{"avatar":"$portrait","banner":"$banner"}`)
	reader := dialNative(t, q.stage.nodes[1], q.tokens["witness"])
	reader.awaitEvent("ready")
	q.must("manager", "user.removeImage", `{"id":"$target","image":"avatar"}`)
	reader.awaitEvent(protocol.EventUserProfileUpdated.Name)
	q.expect(q.must("target", "user.profile", `{}`), "avatarUrl", "", "bannerUrl", q.vars["banner"])
	q.mustFail("witness", "file.metadata", `{"id":"$portrait"}`, protocol.ReasonFileNotFound)
}

// pathFrom returns the end of a URL, beginning with prefix.
func pathFrom(prefix, url string) string {
	_, rest, _ := strings.Cut(url, prefix)
	return prefix + rest
}
