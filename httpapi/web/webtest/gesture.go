package webtest

import (
	"fmt"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

type point struct{ X, Y float64 }

func (p *Person) centerOf(control string) point {
	p.t.Helper()
	return waitFor[point](p, fmt.Sprintf(`centerOf("control", %s)`, quoted(control)))
}

// openMenu finds the menu that is open.
const openMenu = `document.querySelector("[role=menu]:popover-open")`

// RightClick holds the right mouse button on a control until a menu opens, and releases it.
func (p *Person) RightClick(control string) {
	p.t.Helper()
	at := p.centerOf(control)
	event := input.DispatchMouseEventParams{Type: "mousePressed", X: at.X, Y: at.Y, Button: "right", Buttons: 2, ClickCount: 1}
	callDevTools(p, input.DispatchMouseEvent, event)
	p.Until(openMenu)
	event.Type, event.Buttons = "mouseReleased", 0
	callDevTools(p, input.DispatchMouseEvent, event)
}

// PointAt moves the mouse to a control.
func (p *Person) PointAt(control string) {
	p.t.Helper()
	at := p.centerOf(control)
	callDevTools(p, input.DispatchMouseEvent, input.DispatchMouseEventParams{Type: "mouseMoved", X: at.X, Y: at.Y})
}

// PressMenuKey focuses a control and presses the keyboard's menu key.
func (p *Person) PressMenuKey(control string) {
	p.t.Helper()
	p.Until(whenSettled("select(" + element("control", control) + ")"))
	event := input.DispatchKeyEventParams{Type: "rawKeyDown", Key: "ContextMenu", Code: "ContextMenu", WindowsVirtualKeyCode: 93}
	callDevTools(p, input.DispatchKeyEvent, event)
	event.Type = "keyUp"
	callDevTools(p, input.DispatchKeyEvent, event)
	p.Until(openMenu)
}

// LongPress keeps a finger on a control until a menu opens, and lifts it.
func (p *Person) LongPress(control string) {
	p.t.Helper()
	p.HoldUntil(control, openMenu)
}

// HoldUntil keeps a finger on a control until an expression is true.
func (p *Person) HoldUntil(control, expression string) {
	p.t.Helper()
	p.touch("touchStart", p.centerOf(control))
	p.Until(expression)
	p.touch("touchEnd")
}

// Swipe moves a finger sideways at the height y.
func (p *Person) Swipe(fromX, toX, y float64) {
	p.t.Helper()
	p.Settle()
	p.touch("touchStart", point{fromX, y})
	p.touch("touchMove", point{(fromX + toX) / 2, y})
	p.touch("touchMove", point{toX, y})
	p.touch("touchEnd")
}

// aboveCenter is how far above the center of a row a drag ends, in pixels, so that the row's upper edge is nearest.
const aboveCenter = 8

// DragAbove drags a control with the mouse, and drops it above another one.
func (p *Person) DragAbove(control, other string) {
	p.t.Helper()
	from, to := p.centerOf(control), p.centerOf(other)
	event := input.DispatchMouseEventParams{Type: "mousePressed", X: from.X, Y: from.Y, Button: "left", Buttons: 1, ClickCount: 1}
	callDevTools(p, input.DispatchMouseEvent, event)
	event.Type, event.X, event.Y = "mouseMoved", to.X, to.Y-aboveCenter
	callDevTools(p, input.DispatchMouseEvent, event)
	event.Type, event.Buttons = "mouseReleased", 0
	callDevTools(p, input.DispatchMouseEvent, event)
}

// HoldAndDragAbove keeps a finger on a control until its menu opens, and then drags the control above another one.
func (p *Person) HoldAndDragAbove(control, other string) {
	p.t.Helper()
	from, to := p.centerOf(control), p.centerOf(other)
	p.touch("touchStart", from)
	p.Until(openMenu)
	p.touch("touchMove", point{to.X, to.Y - aboveCenter})
	p.Until("!" + openMenu)
	p.touch("touchEnd")
}

// ClickAt clicks at a position in the window.
func (p *Person) ClickAt(x, y float64) {
	p.t.Helper()
	p.Settle()
	p.do(chromedp.MouseClickXY(x, y))
}

func (p *Person) touch(kind input.DispatchTouchEventType, fingers ...point) {
	p.t.Helper()
	points := []*input.TouchPoint{}
	for _, finger := range fingers {
		points = append(points, &input.TouchPoint{X: finger.X, Y: finger.Y})
	}
	callDevTools(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: points})
}
