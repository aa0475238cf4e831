package servertest

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// allButPresences leaves out the one intent whose events come at any time.
const allButPresences = discord.Intents(1<<26-1) &^ discord.IntentGuildPresences

// observedCommunity is a community whose owner acts on one node, while a bot listens on another.
type observedCommunity struct {
	t     *testing.T
	stage *stage
	owner *load.Owner
	bot   *gatewaytest.Client
	token string            // of the bot
	vars  map[string]string // for $name in paths, bodies and expectations
}

func newObservedCommunity(t *testing.T, intents discord.Intents) *observedCommunity {
	stage := sharedStage(t)
	c := &observedCommunity{t: t, stage: stage, owner: stage.newOwner(t)}
	c.vars = map[string]string{"community": c.owner.Community, "general": c.owner.General, "owner": c.owner.UserID}
	c.vars["bot"], c.token = c.addBot()
	c.bot = connectTyped(t, stage.nodes[1], c.token, intents)
	c.expect(`GUILD_CREATE unavailable=false member_count=2 id>Guild owner_id>Owner channels.0.id>General`)
	return c
}

func (c *observedCommunity) api(token string) load.API {
	return c.stage.nodes[0].api().WithToken(token)
}

func (c *observedCommunity) addBot() (id, token string) {
	id, token = createBot(c.t, c.api(c.owner.Token), unique("bot"))
	addBot(c.t, c.api(c.owner.Token), c.owner.Community, id, "READ_COMMUNITY")
	return id, token
}

// newUser creates an account outside of the community, and returns its token.
func (c *observedCommunity) newUser(name string) string {
	id := newID()
	c.stage.exec(c.t, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, $3)`, id, unique(name), c.stage.hash)
	c.vars[name] = id.String()
	return c.stage.token(c.t, id, newID())
}

func (c *observedCommunity) expand(text string) string {
	return os.Expand(text, func(name string) string {
		value, exists := c.vars[name]
		if !exists {
			c.t.Fatalf("$%s has no value", name)
		}
		return value
	})
}

// do is doAs for the owner.
func (c *observedCommunity) do(request string, want ...string) {
	c.t.Helper()
	c.doAs(c.owner.Token, request, want...)
}

// doAs sends "METHOD PATH BODY", and expects dispatches. With "name=" in front, the reply's id becomes $name.
func (c *observedCommunity) doAs(token, request string, want ...string) {
	c.t.Helper()
	words := append(strings.SplitN(c.expand(request), " ", 3), "{}")
	name, method, isNamed := strings.Cut(words[0], "=")
	var reply any
	if !isNamed {
		method = name
	} else {
		reply = &struct{ ID *string }{}
	}
	if err := c.api(token).Call(within(c.t), method, words[1], json.RawMessage(words[2]), reply); err != nil {
		c.t.Fatal(err)
	}
	if isNamed {
		c.vars[name] = *reply.(*struct{ ID *string }).ID
	}
	c.expect(want...)
}

// expect reads the next dispatches. Each is described by its name, and by words of the form path=value or path>variable.
func (c *observedCommunity) expect(want ...string) {
	c.t.Helper()
	for _, description := range want {
		words, got := strings.Fields(description), c.bot.Next()
		if got.Name != words[0] {
			c.t.Fatalf("got %s %s, want %s", got.Name, got.Data, description)
		}
		for _, word := range words[1:] {
			if path, variable, isCapture := strings.Cut(word, ">"); isCapture {
				c.vars[variable] = valueAt(got, path)
			} else if path, value, _ := strings.Cut(word, "="); valueAt(got, path) != c.expand(value) {
				c.t.Errorf("want %s in %s %s", c.expand(word), got.Name, got.Data)
			}
		}
	}
}

// valueAt follows a path such as "members.0.nick" or "members.length". It returns "<nil>" for null or an absent field.
func valueAt(m gatewaytest.Message, path string) string {
	var value any
	m.Into(&value)
	for key := range strings.SplitSeq(path, ".") {
		object, _ := value.(map[string]any)
		list, isList := value.([]any)
		index, err := strconv.Atoi(key)
		switch {
		case isList && key == "length":
			value = len(list)
		case err == nil && index < len(list):
			value = list[index]
		default:
			value = object[key]
		}
	}
	return fmt.Sprint(value)
}

func spansOf(text string) string {
	return `"attachments":[],"spans":[{"type":"PLAINTEXT","text":"` + text + `"}]`
}

func sendIn(channel, text string) string {
	return `POST /api/messages {"channelId":"` + channel + `",` + spansOf(text) + `}`
}

func TestGatewayMessageEvents(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	c := newObservedCommunity(t, allButPresences)
	const reaction, at = ` /api/messages/reactions {"messageId":"$one","emoji":"👍"}`, " guild_id=$Guild channel_id=$General"

	c.do("one="+sendIn("$general", "one"), "MESSAGE_CREATE id>One content=one author.id=$Owner member.roles.length=1"+at)
	c.do(`PATCH /api/messages/$one {`+spansOf("edited")+`}`, "MESSAGE_UPDATE id=$One content=edited author.id=$Owner"+at)
	c.do(`two=POST /api/messages {"channelId":"$general","replyToId":"$one",`+spansOf("two")+`}`,
		"MESSAGE_CREATE id>Two type=19 message_reference.message_id=$One referenced_message.content=edited")

	added := "MESSAGE_REACTION_ADD message_id=$One user_id=$Owner member.user.id=$Owner message_author_id=$Owner emoji.name=👍" + at
	c.do("POST"+reaction, added)
	c.do("POST" + reaction)
	c.do("DELETE"+reaction, "MESSAGE_REACTION_REMOVE message_id=$One user_id=$Owner emoji.name=👍"+at)
	c.do("DELETE" + reaction)
	c.do("POST"+reaction, added)
	c.do(`POST /api/moderation/remove-reactions/$one {"emoji":"👍"}`, "MESSAGE_REACTION_REMOVE_EMOJI message_id=$One emoji.name=👍")
	c.do("POST"+reaction, added)
	c.do(`POST /api/moderation/remove-reactions/$one`, "MESSAGE_REACTION_REMOVE_ALL message_id=$One"+at)

	c.do(`POST /api/moderation/pin/$one`, "MESSAGE_UPDATE id=$One pinned=true", "CHANNEL_PINS_UPDATE"+at,
		"MESSAGE_CREATE type=6 message_reference.message_id=$One")
	c.do(`DELETE /api/moderation/pin/$one`, "MESSAGE_UPDATE id=$One pinned=false", "CHANNEL_PINS_UPDATE"+at)

	c.do(`poll=POST /api/polls {"channelId":"$general","question":"Tea?","answers":[{"text":"Yes"},{"text":"No"}]}`, "MESSAGE_CREATE id>Poll")
	c.do(`PUT /api/polls/$poll/vote {"answers":[0]}`, "MESSAGE_POLL_VOTE_ADD message_id=$Poll user_id=$Owner answer_id=1"+at)
	c.do(`PUT /api/polls/$poll/vote {"answers":[1]}`, "MESSAGE_POLL_VOTE_REMOVE answer_id=1", "MESSAGE_POLL_VOTE_ADD answer_id=2")
	c.do(`POST /api/polls/$poll/end`, "MESSAGE_CREATE", "MESSAGE_UPDATE id=$Poll")

	reply := `reply=POST /api/threads/$one/replies {` + spansOf("reply") + `}`
	c.do(reply, "THREAD_CREATE id=$One parent_id=$General name=edited newly_created=true", "MESSAGE_CREATE channel_id=$One id>Reply")
	c.do(`DELETE /api/messages/$reply`, "MESSAGE_DELETE id=$Reply channel_id=$One")
	c.do(`PATCH /api/threads/$one {"solved":true,"name":"Map"}`, "THREAD_UPDATE id=$One name=Map thread_metadata.archived=true")

	c.bot = connectTyped(t, c.stage.nodes[0], c.token, allButPresences) // a session that has not seen the thread
	c.expect("GUILD_CREATE threads.length=0")
	c.do(reply, "THREAD_CREATE id=$One newly_created=<nil>", "MESSAGE_CREATE channel_id=$One")
	c.bot = c.bot.Resume(c.stage.nodes[1].url())
	c.expect("RESUMED")
	c.do(reply, "MESSAGE_CREATE channel_id=$One")

	c.do(`DELETE /api/threads/$one`, "THREAD_DELETE id=$One parent_id=$General")
	c.do(`PATCH /api/threads/$one {"name":"Chart"}`, "THREAD_CREATE id=$One name=Chart message_count=0")
	c.do(`POST /api/moderation/delete-messages/$general {"messageIds":["$one","$two"]}`,
		"MESSAGE_DELETE_BULK ids.0=$One ids.1=$Two"+at, "THREAD_DELETE id=$One type=11 parent_id=$General")

	typist := dialNative(t, c.stage.nodes[0], c.owner.Token)
	typist.awaitEvent("ready")
	typist.call(1, "typing.start", map[string]any{"channelId": c.owner.General})
	c.expect("TYPING_START user_id=$Owner member.user.id=$Owner" + at)

	c.do(`forum=POST /api/forums {"communityId":"$community","name":"help","type":"TEXT","isPrivate":false}`, "CHANNEL_CREATE id>Forum type=15")
	c.do(`post=POST /api/forums/$forum/posts {"name":"How",`+spansOf("body")+`}`,
		"THREAD_CREATE id>Post parent_id=$Forum name=How newly_created=true", "MESSAGE_CREATE id=$Post channel_id=$Post content=body")
	c.do(`POST /api/messages/reactions {"messageId":"$post","emoji":"👍"}`, "MESSAGE_REACTION_ADD message_id=$Post channel_id=$Post")
	c.do(`DELETE /api/threads/$post`, "THREAD_DELETE id=$Post parent_id=$Forum")

	c.do(`dm=POST /api/direct-messages {"userIds":["$bot"]}`)
	c.do(`direct=POST /api/messages {"directMessageGroupId":"$dm",`+spansOf("psst")+`}`, "MESSAGE_CREATE id>Direct channel_id>DM guild_id=<nil> content=psst")
	c.do(`POST /api/messages/reactions {"messageId":"$direct","emoji":"👍"}`, "MESSAGE_REACTION_ADD message_id=$Direct channel_id=$DM member=<nil>")
	c.do(`DELETE /api/messages/$direct`, "MESSAGE_DELETE id=$Direct channel_id=$DM")
}

// The sessions are on one node, so they share the translation of each event.
func TestGatewayIntents(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	c := newObservedCommunity(t, discord.IntentGuilds|discord.IntentGuildMessages)
	withoutContent := c.bot
	withContent := connectTyped(t, c.stage.nodes[1], c.token, discord.IntentGuildMessages|discord.IntentMessageContent)
	onlyReactions := connectTyped(t, c.stage.nodes[1], c.token, discord.IntentGuildMessageReactions)

	c.do("plain=" + sendIn("$general", "plain"))
	c.do(`POST /api/messages/reactions {"messageId":"$plain","emoji":"👍"}`)
	c.do(`POST /api/messages {"channelId":"$general","replyToId":"$plain","attachments":[],"spans":[{"type":"USER_MENTION","text":"@bot","userId":"$bot"}]}`)
	c.doAs(c.token, sendIn("$general", "own"))

	c.bot = withContent
	c.expect("MESSAGE_CREATE content=plain", "MESSAGE_CREATE content>Mention referenced_message.content=plain", "MESSAGE_CREATE content=own")
	c.bot = withoutContent
	c.expect("MESSAGE_CREATE content= embeds.length=0", "MESSAGE_CREATE content=$Mention referenced_message.content=", "MESSAGE_CREATE content=own")
	c.bot = onlyReactions
	c.expect("MESSAGE_REACTION_ADD")
}

func TestGatewayGuildEvents(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	c := newObservedCommunity(t, allButPresences)
	ada := c.newUser("ada")
	const (
		join    = `POST /api/membership {"communityId":"$community","userId":"$ada"}`
		joined  = "GUILD_MEMBER_ADD guild_id=$Guild user.id>Ada roles.length=0"
		updated = "GUILD_MEMBER_UPDATE guild_id=$Guild user.id=$Ada "
		left    = "GUILD_MEMBER_REMOVE guild_id=$Guild user.id=$Ada"
	)
	c.do(`PATCH /api/community/$community {"description":"Birds"}`, "GUILD_UPDATE id=$Guild description=Birds owner_id=$Owner")

	// The roles above a new one move up.
	c.do(`role=POST /api/roles/community/$community {"name":"crew","actions":["READ_COMMUNITY"]}`)
	dispatches := c.bot.Until(func(m gatewaytest.Message) bool { return m.Name == discord.EventRoleCreate })
	c.vars["Role"] = valueAt(dispatches[len(dispatches)-1], "role.id")
	c.do(`PUT /api/roles/community/$community/$role {"name":"team"}`, "GUILD_ROLE_UPDATE role.id=$Role role.name=team")

	c.do(join, joined)
	c.do(`POST /api/roles/community/$community/assign {"userId":"$ada","roleId":"$role"}`, updated+"roles.length=1 roles.0=$Role")
	c.doAs(ada, sendIn("$general", "hi"), "MESSAGE_CREATE member.roles.0=$Role member.nick=<nil>")
	c.do(`PUT /api/membership/community/$community/user/$ada/nickname {"nickname":"Countess"}`, updated+"nick=Countess")
	c.doAs(ada, `PATCH /api/users/profile {"displayName":"Lovelace"}`, updated+"user.global_name=Lovelace")
	c.doAs(ada, sendIn("$general", "hi"), "MESSAGE_CREATE member.nick=Countess author.global_name=Lovelace")
	c.do(`POST /api/moderation/timeout/$community/$ada {"durationSeconds":60}`, updated+"communication_disabled_until>Until")
	c.do(`DELETE /api/moderation/timeout/$community/$ada`, updated+"communication_disabled_until=<nil>")
	if c.vars["Until"] == "<nil>" {
		t.Error("the timeout has no end")
	}
	c.doAs(ada, `DELETE /api/membership/leave/$community`, left)
	c.do(join, joined)
	c.do(`POST /api/moderation/kick/$community/$ada`, left)
	c.do(join, joined)
	c.do(`POST /api/moderation/ban/$community/$ada`, "GUILD_BAN_ADD user.id=$Ada", left)
	c.do(`DELETE /api/moderation/ban/$community/$ada`, "GUILD_BAN_REMOVE user.id=$Ada")
	c.do(join, joined)

	const member = `{"channelId":"$vault","userId":"$bot"}`
	c.do(`vault=POST /api/channels {"communityId":"$community","name":"vault","type":"TEXT","isPrivate":true}`)
	c.do(sendIn("$vault", "hidden"))
	c.do(`POST /api/channel-membership `+member, "CHANNEL_CREATE id>Vault name=vault permission_overwrites.length=3")
	c.do(`POST /api/channel-membership {"channelId":"$vault","userId":"$ada"}`, "CHANNEL_UPDATE id=$Vault permission_overwrites.length=4")
	c.do(`PATCH /api/channels/$vault {"topic":"gold"}`, "CHANNEL_UPDATE id=$Vault topic=gold")
	c.do(`POST /api/channels/$vault/webhooks {"name":"hook"}`, "WEBHOOKS_UPDATE channel_id=$Vault guild_id=$Guild")
	c.do(`DELETE /api/channel-membership/channel/$vault/user/$bot`, "CHANNEL_DELETE id=$Vault name=vault type=0")

	c.do(`radio=POST /api/channels {"communityId":"$community","name":"radio","type":"VOICE","isPrivate":false}`, "CHANNEL_CREATE id>Radio type=2")
	c.doAs(ada, `POST /api/livekit/token {"roomId":"$radio","identity":"ada"}`)
	c.doAs(ada, `POST /api/channels/$radio/voice-presence/join`, "VOICE_STATE_UPDATE channel_id=$Radio user_id=$Ada member.user.id=$Ada")
	c.bot = connectTyped(t, c.stage.nodes[1], c.token, allButPresences)
	c.expect("GUILD_CREATE channels.length=2 members.length=2 voice_states.0.channel_id=$Radio voice_states.0.user_id=$Ada")
	c.doAs(ada, `POST /api/channels/$radio/voice-presence/leave`, "VOICE_STATE_UPDATE channel_id=<nil> user_id=$Ada")

	c.vars["picture"] = uploader{t, c.stage.nodes[0], c.owner.Token}.mustUpload("a.png", "image/png", pixel,
		map[string]any{"resourceType": "CUSTOM_EMOJI", "resourceId": c.owner.Community}).ID.String()
	c.do(`POST /api/custom-emoji/community/$community {"name":"rook","fileId":"$picture"}`, "GUILD_EMOJIS_UPDATE emojis.0.name=rook")
	c.vars["picture"] = uploader{t, c.stage.nodes[0], c.owner.Token}.mustUpload("a.png", "image/png", pixel,
		map[string]any{"resourceType": "STICKER", "resourceId": c.owner.Community}).ID.String()
	c.do(`POST /api/stickers/community/$community {"name":"Hi","fileId":"$picture"}`, "GUILD_STICKERS_UPDATE stickers.0.name=Hi")

	c.do(`DELETE /api/users/admin/$ada`, left)
	c.do(`DELETE /api/roles/community/$community/$role`)
	c.bot.Await(discord.EventRoleDelete)
	c.do(`DELETE /api/community/$community/bots/$bot`, "GUILD_DELETE id=$Guild unavailable=<nil>")
	addBot(t, c.api(c.owner.Token), c.owner.Community, c.vars["bot"], "READ_COMMUNITY")
	c.expect("GUILD_CREATE id=$Guild unavailable=<nil>")
	c.do(`DELETE /api/community/$community`, "GUILD_DELETE id=$Guild")
}

func TestGatewayPresences(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	c := newObservedCommunity(t, discord.IntentGuilds|discord.IntentGuildPresences)
	isOwner := func(status string) func(gatewaytest.Message) bool {
		return func(m gatewaytest.Message) bool {
			return valueAt(m, "user.id") == c.vars["Owner"] && valueAt(m, "guild_id") == c.vars["Guild"] && valueAt(m, "status") == status
		}
	}
	owner := dialNative(t, c.stage.nodes[0], c.owner.Token)
	owner.awaitEvent("ready")
	c.bot.Until(isOwner("online"))
	c.do(`PUT /api/presence/availability {"availability":"dnd"}`)
	c.bot.Until(isOwner("dnd"))

	c.bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": c.vars["Guild"], "user_ids": []string{c.vars["Owner"], "7"}, "presences": true})
	chunk := c.bot.Await(discord.EventMembersChunk)
	if valueAt(chunk, "members.length") != "1" || valueAt(chunk, "presences.0.status") != "dnd" || valueAt(chunk, "not_found.0") != "7" {
		t.Errorf("the chunk is %s", chunk.Data)
	}
	owner.endSession()
	c.bot.Until(isOwner("offline"))
}

// People get merged events above 100 reactions, no events about single votes, and none about members who leave.
func TestGatewayReportsEachMemberOfACrowd(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	const crowd = 120
	c := newObservedCommunity(t, allButPresences)
	c.do("message="+sendIn("$general", "react"), "MESSAGE_CREATE")
	c.do(`poll=POST /api/polls {"channelId":"$general","question":"Tea?","answers":[{"text":"Yes"}]}`, "MESSAGE_CREATE")
	users, tokens := make([]protocol.AnyID, crowd), make([]string, crowd)
	for i := range users {
		users[i] = newID()
		tokens[i] = c.stage.token(t, users[i], newID())
	}
	c.stage.exec(t, `INSERT INTO app_user (id, username, password_hash) SELECT id, left(id::text, 18), $2 FROM unnest($1::uuid[]) id`, users, c.stage.hash)

	for _, phase := range []struct{ request, event, user string }{
		{`POST /api/membership {"communityId":"$community","userId":"USER"}`, discord.EventMemberAdd, "user.id"},
		{`POST /api/messages/reactions {"messageId":"$message","emoji":"👍"}`, discord.EventReactionAdd, "member.user.id"},
		{`PUT /api/polls/$poll/vote {"answers":[0]}`, discord.EventPollVoteAdd, "user_id"},
		{`DELETE /api/membership/leave/$community {}`, discord.EventMemberRemove, "user.id"},
	} {
		words := strings.SplitN(c.expand(phase.request), " ", 3)
		var requests errgroup.Group
		requests.SetLimit(8)
		for i, token := range tokens {
			if phase.event == discord.EventMemberAdd {
				token = c.owner.Token
			}
			body := json.RawMessage(strings.Replace(words[2], "USER", users[i].String(), 1))
			requests.Go(func() error { return c.api(token).Call(context.Background(), words[0], words[1], body, nil) })
		}
		if err := requests.Wait(); err != nil {
			t.Fatal(err)
		}
		reported := map[string]bool{}
		for range crowd {
			c.expect(phase.event + " " + phase.user + ">User")
			reported[c.vars["User"]] = true
		}
		if len(reported) != crowd {
			t.Fatalf("%s has named %d users, want %d", phase.event, len(reported), crowd)
		}
	}
	c.do(sendIn("$general", "end"), "MESSAGE_CREATE content=end")
}

func TestGatewayMemberChunks(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	added := testenv.Size(1100, 100_000)
	stage := sharedStage(t)
	scene := stage.newCommunity(t, personaOf('O')) // its actor has not loaded it yet
	stage.exec(t, `WITH users AS (
			INSERT INTO app_user (id, username, password_hash)
			SELECT id, 'c' || left(id::text, 18), $3 FROM (SELECT gen_random_uuid() id FROM generate_series(1, $2::int)) ids RETURNING id)
		INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $1 FROM users`, scene.vars["community"], added, stage.hash)
	api := stage.nodes[0].api().WithToken(scene.token)
	id, token := createBot(t, api, unique("bot"))
	addBot(t, api, scene.vars["community"], id, "READ_COMMUNITY")
	c := &observedCommunity{t: t, vars: map[string]string{}, bot: gatewaytest.Connect(t, stage.nodes[1].url(), token, discord.IntentGuilds|discord.IntentGuildMembers)}
	c.expect("GUILD_CREATE id>Guild large=true members.length=1 members.0.user.bot=true members.0.user.username>Name member_count>Count")

	c.bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": c.vars["Guild"], "query": "", "limit": 0})
	members := map[string]bool{}
	for i, count := 0, 1; i < count; i++ {
		var chunk struct {
			Members []struct{ User struct{ ID string } }
			Index   int `json:"chunk_index"`
			Count   int `json:"chunk_count"`
		}
		c.bot.Next().Into(&chunk)
		if count = chunk.Count; chunk.Index != i || len(chunk.Members) > 1000 {
			t.Fatalf("chunk %d has the index %d and %d members", i, chunk.Index, len(chunk.Members))
		}
		for _, m := range chunk.Members {
			members[m.User.ID] = true
		}
	}
	if strconv.Itoa(len(members)) != c.vars["Count"] || len(members) < added {
		t.Errorf("the chunks have %d members, the guild has %s", len(members), c.vars["Count"])
	}

	c.bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": c.vars["Guild"], "query": c.vars["Name"], "limit": 5, "nonce": "name"})
	c.expect("GUILD_MEMBERS_CHUNK nonce=name members.length=1 members.0.user.username=$Name")
	c.bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": "7", "query": "", "limit": 0})
	c.expect("GUILD_MEMBERS_CHUNK members.length=0 chunk_count=1")
}
