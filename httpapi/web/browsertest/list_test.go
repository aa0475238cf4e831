package browsertest

import (
	_ "embed"
	"fmt"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// listScript has functions that measure how far messages move. The position of a row is that of its text,
// because the author's name above it may move to another row.
const listScript = `{
	globalThis.view = document.querySelector("[aria-label=Messages]");
	const textOf = (id) => view.querySelector("[data-message='" + id + "'] [data-anchor]");
	globalThis.topOf = (id) => textOf(id).getBoundingClientRect().top;
	/** Where the browser draws a message in the next frame. Between two frames it may stand elsewhere, until the client corrects it. */
	const drawnTop = (id) => new Promise((done) => {
		const observer = new IntersectionObserver(([entry]) => {
			observer.disconnect();
			done(entry.boundingClientRect.top);
		});
		observer.observe(textOf(id));
	});
	globalThis.rows = () => [...view.querySelectorAll("[data-message]")];
	globalThis.firstVisible = () => rows().find((row) => topOf(row.dataset.message) >= view.getBoundingClientRect().top).dataset.message;
	globalThis.isAtEnd = () => view.scrollHeight - view.scrollTop - view.clientHeight < 1;
	/** How far the first visible row moves while something happens, except by the distance that act() returns. */
	globalThis.moves = async (act) => {
		const id = firstVisible();
		const before = await drawnTop(id);
		const scrolled = (await act()) || 0;
		let worst = 0;
		for (let frame = 0; frame < 3; frame++) worst = Math.max(worst, Math.abs(before - scrolled - (await drawnTop(id))));
		return worst;
	};
	/** Scrolls by a distance, and returns how far the list could scroll. */
	globalThis.scrollList = (distance) => {
		const from = view.scrollTop;
		view.scrollTop += distance;
		return view.scrollTop - from;
	};
	/** Scrolls until end() is true. Returns the largest difference between the scrolled distance and the movement of a row. */
	globalThis.scrolls = async (distance, end) => {
		let worst = 0;
		while (!end()) worst = Math.max(worst, await moves(() => scrollList(distance)));
		return worst;
	};
	true;
}`

//go:embed testdata/messages.sql
var messages string

// numbered returns the id of the nth message of messages.sql.
func numbered(n int) string { return fmt.Sprintf("00000000-0000-7000-8000-%012d", n) }

// TestScrollPosition opens a list of 100,000 messages in the middle. The visible messages must keep their
// position while the user scrolls, other messages arrive, pictures load and rows grow.
func TestScrollPosition(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUpInstance("bea", "Heron & Hull")
	bea.Upload("plan.png", "image/png", picture(t))
	server.ExecSQL(t, messages)
	channel := bea.PathOf("announcements")

	bea.Open(channel + "/" + numbered(50_000))
	bea.See("Message 50000")
	webtest.Eval[bool](bea, listScript)
	mustNotMove := func(what, expression string) {
		t.Helper()
		if moved := webtest.Eval[float64](bea, expression); moved > 1 {
			t.Errorf("%s: the visible messages moved by %g px, want at most 1", what, moved)
		}
	}
	mustNotMove("scrolling through two pages", `scrolls(-1000, () => firstVisible() < "`+numbered(49_900)+`")`)
	if n := webtest.Eval[int](bea, `rows().length`); n > 150 {
		t.Errorf("the page has %d rows, want at most 150", n)
	}
	bea.Until(`[...view.querySelectorAll("img[alt='plan.png']")].some((picture) => picture.naturalWidth === 30)`)
	mustNotMove("a row above grows", `moves(() => { rows()[3].firstElementChild.style.height = "500px" })`)
	mustNotMove("a row above grows while the user scrolls", `moves(() => { rows()[3].firstElementChild.style.height = "800px"; return scrollList(-50) })`)
	mustNotMove("the list begins further down while the user scrolls", `moves(() => { view.parentElement.style.marginTop = "49px"; return scrollList(-50) })`)
	mustNotMove("a message arrives", fmt.Sprintf(`moves(async () => { await ask("POST", "/api/messages",
		{ channelId: %q, spans: [{ type: "PLAINTEXT", text: "The newest." }], attachments: [] }) })`, path.Base(channel)))

	bea.Click(webtest.Eval[string](bea, `view.querySelector("[title='Jump to date']").innerText`))
	webtest.Eval[bool](bea, `(() => {
		const field = document.querySelector("input[type=date]");
		field.value = "2021-06-15";
		field.form.requestSubmit();
		return true;
	})()`)
	bea.Until(`(() => {
		const begin = new Date(2021, 5, 15), sentAt = (row) => new Date(row?.querySelector("time").dateTime);
		const all = rows(), first = all.findIndex((row) => sentAt(row) >= begin), top = first > 0 && topOf(all[first].dataset.message);
		return first > 0 && sentAt(all[first - 1]) < begin && top > 0 && top < innerHeight;
	})()`)

	bea.Go(channel + "/" + numbered(60))
	bea.See("Message 60 ")
	mustNotMove("scrolling to the first message", `scrolls(-1000, () => rows()[0].dataset.message === "`+numbered(1)+`" && view.scrollTop === 0)`)
	bea.Go(channel + "/" + numbered(99_940))
	bea.See("Message 99940")
	mustNotMove("scrolling to the last message", `scrolls(1000, () => view.innerText.includes("The newest.") && isAtEnd())`)
	bea.Post(channel, "Newer still.")
	bea.See("Newer still.")
	bea.Until(`isAtEnd()`) // the list scrolls with new messages
}

// TestMemoryOfSwitching switches between two channels many times. The page must not keep what it has shown.
func TestMemoryOfSwitching(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general, announcements := bea.PathOf("general"), bea.PathOf("announcements")
	for n := range 40 {
		bea.Post(announcements, fmt.Sprintf("Notice %d", n))
	}
	visit := func(times int) int {
		for range times {
			bea.Go(announcements)
			bea.See("Notice 39")
			bea.Go(general)
			bea.See("Welcome to Heron & Hull")
		}
		return bea.Memory()
	}
	rounds := testenv.Size(8, 50)
	before := visit(2)
	grown := visit(rounds) - before
	t.Logf("%d bytes at first, and %d more after %d rounds", before, grown, rounds)
	if grown > rounds*2000 { // a list of 40 messages takes more
		t.Errorf("the page keeps %d bytes more after %d rounds", grown, rounds)
	}
}
