import type { Reason } from "../sdk/types";
import { resource } from "../state/loader";
import { textOfReason } from "../text/reasons";
import { on, read } from "../wire/connection";
import * as css from "./dock.module.css";

/** By DM: why privacy settings refuse the user's messages there; null if they don't. */
const refusals = resource<string | null>({
  subject: "directMessages",
  maxAge: 0, // no event reports the other user's settings
  async load(id) {
    const { reason } = await read("dm.refusal", { id });
    return reason ?? null;
  },
});

function reloadRefused() {
  for (const refusal of refusals.all().values()) if (refusal.peek()) refusal.invalidate();
}
on("friendshipUpdated", reloadRefused);
on("newDirectMessage", reloadRefused);

/** Says why the user's messages in a DM would be refused. The text box stays, because that can end without an event. */
export function PrivacyNote({ groupId }: { groupId: string }) {
  const reason = refusals.at(groupId).value;
  const explanation = reason && textOfReason(reason as Reason);
  return explanation ? (
    <p class={css.note} role="status">
      {explanation}
    </p>
  ) : null;
}
