import type { AliasSummary } from "../sdk/types";
import { read } from "../wire/connection";
import { resource } from "./loader";

const lists = resource<readonly AliasSummary[]>({
  subject: "mentionGroups",
  maxAge: 5000,
  load: (communityId) => read("alias.list", { communityId }),
});

/** The names in a community that mention several members at once. The server sends no events about them. */
export const mentionGroups = (communityId: string) => lists.at(communityId);
