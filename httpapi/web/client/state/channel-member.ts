import type { ChannelMembership } from "../sdk/types";
import { read } from "../wire/connection";
import { resource } from "./loader";
import { type Page, pageOf, readPages } from "./pages";
import type { Resource } from "./resource";
import { keepUsers } from "./user";

const limit = 200;

export const channelMemberPages = (channelId: string) => async (after?: string) => {
  const members = await read("channelmember.list", { channelId, limit, after });
  keepUsers(members.map(({ user }) => user));
  return pageOf(members, limit, ({ joinedAt, id }) => `${joinedAt},${id}`);
};

const lists: Resource<Page<ChannelMembership>> = resource({
  subject: "members",
  maxAge: 0,
  load: (channelId) => readPages(channelMemberPages(channelId), lists.at(channelId).peek()?.rows.length ?? 0),
});

/** The members of a private channel. */
export const channelMembers = (channelId: string) => lists.at(channelId);
