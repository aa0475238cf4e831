import { batch, computed, effect, signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import type { Message } from "../sdk/types";
import type { Conversation } from "../state/conversation";
import { loader } from "../state/loader";
import { me, phase } from "../state/me";
import { MessageWindow } from "../state/window";
import { connectionState } from "../wire/connection";
import { readPage, readValues } from "./store";

// The offline copy appears only without a connection, so a client that is online never shows what was deleted.

/** A network that is connected but carries nothing counts as offline after this time, in ms. */
const connectTimeout = 2000;

const isOffline = signal(false);
const isConnecting = computed(() => connectionState.value === "connecting");

/** Fills what isn't loaded from the offline copy whenever the client goes offline. */
export function restoreWhenOffline() {
  effect(() => {
    if (isConnecting.value) {
      const timer = setTimeout(() => {
        isOffline.value = true;
      }, connectTimeout);
      return () => clearTimeout(timer);
    }
    isOffline.value = connectionState.value === "waiting";
    return undefined;
  });
  isOffline.subscribe(async (offline) => {
    const copy = offline && (await readValues());
    if (!copy || !isOffline.peek()) return;
    batch(() => {
      loader.restore(copy.values);
      me.value ??= copy.user;
    });
  });
  phase.subscribe((now) => now === "out" && loader.clear()); // see `oneTimeRoutes`
}

/**
 * Returns the stored messages of a conversation that was opened offline, until its timeline has loaded, and else the
 * timeline. They never enter the timeline, which decides what is read.
 */
export function useShownMessages(timeline: MessageWindow): MessageWindow {
  const [stored, setStored] = useState<MessageWindow>();
  const where = timeline.conversation;
  const isMissing = !timeline.loaded.value && !timeline.failure.value;
  const shown = isMissing && stored?.conversation === where ? stored : timeline;
  const needsPage = isMissing && isOffline.value && shown === timeline;
  useEffect(() => {
    if (needsPage) void readPage(where.id).then(async (page) => setStored(await windowOf(where, page ?? [])));
  }, [needsPage, where]);
  useEffect(() => () => setStored(undefined), [isMissing, where]);
  return shown;
}

async function windowOf(where: Conversation, messages: Message[]): Promise<MessageWindow> {
  const page = async () => ({ messages, hasOlder: false, hasNewer: false });
  const stored = new MessageWindow(where, {
    end: page,
    around: page,
    older: page,
    newer: page,
    maxRows: messages.length,
  });
  stored.isStored = true;
  await stored.toEnd(); // without `open`, so that nothing in it counts as seen
  return stored;
}
