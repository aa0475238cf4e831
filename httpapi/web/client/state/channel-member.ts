import { type Signal, signal } from "@preact/signals";
import { read } from "../wire/connection";
import type { ChannelMembership } from "../wire/types";
import { keepUsers } from "./user";

/** The client shows at most this many members of a private channel. */
export const maxChannelMembers = 200;

const lists = new Map<string, Signal<readonly ChannelMembership[] | undefined>>();

function listOf(channelId: string) {
  const list = lists.get(channelId) ?? signal(undefined);
  lists.set(channelId, list);
  return list;
}

/** The members of a private channel. Undefined until loadChannelMembers has loaded them. */
export const channelMembers = (channelId: string) => listOf(channelId).value;

export async function loadChannelMembers(channelId: string) {
  const members = await read("channelmember.list", { channelId, limit: maxChannelMembers });
  keepUsers(members.map(({ user }) => user));
  listOf(channelId).value = members;
}
