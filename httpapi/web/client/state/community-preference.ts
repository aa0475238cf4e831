import type { CommunityPreferences } from "../sdk/types";
import { on } from "../wire/connection";
import { partOfInitialData } from "./initial-data";

/** The user's own settings for their communities. A community without any is missing. */
export const communityPreferences = partOfInitialData<readonly CommunityPreferences[]>(
  "settings",
  (data) => data.preferences ?? [],
  "preferences",
);

export const preferencesIn = (id: string) => communityPreferences.value?.find(({ communityId }) => communityId === id);

// The event arrives on all devices of the user, also on the one that makes the change.
on("preferencesUpdated", (all) => communityPreferences.set(all.communities));
// They end with the membership.
on("memberAddedToCommunity", (joined) =>
  communityPreferences.change((all) => all.filter(({ communityId }) => communityId !== joined.communityId)),
);
