import { combinationOf, overlays } from "../state/key";

/**
 * How the user has come into a list of messages. Letters are commands only after "keys". `:focus-visible` cannot tell:
 * it also matches when a picker, a thread or the window gives the focus back to a message.
 */
export const listEntry: {
  by?: "keys" | "mouse";
  /** Whether the last key was Tab. */
  isTabbing?: boolean;
  /** Whether a mouse button is down. */
  isPressing?: boolean;
} = {};

/** A list, and the menus and dialogs that give the focus back to it. */
const isInList = ({ target }: Event) => (target as Element).closest?.(`[data-messages], ${overlays}`);

const first = { capture: true };
addEventListener(
  "keydown",
  (event) => {
    listEntry.isTabbing = /^(Shift\+)?Tab$/.test(combinationOf(event));
  },
  first,
);
addEventListener(
  "pointerdown",
  (event) => {
    listEntry.by = event.pointerType === "mouse" && isInList(event) ? "mouse" : undefined;
    listEntry.isTabbing = false;
    listEntry.isPressing = true;
  },
  first,
);
// After a right click, the menu may take the pointerup event.
for (const type of ["pointerup", "pointercancel", "contextmenu"])
  addEventListener(
    type,
    () => {
      listEntry.isPressing = false;
    },
    first,
  );
addEventListener("focusin", (event) => {
  const hasLeft = !isInList(event) || (event.target as Element).matches("textarea");
  if (hasLeft && listEntry.by === "keys") listEntry.by = undefined;
  listEntry.isTabbing = false;
});
