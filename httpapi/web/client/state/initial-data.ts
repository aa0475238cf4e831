import { connectionState, read } from "../wire/connection";
import type { Start, StartChannel } from "../wire/types";
import { loadable, loader } from "./loader";
import type { Loadable, Subject } from "./resource";
import { lastCommunity, route } from "./route";

/** What the first screens need. With thousands of channels, the server leaves out those of some communities. */
export interface InitialData extends Omit<Start, "communities"> {
  communities: (Omit<Start["communities"][number], "channels"> & { channels: StartChannel[] | null })[];
}

const handlers: ((data: InitialData) => void)[] = [];

/**
 * Calls the handler at each resync with the data that the first screens need. One request serves all parts of the
 * client, so that many users can connect at the same moment.
 */
export function onInitialData(handler: (data: InitialData) => void) {
  handlers.push(handler);
}

const initialData = loadable<InitialData>({
  subject: "account",
  load() {
    const currentRoute = route.peek();
    const communityId = (currentRoute.at === "community" ? currentRoute.communityId : lastCommunity()) ?? "";
    return read("start.get", { communityId, unread: "any" });
  },
});

/** The `enabled` of everything that may be part of the initial data, and that then needs no request of its own. */
export const hasInitialData = () => initialData.isCurrent;

/** Waits until there is a connection, and the initial data of its session. */
export async function untilInSync() {
  if (connectionState.peek() !== "online")
    await new Promise<void>((resolve) => {
      const unsubscribe = connectionState.subscribe((state) => {
        if (state !== "online") return;
        unsubscribe();
        resolve();
      });
    });
  await initialData.settled();
}

/** A value that the server has only in the initial data. Events must keep it up to date. */
export function partOfInitialData<T>(subject: Subject, pick: (data: InitialData) => T, storeAs?: string): Loadable<T> {
  const part = loadable({
    subject,
    storeAs,
    enabled: hasInitialData,
    load: async () => pick(await read("start.get", { communityId: "", unread: "any" })),
  });
  onInitialData((data) => part.fill(pick(data)));
  return part;
}

initialData.follow((data) => {
  for (const handler of handlers) handler(data);
  loader.resume();
});
