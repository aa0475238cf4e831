import { batch } from "@preact/signals";
import { onResync, read } from "../wire/connection";
import type { Start, StartChannel } from "../wire/types";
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

onResync(async () => {
  const currentRoute = route.peek();
  const communityId = (currentRoute.at === "community" ? currentRoute.communityId : lastCommunity()) ?? "";
  const data = await read("start.get", { communityId });
  batch(() => {
    for (const handler of handlers) handler(data);
  });
});
