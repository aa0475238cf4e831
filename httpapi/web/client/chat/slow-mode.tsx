import { signal } from "@preact/signals";
import { Timer } from "lucide";
import { useEffect } from "preact/hooks";
import { Icon } from "../parts/icon";
import { useSecondsUntil } from "../parts/use-seconds-until";
import { me } from "../state/me";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { formatDuration, formatWait } from "../text/duration";
import * as css from "./dock.module.css";

/** The time of the user's last message by channel, which shares it with its threads. */
const lastSent = signal<Record<string, number>>({});

/** Says that slow mode is on, and counts down after the user has sent a message. */
export function SlowModeNote({ seconds, messages }: { seconds: number; messages: MessageWindow }) {
  const own = messages.rows.value.findLast(({ authorId }) => authorId === me.value?.id);
  const { id } = messages.conversation;
  const sentAt = Math.max(own ? Date.parse(own.sentAt) : 0, lastSent.value[id] ?? 0);
  useEffect(() => {
    lastSent.value = { ...lastSent.peek(), [id]: sentAt };
  }, [id, sentAt]);
  const left = Math.min(seconds, useSecondsUntil(sentAt + 1000 * seconds));
  return (
    <p class={css.slow}>
      <Icon of={Timer} />
      {left > 0 ? text.trouble.slowModeWait(formatWait(left)) : text.trouble.slowModeOn(formatDuration(seconds))}
    </p>
  );
}
