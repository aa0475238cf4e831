import { on, read } from "../wire/connection";
import { resource } from "./loader";

const alone = resource({
  subject: "members",
  load: async (communityId) => (await read("member.list", { communityId, limit: 2 })).length === 1,
});

/** Whether the user is the only member of a community. False until that is known. */
export const isAloneIn = (communityId: string) => alone.at(communityId).value ?? false;

// Every new member is assigned a role.
on("roleAssigned", ({ communityId }) => {
  const wasAlone = alone.find(communityId);
  if (wasAlone?.peek()) wasAlone.invalidate();
});
