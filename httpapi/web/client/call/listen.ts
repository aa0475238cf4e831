import { effect } from "@preact/signals";
import { loadCode } from "../parts/code";
import { toastFailure } from "../parts/toast";
import { call, joinFailure } from "../state/call";
import { me } from "../state/me";
import { on } from "../wire/connection";

/** Rings when somebody calls the user, and explains calls that fail. The code for both loads on demand. */
export function listenForCalls() {
  effect(() => {
    // It loads when a call begins, because it couldn't once the connection is lost.
    if (call.value || joinFailure.value) loadCode(() => import("./failure")).catch(toastFailure);
  });
  on("dmVoiceCallStarted", (started) => {
    if (started.startedBy !== me.peek()?.id) void import("./ring").then(({ ring }) => ring(started));
  });
}
