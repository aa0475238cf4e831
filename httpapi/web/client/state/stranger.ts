import type { Stranger } from "../sdk/types";
import { on, read } from "../wire/connection";
import { loadable } from "./loader";

/** The users who have begun a DM that the user hasn't answered, except for friends. */
export const strangers = loadable<readonly Stranger[]>({
  subject: "directMessages",
  storeAs: "strangers",
  maxAge: 0,
  load: () => read("dm.strangers", {}),
});

export const strangerIn = (groupId: string) => strangers.value?.find((one) => one.directMessageGroupId === groupId);

on("friendshipUpdated", () => strangers.invalidate());
