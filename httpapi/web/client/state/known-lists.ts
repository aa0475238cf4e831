import type { ChannelPermissions, Start, StartChannel } from "../sdk/types";
import { read } from "../wire/connection";
import { recall, remember } from "../wire/memory";

// The lists of channels and of their permissions are most of the initial data, and rarely change. The browser stores them,
// and the server leaves out those whose digests are still the same.

interface KnownLists {
  digests: { knownChannels: string; knownPermissions: string };
  channels: (StartChannel[] | null)[];
  permissions?: ChannelPermissions[];
}

const storageKey = "known-lists";
/** In characters. The rest of localStorage is for drafts and unsent messages. */
const maxLength = 600_000;

export const forgetKnownLists = () => remember(storageKey, undefined);

function recallLists(): KnownLists | undefined {
  try {
    return JSON.parse(recall(storageKey) ?? "");
  } catch {
    return undefined;
  }
}

/** Requests the data of the first screen, and completes it with the stored lists. */
export async function readStart(communityId: string): Promise<Start> {
  const known = recallLists();
  const start = await read("start.get", { communityId, unread: "any", screen: "true", ...known?.digests });
  const { digests, communities, screen } = start;
  if (!digests) {
    if (known) forgetKnownLists();
    return start;
  }
  const hasChannels = known?.digests.knownChannels === digests.channels;
  const hasPermissions = known?.digests.knownPermissions === digests.permissions;
  if (hasChannels)
    for (const [i, community] of communities.entries())
      community.channels &&=
        known.channels[i]?.map((channel, j) => ({ ...channel, ...digests.states?.[i]?.[j] })) ?? [];
  if (hasPermissions && screen?.permissions) screen.permissions.channels = known.permissions ?? [];
  if (!hasChannels || !hasPermissions) {
    const text = JSON.stringify({
      digests: { knownChannels: digests.channels, knownPermissions: digests.permissions },
      channels: communities.map(({ channels }) => channels),
      permissions: screen?.permissions?.channels,
    } satisfies KnownLists);
    remember(storageKey, text.length <= maxLength ? text : undefined);
  }
  return start;
}
