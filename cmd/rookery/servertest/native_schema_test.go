package servertest

import (
	"strconv"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestSessionFramesObeySchemas checks the frames that no operation of the matrix causes against the AsyncAPI document.
func TestSessionFramesObeySchemas(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	schemas := checkSchemas(t, n)
	schemas.checksRequests = true
	s := newStage(t, url, n).newScene(t, personaOf('A'))
	hello := func(token, options string) *nativeClient {
		return dialNativeOffering(t, n, token, s.fill(t, options), bothVersions...)
	}
	c := hello(s.token, `{"mode":"focused","client":{"name":"test","version":"1"},"resume":{"session":"s_lost","n":1}}`)
	c.awaitEvent("reset")
	s.vars["resumable"] = decodeJSON(t, c.awaitEvent("ready").D).(map[string]any)["session"].(string)
	c.send(map[string]any{"op": "ping"})
	c.awaitEvent("pong")
	c.send(map[string]any{"op": "ack", "n": 0})
	succeed := func(c *nativeClient, op, d string) {
		t.Helper()
		if f := c.call(1, op, s.fill(t, d)); f.Err != nil {
			t.Fatalf("%s: %+v", op, f.Err)
		}
	}
	for _, request := range [][2]string{
		{"focus", `{"channels":[],"community":"$community"}`},
		{"typing.start", `{"channelId":"$general"}`},
		{"typing.stop", `{"channelId":"$general","sent":true}`},
		{"presence.online", `{"idle":true}`},
		{"member.window", `{"communityId":"$community","after":"","count":50}`},
		{"member.window", `{"communityId":"$community","count":0}`},
		{"member.window", `{"communityId":"$community","offset":0,"count":50}`},
	} {
		succeed(c, request[0], request[1])
	}
	other := hello(s.stage.token(t, s.id("target"), newID()), `{}`)
	c.awaitEvent("memberWindow") // the other user is online now
	succeed(other, "message.send", `{"channelId":"$general","spans":[{"type":"PLAINTEXT","text":"hi"}],"attachments":[]}`)
	c.awaitEvent("unread")
	hello(s.token, `{"resume":{"session":"$resumable","n":`+strconv.FormatInt(c.lastEvent, 10)+`,"at":{"channel:$general":[1,1]}}}`).
		awaitEvent("resumed")
	schemas.expectAtLeast(t, 9, nativeRequests)
}
