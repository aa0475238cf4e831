import { toastUntilSeen } from "../parts/toast";
import { text } from "../text";
import type { Cue } from "./cue";
import { playCue } from "./tone";

let closeNotice: (() => void) | undefined;

/** Plays the sound of a cue. A change of the connection also gets a notice, in place of the previous one. */
export function announce(cue: Cue) {
  playCue(cue);
  if (cue === "lost" || cue === "restored" || cue === "join" || cue === "end") closeNotice?.();
  if (cue === "lost") closeNotice = toastUntilSeen(text.call.dropped);
  if (cue === "restored") closeNotice = toastUntilSeen(text.call.reconnected);
}
