import type { ChannelThreads, Message, ThreadReplyCount } from "../sdk/types";
import { on, read } from "../wire/connection";
import { resource } from "./loader";

const lists = resource<ChannelThreads>({
  subject: "threads",
  load: (channelId) => read("thread.inChannel", { channelId }),
});

/** The threads of a channel, by their latest reply. Clear them after use: events come only for channels in focus. */
export const threadsIn = (channelId: string) => lists.at(channelId);

/** Appends the next page. */
export async function loadMoreThreads(channelId: string) {
  const from = threadsIn(channelId).peek()?.continuationToken;
  const page = await read("thread.inChannel", { channelId, continuationToken: from });
  threadsIn(channelId).change((list) =>
    list.continuationToken === from ? { ...page, threads: [...list.threads, ...page.threads] } : list,
  );
}

/** The threads after the number of replies to one of them has changed. */
export const withReplyCount = (threads: Message[], { parentMessageId, replyCount, lastReplyAt }: ThreadReplyCount) =>
  threads
    .map((message) => (message.id === parentMessageId ? { ...message, replyCount, lastReplyAt } : message))
    .filter((message) => message.replyCount > 0)
    .sort((a, b) => Date.parse(b.lastReplyAt ?? "") - Date.parse(a.lastReplyAt ?? ""));

const changeThreads = (channelId: string | null, next: (threads: Message[]) => Message[]) =>
  lists.find(channelId ?? "")?.change((list) => ({ ...list, threads: next(list.threads) }));

on("threadReplyCountUpdated", (event) => {
  const list = lists.find(event.channelId ?? "");
  const isListed = list?.peek()?.threads.some(({ id }) => id === event.parentMessageId);
  if (isListed) changeThreads(event.channelId, (threads) => withReplyCount(threads, event));
  else list?.invalidate();
});
on("updateMessage", ({ message: { id, channelId, spans, attachments, extra } }) =>
  changeThreads(channelId, (threads) =>
    threads.map((old) => (old.id === id ? { ...old, spans, attachments, extra } : old)),
  ),
);
on("deleteMessage", ({ channelId, messageId }) =>
  changeThreads(channelId, (threads) => threads.filter(({ id }) => id !== messageId)),
);
on("gap", () => {
  for (const list of lists.all().values()) list.invalidate();
});
