package servertest

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// appRoutes has alice and the owner use the routes that only the apps of Semaphore Chat call.
type appRoutes struct {
	*semaphore09
	asOwner string // a header for request
}

func TestSemaphoreAppRoutes(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := &appRoutes{semaphore09: &semaphore09{notificationTest: newNotificationTest(t, pgtest.URL(t))}}
	s.token = s.logIn("X-Device-Id: " + newID().String()).AccessToken
	login := strings.Replace(loginOfAlice, "alice", "owner", 1)
	s.asOwner = "Authorization: Bearer " + s.ask(200, "POST /auth/login", login, "X-Device-Id: "+newID().String()).Get("accessToken").Str
	s.storesAppearance()
	s.storesFriendRequestSetting()
	s.keepsDictionary()
	s.listsLevelsAndViewers()
	s.marksCommunityRead()
	s.colorsRoles()
	s.listsWhoIsOnline()
	s.lacksOptionalRoutes()
	expectCleanLogs(t, s.nodes...)
}

func (s *appRoutes) ask(wantStatus int, route, body string, headers ...string) gjson.Result {
	s.t.Helper()
	var reply json.RawMessage
	s.request(wantStatus, route, body, &reply, headers...)
	return gjson.ParseBytes(reply)
}

// expect compares the JSON of values. pairs has paths and what is wanted there.
func (s *appRoutes) expect(got gjson.Result, pairs ...string) {
	s.t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		if value := got.Get(pair[0]).Raw; value != pair[1] {
			s.t.Errorf("%s is %s, want %s in %.2000s", pair[0], value, pair[1], got.Raw)
		}
	}
}

func (s *appRoutes) storesAppearance() {
	const get, patch = "GET /appearance-settings", "PATCH /appearance-settings"
	s.expect(s.ask(200, get, ""), "[baseColor,customBaseColor,customIntensity]", `["#3b82f6","#3b82f6","minimal"]`,
		"[matchSystem,loadRemoteContent,darkTheme,lightTheme,customDark,customLight]", `[false,true,null,null,null,null]`)

	const look = `{"base":"#aabbcc","accent":"#001122","tint":2.5,"shade":"soft"}`
	s.ask(200, patch, `{"customBaseColor":"#AB12CD","customIntensity":"vibrant","matchSystem":true,"loadRemoteContent":false,
		"darkTheme":"night-2","lightTheme":"day","customDark":`+strings.Replace(look, "aabbcc", "AABBCC", 1)+`,"customLight":`+look+`}`)
	s.ask(200, patch, `{"themeMode":"light","accentColor":"blue","lightTheme":null,"customLight":null}`)
	for _, invalid := range []string{
		`"baseColor":"red"`, `"customIntensity":"loud"`, `"darkTheme":"` + strings.Repeat("a", 33) + `"`, `"matchSystem":1`,
		`"customDark":"soft"`, `"customDark":{}`, `"customDark":` + strings.Replace(look, "2.5", "7", 1),
		`"customLight":` + strings.Replace(look, "#001122", "#0", 1), `"customLight":` + strings.Replace(look, "soft", "so ft", 1),
	} {
		s.ask(400, patch, "{"+invalid+"}")
	}
	s.expect(s.ask(200, get, ""), "[baseColor,customBaseColor,intensity,customIntensity]", `["#ab12cd","#ab12cd","vibrant","vibrant"]`,
		"[matchSystem,loadRemoteContent,darkTheme,lightTheme,customLight]", `[true,false,"night-2",null,null]`, "customDark", look)
	s.expect(s.ask(200, patch, `{"accentColor":"rose"}`), "baseColor", `"#f43f5e"`)
	s.expect(s.ask(200, patch, `{"accentColor":"teal","baseColor":"#000001"}`), "baseColor", `"#000001"`)
	s.expect(s.ask(200, patch, `{"loadRemoteContent":false}`, s.asOwner), "[loadRemoteContent,darkTheme]", `[false,null]`) // a new row
}

func (s *appRoutes) storesFriendRequestSetting() {
	const field = "friendRequestNotifications"
	s.expect(s.ask(200, "GET /notifications/settings", ""), field, "true")
	s.ask(200, "PUT /notifications/settings", `{"`+field+`":false}`)
	await(s.t, "alice's other device learns the setting", func() bool {
		s.alice.mu.Lock()
		defer s.alice.mu.Unlock()
		for _, event := range s.alice.received {
			if event.name == "notificationSettingsUpdated" {
				return gjson.GetBytes(event.payload, field).Raw == "false"
			}
		}
		return false
	})
	s.expect(s.ask(200, "PUT /notifications/settings", `{"playSound":false}`), field, "false")
}

func (s *appRoutes) keepsDictionary() {
	const words = " /dictionary/words/"
	s.expect(s.ask(200, "GET"+words, ""), "words", "[]", "limit", "5000")
	longest := strings.Repeat("ß", 64)
	for _, word := range []string{"rook", "cafe\u0301", "café", "a/b", longest} {
		s.ask(200, "PUT"+words+url.PathEscape(word), "")
	}
	for _, word := range []string{longest + "ß", "two words", "no\u00a0break", "a\x01", "a\x00"} {
		s.ask(400, "PUT"+words+url.PathEscape(word), "")
	}
	for range 2 {
		s.expect(s.ask(200, "DELETE"+words+url.PathEscape(longest), ""), "words", `["a/b","café","rook"]`)
	}
	s.expect(s.ask(200, "DELETE"+words+"rook", "", s.asOwner), "words", "[]")

	const fill = `INSERT INTO dictionary_word SELECT $1, 'w' || n FROM generate_series(2, $2::int) AS n`
	if _, err := s.db.Exec(within(s.t), fill, s.owner.id, protocol.MaxDictionaryWords); err != nil {
		s.t.Fatal(err)
	}
	for range 2 {
		s.expect(s.ask(200, "PUT"+words+"last", "", s.asOwner), "words.#", "5000")
	}
	s.ask(400, "PUT"+words+"beyond", "", s.asOwner)
	s.expect(s.ask(200, "GET"+words, ""), "words", `["a/b","café","rook"]`)
}

func (s *appRoutes) listsLevelsAndViewers() {
	secret := s.newChannel("secret", true)
	viewers := "GET /membership/channel/" + secret + "/viewers"
	s.ask(403, viewers, "")
	for _, user := range []*socketClient{s.alice, s.bob} {
		s.owner.call("POST", "/api/channel-membership", map[string]string{"channelId": secret, "userId": user.id}, nil)
	}
	want := slices.Sorted(slices.Values([]string{s.owner.id, s.alice.id, s.bob.id}))
	first := s.ask(200, viewers+"?limit=2&continuationToken=", "")
	s.expect(first, "members.#.user.id", `["`+want[0]+`","`+want[1]+`"]`, "members.0.roles.0.colour", "null")
	s.expect(s.ask(200, viewers+"?limit=2&continuationToken="+first.Get("continuationToken").Str, ""),
		"members.#.userId", `["`+want[2]+`"]`, "continuationToken", "")
	s.ask(400, viewers+"?continuationToken=x", "")

	const levels = "GET /notifications/channel-overrides"
	s.expect(s.ask(200, levels, ""), "@this", "[]")
	s.ask(200, "PUT /notifications/channels/"+s.general+"/override", `{"level":"none"}`)
	s.ask(200, "PUT /notifications/channels/"+secret+"/override", `{"level":"all"}`)
	s.bob.call("PUT", "/api/notifications/channels/"+s.general+"/override", map[string]string{"level": "mentions"}, nil)
	s.expect(s.ask(200, levels, ""), "#.level", `["none","all"]`)
	s.owner.call("DELETE", "/api/channel-membership/channel/"+secret+"/user/"+s.alice.id, nil, nil)
	s.expect(s.ask(200, levels, ""), "#.channelId", `["`+s.general+`"]`)
}

func (s *appRoutes) marksCommunityRead() {
	s.owner.sendText(s.newChannel("unseen", true), "not for alice")
	last := s.owner.send(mentionBody(s.general, "for alice", s.alice.mention()))
	mark := "POST /read-receipts/communities/" + s.community + "/mark-read"
	s.expect(s.ask(200, mark, ""), "#.[channelId,lastReadMessageId]", `[["`+s.general+`","`+last+`"]]`)
	s.expect(s.ask(200, mark, ""), "@this", "[]")
	s.expect(s.ask(200, "GET /read-receipts/unread-count?channelId="+s.general, ""), "unreadCount", "0")
}

func (s *appRoutes) colorsRoles() {
	roles := " /roles/community/" + s.community
	created := s.ask(201, "POST"+roles, `{"name":"a,\"color\":null","actions":[],"colour":"#FF0000","hoist":false}`, s.asOwner)
	s.expect(created, "[name,color,colour]", `["a,\"color\":null","#ff0000","#ff0000"]`)
	role := created.Get("id").Str
	s.owner.call("POST", "/api/roles/community/"+s.community+"/assign", map[string]string{"userId": s.bob.id, "roleId": role}, nil)

	update := "PUT" + roles + "/" + role
	s.expect(s.ask(200, update, `{"colour":"#00FF00","baseColour":"#ff0000"}`, s.asOwner), "colour", `"#00ff00"`)
	s.ask(409, update, `{"colour":"#0000ff","baseColour":"#ff0000"}`, s.asOwner)
	s.expect(s.ask(200, update, `{"name":"Green","colour":"#ff0000","baseColour":"#ff0000"}`, s.asOwner), "colour", `"#00ff00"`)
	s.expect(s.ask(200, "GET"+roles, "", s.asOwner), `roles.#(name=="Green").colour`, `"#00ff00"`)
	s.expect(s.ask(200, "GET /roles/instance/all", "", s.asOwner), "0.colour", "null")
	s.expect(s.ask(200, "GET"+roles+"/styles", ""), "roles.#.name", `["Community Admin","Moderator","Green"]`,
		"roles.#.userIds", `[["`+s.owner.id+`"],[],["`+s.bob.id+`"]]`, "roles.2.[colour,hoist]", `["#00ff00",false]`)

	s.expect(s.ask(200, update, `{"colour":null,"baseColour":"#00ff00"}`, s.asOwner), "colour", "null")
	s.expect(s.ask(200, "GET"+roles+"/styles", ""), "roles.#", "2")
	s.ask(401, "GET /roles/community/00000000-0000-0000-0000-000000000000/styles", "", "Accept: */*") // to the apps, 404 means too old
}

func (s *appRoutes) listsWhoIsOnline() {
	online, bulk := "GET /membership/community/"+s.community+"/online", "GET /presence/users/bulk"
	inCommunity := "GET /presence/community/" + s.community
	await(s.t, "all are online", func() bool { return s.ask(200, online, "").Get("total").Int() == 4 })
	for _, route := range []string{bulk, inCommunity, "GET /presence/users/" + s.bob.id} {
		s.expect(s.ask(200, route, ""), "idleUserIds", "[]")
	}
	for user, availability := range map[*socketClient]string{s.owner: "dnd", s.bob: "idle", s.carol: "invisible"} {
		user.call("PUT", "/api/presence/availability", map[string]string{"availability": availability}, nil)
	}
	await(s.t, "carol is hidden and bob is idle", func() bool {
		return s.ask(200, online, "").Get("members.#.[user.username,idle]").Raw == `[["owner",false],["alice",false],["bob",true]]`
	})
	s.expect(s.ask(200, online, ""), "[total,truncated]", "[3,false]")
	idle := `["` + s.bob.id + `"]`
	s.expect(s.ask(200, bulk, ""), "idleUserIds", idle, "presence.@values", "[true,true,true]")
	s.expect(s.ask(200, inCommunity, ""), "idleUserIds", idle, "[onlineUserIds.#,onlineCount,memberCount]", "[3,3,4]")
	for user, status := range map[*socketClient]string{s.owner: "online", s.bob: "idle", s.carol: "offline"} {
		s.expect(s.ask(200, "GET /presence/user/"+user.id, ""), "status", `"`+status+`"`)
	}
}

// lacksOptionalRoutes checks the error by which the apps know to hide a feature.
func (s *appRoutes) lacksOptionalRoutes() {
	invite, entrance := " /invite/custom/"+s.community, " /soundboard/community/"+s.community+"/entrance"
	for _, route := range []string{
		"GET" + invite, "PUT" + invite, "DELETE" + invite, "GET" + entrance, "PUT" + entrance,
		"POST /channels/" + s.general + "/voice-presence/replay-voices",
		"POST /dm-groups/" + newID().String() + "/voice-presence/replay-voices",
	} {
		s.expect(s.ask(404, route, "{}"), "errorCode", `"NOT_FOUND"`)
	}
}
