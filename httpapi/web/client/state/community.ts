import { computed, signal } from "@preact/signals";
import type { Community, CreateCommunity } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { hasInitialData, onInitialData } from "./initial-data";
import { loadable } from "./loader";
import { me } from "./me";
import { go, lastCommunity, route } from "./route";

/** The communities of the user. */
export const communities = loadable<readonly Community[]>({
  subject: "communities",
  storeAs: "communities",
  enabled: hasInitialData,
  load: () => read("community.mine", {}),
});

/** The community whose channels the sidebar shows; undefined while it shows direct messages. */
export const communityHere = computed(() => {
  const currentRoute = route.value;
  if (currentRoute.at === "community") return currentRoute.communityId;
  if (currentRoute.at !== "page" || currentRoute.page === "friends") return undefined;
  // Pages such as the inbox belong to no community. The one that was open last stays beside them.
  const all = communities.value;
  return all ? (all.find(({ id }) => id === lastCommunity()) ?? all[0])?.id : lastCommunity();
});

/** A community from which a moderator has removed the user. */
export interface Removal {
  name: string;
  banned: boolean;
  reason?: string;
  /** When the ban ends; undefined: never. */
  until?: string;
}

/** The last removal since the page was opened. */
export const removal = signal<Removal | undefined>(undefined);

export const communityOf = (id: string) => communities.value?.find((community) => community.id === id);

export async function createCommunity(settings: CreateCommunity): Promise<Community> {
  const community = await command("community.create", settings);
  await communities.reload();
  return community;
}

function removeCommunity(id: string) {
  communities.change((all) => all.filter((community) => community.id !== id));
  const currentRoute = route.peek();
  if ((currentRoute.at === "community" || currentRoute.at === "manage") && currentRoute.communityId === id)
    go("/", { replace: true });
}

interface Departure {
  communityId: string;
  userId: string;
  moderatorId: string;
  reason?: string;
  expiresAt?: string;
  banned: boolean;
}

function handleDeparture(event: Departure) {
  const community = communities.peek()?.find(({ id }) => id === event.communityId);
  if (!community || event.userId !== me.peek()?.id) return;
  const left = event.moderatorId === event.userId;
  if (!left)
    removal.value = { name: community.name, banned: event.banned, reason: event.reason, until: event.expiresAt };
  removeCommunity(community.id);
}

onInitialData((data) => communities.fill(data.communities));
on("memberAddedToCommunity", () => communities.reload());
on("userKicked", (event) => handleDeparture({ ...event, banned: false }));
on("userBanned", (event) => handleDeparture({ ...event, banned: true }));
on("communityDeleted", ({ communityId }) => removeCommunity(communityId));
on("communityUpdated", ({ communityId, ownerId, ...change }) => {
  communities.change((all) => all.map((c) => (c.id === communityId ? { ...c, ...change, ownerId } : c)));
});
