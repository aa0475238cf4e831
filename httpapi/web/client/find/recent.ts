import { route } from "../state/route";
import { recall, remember } from "../wire/memory";

const storageKey = "recent";
const maxRecent = 40;

/** The ids of the conversations that were open last in this browser, the latest first. */
export const recent = (): string[] => JSON.parse(recall(storageKey) ?? "[]") as string[];

route.subscribe((currentRoute) => {
  const id =
    currentRoute.at === "community"
      ? currentRoute.channelId
      : currentRoute.at === "group"
        ? currentRoute.groupId
        : undefined;
  if (!id) return;
  const before = recent();
  if (before[0] !== id)
    remember(storageKey, JSON.stringify([id, ...before.filter((other) => other !== id)].slice(0, maxRecent)));
});
