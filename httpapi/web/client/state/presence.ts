import { systemClock } from "../sdk/clock";
import type { SetAvailability } from "../sdk/types";
import { command, on, read } from "../wire/connection";
import { inBatches } from "./batch";
import { partOfInitialData } from "./initial-data";
import { resource } from "./loader";
import { me } from "./me";

/** The status that a user can choose. */
export type Availability = SetAvailability["availability"];

/** The dot on an avatar. Only the user's own can be "invisible". */
export type Status = Availability | "offline";

const chosen = partOfInitialData<Availability>("settings", (data) => data.availability || "online");
on("availabilityUpdated", ({ availability }) => chosen.change(() => availability));

export const ownAvailability = (): Availability => chosen.value ?? "online";

export async function setAvailability(availability: Availability) {
  await command("presence.set", { availability });
}

const statusFrom = (online?: boolean, availability = "online") => (online ? availability : "offline") as Status;

// The server reports who comes online or goes offline only for the community in focus, friends and direct messages.
const presence = resource({
  subject: "presence",
  maxAge: 5000,
  maxKeys: 5000,
  load: inBatches(systemClock, 1000, async (ids) => {
    const answer = await read("presence.multi", { userIds: ids.join(",") });
    return new Map(ids.map((id) => [id, statusFrom(answer.presence[id], answer.availability?.[id])]));
  }),
});

const reportedStatusOf = (id: string) => (id ? presence.at(id).value : undefined) ?? undefined;

/** Until the server has answered, only the user himself is online. "offline" also if the user may not know the status. */
export function statusOf(id: string): Status {
  return id === me.value?.id ? ownAvailability() : (reportedStatusOf(id) ?? "offline");
}

export const isOnline = (id: string) => !["offline", "invisible"].includes(statusOf(id));

/** The same, but undefined until the server has answered. */
export const presenceOf = (id: string): boolean | undefined => reportedStatusOf(id) && isOnline(id);

/** Stores the presence of a person that was part of another reply. */
export const setOnline = (id: string, online: boolean, availability?: string) =>
  presence.at(id).set(statusFrom(online, availability));

const handlePresence = (id: string, status: Status) => presence.find(id)?.change(() => status);
on("userOnline", ({ userId, availability }) => handlePresence(userId, statusFrom(true, availability)));
on("userOffline", ({ userId }) => handlePresence(userId, "offline"));
on("presence.window", ({ online, offline }) => {
  for (const id of online) handlePresence(id, "online");
  for (const id of offline) handlePresence(id, "offline");
});
