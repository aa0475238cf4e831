import { Network } from "lucide";
import { Icon } from "../parts/icon";
import { systemClock } from "../sdk/clock";
import type { EvasionHint as Hint } from "../sdk/types";
import { inBatches } from "../state/batch";
import { resource } from "../state/loader";
import { mayOnServer } from "../state/permission";
import { userOf } from "../state/user";
import { text } from "../text";
import { on, read } from "../wire/connection";
import * as css from "./evasion-hint.module.css";

const batches = new Map<string, (userId: string) => Promise<Hint | null>>();

const hints = resource<Hint | null>({
  subject: "users",
  maxAge: 0, // logins and server bans have no events
  maxKeys: 1000,
  load(key) {
    const [userId = "", communityId = ""] = key.split(" ");
    const batch =
      batches.get(communityId) ??
      inBatches(systemClock, 100, async (userIds) => {
        const found = await read("user.evasionHints", { userIds, communityId: communityId || undefined });
        return new Map(found.map((hint) => [hint.userId, hint]));
      });
    batches.set(communityId, batch);
    return batch(userId);
  },
});

export function reloadEvasionHints() {
  for (const [, hint] of hints.all()) hint.invalidate();
}
on("userBanned", reloadEvasionHints);
on("userUnbanned", reloadEvasionHints);

/** Tells server admins that a new account shares a network with one that is banned from the server or the community. */
export function EvasionHint({ userId, communityId }: { userId?: string | null; communityId?: string | null }) {
  const hint = userId && mayOnServer("READ_USER") && hints.at(`${userId} ${communityId ?? ""}`).value;
  const name = hint && userOf(hint.bannedId)?.username;
  if (!hint || !name) return null;
  return (
    <span class={css.hint} title={text.evasion.note}>
      <Icon of={Network} />
      {hint.fromServer ? text.evasion.fromServer(name) : text.evasion.fromCommunity(name)}{" "}
      {hint.otherAccounts > 0 ? text.evasion.others(hint.otherAccounts) : text.evasion.noOthers}
    </span>
  );
}
