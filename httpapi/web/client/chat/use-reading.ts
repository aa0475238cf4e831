import { effect, untracked } from "@preact/signals";
import { useLayoutEffect, useMemo } from "preact/hooks";
import type { Message } from "../sdk/types";
import { isFolded } from "../state/block";
import { channelOf } from "../state/channel";
import { me } from "../state/me";
import { unseenRepliesTo } from "../state/notification";
import { Reading } from "../state/reading";
import { endInView, isMarkedUnread, markRead, markThreadRead, unreadOf } from "../state/unread";
import type { MessageWindow } from "../state/window";
import { isLookingAt } from "./looking";
import { markPostRead } from "./thread-reading";

/** The user's own messages, and those of blocked users. */
export const needsNoReading = (message: Message) => message.authorId === me.value?.id || isFolded(message);

/** Marks what the user sees in a list as read, and puts the line "New" above the rest. */
export function useReading(messages: MessageWindow): Reading {
  const reading = useMemo(
    () => new Reading(messages, { isLooking: () => isLookingAt(messages), ignores: needsNoReading }),
    [messages],
  );
  useLayoutEffect(() => {
    const stops = [
      reading.start(),
      reading.firstUnseen.subscribe((id) => id && moveNewLine(messages, id)),
      ...(messages.parent ? followThread(reading, messages, messages.parent) : followConversation(reading, messages)),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [reading]);
  return reading;
}

function moveNewLine(messages: MessageWindow, firstUnseen: string) {
  const mayBeginAbove = messages.rows.peek()[0]?.id === firstUnseen && !messages.atStart.peek();
  if (!mayBeginAbove && !isMarkedUnread(messages.parent ?? messages.conversation.id))
    messages.firstUnread.value = firstUnseen;
}

const followConversation = (reading: Reading, { conversation }: MessageWindow) => [
  effect(() => {
    if (!reading.isWatching.value) return;
    endInView.value = conversation.id;
    return () => {
      if (endInView.peek() === conversation.id) endInView.value = undefined;
    };
  }),
  reading.readUpTo.subscribe((id) => id && markRead(conversation, id)),
  effect(() => {
    const { lastRead } = unreadOf(conversation.id);
    if (lastRead && reading.isLookingAtCurrent.value && reading.hasStopped.value)
      void untracked(() => reading.continueAfter(lastRead));
  }),
];

const followThread = (reading: Reading, { conversation }: MessageWindow, parentId: string) => [
  effect(() => {
    if (reading.readUpTo.value !== undefined && unseenRepliesTo(parentId) > 0) markThreadRead(parentId);
  }),
  reading.readUpTo.subscribe((id) => id && channelOf(conversation.id)?.forum && markPostRead(parentId, id)),
];
