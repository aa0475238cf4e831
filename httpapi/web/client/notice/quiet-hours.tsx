import { Moon } from "lucide";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { Switch } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { text } from "../text";
import { wallClock } from "../text/format";
import { changePreference, defaultQuietHours, isQuiet, preference } from "./preference";
import * as css from "./quiet-hours.module.css";

/** The panel beside the inbox that shows the quiet hours and turns them on and off. */
export function QuietHours() {
  const settings = preference.value;
  if (!settings)
    return (
      <aside class={css.side}>
        <LoadError of={preference} />
      </aside>
    );
  const hours = {
    dndStartTime: settings.dndStartTime ?? defaultQuietHours.dndStartTime,
    dndEndTime: settings.dndEndTime ?? defaultQuietHours.dndEndTime,
  };
  return (
    <aside class={css.side} aria-label={text.notice.quietHours}>
      <div class={css.top}>
        <Icon of={Moon} />
        <span>
          <b>{text.notice.quietHours}</b>
          <small>{text.notice.hours({ from: wallClock(hours.dndStartTime), to: wallClock(hours.dndEndTime) })}</small>
        </span>
        <Switch
          label={text.notice.quietHours}
          checked={settings.doNotDisturb}
          onChange={(on) => changePreference({ doNotDisturb: on, ...hours }).catch(toastFailure)}
        />
      </div>
      <div class={css.more}>
        <DayChart {...hours} on={settings.doNotDisturb} />
        <p>{text.notice.quietNote}</p>
      </div>
    </aside>
  );
}

const hours = Array.from({ length: 24 }, (_, hour) => hour);

/** A drawing of the day: 24 bars, with the quiet hours marked, and a line at the current time. */
function DayChart({ dndStartTime, dndEndTime, on }: { dndStartTime: string; dndEndTime: string; on: boolean }) {
  const now = new Date();
  const isQuietAt = (hour: number) =>
    isQuiet({ doNotDisturb: on, dndStartTime, dndEndTime }, `${String(hour).padStart(2, "0")}:30`);
  return (
    <div aria-hidden="true">
      <svg class={css.hours} viewBox="0 0 240 24" preserveAspectRatio="none" aria-hidden="true">
        {hours.map((hour) => (
          <rect
            key={hour}
            class={isQuietAt(hour) ? css.quiet : css.loud}
            x={hour * 10 + 1}
            y={isQuietAt(hour) ? 7 : 4}
            width="8"
            height={isQuietAt(hour) ? 10 : 16}
            rx="1.5"
          />
        ))}
        <rect class={css.now} x={(now.getHours() + now.getMinutes() / 60) * 10 - 0.75} y="0" width="1.5" height="24" />
      </svg>
      <p class={css.scale}>
        {["00:00", "12:00", "24:00"].map((time) => (
          <bdi key={time}>{wallClock(time)}</bdi>
        ))}
      </p>
    </div>
  );
}
