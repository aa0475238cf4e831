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
  /** Focuses a field and selects its text. */
  globalThis.select = (e) => {
    e?.focus();
    e?.select?.();
    return e !== undefined;
  };
  globalThis.sees = (text) => document.body.innerText.includes(text);
}
