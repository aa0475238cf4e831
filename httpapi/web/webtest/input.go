package webtest

import (
	"fmt"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// Type types a text wherever the focus is.
func (p *Person) Type(text string) {
	p.t.Helper()
	p.Settle()
	p.do(chromedp.KeyEvent(text, cancelable))
}

// cancelable makes a key behave like a real one: if the page cancels keydown, no character follows. Otherwise an Enter
// that moves the focus to a button would also press that button.
func cancelable(event *input.DispatchKeyEventParams) {
	if event.Type == "keyDown" {
		event.Type = "rawKeyDown"
	}
}

// Click clicks on the button, link, tab or menu item with this name, once it is enabled.
func (p *Person) Click(name string) {
	p.t.Helper()
	p.clickWhere(aimAtControl(name), func(at point) { p.do(chromedp.MouseClickXY(at.X, at.Y)) })
}

// aimAtControl returns an expression that announces a click on a control, and yields the point to click at.
func aimAtControl(name string) string {
	return fmt.Sprintf(`centerOf("control", %s).then((center) => aimAt(%s, center))`, quoted(name), element("control", name))
}

// ClickOn moves the mouse to the element that a JavaScript expression yields, and clicks. Use Click for elements with a
// name.
func (p *Person) ClickOn(element string) {
	p.t.Helper()
	aim := fmt.Sprintf(`((element) => {
		const box = element?.getClientRects()[0];
		return aimAt(element, box && { x: box.x + box.width / 2, y: box.y + box.height / 2 });
	})(%s)`, element)
	p.clickWhere(whenSettled(aim), func(at point) {
		p.do(chromedp.MouseEvent(chromedp.MouseMoved, at.X, at.Y), chromedp.MouseClickXY(at.X, at.Y))
	})
}

// maxMisses is how often an element may move away from under the pointer.
const maxMisses = 5

// clickWhere clicks at the point that the expression aim yields. If the element has moved meanwhile, find.js keeps the
// click from the page, and the person aims again.
func (p *Person) clickWhere(aim string, click func(point)) {
	p.t.Helper()
	for range maxMisses {
		click(waitFor[point](p, aim))
		if waitFor[string](p, `String(hasMissed())`) != "true" {
			return
		}
	}
	p.t.Fatalf("the element keeps moving: %s", aim)
}
