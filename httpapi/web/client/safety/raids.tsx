import { ShieldAlert } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { useReloadWhenModerated } from "../moderation/moderated";
import * as notice from "../moderation/timeout-notice.module.css";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { RaidProtection } from "../sdk/types";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { openRaid, RaidReview } from "./raid-review";
import { lockdownDurations, NumberRow, RaidSettingsForm } from "./raid-settings";

/** No event reports that a lockdown has begun or ended. In ms. */
const pollInterval = 15_000;

/** The page on which moderators stop a raid, undo it, and prepare for the next. */
export function Raids({ communityId }: { communityId: string }) {
  const source = useRead("settings", "raid.get", { communityId });
  useReloadWhenModerated(communityId, source);
  useEffect(() => {
    const timer = setInterval(() => source.invalidate(), pollInterval);
    return () => clearInterval(timer);
  }, [source]);
  const protection = source.value;
  if (!protection) return <LoadError of={source} />;
  const raid = openRaid(protection);
  const props = { communityId, protection, onChange: (changed: RaidProtection) => source.set(changed) };
  return (
    <>
      {raid && (
        <div class={notice.timeout} role="status">
          <Icon of={ShieldAlert} />
          <p>
            <b>{text.raid.detected(moment(raid.detectedAt))}</b> {text.raid.causes[raid.cause]}
          </p>
        </div>
      )}
      <Lockdown {...props} />
      <RaidReview communityId={communityId} protection={protection} />
      {mayInCommunity("UPDATE_COMMUNITY", communityId) && (
        <details class={css.more}>
          <summary>{text.guard.advanced}</summary>
          <RaidSettingsForm {...props} />
        </details>
      )}
    </>
  );
}

export interface ProtectionProps {
  communityId: string;
  protection: RaidProtection;
  onChange: (protection: RaidProtection) => void;
}

function Lockdown({ communityId, protection, onChange }: ProtectionProps) {
  const { invitesPausedUntil, holdUntil, settings } = protection;
  const [duration, setDuration] = useState(settings.lockdownSeconds);
  const change = (seconds: { pauseSeconds?: number; holdSeconds?: number }) =>
    command("raid.setLockdown", { communityId, ...seconds }).then(onChange, (failure) => {
      toastFailure(failure);
      onChange({ ...protection }); // moves the switch back
    });
  const changeDuration = (seconds: number) => {
    setDuration(seconds);
    if (invitesPausedUntil || holdUntil)
      void change({
        pauseSeconds: invitesPausedUntil ? seconds : undefined,
        holdSeconds: holdUntil ? seconds : undefined,
      });
  };
  return (
    <section class={css.section}>
      <h2>{text.raid.lockdown}</h2>
      <Rows>
        <SwitchRow
          label={text.raid.pauseInvites}
          hint={invitesPausedUntil ? text.moderation.until(moment(invitesPausedUntil)) : text.raid.pauseHint}
          checked={!!invitesPausedUntil}
          onChange={(isOn) => change({ pauseSeconds: isOn ? duration : 0 })}
        />
        <SwitchRow
          label={text.raid.hold}
          hint={holdUntil ? text.moderation.until(moment(holdUntil)) : text.raid.holdHint}
          checked={!!holdUntil}
          onChange={(isOn) => change({ holdSeconds: isOn ? duration : 0 })}
        />
        <NumberRow label={text.raid.duration} choices={lockdownDurations} value={duration} onChange={changeDuration} />
      </Rows>
    </section>
  );
}
