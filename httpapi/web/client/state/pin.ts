import { command, on, read } from "../wire/connection";
import type { Message, PinnedMessage } from "../wire/types";
import { resource } from "./loader";
import { pageOf, readPages } from "./pages";

export const pin = (message: Message) => command("message.pin", { messageId: message.id });
export const unpin = (message: Message) => command("message.unpin", { messageId: message.id });

const pageSize = 1000;

const lists = resource<readonly PinnedMessage[]>({
  subject: "pins",
  async load(channelId) {
    // The latest pins are on the last page.
    const { rows } = await readPages(async (continuationToken) =>
      pageOf(await read("pin.list", { channelId, continuationToken }), pageSize, ({ id }) => id),
    );
    return [...rows].reverse();
  },
});

/** The pinned messages of a channel, the latest first. Clear them after use: events come only for channels in focus. */
export const pinsIn = (channelId: string) => lists.at(channelId);

const reload = ({ channelId }: { channelId: string | null }) => lists.find(channelId ?? "")?.invalidate();
on("messagePinned", reload);
on("messageUnpinned", reload);
on("gap", () => {
  for (const list of lists.all().values()) list.invalidate();
});
on("updateMessage", ({ message }) => message.pinned && reload(message));
on("deleteMessage", ({ channelId, messageId }) =>
  lists.find(channelId ?? "")?.change((all) => all.filter(({ id }) => id !== messageId)),
);
