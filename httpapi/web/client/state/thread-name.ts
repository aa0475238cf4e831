import { command } from "../wire/connection";
import type { Message, UpdateThread } from "../wire/types";
import { channelOf } from "./channel";
import { me } from "./me";
import { may } from "./permission";

export const maxThreadName = 100;
export const maxPostTags = 5;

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
  if (!channel || !may("CREATE_MESSAGE", channel)) return false;
  const isOwn = [first.authorId, thread?.creatorId].some((id) => id && id === me.value?.id);
  return !thread || moderatesThread(first) || (isOwn && !thread.locked);
}

export const changeThread = (first: Message, change: Omit<UpdateThread, "parentMessageId">) =>
  command("thread.update", { parentMessageId: first.id, ...change });
