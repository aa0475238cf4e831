package servertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

const smallestPart = protocol.MinPartSize

// resumable is a user's upload in parts.
type resumable struct {
	*testing.T
	stage            *stage
	node             int    // which gets the requests
	dir              string // of the storage
	user, token, key string
}

func (r resumable) onOtherNode() resumable { r.node = 1 - r.node; return r }
func (r resumable) withNewKey() resumable  { r.key = newID().String(); return r }

func (r resumable) send(method, suffix, body string) answer {
	return sendJSON(r.T, method, r.stage.nodes[r.node].url()+"/api/uploads/"+r.key+suffix, body, "Authorization: Bearer "+r.token)
}

func (r resumable) create(size int) answer {
	return r.send("PUT", "", fmt.Sprintf(`{"filename":"../a","size":%d,"resourceType":"MESSAGE_ATTACHMENT","description":"Alt"}`, size))
}

func (r resumable) put(offset int, part []byte) answer {
	return r.send("PUT", fmt.Sprint("/content?offset=", offset), string(part))
}

func (r resumable) sendAll(content []byte) {
	r.Helper()
	r.expect(r.create(len(content)), 0)
	for start := 0; start < len(content); start += protocol.MaxPartSize {
		end := min(start+protocol.MaxPartSize, len(content))
		r.expect(r.put(start, content[start:end]), end)
	}
}

func (r resumable) finish() (a answer) {
	await(r, "the parts are joined", func() bool {
		a = r.send("POST", "/finish", "")
		return a.status != 429 && gjson.Get(a.body, "file").Raw != "null"
	})
	return a
}

// expect checks the number of received bytes or the reason of a refusal, and returns the file, if any.
func (r resumable) expect(a answer, want any) *protocol.File {
	r.Helper()
	var state protocol.Upload
	got := gjson.Get(a.body, "errorCode").Str + gjson.Get(a.body, "receivedBytes").Raw
	if err := json.Unmarshal([]byte(a.body), &state); err != nil || got != fmt.Sprint(want) {
		r.Fatalf("got %s, want %v", a, want)
	}
	return state.File
}

func (r resumable) uploadWhole(content []byte) answer {
	fields := map[string]any{"resourceType": protocol.FileAttachment, "description": "Alt"}
	return uploader{r.T, r.stage.nodes[0], r.token}.try("../a", "", bytes.NewReader(content), fields)
}

func (r resumable) parts() []string { return filesUnder(filepath.Join(r.dir, "parts")) }

func (r resumable) change(assignments string) {
	r.stage.exec(r.T, `UPDATE upload SET `+assignments+` WHERE key = $1::uuid`, r.key)
}

func (r resumable) setQuota(bytes int) {
	r.stage.exec(r.T, `UPDATE app_user SET storage_quota_bytes = $2 WHERE id = $1::uuid`, r.user, bytes)
}

func TestResumableUploads(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2, "--rate-limits", "on")
	testResumableUploads(t, newStage(t, url, nodes...), nodes[0].filesDir())
}

func TestResumableUploadsInBucket(t *testing.T) {
	testenv.Part(t, "server")
	bucket, dir := s3test.Start(t)
	url := pgtest.URL(t)
	testResumableUploads(t, newStage(t, url, startCluster(t, url, 2, "--blob-url", bucket)...), dir)
}

func testResumableUploads(t *testing.T, stage *stage, dir string) {
	run := func(name string, check func(resumable)) {
		t.Run(name, func(t *testing.T) {
			scene := stage.newScene(t, personaOf('m'))
			stage.exec(t, `UPDATE file SET uploaded_by = NULL WHERE uploaded_by = $1::uuid`, scene.vars["me"]) // frees the quota
			check(resumable{T: t, stage: stage, dir: dir, user: scene.vars["me"], token: scene.token}.withNewKey())
		})
	}
	run("repeated requests", resumable.checkRepeats)
	run("two tabs", resumable.checkTwoTabs)
	run("same checks", resumable.checkLikeWholeFile)
	run("single part", resumable.checkSinglePart)
	run("cleanup", resumable.checkCleanup)
	run("limits", resumable.checkLimits)
	run("takeover", resumable.checkTakeover)
	expectCleanLogs(t, stage.nodes...)
}

// countingLines returns content in which a misplaced part changes the checksum.
func countingLines(size int) (text []byte) {
	for len(text) < size {
		text = fmt.Appendln(text, len(text))
	}
	return text[:size]
}

func (r resumable) checkRepeats() {
	content, other := countingLines(smallestPart+10), r.onOtherNode()
	size, first, last := len(content), content[:smallestPart], content[smallestPart:]
	r.expect(r.create(size), 0)
	r.expect(r.put(smallestPart, last), 0)
	r.expect(r.put(1<<36, last), 0)
	r.expect(r.put(-1, first), "VALIDATION_FAILED")
	r.expect(r.put(0, first[1:]), "BAD_REQUEST")
	r.expect(r.put(0, first), smallestPart)
	r.expect(other.put(0, content), smallestPart)
	r.expect(other.create(size), smallestPart)
	r.expect(r.finish(), "UPLOAD_INCOMPLETE")
	r.expect(r.put(smallestPart, first), "BAD_REQUEST")

	stranger := r
	stranger.token = r.stage.newScene(r.T, personaOf('O')).token
	r.expect(stranger.put(smallestPart, last), "UPLOAD_NOT_FOUND")
	r.expect(stranger.finish(), "UPLOAD_NOT_FOUND")
	stranger.send("DELETE", "", "")

	r.expect(other.put(smallestPart, last), size)
	file := r.expect(r.finish(), size)
	r.send("DELETE", "", "")
	for _, again := range []answer{other.finish(), r.create(size), r.put(size, nil)} {
		if r.expect(again, size).ID != file.ID {
			r.Errorf("got %s, want the file %s", again, file.ID)
		}
	}
	r.stage.exec(r.T, `UPDATE file SET deleted_at = now() WHERE id = $1`, file.ID)
	r.expect(r.create(size), 0)
}

func (r resumable) checkTwoTabs() {
	content := countingLines(20 * smallestPart)
	var tabs sync.WaitGroup
	var results [2]answer
	for i, tab := range []resumable{r, r.onOtherNode()} {
		tabs.Go(func() {
			a := tab.create(len(content))
			for range 20 {
				start := int(gjson.Get(a.body, "receivedBytes").Int())
				a = tab.put(start, content[start:min(start+smallestPart+i*1000, len(content))])
			}
			results[i] = tab.finish()
		})
	}
	tabs.Wait()
	if used, files := r.stage.storageUsed(r.T, r.user); used != int64(len(content)) || files != 1 || results[0] != results[1] {
		r.Errorf("%d files have %d bytes, and the tabs got %v", files, used, results)
	}
	if r.expect(results[0], len(content)).Checksum != gjson.Get(r.uploadWhole(content).body, "checksum").Str {
		r.Error("the content has changed")
	}
	await(r, "the parts are deleted", func() bool { return len(r.parts()) == 0 })
}

func (r resumable) checkLikeWholeFile() {
	const headerEnd = 33
	video, _ := io.ReadAll(paddedTo(mp4, int64(testenv.Size(9, 500))*mib))
	for name, content := range map[string][]byte{
		"empty":    nil,
		"video":    video,
		"metadata": slices.Concat(pixel[:headerEnd], []byte("\x00\x00\x00\x05tEXtGPS\x001\x00\x00\x00\x00"), pixel[headerEnd:]),
		"damaged":  slices.Concat(pixel[:headerEnd], bytes.Repeat([]byte{0xff}, 100)),
	} {
		const fields = `[errorCode,filename,mimeType,size,checksum,description,storageType]`
		r.sendAll(content) // another size starts over
		got := r.finish().body
		if file := gjson.Get(got, "file"); file.Exists() {
			got = file.Raw
		}
		if want := r.uploadWhole(content).body; gjson.Get(got, fields).Raw != gjson.Get(want, fields).Raw {
			r.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
	r.send("DELETE", "", "")
}

// twoParts is content that the server has to store in parts.
var twoParts = countingLines(smallestPart + 1)

func (r resumable) sendTwoParts() {
	r.Helper()
	r.expect(r.create(len(twoParts)), 0)
	r.expect(r.put(0, twoParts[:smallestPart]), smallestPart)
	r.expect(r.put(smallestPart, twoParts[smallestPart:]), len(twoParts))
}

func (r resumable) checkSinglePart() {
	content := countingLines(protocol.MaxPartSize)
	r.sendAll(content)
	if parts := r.parts(); len(parts) > 0 {
		r.Errorf("the storage has the parts %v", parts)
	}
	again := r.expect(r.onOtherNode().put(0, content), len(content))
	if file := r.expect(r.finish(), len(content)); again == nil || again.ID != file.ID {
		r.Errorf("got the files %v and %v", again, file)
	}
}

func (r resumable) checkCleanup() {
	expired, discarded := r.withNewKey(), r.withNewKey()
	for _, upload := range []resumable{r, expired, discarded} {
		upload.sendTwoParts()
	}
	expired.change(`expires_at = now()`)
	r.expect(expired.finish(), "UPLOAD_NOT_FOUND")
	discarded.send("DELETE", "", "")
	runJob(r.T, r.stage.db, "file.sweep")
	await(r, "only the needed parts are left", func() bool { return len(r.parts()) == 2 })

	if err := os.Remove(r.parts()[0]); err != nil {
		r.Fatal(err)
	}
	r.expect(r.finish(), "UPLOAD_NOT_FOUND")
	r.sendTwoParts()

	r.stage.exec(r.T, `DELETE FROM app_user WHERE id = $1::uuid`, r.user)
	runJob(r.T, r.stage.db, "file.sweep")
	await(r, "the parts of a deleted account are deleted", func() bool { return len(r.parts()) == 0 })
}

func (r resumable) checkLimits() {
	r.expect(r.create(500*mib+1), "FILE_TOO_LARGE")
	r.expect(r.create(100*mib+1), 0)
	r.expect(r.put(0, countingLines(smallestPart)), "FILE_TOO_LARGE") // only a video can be that large

	r.setQuota(len(twoParts))
	r.sendTwoParts()
	r.expect(r.withNewKey().create(1), "STORAGE_QUOTA_EXCEEDED")
	r.expect(r.uploadWhole(pixel), "STORAGE_QUOTA_EXCEEDED")
	r.setQuota(1)
	r.expect(r.finish(), "STORAGE_QUOTA_EXCEEDED")
	r.setQuota(len(pixel))
	r.expect(r.finish(), "UPLOAD_NOT_FOUND") // a refused file isn't joined again
	r.sendAll(pixel)
	r.expect(r.finish(), len(pixel))

	r.stage.exec(r.T, `INSERT INTO upload (user_id, key, request, size, expires_at)
		SELECT $1::uuid, gen_random_uuid(), '{}', 0, 'infinity' FROM generate_series(2, $2::int)`, r.user, protocol.MaxUnfinishedUploads)
	r.expect(r.withNewKey().create(0), 0)
	r.expect(r.withNewKey().create(0), "TOO_MANY_UPLOADS")
}

// checkTakeover makes joining outlast its request and its claim, so that both nodes try to store the file.
func (r resumable) checkTakeover() {
	r.sendTwoParts()
	tx, err := r.stage.db.Begin(within(r))
	if err != nil {
		r.Fatal(err)
	}
	defer tx.Rollback(r.Context())
	if _, err := tx.Exec(within(r), `LOCK TABLE upload_part`); err != nil {
		r.Fatal(err)
	}
	for _, via := range []resumable{r, r.onOtherNode()} {
		r.change(`claimed_until = NULL`)
		if file := r.expect(via.send("POST", "/finish", ""), len(twoParts)); file != nil {
			r.Errorf("got %+v before the parts were read", file)
		}
	}
	_ = tx.Rollback(r.Context())
	r.expect(r.finish(), len(twoParts))
	if _, files := r.stage.storageUsed(r.T, r.user); files != 1 {
		r.Errorf("%d files are stored, want 1", files)
	}
}
