import { signal } from "@preact/signals";
import type { Joining } from "../sdk/types";
import { on, read } from "../wire/connection";
import { partOfInitialData } from "./initial-data";
import { resource } from "./loader";

const settings = resource<Joining>({
  subject: "communities",
  maxAge: 0,
  load: (communityId) => read("joining.get", { communityId }),
});

/** The rules of a community, and the channel that announces its new members. */
export const joiningOf = (communityId: string) => settings.at(communityId);

const pendingIn = partOfInitialData<readonly string[]>("communities", (data) => data.pendingCommunities ?? []);

/** Whether the user can only read in a community, until they accept its rules. */
export const isPendingIn = (communityId: string) => pendingIn.value?.includes(communityId) ?? false;

export const setPending = (communityId: string, isPending = false) =>
  pendingIn.change((before) => before.filter((id) => id !== communityId).concat(isPending ? communityId : []));

/** Whether the user has used an invite, and the page has yet to greet them in the community that opens next. */
export const hasJustJoined = signal(false);

on("memberAddedToCommunity", ({ communityId, pending }) => setPending(communityId, pending));
on("memberApproved", ({ communityId }) => setPending(communityId));
