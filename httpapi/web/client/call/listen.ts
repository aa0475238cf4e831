import { me } from "../state/me";
import { on } from "../wire/connection";

/** Rings when somebody calls the user. The code for that loads on demand. */
export function listenForCalls() {
  on("dmVoiceCallStarted", (started) => {
    if (started.startedBy !== me.peek()?.id) void import("./ring").then(({ ring }) => ring(started));
  });
}
