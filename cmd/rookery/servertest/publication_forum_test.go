package servertest

import (
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	forumPage     = "/public/channels/$forum"
	choosePrivacy = `PUT /api/privacy-settings {"directMessages":"everyone",`
	acceptAnswer  = `PATCH /api/threads/$question {"answerId":"$answer"}`
)

// expectReply checks that the reply to a request, or its error, contains a text.
func (f publicForum) expectReply(user, request, want string) {
	f.t.Helper()
	parts := strings.SplitN(f.expand(request), " ", 3)
	var reply json.RawMessage
	api := f.stage.nodes[0].api().WithToken(f.stage.token(f.t, f.id(user), newID()))
	if err := api.Call(within(f.t), parts[0], parts[1], json.RawMessage(parts[2]), &reply); err != nil {
		reply = []byte(err.Error())
	}
	if !strings.Contains(string(reply), f.expand(want)) {
		f.t.Errorf("%s as %s: got %s, want %s", request, user, reply, want)
	}
}

// change sends a request that is written behind, and waits until it is stored.
func (f publicForum) change(user, request string) {
	f.t.Helper()
	f.as(user, request)
	f.as("me", `GET /api/forums/$forum/posts {}`)
}

func checkAcceptedAnswer(f publicForum) {
	f.reply("me", "nails")
	f.vars["answer"] = f.reply("witness", "epoxy")
	f.expectReply("witness", acceptAnswer, "403")
	for _, other := range []string{"$question", "$post", "$secret", "$photo"} {
		f.expectReply("target", strings.Replace(acceptAnswer, "$answer", other, 1), "must be a reply to this post")
	}
	f.expectReply("target", `PATCH /api/threads/$post {"answerId":"$answer"}`, "must be a reply to this post")
	f.expectReply("target", `PATCH /api/threads/$question {"answerId":"$answer","solved":false}`, "must not be false")
	f.change("target", acceptAnswer)
	f.change("witness", `PATCH /api/messages/$answer {"spans":[{"type":"PLAINTEXT","text":"resin"}]}`)
	f.expect(questionPage, "QAPage", `"acceptedAnswer":{`, "Solved", "resin", "!epoxy")
	if _, below, _ := strings.Cut(f.visit(questionPage).body, "Accepted answer"); !strings.Contains(below, "nails") {
		f.t.Error("the answer isn't above the other replies")
	}
	f.as("witness", choosePrivacy+`"publicAs":"hidden"}`)
	f.expect(questionPage, "nails", "!QAPage", "!Accepted answer", "!resin", "!$answer")
	f.as("witness", choosePrivacy+`"publicAs":"named"}`)

	f.as("me", `PATCH /api/threads/$question {"locked":true}`)
	f.expectReply("target", acceptAnswer, "locked")
	for _, end := range []string{
		`PATCH /api/threads/$question {"solved":false}`, `DELETE /api/messages/$answer {}`, `DELETE /api/moderation/message/$answer {}`,
	} {
		f.vars["answer"] = f.reply("me", "screws")
		f.change("me", acceptAnswer)
		f.expect(questionPage, `answer" id="$answer"`)
		f.change("me", end)
		f.expect(questionPage, "nails", "!Solved", "!Accepted answer")
	}
}

func checkOrphanedPost(f publicForum, deletion *protocol.Operation) {
	const ask = `POST /api/forums/$forum/posts {"name":"Other","spans":[{"type":"PLAINTEXT","text":"other"}]}`
	f.vars["answer"], f.vars["unanswered"], f.vars["hidden"] = f.reply("witness", "epoxy"), f.write("target", ask), f.write("target", ask)
	f.write("witness", `POST /api/threads/$hidden/replies {"parentMessageId":"$hidden","spans":[{"type":"PLAINTEXT","text":"epoxy"}]}`)
	f.sql(`UPDATE message SET edited_at = '2020-01-01' WHERE id = '$hidden'`) // outside the public periods; erasing clears it
	f.change("target", acceptAnswer)
	check := func() {
		for _, path := range []string{questionPage, forumPage, forumPage + "/feed.xml", "/public/search/$forum?q=epoxy"} {
			f.expect(path, "Deleted question", "!glue", "!larch", "!Tamsin", "!$photo", "!$hidden", "!$unanswered")
		}
		f.expect(questionPage, "epoxy", "Accepted answer")
		f.expect("/public/search/$forum?q=glue", "No posts found")
		f.expect("/public/files/$question/$photo", "Page not found")
		f.expect("/public/sitemap_"+f.vars["forum"]+"_0.xml", "$question", "!$hidden")
	}
	f.as("owner", deletion.Method+" "+strings.Replace(deletion.Path, "{id}", "$target", 1)+" {}")
	check()
	await(f.t, "the question has lost its author", func() (isGone bool) {
		runJob(f.t, f.stage.db, "account.erase")
		_ = f.stage.db.QueryRow(within(f.t), f.expand(`SELECT author_id IS NULL FROM message WHERE id = '$question'`)).Scan(&isGone)
		return isGone
	})
	check()
	f.change("me", `PATCH /api/threads/$question {"name":"Bonding planks"}`)
	f.expect(forumPage, "Bonding planks")
	f.change("me", `DELETE /api/threads/$question {}`)
	f.expect(questionPage, "Page not found")
}

func checkCopiedLinks(f publicForum) {
	const forum, asBrowser = "/c/$community/$forum", "Accept: text/html"
	f.vars["answer"], f.vars["shy"] = f.reply("me", "epoxy"), f.reply("witness", "nails")
	f.as("witness", choosePrivacy+`"publicAs":"hidden"}`)
	for link, id := range map[string]string{forum + "?thread=$question": "$question", forum + "/$answer": "$answer"} {
		location, page := f.visit(link).Header.Get("Location"), f.visit(link, asBrowser).body
		if location != f.expand("/public/posts/"+id) || !strings.Contains(page, `og:title" content="Which glue?"`) {
			f.t.Errorf("%s leads to %q, and a browser gets %s", link, location, page)
		}
		f.reply("me", publicOrigin+link)
		f.expect(questionPage, "/public/posts/"+id+`" rel="nofollow ugc">Which glue?</a>`)
	}
	for _, id := range []string{"$shy", "$post", "$secret"} {
		expectSameResponse(f.t, id, f.visit(forum+"/"+id, asBrowser), f.visit(forum+"/$photo", asBrowser))
		f.reply("me", publicOrigin+forum+"/"+id)
		f.expect(questionPage, id+"</a>", "!/public/posts/"+id)
	}
	page := f.expand("/public/channels/$forum")
	body := f.visit(forum, asBrowser).body
	if got := f.visit(forum).Header.Get("Location"); got != page || !strings.Contains(body, "url="+page) {
		f.t.Errorf("the forum's link leads to %q, and a browser gets %s", got, body)
	}
	f.as("me", `DELETE /api/channels/$forum/publication {}`)
	for _, link := range []string{forum, forum + "/$answer", "/c/$community/$second"} {
		expectSameResponse(f.t, link, f.visit(link, asBrowser), f.visit("/c/$community/$photo", asBrowser))
		if status := f.visit(link).StatusCode; status != 404 {
			f.t.Errorf("%s isn't published, but has the status %d", link, status)
		}
	}
}

func checkPublicSearch(f publicForum) {
	const search = "/public/search/$forum?q="
	f.vars["answer"] = f.reply("witness", "epoxy and ||resin||")
	f.write("witness", `POST /api/threads/$post/replies {"parentMessageId":"$post","spans":[{"type":"PLAINTEXT","text":"varnish"}]}`)
	f.expect(search+"glue+larch", questionPage, "noindex")
	f.expect(search+"epoxy", `/public/posts/$answer">Which glue?`, "epoxy and", "!resin")
	for _, query := range []string{"resin", "varnish", "%00%ff", "%22", strings.Repeat("x", 3000)} {
		f.expect(search+query, "No posts found")
	}
	f.as("witness", choosePrivacy+`"publicAs":"hidden"}`)
	f.expect(search+"epoxy", "No posts found")
	f.expect("/public/search/$general?q=glue", "Page not found")
}

func checkFirstPage(f publicForum) {
	f.write("me", `POST /api/forums/$forum/posts {"name":"Newer","spans":[{"type":"PLAINTEXT","text":"news"}]}`)
	f.sql(`UPDATE message SET pinned = true, pinned_at = now() WHERE id IN ('$question', '$post')`)
	f.as("me", `PATCH /api/forums/$forum {"guidelines":"**Be kind**. Ask @Tom or <@$witness> in #cellar. See #12, a@example.com"}`)
	f.expect(forumPage, "<strong>Be kind</strong>. Ask @member or @member in #channel. See #12, a@example.com", "Staff", "!$post")
	if _, below, _ := strings.Cut(f.visit(forumPage).body, "Pinned"); !strings.Contains(below, "Newer") || strings.Contains(below, "glue") {
		f.t.Errorf("below the pinned post is %s", below)
	}
	f.as("me", choosePrivacy+`"publicAs":"anonymous"}`)
	f.as("me", `PUT /api/channels/$forum/publication {"showsGuidelines":false}`)
	f.expect(forumPage, "Newer", "!Staff", "!Be kind")
}

func checkConsentQuestion(f publicForum) {
	const question, status = `GET /api/privacy-settings/question {}`, `GET /api/channels/$forum/publication {}`
	f.expectReply("target", question, "[]")
	f.sql(`INSERT INTO import_row (kind, id, run_id)
		VALUES ('channel', '$forum', 0), ('message', '$question', 0), ('message', '$post', 0)`)
	f.sql(`UPDATE message SET author_id = '$placeholder' WHERE id = '$post'`)
	f.expectReply("me", status, `"posts":3,"publicPosts":0,"earlierPosts":2,"awaitingArrival":1,"awaitingConsent":1`)
	f.as("target", choosePrivacy+`"publicAs":"anonymous"}`)
	f.expectReply("target", question, "$forum")
	f.as("target", choosePrivacy+`"publishesImported":false}`)
	f.expectReply("target", question, "[]")
	f.expectReply("me", status, `"awaitingConsent":0`)
	f.expectReply("witness", question, "[]")
	f.sql(`UPDATE app_user SET merging_into = '$witness' WHERE id = '$placeholder'`)
	f.expectReply("witness", question, "$forum")
}

func checkVisitorLimit(f publicForum) {
	f.as("owner", `PATCH /api/instance/settings {"registrationMode":"INVITE_ONLY","memberInvites":true,"visitorsPerDay":1}`)
	f.as("me", `PUT /api/channels/$forum/publication {"invitesVisitors":true}`)
	_, link, _ := strings.Cut(f.visit(forumPage).body, `href="/join/`)
	f.vars["code"], _, _ = strings.Cut(link, "?")
	const register = `POST /api/users {"code":"$code","password":"correct horse battery","username":`
	f.expect(questionPage, "Join to reply")
	f.as("me", register+`"visitor1"}`)
	f.expect(questionPage, "!Join to reply", "Log in to reply", "daily limit")
	f.expect("/api/invite/public/$code", `"allowsRegistration":false`)
	f.expectReply("me", register+`"visitor2"}`, "Too many accounts")
	f.expectReply("me", `GET /api/channels/$forum/publication {}`, `"admitsVisitors":false,"visitorsPerDay":1,"visitorsToday":1`)

	f.as("owner", `PATCH /api/instance/settings {"visitorsPerDay":22}`)
	f.sql(`INSERT INTO invite_registration (id, inviter_id, registered_at, is_visitor)
		SELECT gen_random_uuid(), '$me', now(), true FROM generate_series(1, 20)`)
	f.as("me", register+`"visitor2"}`)
	f.expect(questionPage, "daily limit")
	f.sql(`UPDATE invite_registration SET registered_at = now() - interval '25 hours'`)
	f.expect(questionPage, "Join to reply", "!daily limit")
	f.as("owner", `PATCH /api/instance/settings {"memberInvites":false}`)
	f.expect(questionPage, "Log in to reply", "!daily limit")
}

func checkSitemapGap(f publicForum) {
	f.sql(`UPDATE message SET seq = 4000001 WHERE id = '$question'`)
	sitemap := "/public/sitemap_" + f.vars["forum"] + "_2000.xml"
	f.expect("/sitemap.xml", sitemap)
	f.expect(sitemap, "$question")
}
