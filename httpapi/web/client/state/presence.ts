import { on, onResync, read } from "../wire/connection";
import { Lookup } from "./lookup";
import { me } from "./me";

// The server reports who comes online or goes offline only for the community in focus, friends and direct messages.
const presence = new Lookup<boolean>({
  fetch: async (ids) => {
    const answer = await read("presence.multi", { userIds: ids.join(",") }).catch(() => ({ presence: {} }));
    return ids.map((id) => [id, (answer.presence as Record<string, boolean>)[id] ?? false] as const);
  },
  perRequest: 1000,
  goesStale: true,
});

/** Whether a person is online; undefined until the server has answered. False if the user may not know it. */
export const presenceOf = (id: string): boolean | undefined => presence.get(id);

/** The same, but never undefined. Until the server has answered, only the user himself is online. */
export const isOnline = (id: string): boolean => presenceOf(id) ?? id === me.value?.id;

/** Stores the presence of a person that was part of another reply. */
export const setOnline = (id: string, online: boolean) => presence.keep(id, () => online);

const handlePresence = (id: string, online: boolean) => presence.change(id, () => online);
on("userOnline", ({ userId }) => handlePresence(userId, true));
on("userOffline", ({ userId }) => handlePresence(userId, false));
on("presence.window", ({ online, offline }) => {
  for (const id of online) handlePresence(id, true);
  for (const id of offline) handlePresence(id, false);
});
onResync(() => presence.refresh());
