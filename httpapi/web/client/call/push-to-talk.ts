import { signal } from "@preact/signals";
import { preference } from "../state/call-preference";
import { textFields } from "../state/key";

/** Whether the key or button for push to talk is down, or its release delay is running. */
export const isTalking = signal(false);

/** The code of the key or mouse button that is down. */
let held: string | undefined;
let releaseTimer: number | undefined;

export function press(code: string) {
  clearTimeout(releaseTimer);
  held = code;
  isTalking.value = true;
}

export function release(code: string) {
  if (code !== held) return;
  held = undefined;
  releaseTimer = setTimeout(stopTalking, preference.peek().releaseDelayMs);
}

function stopTalking() {
  held = undefined;
  isTalking.value = false;
}

/** The mouse buttons that can be the key, as games number them. The page needs the left and the right one. */
const mouseButtons = [
  { code: "Mouse3", button: 1, bit: 4 },
  { code: "Mouse4", button: 3, bit: 8 },
  { code: "Mouse5", button: 4, bit: 16 },
];

export const mouseCodeOf = (event: MouseEvent) => mouseButtons.find(({ button }) => button === event.button)?.code;

const isTalkKey = (code: string | undefined): code is string =>
  preference.peek().mode === "key" && code === preference.peek().key;

/** Whether a key types or edits text. Keys such as F8 or Control never do. */
const isWriting = ({ key, target }: KeyboardEvent) =>
  /^(.|Dead|Enter|Backspace|Delete|Arrow.*)$/u.test(key) && (target as Element).matches?.(textFields);

/** Follows the key for push to talk until `closed` aborts. */
export function listenForTalkKey(closed: AbortSignal) {
  // In the capture phase, because components stop the keys that they handle.
  const on = <Name extends keyof WindowEventMap>(name: Name, handle: (event: WindowEventMap[Name]) => void) =>
    addEventListener(name, handle, { capture: true, signal: closed });

  on("keydown", (event) => {
    if (!isTalkKey(event.code) || isWriting(event)) return;
    event.preventDefault();
    press(event.code);
  });
  on("keyup", (event) => {
    if (event.code === held) event.preventDefault(); // Alt would open the browser's menu
    // While Command is down, macOS doesn't report that other keys are released.
    release(event.key === "Meta" && held ? held : event.code);
  });
  for (const name of ["mousedown", "mouseup", "auxclick"] as const)
    on(name, (event) => {
      const code = mouseCodeOf(event);
      if (!isTalkKey(code)) return;
      event.preventDefault(); // the browser would scroll, open a link or go back
      if (name === "mousedown") press(code);
      else release(code);
    });

  // The page misses a release outside its window, in a menu of the browser, and during drag and drop.
  on("mousemove", ({ buttons }) => {
    for (const { code, bit } of mouseButtons) if (!(buttons & bit)) release(code);
  });
  on("dragstart", stopTalking);
  addEventListener("contextmenu", (event) => event.defaultPrevented || stopTalking(), { signal: closed });
  for (const name of ["blur", "visibilitychange"]) addEventListener(name, stopTalking, { signal: closed });
  closed.addEventListener("abort", stopTalking);
}
