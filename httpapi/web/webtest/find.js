{
  const visible = (e) => e.checkVisibility({ checkOpacity: false, checkVisibilityCSS: true });
  /** Returns a text of the page as tests spell it: without the invisible bidi isolates. */
  globalThis.plainText = (text) => text.replace(/[\u2068\u2069]/g, "");
  const nameOf = (e) =>
    plainText(e.getAttribute("aria-label") ?? (e.labels?.[0]?.textContent || e.placeholder || e.innerText || e.textContent || e.title)).trim();
  const kinds = {
    control: "button, a, summary, [role=button], [role=menuitem], [role=tab], [role=option], [role=switch], input[type=radio], input[type=checkbox], label",
    field: "input:not([type=file]), textarea, select, [contenteditable=true]",
    file: "input[type=file]",
  };
  /**
   * Finds the element whose name equals, else starts with, else contains the text. While a dialog is open, only its
   * elements count, because the browser ignores clicks on the page behind it.
   */
  globalThis.find = (kind, name) => {
    const root = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document;
    const all = [...root.querySelectorAll(kinds[kind])].filter((e) => kind === "file" || visible(e));
    all.sort((a, b) => !!b.closest("[role=menu]") - !!a.closest("[role=menu]")); // a menu may cover a button of the same name
    return all.find((e) => nameOf(e) === name) ?? all.find((e) => nameOf(e).startsWith(name)) ?? all.find((e) => nameOf(e).includes(name));
  };
  /** Other pages than the built-in client have no signal, and count as settled once they're parsed. */
  const isSettled = () =>
    document.readyState !== "loading" && (document.documentElement.hasAttribute("data-settled") || !document.getElementById("app"));
  /** Resolves after the next frame. A hidden page has none, and a busy machine can delay it. */
  const nextFrame = () =>
    new Promise((resolve) => {
      const timer = setTimeout(resolve, 2000);
      requestAnimationFrame(() => {
        clearTimeout(timer);
        setTimeout(resolve);
      });
    });
  /**
   * Reports whether the page has rendered and waits for no code, reply or effect. It must stay so for a frame, in which
   * the browser tells it of scrolling, new sizes and closed dialogs.
   */
  globalThis.settled = async () => {
    if (!isSettled()) return false;
    await nextFrame();
    return isSettled();
  };
  /** Scrolls an element into view and returns its center, unless it may be moving: a click would miss it. */
  globalThis.centerOf = async (kind, name) => {
    const measure = () => {
      const e = find(kind, name);
      e?.scrollIntoView({ block: "nearest" });
      const box = e?.getClientRects()[0]; // the first line of a link that has several
      return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    };
    const before = isSettled() && measure();
    const now = before && (await settled()) && measure();
    return now && before.x === now.x && before.y === now.y ? now : undefined;
  };
  /** The click that is under way: its element, and whether the element has moved away from under the pointer. */
  let aim;
  /** Announces a click on an element, and returns the point unless the element is disabled. */
  globalThis.aimAt = (element, point) => {
    aim = element && point && !element.disabled ? { element, hasMissed: false } : undefined;
    return aim && point;
  };
  globalThis.hasMissed = () => {
    const result = aim?.hasMissed ?? false;
    aim = undefined;
    return result;
  };
  // The page can change between the measurement and the click. A click that would hit something else never reaches the page.
  for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
    const guard = (event) => {
      if (!aim || !event.isTrusted) return;
      if (type.startsWith("pointer")) {
        const boxes = [...aim.element.getClientRects()];
        const covers = (box) => event.x >= box.left && event.x <= box.right && event.y >= box.top && event.y <= box.bottom;
        aim.hasMissed ||= boxes.length > 0 && !boxes.some(covers);
      }
      if (!aim.hasMissed) return;
      event.preventDefault();
      event.stopImmediatePropagation();
    };
    addEventListener(type, guard, { capture: true });
  }
  /** Focuses a field and selects its text. */
  globalThis.select = (e) => {
    e?.focus();
    e?.select?.();
    return e !== undefined;
  };
  globalThis.sees = (text) => plainText(document.body.innerText).includes(text);
  /** Ignores the invisible lines for screen readers, which keep their last announcement. */
  globalThis.lacks = (text) => {
    const announcements = [...document.querySelectorAll(".hidden[aria-live]")].filter(visible);
    const count = (e) => plainText(e.innerText).split(text).length - 1;
    return count(document.body) <= announcements.reduce((sum, e) => sum + count(e), 0);
  };
  globalThis.describePage = () => `the ${isSettled() ? "settled" : "unsettled"} page shows:\n${document.body.innerText}`;
}
