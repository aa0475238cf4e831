import { CallPane } from "../chat/chat";
import { Groups } from "./sidebar";

const parts = [
  // The sidebar must not be empty for a moment when the user opens the direct messages.
  Groups.preload,
  // Otherwise a voice channel's chat would fill the page for a moment.
  CallPane.preload,
  // Users type immediately after the shortcut that opens these.
  () => import("../find/palette"),
  () => import("../find/search-panel"),
  () => import("../chat/reply"),
  // A page that is older than the server could not load these any more, but must still inform its user.
  () => import("../notice/alert"),
  () => import("../call/ring"),
  () => import("../manage/removed"),
];
const delayMs = 1500;

/** Loads code that must be there before it is needed, after everything that the user sees. Returns a function that cancels this. */
export function loadAhead() {
  const timer = setTimeout(() => {
    for (const load of parts) load().catch(() => undefined); // they load again when they are needed
  }, delayMs);
  return () => clearTimeout(timer);
}
