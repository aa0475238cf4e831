import type { IconNode } from "lucide";
import { text } from "../text";
import { combinationOf, isMac } from "./key";

/** An action that the user can start from anywhere, by its keys or from the quick switcher. */
export interface Action {
  /** "Ctrl+K"; on a Mac, Ctrl means the command key. Empty: the action has no keys. */
  keys: string;
  /** Another combination that does the same, and that is not shown. */
  otherKeys?: string;
  /** Whether the keys start the action now. If not, they do what the browser does. */
  takesKeys?: () => boolean;
  /** What the action does, in the user's language. */
  name: () => string;
  /** Other words that find the action. */
  alias?: string;
  /** Where the action leads, for the quick switcher. */
  detail?: string;
  run: () => void;
  icon?: IconNode;
}

export const actions: Action[] = [];

/**
 * Runs a function whenever the user presses these keys, wherever the focus is. Browsers use many combinations of Ctrl
 * and a letter themselves. Combinations of Alt and a letter type characters on a Mac, so do not use them.
 */
export function addShortcut(keys: string, name: () => string, run: () => void, icon?: IconNode) {
  actions.push({ keys, name, run, icon });
}

/** Adds an action without keys to the quick switcher. */
export const addAction = (name: () => string, run: () => void, icon?: IconNode) => addShortcut("", name, run, icon);

const keyNames: Record<string, string> = { ArrowUp: "↑", ArrowDown: "↓", Tab: "Tab" };
const macKeyNames: Record<string, string> = { Ctrl: "⌘", Alt: "⌥", Shift: "⇧", Enter: "↩" };

/** The names of the keys in a combination, as they are printed on the user's keyboard. */
export function keyNamesOf(keys: string): string[] {
  const translated: Partial<Record<string, string>> = text.find.key;
  return keys.split("+").map((key) => (isMac && macKeyNames[key]) || keyNames[key] || translated[key] || key);
}

addEventListener("keydown", (event) => {
  // Alt and an arrow key open a select.
  if (event.defaultPrevented || (event.altKey && (event.target as Element).closest?.("select"))) return;
  const combination = combinationOf(event);
  const found = combination && actions.find(({ keys, otherKeys }) => keys === combination || otherKeys === combination);
  if (!found || found.takesKeys?.() === false || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  found.run();
});
