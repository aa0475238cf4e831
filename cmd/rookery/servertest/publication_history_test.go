package servertest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// checkPublicNames ends the nickname of the author, whose display name is Tamsin, in every way.
func checkPublicNames(f publicForum) {
	const (
		renameSelf = `PUT /api/membership/community/$community/nickname `
		rename     = `PUT /api/membership/community/$community/user/$target/nickname `
		rejoin     = `POST /api/membership {"userId":"$target","communityId":"$community"}`
	)
	expect := func(texts ...string) {
		f.t.Helper()
		for _, path := range []string{questionPage, "/public/channels/$forum", "/public/channels/$forum/feed.xml"} {
			f.expect(path, texts...)
		}
	}
	f.write("me", `POST /api/threads/$question/replies `+
		`{"parentMessageId":"$question","spans":[{"type":"USER_MENTION","userId":"$target","text":"@Tamsin"}]}`)
	f.as("target", renameSelf+`{"nickname":"Gull"}`)
	expect("Gull", "!Tamsin")
	f.expect(questionPage, "@Gull")
	for _, steps := range [][][2]string{
		{{"target", `DELETE /api/membership/leave/$community {}`}, {"owner", rejoin}},
		{{"me", `POST /api/moderation/kick/$community/$target {}`}, {"owner", rejoin}},
		{
			{"me", `POST /api/moderation/ban/$community/$target {}`},
			{"me", `DELETE /api/moderation/ban/$community/$target {}`},
			{"owner", rejoin},
		},
		{{"me", rename + `{"nickname":"Tamsin R."}`}},
		{{"me", rename + `{"nickname":null}`}},
		{{"target", renameSelf + `{"nickname":null}`}},
	} {
		f.as("target", renameSelf+`{"nickname":"Gull"}`)
		f.reply("target", "under my nickname")
		f.expect(questionPage, "Gull", "!Tamsin")
		for _, step := range steps {
			f.as(step[0], step[1])
			expect("oily larch", "Anonymous", "!Gull", "!Tamsin", "!$target.name")
		}
	}
	f.as("target", renameSelf+`{"nickname":"Tamsin"}`)
	expect("!Tamsin")
	f.reply("target", "under my own name")
	f.expect(questionPage, "Tamsin</b>", "!@Tamsin", `Anonymous</b> <span class="tag">Original poster`, "!Tamsin</b> <span")
}

func denyView(target string) string {
	return `PATCH /api/channels/$forum/overwrites {"overwrites":[{` + target + `,"allow":[],"deny":["READ_CHANNEL"]}]}`
}

const witnessTarget = `"targetType":"MEMBER","userId":"$witness"`

func checkMemberDenial(f publicForum) {
	f.as("me", denyView(witnessTarget))
	f.reply("target", "still in public")
	f.expect(questionPage, "still in public")
	isOpenToRoles := func() bool {
		url := f.stage.nodes[0].url() + f.expand("/api/channels/$forum/permissions/me")
		return strings.Contains(fetch(f.t, "GET", url, f.token).body, `"openToRoles":true`)
	}
	if !isOpenToRoles() {
		f.t.Error("clients aren't told that the pages are online")
	}
	f.vars["muted"] = f.as("owner", `POST /api/roles/community/$community {"name":"Muted","actions":["READ_COMMUNITY"]}`)
	f.as("owner", denyView(`"targetType":"ROLE","roleId":"$muted"`))
	f.reply("target", "hidden from a role")
	f.expect(questionPage, "Page not found")
	if isOpenToRoles() {
		f.t.Error("clients aren't told that the pages are offline")
	}
	f.as("owner", `DELETE /api/roles/community/$community/$muted {}`)
	f.reply("target", "open again")
	f.expect(questionPage, "still in public", "!hidden from a role", "open again")
}

// checkPublicPeriods makes random changes, writes a reply after each, and compares the pages with a model.
func checkPublicPeriods(f publicForum) {
	type reply struct {
		text                               string
		wasOpen, wasPublished, wasIncluded bool
	}
	const publish, setRole = `PUT /api/channels/$forum/publication `, `PUT /api/roles/community/$community/$memberRole `
	everyone, witness := denyView(`"targetType":"EVERYONE"`), denyView(witnessTarget)
	undone := strings.NewReplacer(`"READ_CHANNEL"`, "").Replace
	closings := [][2]string{
		{`PATCH /api/channels/$forum {"isPrivate":true}`, `PATCH /api/channels/$forum {"isPrivate":false}`},
		{everyone, undone(everyone)},
		{setRole + `{"actions":["READ_COMMUNITY"]}`, setRole + `{"actions":["READ_COMMUNITY","READ_CHANNEL","READ_MESSAGE"]}`},
	}
	var replies []reply
	var reopenings []string
	isPublished, includesEarlier, random := true, false, rand.New(rand.NewPCG(1, 2))
	for step := range testenv.Size(150, 1000) {
		var request string
		switch choice := random.IntN(7); {
		case choice == 0:
			closing := closings[random.IntN(len(closings))]
			request = closing[0]
			if !slices.Contains(reopenings, closing[1]) {
				reopenings = append(reopenings, closing[1])
			}
		case choice == 1:
			request, isPublished = `DELETE /api/channels/$forum/publication {}`, false
		case choice == 2:
			request = []string{witness, undone(witness)}[random.IntN(2)]
		case len(reopenings) > 0 && (choice < 6 || !isPublished):
			request, reopenings = reopenings[0], reopenings[1:]
		case choice < 5:
			request, isPublished = publish+`{}`, true
		default:
			wasOn := isPublished && includesEarlier
			isPublished, includesEarlier = true, random.IntN(3) > 0
			request = publish + fmt.Sprintf(`{"includesEarlier":%t}`, includesEarlier)
			for i := range replies {
				replies[i].wasIncluded = replies[i].wasIncluded || includesEarlier && !wasOn
			}
		}
		f.as("owner", request)
		last := reply{text: fmt.Sprintf("plank %d.", step), wasOpen: len(reopenings) == 0, wasPublished: isPublished}
		f.reply("owner", last.text)
		replies = append(replies, last)
		var pages strings.Builder
		for page := range 1 + step/50 {
			pages.WriteString(f.visit(fmt.Sprint(questionPage, "?page=", page+1)).body)
		}
		for _, r := range replies {
			want := isPublished && last.wasOpen && r.wasOpen && (r.wasPublished || r.wasIncluded && includesEarlier)
			if strings.Contains(pages.String(), r.text) != want {
				f.t.Fatalf("after step %d, %s: %+v must be public: %t", step, request, r, want)
			}
		}
	}
}
