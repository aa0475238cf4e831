package protocol

import "testing"

func TestEmitEventRoom(t *testing.T) {
	const id = "0b9e6c1a-3f4d-4b7e-9a55-0c6f2f1f9a10"
	parsed, err := ParseID[AnyID](id)
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range []struct {
		roomType, roomID, name string
		topic                  TopicKind // 0: no such room
	}{
		{"channel", id, id, TopicKindChannel}, {"raw", id, id, TopicKindChannel}, {"dmGroup", id, "dm:" + id, TopicKindGroup}, {"user", id, "user:" + id, TopicKindUser},
		{"community", id, "community:" + id, TopicKindCommunity}, {"raw", "user:" + id, "user:" + id, TopicKindUser},
		{"raw", "nowhere:" + id, "nowhere:" + id, 0}, {"channel", "x", "x", 0}, {"user", "", "user:", 0},
	} {
		e := EmitEvent{RoomType: row.roomType, RoomID: row.roomID}
		topic, ok := e.Topic()
		want := Topic{row.topic, parsed}
		if e.Room() != row.name || ok != (row.topic != 0) || ok && topic != want {
			t.Errorf("%+v: %s, %v, %v", row, e.Room(), topic, ok)
		}
	}
}
