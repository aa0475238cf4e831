import { signal } from "@preact/signals";
import { command, on, onResync, read } from "../wire/connection";
import type { Message, PinnedMessage } from "../wire/types";

export const pin = (message: Message) => command("message.pin", { messageId: message.id });
export const unpin = (message: Message) => command("message.unpin", { messageId: message.id });

/** The pinned messages of the watched channel, the latest first; undefined until they are loaded. */
export const pins = signal<readonly PinnedMessage[] | undefined>(undefined);
let watchedChannel: string | undefined;

/** Keeps `pins` up to date with a channel until the returned function is called. */
export function watchPins(id: string): () => void {
  watchedChannel = id;
  void load();
  return () => {
    watchedChannel = undefined;
    pins.value = undefined;
  };
}

async function load() {
  const requested = watchedChannel;
  if (!requested) return;
  const found = await read("pin.list", { channelId: requested }).catch(() => []); // the user has lost access
  if (requested === watchedChannel) pins.value = found.reverse();
}

const reloadIfWatched = (event: { channelId: string | null }) => {
  if (event.channelId === watchedChannel) void load();
};
on("messagePinned", reloadIfWatched);
on("messageUnpinned", reloadIfWatched);
on("updateMessage", ({ message }) => message.pinned && reloadIfWatched(message));
on("deleteMessage", (event) => {
  if (pins.peek()?.some(({ id }) => id === event.messageId)) reloadIfWatched(event);
});
onResync(load);
