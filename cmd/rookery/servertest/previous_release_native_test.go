package servertest

import (
	"bytes"
	"maps"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestNativeVersions compares both versions of the protocol with version 1 of the previous release, in one cluster.
func TestNativeVersions(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	const text = "Has anyone tried the new trail behind the old mill? We could meet on Saturday around nine, and get lunch in town " +
		"afterward. Maybe!" // 130 characters
	database := pgtest.Empty(t).Pool().Config().ConnString()
	old := joinCluster(t, database, nil, programPrefix+previousProgram(t), "--backup-to=")
	avatars := newAvatarTest(t, old)
	owner := avatars.owner
	profile := map[string]any{"displayName": "Margaret Olsen", "avatar": avatars.upload(old).ID}
	if err := old.api().WithToken(owner.Token).Call(within(t), "PATCH", "/api/users/profile", profile, nil); err != nil {
		t.Fatal(err)
	}
	current := joinCluster(t, database, []*node{old})
	awaitMembers(t, old, 2)
	awaitMembers(t, current, 2)

	plain := map[string]any{"mode": "focused", "focus": []string{owner.General}}
	withOptions := map[string]any{
		"passive": true, "reactions": "counts", "dittos": true, "compressedPages": true, "messageEndsTyping": true, "figures": false,
	}
	maps.Copy(withOptions, plain)
	released := dialNativeWith(t, old, owner.Token, withOptions)
	first := dialNativeWith(t, current, owner.Token, withOptions)
	second := dialNativeOffering(t, current, owner.Token, plain, bothVersions...)
	released.awaitEvent("ready")
	first.awaitEvent("ready")
	session := gjson.GetBytes(second.awaitEvent("ready").D, "session").Str
	author := dialNative(t, current, owner.Token)

	compare := func(what string, read func(*nativeClient) frame) frame {
		t.Helper()
		want, v1, v2 := read(released), read(first), read(second)
		t.Logf("%s: %d bytes in version 1, %d in version 2", what, want.size, v2.size)
		if v1.isBinary || !bytes.Equal(v1.tail, want.tail) {
			t.Errorf("%s in version 1 is %s, binary: %t; want the text %s", what, v1.tail, v1.isBinary, want.tail)
		}
		if !v2.isBinary || !bytes.Equal(v2.tail, want.tail) || v2.size > want.size/2 {
			t.Errorf("%s in version 2 is %s; want %s in half the bytes", what, v2.tail, want.tail)
		}
		return v2
	}
	author.call(1, "message.send", load.MessageBody(owner.General, text))
	message := compare("a message", func(c *nativeClient) frame { return c.awaitEvent("newMessage") })
	sender := gjson.GetBytes(message.D, "sender")
	if message.size > 500 || sender.Get("user.avatarUrl").Str == "" || sender.Get("member.roleIds.0").Str == "" {
		t.Errorf("a message of %s takes %d bytes, want at most 500 with an avatar and a role", sender, message.size)
	}
	author.call(2, "reaction.add", map[string]any{"messageId": gjson.GetBytes(message.D, "message.id").Str, "emoji": "👍"})
	compare("a reaction", func(c *nativeClient) frame { return c.awaitEvent("reactionAdded") })
	author.call(3, "message.send", load.MessageBody(owner.General, text))
	compare("a reply", func(c *nativeClient) frame {
		c.awaitEvent("newMessage")
		return c.call(1, "message.list", map[string]any{"channelId": owner.General, "limit": 2})
	})

	// The session moves to the old node and back, and changes its version each time.
	for _, n := range []*node{old, current} {
		second.conn.Close()
		missed := author.call(4, "message.send", load.MessageBody(owner.General, "Missed"))
		lastEvent := second.lastEvent
		withOptions["resume"] = map[string]any{"session": session, "n": lastEvent}
		if n == old {
			second = dialNativeWith(t, n, owner.Token, withOptions)
		} else {
			second = dialNativeOffering(t, n, owner.Token, withOptions, bothVersions...)
		}
		second.lastEvent = lastEvent
		session = gjson.GetBytes(second.awaitEvent("resumed").D, "session").Str
		next := author.call(5, "message.send", load.MessageBody(owner.General, "Next"))
		replayed, live := second.awaitEvent("newMessage"), second.awaitEvent("newMessage")
		if replayed.Seq != gjson.GetBytes(missed.OK, "seq").Int() || live.Seq != gjson.GetBytes(next.OK, "seq").Int() {
			t.Errorf("the resumed session got the messages %d and %d, want %s and %s", replayed.Seq, live.Seq, missed.OK, next.OK)
		}
		if live.isBinary != (n == current) {
			t.Errorf("the resumed session gets binary frames: %t, want them only in version 2", live.isBinary)
		}
	}
}
