import { systemClock } from "../wire/clock";
import { on, read } from "../wire/connection";
import { inBatches } from "./batch";
import { resource } from "./loader";
import { me } from "./me";

// The server reports who comes online or goes offline only for the community in focus, friends and direct messages.
const presence = resource({
  subject: "presence",
  maxAge: 5000,
  maxKeys: 5000,
  load: inBatches(systemClock, 1000, async (ids) => {
    const answer = await read("presence.multi", { userIds: ids.join(",") });
    return new Map(ids.map((id) => [id, answer.presence[id] ?? false]));
  }),
});

/** Whether a person is online; undefined until the server has answered. False if the user may not know it. */
export const presenceOf = (id: string): boolean | undefined => (id ? presence.at(id).value : undefined) ?? undefined;

/** The same, but never undefined. Until the server has answered, only the user himself is online. */
export const isOnline = (id: string): boolean => presenceOf(id) ?? id === me.value?.id;

/** Stores the presence of a person that was part of another reply. */
export const setOnline = (id: string, online: boolean) => presence.at(id).set(online);

const handlePresence = (id: string, online: boolean) => presence.find(id)?.change(() => online);
on("userOnline", ({ userId }) => handlePresence(userId, true));
on("userOffline", ({ userId }) => handlePresence(userId, false));
on("presence.window", ({ online, offline }) => {
  for (const id of online) handlePresence(id, true);
  for (const id of offline) handlePresence(id, false);
});
