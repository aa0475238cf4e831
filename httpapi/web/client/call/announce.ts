import { closeToastAbout, toastUntilSeen } from "../parts/toast";
import { text } from "../text";
import type { Cue } from "./cue";
import { playCue } from "./tone";

/** Plays the sound of a cue. A change of the connection also gets a notice, in place of the previous one. */
export function announce(cue: Cue) {
  playCue(cue);
  if (cue === "join" || cue === "end") closeToastAbout("connection");
  if (cue === "lost") toastUntilSeen(text.call.dropped, "connection");
  if (cue === "restored") toastUntilSeen(text.call.reconnected, "connection");
}
