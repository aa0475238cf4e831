package servertest

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"image/png"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// managedGuild is a community with the bots "manager", which has every permission, and "plain", which has those of
// members. Both are below Moderator, and neither is in a private channel.
type managedGuild struct {
	t      *testing.T
	url    string
	tokens map[string]string // the header Authorization of each caller
	vars   map[string]string // snowflakes by name; the scene's UUIDs have the prefix our_
}

// manageStep is a request and its answer. want is the status, followed by checks that "; " separates: PATH=VALUE compares
// a part of the body, and @name=PATH stores one as $name.
type manageStep struct{ by, request, body, want string }

const (
	noAccess     = "403; code=50001"
	noPermission = "403; code=50013"
)

func newManagedGuild(t *testing.T) *managedGuild {
	t.Parallel()
	stage := sharedStage(t)
	s := stage.newCommunity(t, personaOf('A'))
	g := &managedGuild{t: t, url: stage.nodes[0].url(), tokens: map[string]string{}, vars: map[string]string{}}
	for name, value := range s.vars {
		g.vars["our_"+name] = value
	}
	for _, name := range []string{"founder", "target", "witness"} {
		g.tokens[name] = "Bearer " + stage.token(t, s.id(name), newID())
	}
	for i, name := range []string{"manager", "plain"} {
		actions, _ := []protocol.ActionSet{discord.AllPermissions.Actions(), {}}[i].MarshalJSON()
		g.run(
			manageStep{"founder", "POST /api/bots", `{"name":"` + name + `"}`, "201; @token=token; @our_" + name + "=bot.user.id"},
			manageStep{"founder", "POST /api/community/$our_community/bots", `{"botId":"$our_` + name + `","actions":` + string(actions) + `}`, "201"},
		)
		g.tokens[name] = "Bot " + g.vars["token"]
		g.run(manageStep{name, "GET /users/@me", "", "200; @" + name + "=id"})
	}
	find := func(field string, names ...string) (want string) {
		for _, name := range names {
			want += fmt.Sprintf(`; @%s=#(%s=="%s").id`, name, field, name)
		}
		return "200" + want
	}
	members := "200"
	for _, name := range []string{"founder", "target", "witness"} {
		members += fmt.Sprintf(`; @%s=#(user.username=="%s").user.id`, name, s.vars[name+".name"])
	}
	g.run(
		manageStep{"manager", "GET /users/@me/guilds", "", "200; @guild=0.id"},
		manageStep{"manager", "GET /guilds/$guild/channels", "", find("name", "general", "second", "hidden", "forum", "first")},
		manageStep{"plain", "GET /guilds/$guild/roles", "", find("name", "Moderator") + `; @managerRole=#(tags.bot_id=="$manager").id`},
		manageStep{"plain", "GET /guilds/$guild/members?limit=100", "", members},
	)
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		t.Fatal(err)
	}
	g.vars["picture"] = "data:image/png;base64," + base64.StdEncoding.EncodeToString(picture.Bytes())
	return g
}

func (g *managedGuild) run(steps ...manageStep) {
	g.t.Helper()
	expand := func(text string) string { return os.Expand(text, func(name string) string { return g.vars[name] }) }
	for _, step := range steps {
		method, path, _ := strings.Cut(expand(step.request), " ")
		if !strings.HasPrefix(path, "/api/") {
			path = "/api/v10" + path
		}
		req, err := http.NewRequestWithContext(within(g.t), method, g.url+path, strings.NewReader(expand(step.body)))
		if err != nil {
			g.t.Fatal(err)
		}
		req.Header = http.Header{"Authorization": {g.tokens[step.by]}, "Content-Type": {"application/json"}, "X-Audit-Log-Reason": {"too%20loud"}}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			g.t.Fatal(err)
		}
		body, _ := io.ReadAll(res.Body)
		res.Body.Close()
		expectReplyType(g.t, res, string(body))
		checks := strings.Split(expand(step.want), "; ")
		if strconv.Itoa(res.StatusCode) != checks[0] {
			g.t.Errorf("%s by %s: got %d %.400s, want %s", step.request, step.by, res.StatusCode, body, checks[0])
			continue
		}
		for _, check := range checks[1:] {
			if name, field, _ := strings.Cut(check, "="); name[0] == '@' {
				if g.vars[name[1:]] = gjson.GetBytes(body, field).String(); g.vars[name[1:]] == "" {
					g.t.Fatalf("%s: no %s in %s", step.request, field, body)
				}
				continue
			}
			i := strings.LastIndexByte(check, '=')
			if got := gjson.GetBytes(body, check[:i]).String(); got != check[i+1:] {
				g.t.Errorf("%s by %s: %s is %q, want %q", step.request, step.by, check[:i], got, check[i+1:])
			}
		}
	}
}

func TestDiscordManagesRoles(t *testing.T) {
	testenv.Part(t, "bots")
	const roles, member = "/guilds/$guild/roles", "/guilds/$guild/members/$witness"
	newManagedGuild(t).run([]manageStep{
		{"manager", "POST " + roles, `{"name":"Red 🎈","color":16711680,"permissions":"0"}`, "200; @red=id; name=Red 🎈; color=16711680; hoist=false; permissions=0"},
		{"manager", "POST " + roles, `{"name":"Red 🎈","permissions":"2"}`, "200; @kicker=id; name=Red 🎈 2; permissions=2"},
		{"manager", "POST " + roles, `{"name":"Admin"}`, "200; name=Admin 2"},
		{"plain", "POST " + roles, `{}`, noPermission},
		{"manager", "PATCH " + roles + "/$red", `{"name":"Rose","colors":{"primary_color":0},"permissions":"8192"}`, "200; name=Rose; color=0; permissions=8192"},
		{"manager", "PATCH " + roles + "/$guild", `{"name":"@everyone","mentionable":false}`, "200; id=$guild"},
		{"manager", "PATCH " + roles + "/$Moderator", `{"color":1}`, noPermission},
		{"manager", "GET " + roles + "/$red", "", "200; @position=position"},
		{"manager", "PATCH " + roles, `[{"id":"$kicker","position":$position}]`, `200; #(id=="$kicker").position=$position`},
		{"manager", "PATCH " + roles, `[{"id":"$kicker","position":99}]`, noPermission},

		{"manager", "PUT " + member + "/roles/$red", "", "204"},
		{"manager", "PUT " + member + "/roles/$red", "", "204"},
		{"manager", "PUT /guilds/$guild/members/$founder/roles/$red", "", "204"},
		{"manager", "PUT " + member + "/roles/$Moderator", "", noPermission},
		{"manager", "PUT " + member + "/roles/$managerRole", "", noPermission},
		{"manager", "DELETE " + member + "/roles/$guild", "", "400; code=50028"},
		{"manager", "DELETE " + member + "/roles/$kicker", "", "204"},
		{"plain", "DELETE " + member + "/roles/$red", "", noPermission},
		{"manager", "DELETE " + roles + "/$red", "", "204"},
		{"manager", "GET " + member, "", "200; roles=[]"},
		{"manager", "DELETE " + roles + "/$red", "", "404; code=10011"},
		{"manager", "DELETE " + roles + "/$guild", "", "400"},

		// The plain bot may now manage roles, but not kick.
		{"manager", "POST " + roles, `{"permissions":"268435456"}`, "200; @steward=id; name=new role"},
		{"manager", "PUT /guilds/$guild/members/$plain/roles/$steward", "", "204"},
		{"plain", "POST " + roles, `{"permissions":"2"}`, noPermission},
		{"plain", "PUT " + member + "/roles/$kicker", "", noPermission},
		{"plain", "POST " + roles, `{}`, "200; name=new role 2"},
	}...)
}

func TestDiscordManagesMembers(t *testing.T) {
	testenv.Part(t, "bots")
	const member, admin, bans = "/guilds/$guild/members/$witness", "/guilds/$guild/members/$founder", "/guilds/$guild/bans"
	const log = "GET /guilds/$guild/audit-logs"
	g := newManagedGuild(t)
	g.vars["later"] = time.Now().Add(time.Hour).Format(time.RFC3339)
	g.run([]manageStep{
		{"manager", "POST /guilds/$guild/roles", `{}`, "200; @role=id"},
		{"manager", "PATCH " + member, `{"nick":"Wit","roles":["$role","$guild"]}`, `200; nick=Wit; roles=["$role"]`},
		{"manager", "PATCH " + member, `{"roles":["$Moderator"]}`, noPermission},
		{"manager", "PATCH " + member, `{"nick":null,"communication_disabled_until":"$later"}`, `200; nick=; roles=["$role"]; @until=communication_disabled_until`},
		{"manager", "PATCH " + member, `{"communication_disabled_until":null}`, "200; communication_disabled_until="},
		{"manager", "PATCH " + member, `{"communication_disabled_until":null}`, "200"},
		{"manager", "POST /api/moderation/timeout/$our_community/$our_witness", `{"durationSeconds":5}`, "200"},
		{"manager", "PATCH " + admin, `{"nick":"x"}`, noPermission},
		{"manager", "PATCH " + admin, `{"communication_disabled_until":"$later"}`, noPermission},
		{"plain", "PATCH " + member, `{"nick":"x"}`, noPermission},
		{"plain", "PATCH /guilds/$guild/members/@me", `{"nick":"Plain"}`, "200; nick=Plain"},

		{"plain", "DELETE " + member, "", noPermission},
		{"manager", "DELETE " + admin, "", noPermission},
		{"manager", "DELETE " + member, "", "204"},
		{"manager", "DELETE " + member, "", "404; code=10007"},
		{"manager", "GET " + bans + "/$witness", "", "404; code=10026"},
		{"manager", "PUT " + bans + "/$witness", `{"delete_message_seconds":604801}`, "400; code=50035"},
		{"manager", "PUT " + bans + "/$witness?delete_message_days=1", "", "204"},
		{"manager", "GET " + bans + "/$witness", "", "200; user.id=$witness; reason=too loud"},
		{"manager", "POST /guilds/$guild/bulk-ban", `{"user_ids":[$target,"$founder","1"]}`, `200; banned_users=["$target"]; failed_users=["$founder","1"]`},
		{"manager", "POST /guilds/$guild/bulk-ban", `{"user_ids":["$founder"]}`, "400; code=500000"},
		{"plain", "POST /guilds/$guild/bulk-ban", `{"user_ids":["$target"]}`, noPermission},
		{"manager", "GET " + bans, "", "200; #=3; @lowest=0.user.id; @middle=1.user.id; @highest=2.user.id"},
		{"manager", "GET " + bans + "?limit=1&after=$lowest", "", `200; #.user.id=["$middle"]`},
		{"manager", "GET " + bans + "?limit=1&before=$highest", "", `200; #.user.id=["$middle"]`},
		{"plain", "GET " + bans, "", noPermission},
		{"manager", "DELETE " + bans + "/$witness", "", "204"},
		{"manager", "DELETE " + bans + "/$witness", "", "404; code=10026"},

		{"manager", log + "?action_type=20", "", "200; audit_log_entries.#=1; audit_log_entries.0.target_id=$witness; " +
			"audit_log_entries.0.user_id=$manager; audit_log_entries.0.reason=too loud; users.#=2; @kick=audit_log_entries.0.id"},
		{"manager", log + "?action_type=24&after=0&limit=1", "", "200; audit_log_entries.#.changes.0.new_value=[\"$until\"]"},
		{"manager", log + "?action_type=22", "", "200; audit_log_entries.#=2"},
		{"manager", log + "?action_type=20&before=$kick", "", "200; audit_log_entries=[]"},
		{"manager", log + "?user_id=$plain", "", "200; audit_log_entries=[]"},
		{"plain", log, "", noPermission},
	}...)
}

func TestDiscordManagesChannels(t *testing.T) {
	testenv.Part(t, "bots")
	const channels, hide = "/guilds/$guild/channels", `{"id":"$guild","type":0,"deny":"1024"}`
	const ticket = `{"name":"Ticket 🎫","topic":"Help","parent_id":"$first","permission_overwrites":[` + hide + `,{"id":$target,"type":1,"allow":68608}]}`
	const find, everyone = `GET /api/channels/community/$our_community`, `permission_overwrites.#(id=="$guild")`
	newManagedGuild(t).run([]manageStep{
		{"manager", "POST " + channels, ticket, "201; @ticket=id; name=Ticket 🎫; topic=Help; parent_id=$first; " + everyone + ".deny=66560"},
		{"manager", "POST " + channels, ticket, "201; @other=id; name=Ticket 🎫-2"},
		{"plain", "POST " + channels, ticket, noPermission},
		{"manager", "POST /channels/$ticket/messages", `{"content":"Welcome"}`, "200"},
		{"target", find, "", `200; #(name%"Ticket*")#|#=2`},
		{"witness", find, "", `200; #(name%"Ticket*")#|#=0`},
		{"founder", find + "/mentionable", "", `200; #(name%"Ticket*")#|#=2`},
		{"plain", "PATCH /channels/$ticket", `{"name":"x"}`, noAccess},
		{"plain", "DELETE /channels/$ticket", "", noAccess},

		{"manager", "PUT /channels/$ticket/permissions/$plain", `{"type":1,"allow":"1024","deny":"2048"}`, "204"},
		{"plain", "POST /channels/$ticket/messages", `{"content":"x"}`, noPermission},
		{"plain", "PUT /channels/$ticket/permissions/$plain", `{"type":1,"allow":"3072"}`, noPermission},
		{"manager", "DELETE /channels/$ticket/permissions/$plain", "", "204"},
		{"plain", "GET /channels/$ticket/messages", "", noAccess},
		{"manager", "PUT /channels/$general/permissions/$Moderator", `{"type":0,"deny":"1024"}`, noPermission},
		{"manager", "PUT /channels/$general/permissions/$guild", `{"type":0,"deny":"2048"}`, "204"},
		{"plain", "POST /channels/$general/messages", `{"content":"x"}`, noPermission},
		{"manager", "PUT /channels/$general/permissions/$guild", `{"type":0,"allow":"0","deny":"0"}`, "204"},
		{"plain", "POST /channels/$general/messages", `{"content":"x"}`, "200"},
		{"manager", "PATCH /channels/$ticket", `{"name":"general","topic":null,"rate_limit_per_user":5,"permission_overwrites":[` + hide + `]}`,
			`200; name=general; topic=; rate_limit_per_user=5; permission_overwrites.#(id=="$target").id=`},

		{"manager", "PATCH /channels/$hidden", `{"name":"x"}`, noAccess},
		{"manager", "PUT /channels/$hidden/permissions/$manager", `{"type":1,"allow":"1024"}`, noAccess},
		{"manager", "DELETE /channels/$hidden", "", noAccess},

		{"manager", "POST " + channels, `{"name":"Staff","type":4,"position":0,"permission_overwrites":[` + hide + `]}`, "201; @staff=id; position=0"},
		{"manager", "POST " + channels, `{"name":"call","type":2,"parent_id":"$staff","permission_overwrites":[]}`, "201; type=2; " + everyone + ".deny=66560"},
		{"manager", "POST " + channels, `{"name":"stage","type":13}`, "400"},
		{"manager", "PATCH " + channels, `[{"id":"$other","position":0},{"id":"$second","parent_id":"$staff","lock_permissions":true}]`, "204"},
		{"manager", "GET " + channels, "", `200; #(parent_id=="$first")#.id=["$other","$ticket"]`},
		{"plain", "GET /channels/$second/messages", "", noAccess},
		{"plain", "PATCH " + channels, `[{"id":"$general","position":9}]`, noPermission},
		{"manager", "PATCH /channels/$staff", `{"name":"Crew"}`, "200; name=Crew"},
		{"manager", "DELETE /channels/$staff", "", "200; id=$staff"},
		{"manager", "DELETE /channels/$ticket", "", "200; id=$ticket"},
		{"manager", "DELETE /channels/$ticket", "", "404; code=10003"},
	}...)
}

func TestDiscordOverwriteTransitions(t *testing.T) {
	testenv.Part(t, "bots")
	g := newManagedGuild(t)
	type state struct{ allow, deny discord.Permissions }
	const send, react = discord.SendMessages, discord.AddReactions
	neutral, allowed, denied := state{}, state{send, react}, state{react, send}
	shown := func(p discord.Permissions) discord.Permissions { return discord.PermissionsOf(p.Actions()) }
	g.run(manageStep{"plain", "GET /guilds/$guild/roles", "", `200; @role=#(tags.bot_id=="$plain").id`})
	targets := map[string]int{"$guild": discord.OverwriteRole, "$role": discord.OverwriteRole, "$plain": discord.OverwriteMember}
	for target, kind := range targets {
		// Each state follows each state once.
		for _, s := range []state{neutral, allowed, allowed, denied, denied, allowed, neutral, denied, neutral} {
			entry := `permission_overwrites.#(id=="` + target + `")`
			stored, sent := fmt.Sprintf("200; %s.allow=%d; %[1]s.deny=%[3]d", entry, shown(s.allow), shown(s.deny)), "200"
			switch s {
			case neutral:
				stored = "200; " + entry + ".id="
			case denied:
				sent = noPermission
			}
			body := fmt.Sprintf(`{"type":%d,"allow":%d,"deny":%d}`, kind, s.allow, s.deny)
			g.run(
				manageStep{"manager", "PUT /channels/$general/permissions/" + target, body, "204"},
				manageStep{"manager", "GET /channels/$general", "", stored},
				manageStep{"plain", "POST /channels/$general/messages", `{"content":"x"}`, sent},
			)
		}
	}
}

func TestDiscordKeepsPrivateChannelsPrivate(t *testing.T) {
	testenv.Part(t, "bots")
	newManagedGuild(t).run([]manageStep{
		{"founder", "POST /api/channel-membership", `{"channelId":"$our_hidden","userId":"$our_manager"}`, "201"},
		{"manager", "PUT /channels/$hidden/permissions/$witness", `{"type":1,"allow":"1024"}`, noPermission},
		{"manager", "PATCH /channels/$hidden", `{"permission_overwrites":[]}`, noPermission},
		// A library repeats the bits that it was shown. They must not hide the channel from its members.
		{"manager", "PUT /channels/$hidden/permissions/$guild", `{"type":0,"deny":"68608"}`, "204"},
		{"target", "GET /api/channels/$our_hidden/permissions/me", "", "200; view=true; post=false"},
	}...)
}

// TestDiscordManagesStickers starts with a member's sticker. In TestDiscordLibraries, bots upload their own.
func TestDiscordManagesStickers(t *testing.T) {
	testenv.Part(t, "bots")
	const stickers, messages = "/guilds/$guild/stickers", "/channels/$general/messages"
	g := newManagedGuild(t)
	founder := uploader{t, sharedStage(t).nodes[0], strings.TrimPrefix(g.tokens["founder"], "Bearer ")}
	purpose := map[string]any{"resourceType": protocol.FileSticker, "resourceId": g.vars["our_community"]}
	g.vars["file"] = founder.mustUpload("a.png", "image/png", pixel, purpose).ID.String()
	g.run([]manageStep{
		{"founder", "POST /api/stickers/community/$our_community", `{"name":"Wave","fileId":"$file"}`, "201"},
		{"plain", "GET " + stickers, "", `200; @wave=0.id; #.name=["Wave"]; 0.format_type=1`},
		{"plain", "GET /guilds/$guild", "", `200; stickers.#.id=["$wave"]; emojis.#=0`},
		{"plain", "GET /guilds/$guild/emojis/$wave", "", "404; code=10014"},
		{"manager", "POST " + stickers, `{"name":"No file","tags":"x"}`, "400; code=50035"},
		{"plain", "PATCH " + stickers + "/$wave", `{"name":"Hello"}`, noPermission},
		{"manager", "PATCH " + stickers + "/$wave", `{"description":"A bird","tags":"hi"}`, "200; name=Wave; description=A bird; tags=hi"},
		{"manager", "PATCH " + stickers + "/$wave", `{"name":"Hello","description":null}`, "200; name=Hello; description=; tags=hi"},
		{"plain", "GET /stickers/$wave", "", "200; guild_id=$guild"},

		{"plain", "POST " + messages, `{"sticker_ids":["$wave"]}`, `200; @sent=id; content=; sticker_items.#.id=["$wave"]`},
		{"plain", "PATCH " + messages + "/$sent", `{"content":"Hi"}`, "200; content=Hi; sticker_items.0.name=Hello"},
		{"plain", "POST " + messages, `{"sticker_ids":["$wave","$wave","$wave","$wave"]}`, "400; code=50035"},
		{"manager", "POST /channels/$forum/threads", `{"name":"Hi","message":{"sticker_ids":["$wave"]}}`, "201; message.sticker_items.#=1"},

		{"manager", "DELETE " + stickers + "/$wave", "", "204"},
		{"plain", "GET " + stickers + "/$wave", "", "404; code=10060"},
		{"plain", "GET /stickers/$wave", "", "404; code=10060"},
		{"plain", "POST " + messages, `{"sticker_ids":["$wave"]}`, "400; code=50081"},
		{"plain", "GET " + messages + "/$sent", "", "200; sticker_items.0.name=Hello"},
		{"manager", "GET /guilds/$guild/audit-logs?action_type=92", "", `200; audit_log_entries.#.target_id=["$wave"]`},
	}...)
}

func TestDiscordManagesGuild(t *testing.T) {
	testenv.Part(t, "bots")
	const emojis = "/guilds/$guild/emojis"
	newManagedGuild(t).run([]manageStep{
		{"manager", "PATCH /guilds/$guild", `{"name":"g-$guild","description":"Birds","icon":"$picture"}`, "200; name=g-$guild; description=Birds; @icon=icon"},
		{"manager", "PATCH /guilds/$guild", `{"icon":null}`, "200; description=Birds; icon=; default_message_notifications=1"},
		{"manager", "PATCH /guilds/$guild", `{"default_message_notifications":0}`, "200; default_message_notifications=0"},
		{"manager", "PATCH /guilds/$guild", `{"default_message_notifications":2}`, "400; code=50035"},
		{"plain", "PATCH /guilds/$guild", `{"name":"x"}`, noPermission},

		{"manager", "POST " + emojis, `{"name":"BigBird","image":"$picture","roles":[]}`, "201; @emoji=id; name=bigbird"},
		{"manager", "POST " + emojis, `{"name":"bigbird","image":"$picture"}`, "201; name=bigbird_2"},
		{"manager", "POST " + emojis, `{"name":"bird","image":"x"}`, "400; code=50035"},
		{"plain", "POST " + emojis, `{"name":"bird","image":"$picture"}`, noPermission},
		{"manager", "PATCH " + emojis + "/$emoji", `{"name":"Crow"}`, "200; name=crow"},
		{"plain", "GET " + emojis, "", `200; #.name=["bigbird_2","crow"]`},
		{"manager", "PATCH " + emojis + "/$emoji", `{"name":"草"}`, "200; name=U8349"},
		{"manager", "PATCH " + emojis + "/$emoji", `{"name":"U8349"}`, "200; name=U8349"},
		{"manager", "POST /channels/$general/messages", `{"content":"<:U8349:$emoji>"}`, "200; @grass=id; content=<:U8349:$emoji>"},
		{"manager", "PUT /channels/$general/messages/$grass/reactions/U8349:$emoji/@me", "", "204"},
		{"manager", "GET /channels/$general/messages/$grass", "", "200; reactions.0.emoji.name=U8349"},
		{"plain", "DELETE " + emojis + "/$emoji", "", noPermission},
		{"manager", "DELETE " + emojis + "/$emoji", "", "204"},
		{"plain", "GET " + emojis + "/$emoji", "", "404; code=10014"},

		{"manager", "POST /channels/$second/invites", `{"max_uses":3}`, "200; @code=code; max_age=86400; max_uses=3; channel.id=$second; inviter.id=$manager"},
		{"manager", "POST /channels/$hidden/invites", `{}`, noAccess},
		{"plain", "POST /channels/$general/invites", `{}`, noPermission},
		{"manager", "GET /guilds/$guild/invites", "", `200; #.code=["$code"]; 0.channel.id=$general`},
		{"manager", "GET /channels/$second/invites", "", "200; #=1"},
		{"plain", "DELETE /invites/$code", "", "404; code=10006"},
		{"manager", "DELETE /invites/$code", "", "200; code=$code"},
		{"manager", "GET /invites/$code", "", "404; code=10006"},
	}...)
}

func TestDiscordManagesPinsAndPolls(t *testing.T) {
	testenv.Part(t, "bots")
	const channel, secret = "/channels/$general", `{"channelId":"$our_hidden","attachments":[],"spans":[{"type":"PLAINTEXT","text":"secret"}]}`
	const poll = `{"content":"Vote!","poll":{"question":{"text":"Tea?"},"duration":2.0,"answers":[{"poll_media":{"text":"Yes","emoji":{"name":"🍵"}}},{"poll_media":{"text":"No"}}]}}`
	newManagedGuild(t).run([]manageStep{
		{"plain", "POST " + channel + "/messages", `{"content":"one"}`, "200; @one=id"},
		{"plain", "POST " + channel + "/messages", poll, "200; @poll=id; content=; poll.question.text=Tea?; poll.answers.0.poll_media.emoji.name=🍵"},
		{"manager", "PUT " + channel + "/pins/$one", "", "204"},
		{"manager", "PUT " + channel + "/messages/pins/$one", "", "204"},
		{"manager", "PUT " + channel + "/messages/pins/$poll", "", "204"},
		{"plain", "GET " + channel + "/messages/pins?limit=1", "", "200; items.#=1; has_more=true"},
		{"plain", "DELETE " + channel + "/pins/$poll", "", noPermission},
		{"manager", "DELETE " + channel + "/messages/pins/$poll", "", "204"},
		{"plain", "GET " + channel + "/pins", "", `200; #.id=["$one"]`},
		{"plain", "GET " + channel + "/messages/pins?before=2020-01-01T00:00:00+00:00", "", "200; items=[]"},
		{"founder", "POST /api/messages", secret, "201; @our_secret=id"},
		{"founder", "POST /api/moderation/pin/$our_secret", `{}`, "200"},
		{"manager", "GET /channels/$hidden/pins", "", noAccess},
		{"manager", "GET /guilds/$guild/audit-logs?action_type=74", "", `200; audit_log_entries.#.options.channel_id=["$general","$general"]; ` +
			`audit_log_entries.#(options.message_id=="$one").target_id=$plain`},

		{"target", "GET /api/messages/channel/$our_general", "", "200; @our_poll=messages.2.id; messages.3.searchText=vote!"},
		{"target", "PUT /api/polls/$our_poll/vote", `{"answers":[1]}`, "200"},
		{"plain", "GET " + channel + "/polls/$poll/answers/2", "", `200; users.#.id=["$target"]`},
		{"plain", "GET " + channel + "/polls/$poll/answers/2?after=$target", "", "200; users=[]"},
		{"plain", "GET " + channel + "/polls/$poll/answers/3", "", "400"},
		{"plain", "GET /channels/$hidden/polls/$poll/answers/1", "", noAccess},
		{"plain", "POST " + channel + "/polls/$one/expire", "", "400; code=520006"},
		{"plain", "POST " + channel + "/polls/$poll/expire", "", `200; poll.results.is_finalized=true; poll.results.answer_counts=[{"id":2,"count":1,"me_voted":false}]`},
		{"plain", "GET " + channel + "/messages?limit=1", "", `200; 0.type=46; 0.message_reference.message_id=$poll; 0.embeds.0.fields.#(name=="victor_answer_text").value=No`},
	}...)
}

func TestDiscordManagesThreads(t *testing.T) {
	testenv.Part(t, "bots")
	const channel, active, members = "/channels/$general", "GET /guilds/$guild/threads/active", "/channels/$thread/thread-members"
	const text = `"attachments":[],"spans":[{"type":"PLAINTEXT","text":"unnamed"}]`
	newManagedGuild(t).run([]manageStep{
		{"manager", "POST " + channel + "/messages", `{"content":"one"}`, "200; @one=id"},
		{"manager", "POST " + channel + "/messages/$one/threads", `{"name":"Tides"}`, "201; @thread=id; id=$one; name=Tides; parent_id=$general"},
		{"manager", "POST " + channel + "/messages/$one/threads", `{"name":"Tides"}`, "400; code=160004"},
		{"plain", "POST " + channel + "/threads", `{"name":"Own","type":11}`, "201; @own=id; owner_id=$plain"},
		{"plain", "POST " + channel + "/threads", `{"name":"Secret","type":12}`, "400"},
		{"plain", "POST " + channel + "/threads", `{"name":"Secret"}`, `400; [message].#(%"*public_thread*")#|#=1`},
		{"manager", "POST /channels/$hidden/threads", `{"name":"x","type":11}`, noAccess},
		{"founder", "POST /api/messages", `{"channelId":"$our_hidden",` + text + `}`, "201; @our_secret=id"},
		{"founder", "POST /api/threads/$our_secret/replies", `{` + text + `}`, "201"},
		{"founder", "POST /api/messages", `{"channelId":"$our_second",` + text + `}`, "201; @our_open=id"},
		{"founder", "POST /api/threads/$our_open/replies", `{` + text + `}`, "201"},
		{"manager", active, "", `200; threads.#=3; @unnamed=threads.#(parent_id=="$second").id`},
		{"manager", "GET /channels/$hidden/threads/archived/public", "", noAccess},

		{"manager", "PUT " + members + "/$target", "", "204"},
		{"plain", "PUT " + members + "/$witness", "", noPermission},
		{"plain", "PUT " + members + "/@me", "", "204"},
		{"plain", "GET " + members, "", "200; #=2"},
		{"plain", "GET " + members + "/$target?with_member=true", "", "200; id=$thread; member.user.id=$target"},
		{"manager", "DELETE " + members + "/$target", "", "204"},
		{"plain", "GET " + members + "/$target", "", "404; code=10007"},

		{"plain", "PATCH /channels/$thread", `{"name":"x"}`, noPermission},
		{"plain", "PATCH /channels/$own", `{"locked":true}`, noPermission},
		{"plain", "PATCH /channels/$own", `{"archived":true,"locked":false}`, "200; thread_metadata.archived=true"},
		{"manager", "PATCH /channels/$unnamed", `{"locked":true}`, "200; name=unnamed; thread_metadata.locked=true"},
		{"plain", "POST /channels/$unnamed/messages", `{"content":"x"}`, "403; code=160005"},
		{"plain", "GET " + channel + "/threads/archived/public", "", `200; threads.#.id=["$own"]; has_more=false`},
		{"plain", "GET " + channel + "/threads/archived/public?before=2020-01-01T00:00:00Z", "", "200; threads=[]"},
		{"plain", "DELETE /channels/$thread", "", noPermission},
		{"manager", "DELETE /channels/$thread", "", "200; id=$thread"},
		{"manager", active, "", `200; threads.#.id=["$unnamed"]`},

		{"manager", "POST /guilds/$guild/channels", `{"name":"help","type":15,"topic":"Ask","available_tags":[{"name":"Bug"}]}`,
			"201; @help=id; topic=Ask; @bug=available_tags.0.id"},
		{"manager", "PATCH /channels/$help", `{"available_tags":[{"id":"$bug","name":"Bug"},{"name":"Fixed","moderated":true}]}`,
			"200; available_tags.0.id=$bug; @fixed=available_tags.1.id"},
		{"plain", "POST /channels/$help/threads", `{"name":"Crash","applied_tags":["$fixed"],"message":{"content":"x"}}`, noPermission},
		{"plain", "POST /channels/$help/threads", `{"name":"Crash","applied_tags":["$bug"],"message":{"content":"It fell"}}`,
			`201; @post=id; name=Crash; applied_tags=["$bug"]; message.content=It fell`},
		{"manager", "PATCH /channels/$post", `{"applied_tags":["$fixed"],"flags":2}`, `200; applied_tags=["$fixed"]; flags=2`},
	}...)
}
