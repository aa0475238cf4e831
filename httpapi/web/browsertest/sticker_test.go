package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// dropStickerFiles drops a large drawing, and an animation that is too large for an emoji.
const dropStickerFiles = `(async () => {
	const canvas = Object.assign(document.createElement("canvas"), { width: 1200, height: 1200 });
	const pen = Object.assign(canvas.getContext("2d"), { fillStyle: "teal" });
	pen.arc(600, 600, 560, 0.5, 5.8), pen.lineTo(600, 600), pen.fill();
	const drawing = await new Promise((done) => canvas.toBlob(done));
	const frame = "21f904000a0000002c0000000001000100000202440100";
	const hex = "47494638396101000100800000ff8800000000" + frame + frame + "3b";
	const gif = Uint8Array.from(hex.match(/../g), (byte) => parseInt(byte, 16));
	const dataTransfer = new DataTransfer();
	dataTransfer.items.add(new File([drawing], "Hungry_moon (1).png"));
	dataTransfer.items.add(new File([gif, new Uint8Array(300_000)], "Party rook.gif"));
	return find("control", "Upload stickers").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
})()`

// TestStickers has the owner upload stickers, which she and a member on a phone send until one is deleted.
func TestStickers(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	openSettings := func() {
		bea.Go("/c/" + webtest.Eval[string](bea, `localStorage.getItem("community")`) + "/settings/stickers")
	}
	const pictures = `[...document.querySelectorAll("[data-message] img[alt^=Sticker]")].filter((image) => image.naturalWidth)`

	openSettings()
	bea.See("No stickers yet")
	webtest.Eval[bool](bea, dropStickerFiles)
	bea.See("2 stickers added.")
	bea.Click("Edit Party rook")
	bea.Fill("Keywords", "cheer, hooray")
	bea.Fill("Description", "A dancing bird")
	bea.Screenshot("sticker-edit")
	bea.Click("Save sticker")
	bea.Until(`!document.querySelector("dialog")`)
	bea.Screenshot("sticker-settings")

	bea.Go(bea.PathOf("general"))
	bea.Say("Good news")
	bea.Type("a draft")
	bea.Press("Ctrl+E")
	bea.See("Smileys")
	bea.Screenshot("sticker-picker-emoji")
	bea.Click("Stickers")
	bea.Until(`find("control", "Hungry moon")`)
	bea.Screenshot("sticker-picker")
	bea.Fill("Search stickers", "hoor")
	bea.Until(`!find("control", "Hungry moon") && document.querySelector("[role=option][aria-selected=true]")?.title === "Party rook"`)
	bea.Press("Enter")
	bea.Until(`document.activeElement.value === "a draft"`)
	oskar.Until(pictures + `[0]?.alt === "Sticker: Party rook. A dancing bird"`)
	oskar.Until(pictures + `[0].src.startsWith("data:")`) // a still copy: test browsers prefer reduced motion

	oskar.Click("More tools")
	oskar.Click("Emoji")
	oskar.Click("Stickers")
	oskar.Until(`find("control", "Hungry moon")`)
	oskar.Screenshot("sticker-picker-phone")
	oskar.Click("Hungry moon")
	bea.Until(pictures + `.map((image) => image.width).join() === "160,160"`)
	bea.Screenshot("sticker-messages")

	last := webtest.Eval[string](bea, `[...document.querySelectorAll("[data-message]")].at(-1).dataset.message`)
	webtest.Eval[any](bea, `ask("PUT", "/api/saved-messages/`+last+`", {})`)
	bea.Go("/saved")
	bea.Until(`document.querySelector("img[alt='Sticker: Hungry moon']")?.naturalWidth > 0`)
	bea.SeeNot("Sticker: Hungry moon")
	bea.Screenshot("sticker-saved")

	openSettings()
	bea.Click("Delete Party rook")
	bea.Click("Delete sticker")
	oskar.See("Sticker: Party rook")
	oskar.Screenshot("sticker-deleted")
	bea.Click("Undo")
	oskar.Until(pictures + `.length === 2`)
}
