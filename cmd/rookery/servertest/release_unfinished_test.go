package servertest

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
)

const unfinishedFile = "unfinished.json.gz"

// uploadHalf is each of the two parts of an interrupted upload.
var uploadHalf = bytes.Repeat([]byte("log\n"), 1<<16)

// addUnfinished interrupts an upload, and returns the variables that checkUnfinished needs.
func (s *script) addUnfinished() map[string]string {
	upload := resumable{T: s.t, stage: s.stage, token: s.token}.withNewKey()
	upload.expect(upload.create(2*len(uploadHalf)), 0)
	upload.expect(upload.put(0, uploadHalf), len(uploadHalf))
	vars := map[string]string{"upload": upload.key}
	for _, name := range []string{"me.name", "owner.name", "community", "attic", "wreck", "hold", "quay", "pier", "jetsam", "castaway"} {
		vars[name] = s.vars[name]
	}
	return vars
}

// checkUnfinished completes the upload that a release has begun, and restores what is in its trash.
func (s *stage) checkUnfinished(t *testing.T, r release) {
	var vars map[string]string
	if err := json.Unmarshal(r.readGzip(t, unfinishedFile), &vars); err != nil {
		t.Fatal(err)
	}
	after := newScript(t, &scene{stage: s, vars: vars})
	for _, user := range []string{"me", "owner"} {
		token, err := s.nodes[0].api().Login(within(t), vars[user+".name"])
		if err != nil {
			t.Fatal(err)
		}
		vars[user+".token"] = token
	}
	upload := resumable{T: t, stage: s, token: after.tokenOf("me"), key: vars["upload"]}
	upload.expect(upload.put(len(uploadHalf), uploadHalf), 2*len(uploadHalf))
	vars["file"] = upload.expect(upload.finish(), 2*len(uploadHalf)).ID.String()
	after.run("restore.txt")
	if vars["quay"] != "" { // since 1.1.0
		after.run("staff-restore.txt")
	}
	if got := getAs(t, s.nodes[0], upload.token, "/api/file/"+vars["file"]); got.body != strings.Repeat(string(uploadHalf), 2) {
		t.Errorf("the completed upload has the status %d and %d bytes", got.status, len(got.body))
	}
}
