import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import { combinationOf, isMac, onKeys } from "../state/key";

const ctrl = isMac ? { metaKey: true } : { ctrlKey: true };
const meta = isMac ? { ctrlKey: true } : { metaKey: true };

const press = (fields: object) =>
  ({
    getModifierState: () => false,
    target: { closest: () => null },
    preventDefault(this: { defaultPrevented: boolean }) {
      this.defaultPrevented = true;
    },
    stopPropagation() {},
    defaultPrevented: false,
    ...fields,
  }) as unknown as KeyboardEvent;

test("a combination has one name on every keyboard", () => {
  const cases: [string, object, string][] = [
    ["a letter", { key: "b", code: "KeyB", ...ctrl }, "Ctrl+B"],
    ["Caps Lock", { key: "B", code: "KeyB", ...ctrl }, "Ctrl+B"],
    ["Caps Lock and Shift", { key: "f", code: "KeyF", shiftKey: true, ...ctrl }, "Ctrl+Shift+F"],
    ["Russian", { key: "и", code: "KeyB", ...ctrl }, "Ctrl+B"],
    ["Arabic, two letters on a key", { key: "لا", code: "KeyB", ...ctrl }, "Ctrl+B"],
    ["Arabic, a sign in place of a capital", { key: "]", code: "KeyD", shiftKey: true, ...ctrl }, "Ctrl+Shift+D"],
    ["Arabic, a letter in place of the slash", { key: "ظ", code: "Slash", ...ctrl }, "Ctrl+/"],
    ["Russian, a period in place of the slash", { key: ".", code: "Slash", ...ctrl }, "Ctrl+/"],
    ["German, zooming out", { key: "-", code: "Slash", ...ctrl }, "Ctrl+-"],
    ["Dvorak", { key: "b", code: "KeyN", ...ctrl }, "Ctrl+B"],
    ["German, a sign that needs Shift", { key: "/", code: "Digit7", shiftKey: true, ...ctrl }, "Ctrl+/"],
    ["the other modifier", { key: "p", code: "KeyP", ...meta }, "Meta+P"],
    ["the space bar", { key: " ", code: "Space" }, "Space"],
    ["AltGr", { key: "€", code: "KeyE", ctrlKey: true, altKey: true, getModifierState: () => true }, ""],
    ["an input method", { key: "Enter", isComposing: true }, ""],
    ["an input method in Safari", { key: "Escape", keyCode: 229 }, ""],
    ["WebKit on Linux", { key: "Unidentified", code: "Tab", shiftKey: true }, "Shift+Tab"],
    ["autofill", { getModifierState: undefined }, ""],
  ];
  for (const [name, fields, want] of cases) assert.equal(combinationOf(press(fields)), want, name);
});

test("an element takes only the keys that it handles", () => {
  const handleKey = onKeys({ Escape: () => undefined, Enter: () => false, ArrowUp: false });
  const inMenu = (containsElement: boolean) => ({ closest: () => ({ contains: () => containsElement }) });
  const cases: [string, object, boolean][] = [
    ["its key", { key: "Escape" }, true],
    ["with a modifier", { key: "Escape", shiftKey: true }, false],
    ["declined", { key: "Enter" }, false],
    ["turned off", { key: "ArrowUp" }, false],
    ["in a menu inside the element", { key: "Escape", target: inMenu(false) }, false],
    ["in a menu around the element", { key: "Escape", target: inMenu(true) }, true],
  ];
  for (const [name, fields, isTaken] of cases) {
    const event = press(fields);
    handleKey(event);
    assert.equal(event.defaultPrevented, isTaken, name);
  }
});
