{
  const visible = (e) => e.checkVisibility({ checkOpacity: false, checkVisibilityCSS: true });
  const nameOf = (e) =>
    (e.getAttribute("aria-label") ?? (e.labels?.[0]?.textContent || e.placeholder || e.innerText || e.textContent || e.title)).trim();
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
  /** Scrolls an element into view and returns its center, unless it is moving: a click would miss it. */
  globalThis.centerOf = async (kind, name) => {
    const measure = () => {
      const e = find(kind, name);
      e?.scrollIntoView({ block: "nearest" });
      const box = e?.getClientRects()[0]; // the first line of a link that has several
      return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    };
    const before = measure();
    await new Promise((r) => setTimeout(r, 50));
    // A ResizeObserver moves elements only in the next frame, which a busy machine can delay. A hidden page has no frames.
    await new Promise((r) => {
      requestAnimationFrame(() => setTimeout(r));
      setTimeout(r, 2000);
    });
    const now = measure();
    return before?.x === now?.x && before?.y === now?.y ? now : undefined;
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
  /**
   * Resolves when the effects of what the page shows have run, such as those that move the focus. Preact runs them in a
   * task after the next frame, or after 35 ms if there is none. No person is faster than that, but a test can be.
   */
  globalThis.afterEffects = () =>
    new Promise((resolve) => {
      const inNextTask = () => setTimeout(() => resolve(true));
      requestAnimationFrame(inNextTask);
      setTimeout(inNextTask, 40);
    });
  /** Focuses a field and selects its text. */
  globalThis.select = (e) => {
    e?.focus();
    e?.select?.();
    return e !== undefined;
  };
  globalThis.sees = (text) => document.body.innerText.includes(text);
}
