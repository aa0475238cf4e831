package servertest

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

// publicOrigin is a --public-url that differs from the address of every node.
const publicOrigin = "http://127.0.0.1:1"

func visit(t *testing.T, n *node, path string, header ...string) response {
	t.Helper()
	return fetch(t, "GET", n.url()+path, "", header...)
}

// publishAll marks any channel as published, with all that was written there so far.
func (s *stage) publishAll(t *testing.T, channel string) {
	t.Helper()
	s.exec(t, `UPDATE channel SET public_periods = '{[-infinity,)}' WHERE id = $1`, channel)
	s.exec(t, `UPDATE channel SET publication = '{"language":"en","includesBots":false}' WHERE id = $1`, channel)
}

// tracesOfPost returns the paths that show a post with a picture, and a text that each then contains.
func tracesOfPost(channel, post, file, text string) map[string]string {
	return map[string]string{
		"/public/posts/" + post:                         text,
		"/public/channels/" + channel:                   text,
		"/public/channels/" + channel + "/feed.xml":     text,
		"/public/sitemap_" + channel + "_0.xml":         post,
		"/public/files/" + post + "/" + file:            "PNG",
		"/public/files/" + post + "/" + file + "?w=960": "PNG",
	}
}

func expectSameResponse(t *testing.T, what string, got, want response) {
	t.Helper()
	for _, r := range []response{got, want} {
		r.Header.Del("Date")
		r.Header.Del("X-Request-Id")
	}
	if got.StatusCode != want.StatusCode || got.body != want.body || !reflect.DeepEqual(got.Header, want.Header) {
		t.Errorf("%s: got %d %v %.300s, want %d %v %.300s", what, got.StatusCode, got.Header, got.body, want.StatusCode, want.Header, want.body)
	}
}

// publicForum is a scene whose forum is published. The member "target" has written the post $question with the picture $photo.
type publicForum struct {
	*scene
	t *testing.T
}

func newPublicForum(t *testing.T, stage *stage) publicForum {
	t.Helper()
	f := publicForum{stage.newScene(t, personaOf('A')), t}
	f.sql(`UPDATE app_user SET created_at = '2020-01-01', display_name = 'Tamsin' WHERE id = '$target'`)
	f.as("me", "PUT /api/channels/$forum/publication {}")
	upload := uploader{t, stage.nodes[0], stage.token(t, f.id("target"), newID())}
	f.vars["photo"] = upload.mustUpload("hull.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"}).ID.String()
	f.vars["question"] = f.write("target",
		`POST /api/forums/$forum/posts {"name":"Which glue?","spans":[{"type":"PLAINTEXT","text":"oily larch"}],"attachments":["$photo"]}`)
	return f
}

func (f publicForum) expand(text string) string {
	return variable.ReplaceAllStringFunc(text, func(name string) string { return f.vars[name[1:]] })
}

func (f publicForum) sql(statement string) { f.stage.exec(f.t, f.expand(statement)) }

// as sends "METHOD path JSON" as a user of the scene, and returns the ID in the reply.
func (f publicForum) as(user, request string) string {
	f.t.Helper()
	parts := strings.SplitN(f.expand(request), " ", 3)
	var reply struct{ ID string }
	var into any
	if parts[0] == "POST" {
		into = &reply
	}
	api := f.stage.nodes[0].api().WithToken(f.stage.token(f.t, f.id(user), newID()))
	if err := api.Call(within(f.t), parts[0], parts[1], json.RawMessage(parts[2]), into); err != nil {
		f.t.Fatal(err)
	}
	return reply.ID
}

// write sends a message, and waits until it is stored.
func (f publicForum) write(user, request string) string {
	f.t.Helper()
	id := f.as(user, request)
	await(f.t, "the message is stored", func() (isStored bool) {
		return f.stage.db.QueryRow(within(f.t), `SELECT true FROM message WHERE id = $1`, id).Scan(&isStored) == nil
	})
	return id
}

func (f publicForum) reply(user, text string) string {
	f.t.Helper()
	return f.write(user, `POST /api/threads/$question/replies {"parentMessageId":"$question","spans":[{"type":"PLAINTEXT","text":"`+text+`"}]}`)
}

func (f publicForum) visit(path string, header ...string) response {
	f.t.Helper()
	return visit(f.t, f.stage.nodes[0], f.expand(path), header...)
}

// expect checks on every node that a path shows each text, or lacks it if it begins with "!".
func (f publicForum) expect(path string, texts ...string) {
	f.t.Helper()
	for _, n := range f.stage.nodes {
		got := visit(f.t, n, f.expand(path))
		for _, text := range texts {
			if wanted, isAbsent := strings.CutPrefix(f.expand(text), "!"); strings.Contains(got.body, wanted) == isAbsent {
				f.t.Errorf("%s: want %q, got %d %.6000s", path, text, got.StatusCode, got.body)
			}
		}
	}
}
