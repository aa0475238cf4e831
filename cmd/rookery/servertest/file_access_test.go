package servertest

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestFileRightsEnd removes a user from a private channel, a role, a community and a conversation.
// When the request is answered, the user must have lost access to the files there, on every node and
// also through signed links from before.
func TestFileRightsEnd(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	scene := stage.newScene(t, personaOf('A'))
	target := stage.token(t, scene.id("target"), newID())
	links := map[string]string{}
	expectLink := func(name string, status int, text string) {
		t.Helper()
		for i, n := range nodes {
			if res := fetch(t, "GET", n.url()+links[name], ""); res.StatusCode != status || !strings.Contains(res.body, text) {
				t.Errorf("link to the file of %s through node %d: got %d %.200s, want %d", name, i, res.StatusCode, res.body, status)
			}
		}
	}
	for _, name := range []string{"message", "secret", "direct"} {
		f := uploader{t, nodes[0], target}.mustUpload(name+".png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": scene.vars[name]})
		var link protocol.SignedURL
		if err := json.Unmarshal([]byte(fetch(t, "GET", nodes[1].url()+"/api/file/"+f.ID.String()+"/signed-url", target).body), &link); err != nil {
			t.Fatal(err)
		}
		links[name] = link.URL
		expectLink(name, 200, string(pixel))
	}
	for name, refusal := range map[string]struct{ user, text string }{
		"secret": {"witness", "You must be a member of this private channel to access this file"},
		"direct": {"stranger", "You must be a member of this conversation to access this file"},
	} {
		path, _, _ := strings.Cut(links[name], "?")
		if res := fetch(t, "GET", nodes[1].url()+path, stage.token(t, scene.id(refusal.user), newID())); res.StatusCode != http.StatusForbidden || !strings.Contains(res.body, refusal.text) {
			t.Errorf("file of %s as %s: got %d %s, want 403", name, refusal.user, res.StatusCode, res.body)
		}
	}
	admin := nodes[0].api().WithToken(stage.token(t, scene.id("founder"), newID()))
	remove := func(api load.API, method, path string) {
		t.Helper()
		if err := api.Call(within(t), method, path, map[string]any{}, nil); err != nil {
			t.Fatal(err)
		}
	}
	remove(admin, "DELETE", "/api/channel-membership/channel/"+scene.vars["hidden"]+"/user/"+scene.vars["target"])
	expectLink("secret", 403, "You must be a member of this private channel to access this file")
	expectLink("message", 200, "")
	for _, role := range []string{"memberRole", "given"} {
		remove(admin, "DELETE", "/api/roles/community/"+scene.vars["community"]+"/users/"+scene.vars["target"]+"/roles/"+scene.vars[role])
	}
	expectLink("message", 403, "Forbidden resource") // the user is still a member, but may not read messages
	remove(admin, "POST", "/api/moderation/kick/"+scene.vars["community"]+"/"+scene.vars["target"])
	expectLink("message", 403, "You must be a member of this community to access this file")
	expectLink("direct", 200, "")
	remove(nodes[1].api().WithToken(target), "DELETE", "/api/direct-messages/"+scene.vars["dm"]+"/members/me")
	expectLink("direct", 403, "You must be a member of this conversation to access this file")
}

// TestFilesUploadedFirst attaches files to a message after their upload, in three ways. Everybody
// who may read the message must then have access to its file.
func TestFilesUploadedFirst(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	n := stage.nodes[0]
	scene := stage.newScene(t, personaOf('m'))
	u, me := uploader{t, n, scene.token}, n.api().WithToken(scene.token)
	witness, stranger := stage.token(t, scene.id("witness"), newID()), stage.token(t, scene.id("stranger"), newID())
	spans := []map[string]any{{"type": "PLAINTEXT", "text": "look"}}
	for _, tt := range []struct{ name, method, path string }{
		{"sent with the message", "POST", "/api/messages"},
		{"added by an edit", "PATCH", "/api/messages/" + scene.vars["own"]},
		{"attached afterwards", "POST", "/api/messages/" + scene.vars["own"] + "/attachments"},
	} {
		f := u.mustUpload("a.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"})
		fileURL := n.url() + "/api/file/" + f.ID.String()
		if res := fetch(t, "GET", fileURL, scene.token); res.StatusCode != http.StatusForbidden {
			t.Errorf("file before it is %s: got %d, want 403", tt.name, res.StatusCode)
		}
		body := map[string]any{"channelId": scene.vars["general"], "spans": spans, "attachments": []string{f.ID.String()}, "fileId": f.ID.String()}
		if tt.method == "PATCH" {
			delete(body, "channelId")
		}
		if err := me.Call(within(t), tt.method, tt.path, body, nil); err != nil {
			t.Fatal(err)
		}
		for path, status := range map[string]int{"": 200, "/metadata": 200, "/signed-url": 200, "/thumbnail": 200} {
			for user, token := range map[string]string{"author": scene.token, "member": witness} {
				if res := fetch(t, "GET", fileURL+path, token); res.StatusCode != status {
					t.Errorf("file %s, %s as %s: got %d %.200s, want %d", tt.name, path, user, res.StatusCode, res.body, status)
				}
			}
			if res := fetch(t, "GET", fileURL+path, stranger); res.StatusCode != http.StatusForbidden {
				t.Errorf("file %s, %s as a user without access: got %d %.200s, want 403", tt.name, path, res.StatusCode, res.body)
			}
		}
	}
}
