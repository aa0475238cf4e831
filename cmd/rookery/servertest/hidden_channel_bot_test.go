package servertest

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// watchedBot is a member who uses Discord's API.
type watchedBot struct {
	*watchedMember
	gateway *gatewaytest.Client // has been connected since before the first change
	guild   string
	listed  map[string]bool // the IDs of the channels that a library would have after the events of gateway
}

// subjects returns those whose access the changes are about.
func (c *watchedCommunity) subjects() []*watchedMember {
	return append(slices.Clone(c.members), c.bot.watchedMember)
}

// addBot adds the bot. Its own role decides nothing about channels, so the record omits that role.
func (c *watchedCommunity) addBot() {
	api := c.stage.nodes[0].api().WithToken(c.manager.Token)
	m := &watchedMember{name: "the bot", node: c.stage.nodes[1], roles: map[*watchedRole]bool{c.roles[0]: true}}
	m.id, m.token = createBot(c.t, api, unique("bot"))
	addBot(c.t, api, c.id, m.id, "READ_COMMUNITY")
	c.toggleRole(m, c.roles[1])
	c.bot = &watchedBot{watchedMember: m, listed: map[string]bool{}}
}

func (b *watchedBot) connect(c *watchedCommunity) {
	b.gateway = gatewaytest.Connect(c.t, b.node.url(), b.token, allButPresences)
	var guild struct {
		ID       string
		Channels []struct{ ID string }
	}
	b.gateway.Await(discord.EventGuildCreate).Into(&guild)
	b.guild = guild.ID
	for _, ch := range guild.Channels {
		b.listed[ch.ID] = true
	}
}

// snowflakesOf returns Discord's IDs of a channel and of its pinned message. A channel that no bot has seen gets one.
func (c *watchedCommunity) snowflakesOf(ch *watchedChannel) (channel, message string) {
	c.stage.exec(c.t, `INSERT INTO snowflake (id, kind, target, fixed) VALUES ($1, $2, $3, false) ON CONFLICT DO NOTHING`,
		1<<60+rand.Int64N(1<<50), string(discord.KindChannel), ch.id)
	var seq int64
	var sentAt protocol.Instant
	err := c.stage.db.QueryRow(within(c.t), `SELECT id::text FROM snowflake WHERE target = $1`, ch.id).Scan(&channel)
	if err == nil && !ch.isVoice {
		err = c.stage.db.QueryRow(within(c.t), `SELECT seq, (extract(epoch FROM sent_at) * 1000)::bigint FROM message WHERE id = $1`, ch.message).
			Scan(&seq, (*int64)(&sentAt))
	}
	if err != nil {
		c.t.Fatal(err)
	}
	return channel, discord.MessageID(protocol.InChannel(parsedID[protocol.ChannelID](ch.id)), seq, sentAt).String()
}

// discordSurfaces are the storedSurfaces of Discord's API. $Guild, $Channel and $Message are snowflakes.
var discordSurfaces = []surface{
	{path: "/guilds/$Guild/channels", text: "$name", allowed: mayList, in: anyChannel},
	{path: "/channels/$Channel", text: "$name", allowed: mayList, in: anyChannel},
	{path: "/channels/$Channel/messages?around=$Message", text: "$secret", allowed: mayRead},
	{path: "/channels/$Channel/messages/$Message", text: "$secret", allowed: mayRead},
	{path: "/channels/$Channel/pins", text: "$secret", allowed: mayRead},
	{path: "/channels/$Message", text: "$Channel", allowed: mayRead},
	{path: "/channels/$Message/messages", text: "$secret", allowed: mayRead},
	{path: "/guilds/$Guild/threads/active", text: "$Channel", allowed: mayRead, onlyLeaks: true},
	{path: "/guilds/$Guild/scheduled-events", text: "$secret", allowed: mayRead, in: voiceChannel},
}

// checkBotAnswers checks Discord's routes, and the GUILD_CREATE of a new session.
func (c *watchedCommunity) checkBotAnswers(now sights) {
	b := c.bot
	session := gatewaytest.Connect(c.t, b.node.url(), b.token, allButPresences)
	guild := string(session.Await(discord.EventGuildCreate).Data)
	_ = session.Conn.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseNormalClosure, ""), time.Time{}) // ends the session
	for _, ch := range c.channels {
		is := now[memberAndChannel{b.watchedMember, ch}]
		channel, message := c.snowflakesOf(ch)
		c.expect(b.watchedMember, ch, "GUILD_CREATE", strings.Contains(guild, channel), is.lists || ch.isVoice && is.reads)
		if ch.isVoice {
			c.expect(b.watchedMember, ch, "the event in GUILD_CREATE", strings.Contains(guild, ch.secret()), is.reads)
		}
		variables := strings.NewReplacer("$Guild", b.guild, "$Channel", channel, "$Message", message, "$name", ch.name, "$secret", ch.secret())
		for _, s := range discordSurfaces {
			if s.in != anyChannel && ch.isVoice != (s.in == voiceChannel) {
				continue
			}
			res := c.get(b.watchedMember, "/api/v10"+variables.Replace(s.path), b.token)
			if got := res.StatusCode == http.StatusOK && strings.Contains(res.body, variables.Replace(s.text)); got || !s.onlyLeaks {
				c.expect(b.watchedMember, ch, fmt.Sprintf("%s in Discord's GET %s (%d)", s.text, s.path, res.StatusCode), got, s.allowed(is))
			}
		}
	}
}

// checkBotEvents checks what the gateway has sent since before the change.
func (c *watchedCommunity) checkBotEvents(before, now sights) {
	b := c.bot
	var events []receivedEvent
	for _, m := range b.gateway.Until(func(m gatewaytest.Message) bool { return containsText(m.Data, c.marker()) }) {
		events = append(events, receivedEvent{m.Name, m.Data})
		if m.Name == discord.EventChannelCreate || m.Name == discord.EventChannelDelete {
			b.listed[valueAt(m, "id")] = m.Name == discord.EventChannelCreate
		}
	}
	for _, ch := range c.channels {
		was, is := before[memberAndChannel{b.watchedMember, ch}], now[memberAndChannel{b.watchedMember, ch}]
		id, _ := c.snowflakesOf(ch)
		c.expect(b.watchedMember, ch, "the list that follows from the gateway's events", b.listed[id], is.lists)
		expected := []channelEvent{{discord.EventMessageCreate, c.news(ch)}, {discord.EventReactionAdd, id}}
		if ch.isVoice {
			expected = []channelEvent{{discord.EventVoiceStateUpdate, id}, {"GUILD_SCHEDULED_EVENT_UPDATE", c.news(ch)}}
		}
		for _, e := range expected {
			c.expect(b.watchedMember, ch, e.name, e.isIn(events), is.reads && is.lists)
		}
		for _, e := range events {
			what := fmt.Sprintf("%s %s", e.name, e.payload)
			if strings.Contains(what, ch.secret()) {
				c.expect(b.watchedMember, ch, what, true, is.reads)
			} else if strings.Contains(what, id) || strings.Contains(what, ch.name) {
				c.expect(b.watchedMember, ch, what, true, was.lists || is.lists)
			}
		}
	}
}
