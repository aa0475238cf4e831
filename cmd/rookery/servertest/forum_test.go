package servertest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestForum creates a forum, and finds its posts by pages, filters and searches.
func TestForum(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	type object = map[string]any
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('A'))
	api := stage.nodes[0].api().WithToken(scene.token)
	call := func(method, path string, body, reply any) {
		t.Helper()
		if err := api.Call(within(t), method, path, body, reply); err != nil {
			t.Fatalf("%s %s: %v", method, path, err)
		}
	}
	var forum protocol.Channel
	call("POST", "/api/forums", object{"communityId": scene.vars["community"], "name": "questions", "type": "TEXT", "isPrivate": false}, &forum)
	path := "/api/forums/" + forum.ID.String()
	call("PATCH", path, object{"tags": []object{{"name": "Hull"}, {"name": "Sails"}}, "tagRequired": true}, &forum)
	hull, sails := forum.Forum.Tags[0].ID.String(), forum.Forum.Tags[1].ID.String()
	postBody := func(title string, tags ...string) object {
		return object{"name": title, "tagIds": tags, "spans": []object{{"type": "PLAINTEXT", "text": "details"}}}
	}
	if err := api.Call(within(t), "POST", path+"/posts", postBody("No tag"), nil); err == nil {
		t.Error("a post without the required tag was accepted")
	}
	var glue, reefing protocol.Message
	call("POST", path+"/posts", postBody("Which epoxy?", hull), &glue)
	call("POST", path+"/posts", postBody("Reefing", hull, sails), &reefing)
	for n := range protocol.PostsPerPage - 1 {
		call("POST", path+"/posts", postBody(fmt.Sprint("Post ", n), sails), nil)
	}
	call("POST", "/api/threads/"+reefing.ID.String()+"/replies", replyBody(reefing.ID.String(), "not with epoxy"), nil)
	call("PATCH", "/api/threads/"+glue.ID.String(), object{"solved": true}, nil)
	call("POST", "/api/moderation/pin/"+glue.ID.String(), object{}, nil)

	list := func(query string) (page protocol.PostPage) {
		t.Helper()
		call("GET", path+"/posts?"+query, nil, &page)
		return page
	}
	expect := func(what string, posts []protocol.Post, want ...string) {
		t.Helper()
		var got []string
		for _, p := range posts {
			got = append(got, p.Message.Thread().Name)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", what, got, want)
		}
	}
	first := list("")
	expect("the latest activity", first.Posts[:1], "Reefing")
	expect("pinned", first.Pinned, "Which epoxy?")
	expect("the second page", list("continuationToken="+first.ContinuationToken).Posts, "Which epoxy?")
	expect("the newest", list("sort=CREATION").Posts[:1], "Post 23")
	expect("a tag", list("tags="+hull).Posts, "Reefing", "Which epoxy?")
	expect("either tag", list("tags=" + hull + "," + sails).Posts[:2], "Reefing", "Post 23")
	expect("solved", list("solved=true").Posts, "Which epoxy?")
	expect("pinned and unsolved", list("solved=false").Pinned)
	expect("a search", list("q=epoxy").Posts, "Which epoxy?", "Reefing")
	expect("a search with a tag", list("q=epoxy&tags="+sails).Posts, "Reefing")

	body := postBody("Where to ask", hull)
	body["spans"] = []object{{"type": protocol.SpanChannel, "channelId": scene.vars["general"], "text": "#made-up"}}
	var mentioning protocol.Message
	call("POST", path+"/posts", body, &mentioning)
	if !slices.ContainsFunc(mentioning.Spans, func(s protocol.Span) bool { return s.Type == protocol.SpanChannel && *s.Text == "#general" }) {
		t.Errorf("the post doesn't name the channel that it mentions: %s", mentioning.AppendJSON(nil))
	}
	call("DELETE", "/api/messages/"+mentioning.ID.String(), nil, nil)

	call("PATCH", "/api/threads/"+glue.ID.String(), object{"name": "Which resin?", "tagIds": []string{sails}}, nil)
	expect("a removed tag", list("tags="+hull).Posts, "Reefing")
	var found protocol.SearchPage
	call("GET", "/api/search/messages?q=resin&communityId="+scene.vars["community"], nil, &found)
	if len(found.Messages) != 1 || found.Messages[0].ID != glue.ID {
		t.Errorf("a search of the community for the new title finds %+v", found.Messages)
	}
}
