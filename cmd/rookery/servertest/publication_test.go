package servertest

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const questionPage = "/public/posts/$question"

// TestPublication reads published channels on both nodes of a cluster.
func TestPublication(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	stage := newStage(t, database, startCluster(t, database, 2, "--public-url", publicOrigin, "--link-previews", "off")...)
	const closed = "User-agent: *\nAllow: /api/calendar-feed/\nDisallow: /\n"
	if robots := visit(t, stage.nodes[0], "/robots.txt").body; !strings.HasPrefix(robots, closed) {
		t.Errorf("nothing is published, but robots.txt is %q", robots)
	}
	for name, check := range map[string]func(publicForum){
		"consent": checkConsent, "headers": checkVisitorHeaders, "fields": checkPublicFields, "invite": checkVisitorInvite,
		"languages":     checkPageLanguages,
		"announcements": checkAnnouncements, "pages of replies": checkReplyPages,
		"names": checkPublicNames, "periods": checkPublicPeriods, "denial for one member": checkMemberDenial,
		"answer": checkAcceptedAnswer, "links": checkCopiedLinks, "search": checkPublicSearch, "first page": checkFirstPage,
		"imported posts": checkConsentQuestion, "visitors per day": checkVisitorLimit, "gap in seqs": checkSitemapGap,
	} {
		t.Run(name, func(t *testing.T) { check(newPublicForum(t, stage)) })
	}
	for _, op := range []*protocol.Operation{&protocol.UserDelete.Operation, &protocol.UserErase.Operation} {
		t.Run(op.Name, func(t *testing.T) { checkOrphanedPost(newPublicForum(t, stage), op) })
	}
	// Zulip kept serving files after public access had ended (CVE-2026-25742).
	for _, c := range []struct{ name, user, request string }{
		{"unpublished", "me", `DELETE /api/channels/$forum/publication {}`},
		{"private", "me", `PATCH /api/channels/$forum {"isPrivate":true}`},
		{"members can't read", "me", `PUT /api/roles/community/$community/$memberRole {"actions":["READ_COMMUNITY"]}`},
		{"channel deleted", "me", `DELETE /api/channels/$forum {}`},
		{"community deleted", "me", `DELETE /api/community/$community {}`},
		{"message deleted", "target", `DELETE /api/messages/$question {}`},
		{"message removed", "me", `DELETE /api/moderation/message/$question {}`},
		{"author hides", "target", `PUT /api/privacy-settings {"directMessages":"everyone","publicAs":"hidden"}`},
		{"retention", "me", `PATCH /api/channels/$forum {"messageRetentionDays":30}`},
		{"forbidden on the server", "owner", `PATCH /api/instance/settings {"allowsPublishing":false}`},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := newPublicForum(t, stage)
			answer := "/public/posts/" + f.reply("witness", "epoxy")
			f.sql(`UPDATE message SET sent_at = sent_at - interval '31 days' WHERE channel_id = '$forum'`)
			f.as("me", `PUT /api/channels/$forum/publication {"includesEarlier":true}`)
			traces := tracesOfPost(f.vars["forum"], "$question", "$photo", "oily larch")
			traces["/public/search/$forum?q=larch"] = "oily larch"
			for path, trace := range traces {
				f.expect(path, trace)
			}
			f.as(c.user, c.request)
			if c.name == "retention" || strings.HasPrefix(c.name, "message") { // these are written behind
				await(t, "the deletion is stored", func() bool {
					if c.name == "retention" {
						f.sql(withoutRetentionWait + `UPDATE channel SET message_retention_days = 30 WHERE id = '$forum'`)
						runJob(t, stage.db, "message.expire")
					}
					return f.visit(questionPage).StatusCode == http.StatusNotFound
				})
			}
			for path, trace := range traces {
				f.expect(path, "!"+trace)
			}
			for _, path := range []string{questionPage, answer, "/public/files/$question/$photo"} {
				expectSameResponse(t, path, f.visit(path, "If-None-Match: *"), f.visit("/public/posts/"+newID().String()))
			}
		})
	}
	expectCleanLogs(t, stage.nodes...)
}

func TestPublishingIsOffByDefault(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	api := n.api().WithToken(owner.Token)
	var forum struct{ ID string }
	settings := map[string]any{"communityId": owner.Community, "name": "staff", "type": "TEXT", "isPrivate": true}
	if err := api.Call(within(t), "POST", "/api/forums", settings, &forum); err != nil {
		t.Fatal(err)
	}
	expectRefusal := func(method, path, body string, want *protocol.Error) {
		t.Helper()
		if err := api.Call(within(t), method, path, json.RawMessage(body), nil); err == nil || !strings.Contains(err.Error(), want.Message) {
			t.Errorf("%s: got %v, want %v", path, err, want)
		}
	}
	expectRefusal("PUT", "/api/channels/"+forum.ID+"/publication", `{}`, protocol.ErrPublishingOff)
	expectRefusal("PATCH", "/api/instance/settings", `{"allowsPublishing":true}`, protocol.ErrPublishingOff) // without --public-url
	if _, err := connectDatabase(t, database).Exec(within(t), `UPDATE instance_settings SET allows_publishing = true`); err != nil {
		t.Fatal(err)
	}
	expectRefusal("PUT", "/api/channels/"+forum.ID+"/publication", `{}`, protocol.ErrNotPublishable)
}

func checkConsent(f publicForum) {
	const list, choose = "/public/channels/$forum", `PUT /api/privacy-settings {"directMessages":"everyone",`
	f.expect(list, "$question", "!$post")
	f.as("me", `PUT /api/channels/$forum/publication {"includesEarlier":true}`)
	f.expect(list, "$post", "$ownPost")
	f.expect("/public/sitemap_"+f.vars["forum"]+"_0.xml", "$post", "!$ownPost") // the admin's account is new
	f.expect("/public/posts/$ownPost", "noindex")

	f.sql(`INSERT INTO import_row (kind, id, run_id) VALUES ('message', '$post', 0)`)
	f.expect(list, "!$post")
	f.as("target", choose+`"publishesImported":true}`)
	f.expect(list, "$post", "Tamsin")
	f.as("target", choose+`"publicAs":"anonymous"}`)
	f.as("target", `PUT /api/privacy-settings {"directMessages":"friends"}`) // as an older client does
	f.expect(list, "$post", "Anonymous", "!Tamsin")

	f.as("me", `PATCH /api/channels/$forum {"isPrivate":true}`)
	f.reply("me", "behind closed doors")
	f.as("me", `PATCH /api/threads/$post {"name":"Renamed"}`)
	f.as("me", `PATCH /api/messages/$ownPost {"spans":[{"type":"PLAINTEXT","text":"edited"}]}`)
	f.sql(`UPDATE file SET uploaded_at = now() WHERE id = '$photo'`)
	f.as("me", `PATCH /api/channels/$forum {"isPrivate":false}`)
	f.as("me", `PUT /api/channels/$forum/publication {"includesEarlier":false}`)
	f.as("me", `PUT /api/channels/$forum/publication {"includesEarlier":true}`)
	f.reply("me", "in the open")
	f.expect(list, "!$post", "!$ownPost")
	f.expect(questionPage, "!$photo")
	f.expect("/public/files/$question/$photo", "Page not found")
	f.vars["shy"] = f.reply("witness", "a shy answer")
	f.write("me", `POST /api/threads/$question/replies {"parentMessageId":"$question","replyToId":"$shy","spans":[{"type":"PLAINTEXT","text":"yes"}]}`)
	f.expect(questionPage, "in the open", "!behind closed doors", "a shy answer", "Replying to", "!noindex")
	f.as("witness", choose+`"publicAs":"hidden"}`)
	f.expect(questionPage, "in the open", "!a shy answer", "!$shy", "!Replying to")
	f.expect(list, "2 replies")

	f.sql(`UPDATE message SET author_id = '$bot' WHERE id = '$shy'`)
	f.expect(questionPage, "!$shy")
	f.sql(`UPDATE message SET author_id = NULL, extra = '{"webhookId":"$shy","name":"Bridged"}' WHERE id = '$shy'`)
	f.expect(questionPage, "!Bridged")
	f.as("me", `PUT /api/channels/$forum/publication {"includesBots":true}`)
	f.expect(questionPage, "Bridged", "!behind closed doors")
	f.sql(`INSERT INTO cleared_thread (message_id, through_seq) VALUES ('$question', 1000)`)
	f.expect(questionPage, "oily larch", "!in the open")

	f.as("me", `DELETE /api/channels/$forum/publication {}`)
	f.as("me", `PUT /api/channels/$forum/publication {}`)
	f.expect(list, "$question", "!$post")
	var isLogged bool
	const entry = `SELECT changes::text LIKE '%published%' FROM audit_entry WHERE kind = 'publication.delete' AND actor_id = '$me'`
	if err := f.stage.db.QueryRow(within(f.t), f.expand(entry)).Scan(&isLogged); !isLogged {
		f.t.Errorf("the audit log lacks the end of the publication: %v", err)
	}
}

// Discourse's cache was poisoned through headers (CVE-2021-43794 and others), and proxies cached its errors (CVE-2021-41271).
func checkVisitorHeaders(f publicForum) {
	paths := slices.Collect(maps.Keys(tracesOfPost(f.vars["forum"], "$question", "$photo", "")))
	for _, path := range append(paths, "/public", "/robots.txt", "/sitemap.xml") {
		plain := f.visit(path)
		expectSameResponse(f.t, path, plain, f.visit(path, "Cookie: access_token="+f.token, "User-Agent: Googlebot", "Accept: application/json",
			"Accept-Language: de", "X-Forwarded-Host: other.invalid", "X-Forwarded-Proto: https", "X-Requested-With: XMLHttpRequest", "Authorization: x"))
		expectSameResponse(f.t, path+" with another Host", plain, visit(f.t, f.stage.nodes[1], f.expand(path)))
		again := f.visit(path, "If-None-Match: "+plain.Header.Get("Etag"))
		if plain.Header.Get("Cache-Control") != "no-cache" || plain.Header.Get("Set-Cookie") != "" || again.StatusCode != http.StatusNotModified {
			f.t.Errorf("%s has the headers %v, and then the status %d", path, plain.Header, again.StatusCode)
		}
	}
	for _, got := range []response{
		f.visit(questionPage + "?page=2"), f.visit(questionPage + "?page=-1"), f.visit("/public/%00"), f.visit("/public/channels/$forum?after=x"),
		f.visit("/public/channels/$forum/tags/$post"), f.visit("/public/files/$question/$photo", "Range: bytes=99999-"),
	} {
		if got.StatusCode/100 != 4 || got.Header.Get("Cache-Control") != "no-store" {
			f.t.Errorf("%s: %d with the headers %v", got.Request.URL, got.StatusCode, got.Header)
		}
	}
	f.expect(questionPage, `<link rel="canonical" href="`+publicOrigin+questionPage+`">`, `og:image" content="`+publicOrigin+"/public/files/")
	f.expect("/robots.txt", "Allow: /public", "Allow: /api/calendar-feed/\nDisallow: /\n", "Sitemap: "+publicOrigin+"/sitemap.xml")
}

// Zulip showed profile fields (CVE-2026-115574), and exported private attachments as public (CVE-2022-31134).
func checkPublicFields(f publicForum) {
	f.sql(`UPDATE app_user SET bio = 'confidential', status = 'confidential', email = 'confidential@example.invalid' WHERE id = '$target'`)
	f.as("witness", `POST /api/messages/reactions {"messageId":"$question","emoji":"confidential"}`)
	f.reply("target", "stored after the reaction")
	for path, trace := range tracesOfPost(f.vars["forum"], "$question", "$photo", "Tamsin") {
		f.expect(path, trace, "!confidential", "!$target", "!$target.name", "!$witness", "!$general")
	}
	f.sql(`UPDATE file SET size = size + (25 << 20) WHERE id = '$photo'`)
	f.expect(questionPage, "members only")
	f.expect("/public/files/$question/$photo", "Page not found")
	f.sql(`UPDATE file SET size = size - (25 << 20) WHERE id = '$photo'`)
	f.sql(`UPDATE message_attachment SET message_id = '$secret' WHERE file_id = '$photo'`)
	f.expect("/public/files/$question/$photo", "Page not found")
	f.expect("/public/files/$secret/$photo", "Page not found")
}

func checkVisitorInvite(f publicForum) {
	f.expect(questionPage, "Log in to reply", "/c/$community/$forum?thread=$question")
	for _, end := range []string{
		`PUT /api/channels/$forum/publication {"invitesVisitors":false}`, `DELETE /api/channels/$forum/publication {}`, `DELETE /api/channels/$forum {}`,
	} {
		f.as("me", `PUT /api/channels/$forum/publication {"invitesVisitors":true}`)
		f.as("me", `PUT /api/channels/$forum/publication {"language":"de"}`)
		_, link, _ := strings.Cut(f.visit("/public/channels/$forum").body, `href="/join/`)
		code, _, _ := strings.Cut(link, "?")
		f.expect("/api/invite/public/"+code, "$community")
		f.as("me", end)
		f.expect("/api/invite/public/"+code, "!$community")
	}
}

func checkAnnouncements(f publicForum) {
	f.as("me", `PUT /api/channels/$second/overwrites {"preset":"CUSTOM","overwrites":[`+
		`{"targetType":"EVERYONE","allow":["REPLY_IN_THREADS"],"deny":["CREATE_MESSAGE"]}]}`)
	f.as("me", `PUT /api/channels/$second/publication {}`)
	f.vars["question"] = f.write("owner", `POST /api/messages {"channelId":"$second","attachments":[],"spans":[{"type":"PLAINTEXT","text":"# Launch\nAt noon"}]}`)
	f.as("target", `PATCH /api/threads/$question {"name":"Defaced"}`)
	f.reply("target", "Hooray")
	f.expect(questionPage, "<title>Launch", "Hooray", "!Defaced")
	f.expect("/public/channels/$second/feed.xml", "At noon", "!Hooray")
}

func checkReplyPages(f publicForum) {
	for n := range 50 {
		f.as("target", fmt.Sprintf(`POST /api/threads/$question/replies {"parentMessageId":"$question","spans":[{"type":"PLAINTEXT","text":"plank %d."}]}`, n))
	}
	last := f.reply("target", "the last plank")
	f.expect(questionPage, "plank 0.", "plank 49.", "!the last plank", `?page=2" rel="next"`)
	f.expect(questionPage+"?page=2", "!plank 49.", "the last plank", `!rel="next"`, `canonical" href="`+publicOrigin+questionPage+`?page=2"`)
	if got := f.visit("/public/posts/" + last).Header.Get("Location"); got != f.expand(questionPage)+"?page=2#"+last {
		f.t.Errorf("the last reply leads to %q", got)
	}
}
