import { read } from "../wire/connection";
import type { MessagePage } from "../wire/types";
import type { Conversation } from "./conversation";
import type { Page, Source } from "./window";

const perPage = 50;

/** Loads a page of messages. The token is the id of the message next to the page, or a time. */
const list = ({ kind, id }: Conversation, direction: string, continuationToken?: string, limit = perPage) =>
  kind === "channel"
    ? read("message.list", { channelId: id, limit, direction, continuationToken })
    : read("message.listGroup", { groupId: id, limit, direction, continuationToken });

// The server returns the newest message first, in both directions.
const toPage = ({ messages, continuationToken }: MessagePage): Page => ({
  messages: messages.toReversed(),
  hasOlder: Boolean(continuationToken),
  hasNewer: false,
});

/** The messages of a channel or group. */
export const historyOf = (where: Conversation): Source => ({
  maxRows: 150,
  end: async () => toPage(await list(where, "older")),
  older: async (messageId) => toPage(await list(where, "older", messageId)),
  async newer(messageId) {
    const { messages, continuationToken } = await list(where, "newer", messageId);
    return { messages: messages.toReversed(), hasOlder: true, hasNewer: Boolean(continuationToken) };
  },
  async around(messageId) {
    const { kind, id } = where;
    const page = await (kind === "channel"
      ? read("message.around", { channelId: id, messageId, limit: perPage })
      : read("message.aroundInGroup", { groupId: id, messageId, limit: perPage }));
    return {
      messages: page.messages.toReversed(),
      hasOlder: Boolean(page.olderContinuationToken),
      hasNewer: Boolean(page.newerContinuationToken),
    };
  },
});

/** Finds the earliest message that was sent at this time or later; undefined if there is none. */
export async function firstSince(where: Conversation, time: number): Promise<string | undefined> {
  const { messages } = await list(where, "newer", new Date(time).toISOString(), 1);
  return messages[0]?.id;
}
