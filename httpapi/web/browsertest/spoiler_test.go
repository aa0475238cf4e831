package browsertest

import (
	"bytes"
	"image"
	"image/png"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestSpoilerWithAltText(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	var picture bytes.Buffer
	png.Encode(&picture, image.NewGray(image.Rect(0, 0, 300, 200)))
	bea.Attach("", "end.png", picture.Bytes())
	bea.Click("Edit end.png")
	bea.Fill("Alt text", "The boat sinks")
	bea.Click("Mark as spoiler")
	bea.Screenshot("file-details")
	bea.Click("Save")
	bea.Say("The last scene")
	bea.Until(`document.querySelector("[aria-label='Reveal spoiler']") && !document.querySelector("img[alt='The boat sinks']")`)
	bea.Click("Reveal spoiler")
	bea.Until(`document.querySelector("img[alt='The boat sinks']")?.naturalWidth === 300`)
}
