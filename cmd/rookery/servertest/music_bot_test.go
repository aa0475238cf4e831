package servertest

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// musicScene has a bot on the real @discordjs/voice, which is connected to the first node.
type musicScene struct {
	*callScene
	udpAddress string
	near, far  string // voice channels on the first and on the second node
	bot        voiceUser
	process    *libraryBot
	sockets    chan net.Conn // the WebSockets that the process has opened
}

const (
	bothTones, noTones = "440 1000", "0 0"
	botIsOut, botIsCut = "in no call", "closed 4014"
)

func TestMusicBot(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	testenv.Program(t, "ffmpeg")
	database, s := pgtest.URL(t), &musicScene{udpAddress: freeAddr(t)}
	_, port, _ := net.SplitHostPort(s.udpAddress)
	s.callScene = newCallScene(t, startCluster(t, database, 2,
		"--livekit-url", "", "--voice", "on", "--voice-reconcile-interval", "1h", "--bot-voice-port", port))
	rooms := s.roomOnEachNode(database)
	s.near, s.far = rooms[0], rooms[1]
	s.callAsOwner("PATCH", "/api/channels/"+s.near, map[string]string{"name": "near"}, nil)
	s.callAsOwner("PATCH", "/api/channels/"+s.far, map[string]string{"name": "far"}, nil)
	token := addLibraryBot(t, s.nodes[0].api(), s.owner, 0)
	id, _, _ := protocol.ParseBotToken(token)
	s.bot = voiceUser{id: id.String(), api: s.nodes[0].api().WithToken(token)}
	other := s.newCommunity("other")
	elsewhere := s.newVoiceChannel(other, "elsewhere")
	s.callAsOwner("POST", "/api/community/"+other+"/bots", map[string]any{"botId": id, "actions": discord.Connect.Actions()}, nil)

	s.startBot(token)
	s.join("elsewhere", elsewhere)
	s.testSound()
	s.testAdmission()
	s.awaitCaller(elsewhere, s.bot) // a bot can be in one call per community
	s.testRemoval(elsewhere)
}

// The bot's network namespace has no way to the public host.
func TestMusicBotWithPublicURL(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	testenv.Program(t, "ffmpeg")
	s := &musicScene{udpAddress: freeAddr(t)}
	_, port, _ := net.SplitHostPort(s.udpAddress)
	s.callScene = newCallScene(t, startCluster(t, pgtest.URL(t), 1, "--livekit-url", "", "--voice", "on", "--bot-voice-port", port,
		"--public-url", "https://chat.example.test", "--media-address", "127.0.0.1", "--media-turn", "off"))
	channel := s.newVoiceChannel(s.owner.Community, "lounge")
	token := addLibraryBot(t, s.nodes[0].api(), s.owner, 0)
	id, _, _ := protocol.ParseBotToken(token)
	s.bot = voiceUser{id: id.String()}
	s.startBot(token)
	s.join("lounge", channel)
}

// cutSockets closes the TCP connections of the bot's WebSockets, as a failing proxy does.
func (s *musicScene) cutSockets() {
	for range len(s.sockets) {
		_ = (<-s.sockets).Close()
	}
}

func (s *musicScene) startBot(token string) {
	sockets := make(chan net.Conn, 100)
	proxy := httptest.NewUnstartedServer(httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: s.nodes[0].addr}))
	proxy.Config.ConnState = func(conn net.Conn, state http.ConnState) {
		if state == http.StateHijacked {
			sockets <- conn
		}
	}
	proxy.Start()
	s.t.Cleanup(proxy.Close)
	s.sockets = sockets
	s.process = startLibraryBot(s.t, proxy.URL, token, "", "node", "testdata/bots/music.js")
	s.process.namespace.ServeUDP(s.t, s.udpAddress)
	s.expect("ready")
}

func (s *musicScene) tell(command string) { fmt.Fprintln(s.process.input, command) }

// expect reads the bot's next lines, which must contain these texts in any order.
func (s *musicScene) expect(texts ...string) {
	s.t.Helper()
	for len(texts) > 0 {
		line := s.process.nextLine()
		i := slices.IndexFunc(texts, func(text string) bool { return strings.Contains(line, text) })
		if i < 0 {
			s.t.Fatalf("the bot printed %q, want %q", line, texts)
		}
		texts = slices.Delete(texts, i, i+1)
	}
}

func (s *musicScene) join(name, channel string) {
	s.t.Helper()
	s.tell("join " + name)
	s.expect("in " + name)
	s.awaitCaller(channel, s.bot, func(u protocol.VoiceUser) bool { return u.IsDeafened })
}

func (s *musicScene) awaitLeft(channel string) {
	s.t.Helper()
	await(s.t, "the bot leaves the call", func() bool {
		inCall := s.ownerUser.participants(s.t, channel)
		return !slices.ContainsFunc(inCall, func(u protocol.VoiceUser) bool { return u.ID.String() == s.bot.id })
	})
}

func (s *musicScene) testSound() {
	var target atomic.Pointer[node]
	target.Store(s.nodes[0])
	ctx, cancel := chromedp.NewContext(startChromium(s.t, chromedp.Flag("autoplay-policy", "no-user-gesture-required")))
	s.t.Cleanup(cancel)
	browser := &page{s.t, ctx}
	browser.run(chromedp.Navigate(startStockProxy(s.t, &target) + "/listen.html"))
	listenTo := func(channel string) {
		token := s.ownerUser.token(s.t, channelTokenPath, channel)
		browser.until(fmt.Sprintf("listen(%q, %q)", token.URL, token.Token))
	}
	s.denyEveryone(s.near, "SPEAK")
	listenTo(s.near)
	s.join("near", s.near)
	inBrowser := fmt.Sprintf("room.remoteParticipants.get(%q)", s.bot.id)
	browser.until(inBrowser + "?.permissions.canPublish === false")
	s.denyEveryone(s.near)
	browser.awaitState(bothTones)
	browser.until(inBrowser + ".isSpeaking")

	s.cutSockets() // the rest of the test shows that resumed sessions play, and are moderated
	s.expect("gateway resumed", "voice resumed", "voice resumed")
	browser.awaitState(bothTones)

	s.tell("pause")
	browser.awaitState(noTones)
	browser.until("!" + inBrowser + ".isSpeaking")
	s.tell("resume")
	browser.awaitState(bothTones)

	s.callAsOwner("POST", s.moderationPath("mute", s.bot), nil, nil)
	browser.awaitState(noTones)
	s.callAsOwner("DELETE", s.moderationPath("mute", s.bot), nil, nil)
	browser.awaitState(bothTones)
	browser.until(inBrowser + ".permissions.canSubscribe === false")

	s.callAsOwner("POST", s.moderationPath("move", s.bot), map[string]string{"channelId": s.far}, nil)
	s.expect("in far")
	browser.awaitState(noTones)
	listenTo(s.far)
	browser.awaitState(bothTones)
	browser.until(inBrowser + ".isSpeaking")

	if err := syscall.Kill(s.nodes[1].mediaServerPID(), syscall.SIGKILL); err != nil {
		s.t.Fatal(err)
	}
	browser.awaitState(noTones)
	browser.awaitState(bothTones)

	s.join("near", s.near)
	browser.awaitState(noTones)
	listenTo(s.near)
	browser.awaitState(bothTones)
}

func (s *musicScene) testAdmission() {
	s.checkRefusal("403", s.bot, "POST", channelTokenPath, map[string]string{"roomId": s.near, "identity": "x"})
	s.tell("leave")
	s.expect(botIsOut)
	s.awaitLeft(s.near)

	booth := s.newVoiceChannel(s.owner.Community, "booth")
	s.callAsOwner("PATCH", "/api/channels/"+booth, map[string]int{"userLimit": 1}, nil)
	s.addUser("alice", 1).enterCall(s.t, channelTokenPath, booth)

	s.join("near", s.near)
	s.denyEveryone(s.near, "JOIN_CHANNEL")
	s.expect(botIsOut, botIsCut)
	s.tell("join near")
	s.expect("needs the permission Connect")
	s.tell("join booth")
	s.expect("is full")
}

func (s *musicScene) testRemoval(elsewhere string) {
	s.join("far", s.far)
	s.callAsOwner("POST", s.moderationPath("disconnect", s.bot), nil, nil)
	s.expect(botIsOut, botIsCut)

	var reset protocol.BotWithToken
	s.callAsOwner("POST", "/api/bots/"+s.bot.id+"/token", nil, &reset)
	s.expect(botIsCut)
	s.awaitLeft(elsewhere)

	s.startBot(reset.Token)
	s.join("elsewhere", elsewhere)
	s.join("far", s.far)
	s.callAsOwner("POST", s.moderationPath("kick", s.bot), map[string]any{}, nil)
	s.awaitLeft(s.far)
	s.tell("hangUp")
	s.awaitLeft(elsewhere)
}
