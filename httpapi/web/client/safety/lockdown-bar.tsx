import { Siren } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import * as css from "../settings/bar.module.css";
import { permissionsIn } from "../state/community-permission";
import { mayInCommunity } from "../state/permission";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { moment } from "../text/format";

/** Says that a community has paused its invites or holds its new members. */
export function LockdownBar({ communityId, onLeave }: { communityId: string; onLeave?: () => void }) {
  const lockdown = permissionsIn(communityId).value?.lockdown;
  const [, rerender] = useState(0);
  const effects = (["invitesPausedUntil", "holdUntil"] as const).flatMap((key) => {
    const until = lockdown?.[key];
    const describe = key === "holdUntil" ? text.raid.holdUntil : text.raid.invitesPausedUntil;
    return until && Date.parse(until) > Date.now() ? describe(moment(until)) : [];
  });
  // No event reports that a lockdown has expired.
  useEffect(() => {
    const timer = effects.length && setInterval(() => rerender(Date.now()), 10_000);
    return () => clearInterval(timer);
  }, [effects.length]);
  if (effects.length === 0) return null;
  const review = () => {
    onLeave?.();
    go(pathOf.manage(communityId, "raids"));
  };
  return (
    <div class={`${css.bar} ${css.permanent}`}>
      <Icon of={Siren} />
      <p role="status">
        <b>{text.raid.lockdownLabel}</b> {effects.join(" ")}
      </p>
      {mayInCommunity("KICK_USER", communityId) && (
        <Button size="small" onClick={review}>
          {text.raid.manageLockdown}
        </Button>
      )}
    </div>
  );
}
