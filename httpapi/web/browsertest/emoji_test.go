package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// dropEmojiFiles drops a large photo, an animation, the same name again, a huge animation and a text.
const dropEmojiFiles = `(async () => {
	const canvas = Object.assign(document.createElement("canvas"), { width: 1600, height: 1200 });
	Object.assign(canvas.getContext("2d"), { fillStyle: "teal" }).fillRect(0, 0, 1600, 1200);
	const photo = await new Promise((done) => canvas.toBlob(done, "image/jpeg"));
	const frame = "21f904000a0000002c0000000001000100000202440100";
	const gif = Uint8Array.from(("47494638396101000100800000ff8800000000" + frame + frame + "3b").match(/../g), (byte) => parseInt(byte, 16));
	const dataTransfer = new DataTransfer();
	for (const [name, ...parts] of [["Lake View (1).jpg", photo], ["party-rook.gif", gif], ["party_rook.png", photo],
		["heavy.gif", gif, new Uint8Array(300_000)], ["notes.txt", "hello"]]) dataTransfer.items.add(new File(parts, name));
	return find("control", "Upload emoji").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
})()`

// TestCustomEmoji has the owner upload emoji, which she and a member on a phone use until they are renamed and deleted.
func TestCustomEmoji(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	settings := "/c/" + webtest.Eval[string](bea, `localStorage.getItem("community")`) + "/settings/emoji"
	const pictures = `[...document.querySelectorAll("[data-message] p img")].filter((image) => image.naturalWidth)`

	bea.Go(settings)
	bea.See("No custom emoji yet")
	webtest.Eval[bool](bea, dropEmojiFiles)
	bea.See("2 emoji added. 3 files skipped.")
	bea.See("An emoji named :party_rook: already exists.")
	bea.See("This animation is too large.")
	bea.See("Couldn't read this file as an image.")
	bea.Screenshot("emoji-settings")
	bea.Click("Keep both")
	bea.See(":party_rook_2:")

	bea.Go(bea.PathOf("general"))
	bea.Say("Look at `:lake_view:` and :lake_view:!")
	oskar.Until(pictures + `.map((image) => image.src.slice(0, 5)).join() === "data:"`) // a still copy: test browsers prefer reduced motion
	bea.Type(":party_r")
	bea.Until(`document.querySelectorAll("[role=listbox] img").length === 2`)
	bea.Screenshot("emoji-completion")
	bea.Press("Tab")
	bea.Until(`document.activeElement.value === ":party_rook: "`)
	bea.Press("Ctrl+Enter")
	oskar.Until(pictures + `[1]?.height > 40`)
	bea.Until(pictures + `.length === 2`)

	menu(bea, "Look at")
	bea.Click("Add reaction")
	bea.See("Smileys")
	bea.Until(`document.activeElement.matches("[role=dialog] *")`)
	bea.Screenshot("emoji-picker")
	bea.Click(":party_rook:")
	oskar.Click(":party_rook: 1")
	bea.Until(`find("control", ":party_rook: 2")`)
	oskar.Screenshot("emoji-phone")

	bea.Go(settings)
	bea.Click("Rename :lake_view:")
	bea.Fill("Emoji name", "Lake")
	bea.Click("Rename emoji")
	oskar.Until(pictures + `[0]?.alt === ":lake:"`)
	bea.Until(`!document.querySelector("dialog")`)
	bea.Click("Delete :party_rook:")
	bea.Click("Delete emoji")
	bea.See("Emoji deleted")
	oskar.See(":party_rook:")
	oskar.Click("Deleted emoji 2")
	oskar.Until(`find("control", "Deleted emoji 1")`)
	oskar.Screenshot("emoji-deleted")
}
