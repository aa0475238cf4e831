import { signal } from "@preact/signals";
import { Timer } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import { me } from "../state/me";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import * as css from "./dock.module.css";

/** The time of the user's last message by channel, which shares it with its threads. */
const lastSent = signal<Record<string, number>>({});

/** Says that slow mode is on, and counts down after the user has sent a message. */
export function SlowModeNote({ seconds, messages }: { seconds: number; messages: MessageWindow }) {
  const [, rerender] = useState(0);
  const own = messages.rows.value.findLast(({ authorId }) => authorId === me.value?.id);
  const { id } = messages.conversation;
  const sentAt = Math.max(own ? Date.parse(own.sentAt) : 0, lastSent.value[id] ?? 0);
  useEffect(() => {
    lastSent.value = { ...lastSent.peek(), [id]: sentAt };
  }, [id, sentAt]);
  const elapsed = Math.max(0, Date.now() - sentAt) / 1000;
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
