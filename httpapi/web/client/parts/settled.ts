import { options } from "preact";
import { pendingWork } from "../wire/pending-work";

/** Hidden pages get no frames. Like Preact, the client waits at most this long for one, in ms. */
const longestFrame = 35;

/** Like requestAnimationFrame, but the page isn't settled until `run` has run. */
export function onNextFrame(run: () => void) {
  const frame = requestAnimationFrame(() => {
    cancelTimer();
    run();
  });
  const cancelTimer = pendingWork.after(longestFrame, () => {
    cancelAnimationFrame(frame);
    run();
  });
}

/**
 * Gives <html> the attribute data-settled while no work is pending. Browser tests wait for it before they act. Call this
 * immediately before the first render.
 */
export function markWhenSettled() {
  // Preact schedules all effects through this option. They still run after the next paint.
  options.requestAnimationFrame = (runEffects) => onNextFrame(() => pendingWork.after(0, runEffects));
  pendingWork.onSettledChange = (isSettled) => document.documentElement.toggleAttribute("data-settled", isSettled);
}
