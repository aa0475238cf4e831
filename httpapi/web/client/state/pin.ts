import type { Message, PinnedMessage } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { conversationOf } from "./conversation";
import { groupOf } from "./group";
import { resource } from "./loader";
import { pageOf, readPages } from "./pages";

export const setPinned = ({ id: messageId, directMessageGroupId: id }: Message, pinned: boolean) =>
  id ? command("dm.pin", { id, messageId, pinned }) : command(pinned ? "message.pin" : "message.unpin", { messageId });

const pageSize = 1000;

const lists = resource<readonly PinnedMessage[]>({
  subject: "pins",
  async load(id) {
    // The latest pins are on the last page.
    const { rows } = await readPages(async (continuationToken) =>
      pageOf(
        await (groupOf(id)
          ? read("dm.pins", { id, continuationToken })
          : read("pin.list", { channelId: id, continuationToken })),
        pageSize,
        ({ id }) => id,
      ),
    );
    return [...rows].reverse();
  },
});

/** The pinned messages of a conversation, the latest first. Clear them after use: events come only for channels in focus. */
export const pinsIn = (id: string) => lists.at(id);

const reload = ({ channelId }: { channelId: string | null }) => lists.find(channelId ?? "")?.invalidate();
on("messagePinned", reload);
on("messageUnpinned", reload);
on("gap", () => {
  for (const list of lists.all().values()) list.invalidate();
});
on(
  "updateMessage",
  ({ message }) =>
    (message.pinned || message.directMessageGroupId) && lists.find(conversationOf(message).id)?.invalidate(),
);
on("deleteMessage", ({ messageId, ...place }) =>
  lists.find(conversationOf(place).id)?.change((all) => all.filter(({ id }) => id !== messageId)),
);
