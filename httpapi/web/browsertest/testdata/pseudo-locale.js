// Finds what is wrong with a page in the pseudo-locale, in which each text of the catalog stands between « and ».
{
  const withoutIsolates = plainText;
  globalThis.plainText = (text) => withoutIsolates(text).replace(/«|( <l>)?[ç ]*»/g, "");

  performance.setResourceTimingBufferSize(10_000);
  // The client's font has no Arabic, and the system's choice would make the widths differ between machines.
  addEventListener("DOMContentLoaded", () => document.documentElement.style.setProperty("--font-ui", 'Inter, "DejaVu Sans"'));

  const all = (selector) => [...document.querySelectorAll(selector)];
  const lineage = (element) => (element ? [element, ...lineage(element.parentElement)] : []);
  const isVisible = (element) =>
    element.checkVisibility({ visibilityProperty: true }) && !lineage(element).some((e) => getComputedStyle(e).clipPath === "inset(50%)");
  const pathOf = (element) => lineage(element).slice(0, 4).reverse().map((e) => e.localName).join(" > ");
  const problem = (kind, text, element) => `${kind}: ${plainText(text).trim().slice(0, 80)} (${pathOf(element)})`;

  /** Rows of chips scroll sideways on purpose, and show that by having no scrollbar. */
  const isChipRow = (style) => style.overflowX === "auto" && style.scrollbarWidth === "none";

  /**
   * Splits a text into the catalog's words and the rest, which includes the values of placeholders. `open` has the marks that
   * earlier nodes have left open, because a sentence can contain elements.
   */
  function* runsOf(text, open = []) {
    for (const { 0: run, index } of text.matchAll(/[«»\u2068\u2069]|[^«»\u2068\u2069]+/g)) {
      if ("«\u2068".includes(run)) open.push(run);
      else if ("»\u2069".includes(run)) open.pop();
      else yield { run, index, isCatalog: open.at(-1) === "«" };
    }
  }

  /** They come from a package that has no Arabic. */
  const emojiNames = "[data-group] button, :has(> [data-group]) ~ footer > b";

  function* wordProblems(text, runs, element, data) {
    if (/\{\{|\u2068\u2069|undefined|NaN|ليس.رقم|\[object/.test(text)) yield problem("unfilled", text, element); // the Arabic is NaN
    if (element.closest(`code, [translate=no], body [lang], ${emojiNames}`)) return;
    for (const { run, isCatalog } of runs) {
      if (!isCatalog && /[a-z]{2}/i.test(run.replace(data, ""))) yield problem("not in the catalog", run, element);
    }
  }

  /** Returns the first of an element and its ancestors that cuts a box of text off, or that the text sticks out of. */
  function tooSmallFor(box, element) {
    let [checksX, checksY, isInFlow] = [true, true, true];
    for (const ancestor of lineage(element)) {
      const style = getComputedStyle(ancestor);
      if (["inline", "contents"].includes(style.display)) continue;
      checksX &&= !isChipRow(style);
      checksY &&= !["auto", "scroll"].includes(style.overflowY);
      const { left, right, top, bottom } = ancestor.getBoundingClientRect();
      const exceedsX = checksX && Math.max(left - box.left, box.right - right) > 1;
      const exceedsY = checksY && Math.max(top - box.top, box.bottom - bottom) > 3; // a font can be higher than its line
      if ((exceedsX || exceedsY) && (isInFlow || style.overflow !== "visible")) return ancestor;
      if (style.position === "fixed") return;
      isInFlow &&= style.position !== "absolute";
    }
  }

  function* textProblems(data) {
    const [nodes, range, open] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), new Range(), []];
    while (nodes.nextNode()) {
      const { currentNode: node, currentNode: { parentElement: element } } = nodes;
      if (element.matches("noscript")) continue;
      const runs = [...runsOf(node.data, open)];
      yield* wordProblems(node.data, runs, element, data);
      if (!isVisible(element)) continue;
      for (const { run, index } of runs.filter(({ isCatalog }) => isCatalog)) {
        range.setStart(node, index);
        range.setEnd(node, index + run.length);
        const container = tooSmallFor(range.getBoundingClientRect(), element);
        if (container) yield problem("doesn't fit", node.data, container);
      }
    }
    if (open.length) yield "the client has shortened a text, so that its closing mark is missing";
  }

  function* attributeProblems(data) {
    for (const name of ["aria-label", "aria-description", "aria-valuetext", "title", "placeholder", "alt", "label"]) {
      for (const element of all(`[${name}]`)) {
        const text = element.getAttribute(name);
        yield* wordProblems(text, runsOf(text), element, data);
      }
    }
    yield* wordProblems(document.title, runsOf(document.title), document.head, data);
  }

  /** The text in a field has no box, so a canvas measures it. */
  function* fieldProblems() {
    const canvas = new OffscreenCanvas(1, 1).getContext("2d");
    for (const field of all(":placeholder-shown, select").filter(isVisible)) {
      const text = field.placeholder ?? field.selectedOptions[0]?.text ?? "";
      const wraps = field.matches("textarea") && getComputedStyle(field, "::placeholder").textWrapMode === "wrap";
      if (wraps || !text.includes("«") || text.includes("\u2068")) continue; // a name can be too long in any language
      const { fontSize, fontFamily, letterSpacing, paddingLeft, paddingRight } = getComputedStyle(field);
      Object.assign(canvas, { font: `${fontSize} ${fontFamily}`, letterSpacing });
      const room = field.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
      if (canvas.measureText(text.slice(0, -1)).width > room) yield problem("doesn't fit", text, field);
    }
  }

  function* layoutProblems() {
    for (const control of all("a, button, input, select, textarea, summary")) {
      const { left, right } = control.getBoundingClientRect();
      if ((left > -1 && right < document.documentElement.clientWidth + 1) || !isVisible(control)) continue;
      if (lineage(control).some((e) => isChipRow(getComputedStyle(e)))) continue;
      yield problem("off the screen", control.ariaLabel ?? control.textContent, control);
    }
    for (const element of all("*").filter((e) => e.scrollWidth > e.clientWidth + 1)) {
      const style = getComputedStyle(element);
      const scrolls = element.matches("html, body") || ["auto", "scroll"].includes(style.overflowX);
      if (scrolls && !isChipRow(style)) yield problem("scrolls sideways", element.textContent, element);
    }
    for (const toolbar of all("[data-message]:has(header) [role=toolbar]")) {
      const author = toolbar.closest("[data-message]").querySelector("header > *");
      const [a, b] = [toolbar.getBoundingClientRect(), author.getBoundingClientRect()];
      if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) yield "the toolbar covers the author";
    }
  }

  function* languageProblems(locale) {
    const { lang, dir } = document.documentElement;
    if (lang !== locale) yield `wrong lang: ${lang}`;
    if (dir !== "rtl") yield `wrong dir: ${dir}`;
    const catalogs = performance.getEntriesByType("resource").flatMap(({ name }) => name.match(/(?<=\/texts-).+(?=-\w+\.js)/) ?? []);
    if ([...new Set(catalogs)].join() !== locale) yield `wrong catalogs loaded: ${catalogs}`;
    for (const tag of all("l")) yield problem("read as markup", tag.parentElement.textContent, tag);
  }

  /** `dataPattern` matches the words that needn't come from the catalog. */
  globalThis.localeProblems = async (locale, dataPattern) => {
    await document.fonts.ready;
    const data = new RegExp(`(?<!\\w)(${dataPattern})(?!\\w)`, "g");
    return [...textProblems(data), ...attributeProblems(data), ...fieldProblems(), ...layoutProblems(), ...languageProblems(locale)];
  };

  /** Breaks a page that shows a message's toolbar in every way, and returns what `localeProblems` must then report. */
  globalThis.plantProblems = async () => {
    const planted = [
      ["doesn't fit: Cut", "<p>«Cut»</p>", "width: 9px; overflow: hidden"],
      ["doesn't fit: Two lines", "<p>«Two lines»</p>", "width: min-content; height: 1lh"],
      ["doesn't fit: Hint", '<input placeholder="«Hint»">', "width: 20px"],
      ["off the screen: Away", "<button>«Away»</button>", "position: fixed; left: -20px"],
      ["scrolls sideways: Wide", "<p>«Wide»</p>", "width: 9px; overflow: auto"],
      ["not in the catalog: Text", "<p>Text</p>"],
      ["not in the catalog: Value", "<p>«With \u2068Value\u2069»</p>"],
      ...["aria-label", "title", "placeholder"].map((name) => [`not in the catalog: ${name}`, `<input ${name}="${name}">`]),
      ...["{{name}}", "undefined", "Empty\u2068\u2069"].map((text) => [`unfilled: ${plainText(text)}`, `<p>«${text}»</p>`]),
      ["read as markup: Tag", "<p>«Tag <l>»</p>"],
      ["closing mark is missing", "<p>«Short…</p>"],
    ];
    await (await fetch("/assets/texts-en-PLANTED.js")).text();
    document.querySelector("[data-message] :has(> [role=toolbar])").style.insetInline = "0 auto";
    Object.assign(document.documentElement, { lang: "en", dir: "auto" });
    for (const [, html, style = ""] of planted) {
      document.body.insertAdjacentHTML("beforeend", html);
      document.body.lastElementChild.style.cssText = `position: fixed; top: 0; ${style}`;
    }
    return [...planted.map(([report]) => report), "wrong lang", "wrong dir", "wrong catalogs", "the toolbar covers the author"];
  };
}
