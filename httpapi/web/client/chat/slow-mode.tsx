import { Timer } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import { me } from "../state/me";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import * as css from "./dock.module.css";

/** Says that slow mode is on, and counts down after the user has sent a message. */
export function SlowModeNote({ seconds, messages }: { seconds: number; messages: MessageWindow }) {
  const [, rerender] = useState(0);
  const own = messages.rows.value.findLast(({ authorId }) => authorId === me.value?.id);
  const elapsed = own ? Math.max(0, Date.now() - Date.parse(own.sentAt)) / 1000 : seconds;
  const left = Math.max(0, Math.ceil(seconds - elapsed));
  useEffect(() => {
    if (left === 0) return;
    const timer = setInterval(() => rerender((n) => n + 1), 1000);
    return () => clearInterval(timer);
  }, [left === 0]);
  const rounded = left > 90 ? Math.ceil(left / 60) * 60 : left;
  return (
    <p class={css.slow}>
      <Icon of={Timer} />
      {left > 0 ? text.trouble.slowModeWait(formatDuration(rounded)) : text.trouble.slowModeOn(formatDuration(seconds))}
    </p>
  );
}
