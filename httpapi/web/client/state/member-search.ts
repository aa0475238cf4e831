import { read } from "../wire/connection";
import { keepMembers } from "./nickname";
import { pageOf } from "./pages";

/** Loads pages of the members whose names contain a text. */
export const memberPages =
  (communityId: string, query: string, limit: number) => async (continuationToken?: string) => {
    const members = await read("member.search", { communityId, query, limit, continuationToken });
    keepMembers(communityId, members);
    return pageOf(members, limit, ({ userId }) => userId);
  };
