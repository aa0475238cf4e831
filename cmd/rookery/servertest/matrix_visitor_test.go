package servertest

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"testing"
)

// checkPublicPages tries every ID of the visitor's scene in every public path. Only the forum and its posts exist there,
// for every persona, although the private channels are marked as published too.
func (c personaScenes) checkPublicPages(t *testing.T) {
	scene, n := c.byLetter[anonymous.letter], c.stage.nodes[0]
	for _, name := range []string{"forum", "private", "hidden"} {
		c.stage.publishAll(t, scene.vars[name])
	}
	upload := uploader{t, n, c.stage.token(t, scene.id("target"), newID())}
	file := upload.mustUpload("hull.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"}).ID.String()
	c.stage.exec(t, `INSERT INTO message_attachment (id, message_id, file_id, position)
		SELECT gen_random_uuid(), id, $1, 9 FROM message WHERE author_id = $2`, file, scene.id("target"))
	missing := visit(t, n, "/public/posts/"+newID().String())
	for pattern, public := range map[string][]string{
		"/public/channels/%s": {"forum"}, "/public/channels/%s/feed.xml": {"forum"}, "/public/sitemap_%s_0.xml": {"forum"},
		"/public/posts/%s": {"post", "ownPost"}, "/public/files/%s/" + file: {"post"},
	} {
		for name, id := range scene.vars {
			path := fmt.Sprintf(pattern, url.PathEscape(id))
			got := visit(t, n, path)
			if !slices.Contains(public, name) {
				expectSameResponse(t, pattern+" with "+name, got, missing)
				expectSameResponse(t, pattern+" for an owner with "+name, fetch(t, "GET", n.url()+path, c.byLetter['O'].token), missing)
				continue
			}
			if got.StatusCode != http.StatusOK {
				t.Errorf("%s with %s: status %d", pattern, name, got.StatusCode)
			}
			for _, p := range personas {
				expectSameResponse(t, pattern+" for "+p.name, fetch(t, "GET", n.url()+path, c.byLetter[p.letter].token), got)
			}
		}
	}
}
