// Every key that the client reacts to is read here. Components name their keys with `onKeys` or `onPageKeys`, and do
// not look at `event.key`.

export const isMac = /Mac|iP(hone|ad)/.test(navigator.platform);

/** Safari and Android mark some keys of an input method (IME) only by the key code. */
const isComposing = (event: KeyboardEvent) => event.isComposing || event.keyCode === 229;

// The keys of an input method choose and cancel its candidates, so no component sees them.
addEventListener(
  "keydown",
  (event) => {
    if (!isComposing(event)) return;
    event.stopPropagation();
    if (event.key === "Escape") event.preventDefault(); // the browser would close the dialog around the field
    if (event.key === "Enter" && event.keyCode === 229) event.preventDefault(); // or submit its form
  },
  { capture: true },
);

/** On keyboards without Latin letters, the place of a key says which letter or sign is meant. */
function latinKeyOf({ key, code, shiftKey }: KeyboardEvent): string {
  const goesByPlace =
    !/^[!-~]+$/.test(key) ||
    key === "Unidentified" || // the Tab of Shift+Tab, in WebKit on Linux
    (key === "." && code === "Slash") || // Russian
    (shiftKey && "[]'".includes(key) && code.startsWith("Key")); // Arabic, which has these in place of capitals
  return goesByPlace ? code.replace(/^(Key|Digit)/, "").replace("Slash", "/") : key;
}

/**
 * Names the keys that the user has pressed: "Escape", "Space", "P", "Ctrl+Shift+F". Caps Lock makes no difference. On a
 * Mac, Ctrl means the command key. The name is empty for keys that only type text.
 */
export function combinationOf(event: KeyboardEvent): string {
  // Autofill sends events without a key. AltGr types characters and reports itself as Ctrl and Alt.
  if (!event.key || isComposing(event) || event.getModifierState("AltGraph")) return "";
  const key = latinKeyOf(event);
  const isLetter = /^[a-z]$/i.test(key);
  const names = [
    (isMac ? event.metaKey : event.ctrlKey) && "Ctrl",
    (isMac ? event.ctrlKey : event.metaKey) && "Meta",
    event.altKey && "Alt",
    event.shiftKey && (isLetter || key.length > 1) && "Shift", // signs such as "/" may need Shift on some keyboards
    isLetter ? key.toUpperCase() : key,
  ];
  return names.filter(Boolean).join("+");
}

/** What each combination does. A function that returns false leaves the key to the elements around, and the browser. */
export type Keys = Record<string, ((event: KeyboardEvent) => unknown) | false | undefined>;

/** Matches the dialogs and menus that are open. */
export const overlays = "dialog[open], [popover=auto]:popover-open";

/** Matches the elements in which keys type text or choose a value. */
export const textFields = "input:not([type=checkbox], [type=radio], [type=range]), textarea, select";

function run(keys: Keys, event: KeyboardEvent) {
  const action = keys[combinationOf(event)];
  if (!action || event.defaultPrevented || action(event) === false) return;
  event.preventDefault();
  event.stopPropagation();
}

/** Returns the `onKeyDown` of an element. A dialog or menu inside the element keeps its keys to itself. */
export const onKeys = (keys: Keys) => (event: KeyboardEvent) => {
  const overlay = (event.target as Element).closest(overlays);
  if (!overlay || overlay.contains(event.currentTarget as Element)) run(keys, event);
};

/**
 * Handles keys wherever the focus is, while no dialog or menu is open. With `capture`, they come before the keys of the
 * focused element. Returns a function that ends this.
 */
export function onPageKeys(keys: Keys, options?: { capture: boolean }): () => void {
  const handleKey = (event: KeyboardEvent) =>
    keys[combinationOf(event)] && !document.querySelector(overlays) && run(keys, event);
  addEventListener("keydown", handleKey, options);
  return () => removeEventListener("keydown", handleKey, options);
}
