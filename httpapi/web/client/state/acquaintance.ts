import { systemClock } from "../sdk/clock";
import { read } from "../wire/connection";
import { inBatches } from "./batch";
import { resource } from "./loader";

const acquaintances = resource<true | null>({
  subject: "directMessages",
  maxAge: 60_000,
  maxKeys: 1000,
  load: inBatches(systemClock, 100, async (userIds) => {
    const found = await read("user.acquaintances", { userIds });
    return new Map(found.map((id) => [id, true as const]));
  }),
});

/** Whether a community or an invite has introduced someone to the user. It's undefined until the server has answered. */
export function isAcquaintance(userId: string) {
  const { value } = acquaintances.at(userId);
  return value === undefined ? undefined : !!value;
}
