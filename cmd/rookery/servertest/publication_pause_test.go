package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestPublishingPause writes while the server publishes nothing, and looks for that on every kind of page afterwards.
func TestPublishingPause(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--link-previews", "off", "--public-url", publicOrigin)
	stage, withURL := newStage(t, database, n), n.args
	bySetting := func(f publicForum, isOn bool) {
		f.as("owner", `PATCH /api/instance/settings {"allowsPublishing":`+map[bool]string{true: "true", false: "false"}[isOn]+`}`)
	}
	byFlag := func(f publicForum, isOn bool) {
		if err := n.stop(); err != nil {
			f.t.Fatal(err)
		}
		n.args = withURL
		if !isOn {
			n.args = withURL[:len(withURL)-2]
		}
		n.start()
	}
	for name, turn := range map[string]func(f publicForum, isOn bool){
		"setting": bySetting,
		"flag":    byFlag,
		"setting, across a restart": func(f publicForum, isOn bool) {
			if isOn {
				byFlag(f, true)
			}
			bySetting(f, isOn)
		},
	} {
		t.Run(name, func(t *testing.T) { checkPublishingPause(newPublicForum(t, stage), turn) })
	}
}

func checkPublishingPause(f publicForum, turn func(f publicForum, isOn bool)) {
	f.vars["edited"] = f.reply("target", "a first draft")
	turn(f, false)
	f.expect(questionPage, "!oily larch")
	f.reply("target", "a paused reply")
	f.as("target", `PATCH /api/messages/$edited {"spans":[{"type":"PLAINTEXT","text":"a paused edit"}]}`)
	upload := uploader{f.t, f.stage.nodes[0], f.stage.token(f.t, f.id("target"), newID())}
	f.vars["keel"] = upload.mustUpload("keel.png", "image/png", pixel, map[string]any{"resourceType": "MESSAGE_ATTACHMENT"}).ID.String()
	f.vars["paused"] = f.write("target",
		`POST /api/forums/$forum/posts {"name":"Keel","spans":[{"type":"PLAINTEXT","text":"a paused larch"}],"attachments":["$keel"]}`)
	turn(f, true)
	f.reply("target", "open again")

	for _, options := range []string{`{}`, `{"includesEarlier":true}`} {
		f.as("me", `PUT /api/channels/$forum/publication `+options)
		f.expect(questionPage, "open again", "!a paused")
		f.expect("/public/search/$forum?q=larch", "oily larch", "!a paused")
		for path, trace := range tracesOfPost(f.vars["forum"], "$question", "$photo", "oily larch") {
			f.expect(path, trace)
		}
		for path, trace := range tracesOfPost(f.vars["forum"], "$paused", "$keel", "a paused") {
			f.expect(path, "!"+trace)
		}
	}
	f.expect("/public/channels/$forum", "$post") // from before the channel was published
}
