import { toast } from "../parts/toast";
import { deafened, muted, silenced } from "../state/call";
import { preference } from "../state/call-preference";
import { recordings } from "../state/capture";
import { text } from "../text";
import { reading } from "./gate";

/** The user may be talking to someone in the room, so the reminder repeats no sooner. */
const intervalMs = 60_000;

/** Reminds a user who speaks while muted. Returns a function that ends this. */
export function remindWhenMuted(): () => void {
  let remindedAt = -intervalMs;
  return reading.subscribe(({ speaksMuted }) => {
    if (!muted.value) remindedAt = -intervalMs;
    if (!speaksMuted || !muted.value || !preference.value.muteReminder) return;
    if (deafened.value || silenced.value || recordings.value > 0 || document.hidden) return;
    if (performance.now() - remindedAt < intervalMs) return;
    remindedAt = performance.now();
    toast(text.device.speakingMuted);
  });
}
