import { connectionState, notify } from "../wire/connection";

/** After this time without any input the user counts as idle, in ms. */
const idleAfter = 5 * 60_000;

let lastInputAt = Date.now();
let reportedIdle = false;

/** Informs the server whether the user is idle. While he is, the server also sends push notifications. */
function report() {
  const idle = document.hidden || Date.now() - lastInputAt > idleAfter;
  if (idle === reportedIdle) return;
  reportedIdle = idle;
  notify("presence.online", { idle });
}

function handleInput() {
  lastInputAt = Date.now();
  if (reportedIdle) report();
}

/** Keeps the server informed of whether the user is idle. */
export function watchIdleness() {
  for (const event of ["pointermove", "pointerdown", "keydown", "wheel", "touchstart"])
    addEventListener(event, handleInput, { passive: true, capture: true });
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) report();
    else handleInput();
  });
  setInterval(report, 30_000);

  // After the focus that the socket sends on each connection, the server assumes that the user is not idle. Only for
  // the client name "rookery-web" in hello does it keep assuming that without activity.
  connectionState.subscribe((state) => {
    if (state !== "online") return;
    reportedIdle = false;
    report();
  });
}
