import type { ListMessages, MessagePage, Unread } from "../sdk/types";
import { read } from "../wire/connection";
import type { Conversation } from "./conversation";
import { withPeople } from "./page-people";
import type { Page, Source } from "./window";

const perPage = 50;

/** Loads a page of messages. The token is the id of the message next to the page, or a time. */
function list(
  { kind, id }: Conversation,
  range: Pick<Partial<ListMessages>, "direction" | "continuationToken" | "limit" | "details">,
) {
  const request = { limit: perPage, direction: "older", ...range };
  return withPeople(
    kind === "channel"
      ? read("message.list", { channelId: id, ...request })
      : read("message.listGroup", { groupId: id, ...request }),
  );
}

// The server returns the newest message first, in both directions.
const toPage = ({ messages, continuationToken, details }: MessagePage): Page => ({
  messages: messages.toReversed(),
  hasOlder: Boolean(continuationToken),
  hasNewer: Boolean(details?.hasNewer),
});

/** The messages of a channel or group. */
export const historyOf = (where: Conversation): Source => ({
  maxRows: 150,
  end: async () => toPage(await list(where, { details: "people" })),
  older: async (messageId) => toPage(await list(where, { continuationToken: messageId, details: "people" })),
  async newer(messageId) {
    const { messages, continuationToken } = await list(where, {
      direction: "newer",
      continuationToken: messageId,
      details: "people",
    });
    return { messages: messages.toReversed(), hasOlder: true, hasNewer: Boolean(continuationToken) };
  },
  async around(messageId) {
    const { kind, id } = where;
    const page = await withPeople(
      kind === "channel"
        ? read("message.around", { channelId: id, messageId, limit: perPage, details: "people" })
        : read("message.aroundInGroup", { groupId: id, messageId, limit: perPage, details: "people" }),
    );
    return {
      messages: page.messages.toReversed(),
      hasOlder: Boolean(page.olderContinuationToken),
      hasNewer: Boolean(page.newerContinuationToken),
    };
  },
});

/** The page at which a conversation opens. A server that can't count at once sends only the newest page. */
export async function openingPageOf(where: Conversation): Promise<Page & { unread?: Unread }> {
  const page = await list(where, { details: "unread" });
  return { ...toPage(page), unread: page.details?.unread };
}

/** Finds the earliest message that was sent at this time or later; undefined if there is none. */
export async function firstSince(where: Conversation, time: number): Promise<string | undefined> {
  const { messages } = await list(where, {
    direction: "newer",
    continuationToken: new Date(time).toISOString(),
    limit: 1,
  });
  return messages[0]?.id;
}
