package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestVideoBitrateCap(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.StartWithCalls(t, "--max-video-bitrate", "1500").NewVisitor(t, webtest.Window{Width: 1100, Height: 600})
	bea.SetUp("bea", "Heron & Hull")
	webtest.Eval[bool](bea, streamProbes)
	bea.Click("voice-chat")
	bea.See("No one else is here yet")
	bea.Go("/call")
	bea.Click("Stream quality")
	bea.See("Server limit: 1.5 Mbit/s")
	bea.Screenshot("stream-quality-capped")
	bea.Click("Full HD (1080p, 60 fps)")
	bea.Click("Share screen")
	bea.Until(`sentQuality() === "motion maintain-framerate 1080p60 1500000"`)
	bea.Click("Stream quality")
	bea.Click("Full HD (1080p, 30 fps)")
	bea.Until(`sentQuality() === "motion balanced 1080p30 1500000"`)
	bea.Click("Stop sharing")
	bea.Click("Turn camera on")
	bea.Until(`sentQuality().endsWith("720p30 1500000")`)
}
