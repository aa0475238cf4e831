import type { Message, UpdateThread } from "../sdk/types";
import { command } from "../wire/connection";
import { channelOf } from "./channel";
import { me } from "./me";
import { may } from "./permission";

export const channelAround = ({ channelId }: Message) => channelOf(channelId ?? "");

/** Whether the user may lock and delete the thread below a message, and write in it while it is locked. */
export function moderatesThread(first: Message): boolean {
  const channel = channelAround(first);
  return !!channel && may("MANAGE_THREADS", channel);
}

/** Whether the user may name the thread below a message, or change its name, its tags and whether it is solved. */
export function mayChangeThread(first: Message): boolean {
  const channel = channelAround(first);
  const thread = first.extra?.thread;
  if (!channel || !(may("REPLY_IN_THREADS", channel) || (thread && may("CREATE_MESSAGE", channel)))) return false;
  return controlsThread(first) || !(channel.forum || thread?.name || thread?.locked);
}

function controlsThread(first: Message): boolean {
  const thread = first.extra?.thread;
  const isOwn = [first.authorId, thread?.creatorId].some((id) => id && id === me.value?.id);
  return moderatesThread(first) || (isOwn && !thread?.locked);
}

export function mayRemoveThreadName(first: Message): boolean {
  const channel = channelAround(first);
  return !!channel && !!first.extra?.thread?.name && (may("DELETE_ANY_MESSAGE", channel) || controlsThread(first));
}

/** Who wrote the name of the thread below a message; null for a webhook or a deleted account. */
export const threadNamer = ({ authorId, extra }: Message) =>
  extra?.thread?.namedAt ? (extra.thread.namedBy ?? null) : (extra?.thread?.creatorId ?? authorId);

export const removeThreadName = (parentMessageId: string) => command("thread.removeName", { parentMessageId });

export const changeThread = (first: Message, change: Omit<UpdateThread, "parentMessageId">) =>
  command("thread.update", { parentMessageId: first.id, ...change });
