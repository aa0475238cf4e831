import { read } from "../wire/connection";
import type { ChannelMembership } from "../wire/types";
import { resource } from "./loader";
import { keepUsers } from "./user";

/** The client shows at most this many members of a private channel. */
export const maxChannelMembers = 200;

const lists = resource<readonly ChannelMembership[]>({
  subject: "members",
  maxAge: 0,
  async load(channelId) {
    const members = await read("channelmember.list", { channelId, limit: maxChannelMembers });
    keepUsers(members.map(({ user }) => user));
    return members;
  },
});

/** The members of a private channel. */
export const channelMembers = (channelId: string) => lists.at(channelId);
