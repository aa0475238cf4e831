import { signal } from "@preact/signals";
import { systemClock } from "../sdk/clock";
import { connectionState, onResync } from "../wire/connection";
import { Loadable, Loader, Resource, type Source } from "./resource";

/** The loader of the page, which follows its connection. */
export const loader = new Loader(systemClock);

export const loadable = <T>(source: Source<T>) => new Loadable(loader, source);
export const resource = <T>(source: Source<T>) => new Resource(loader, source);

/** Whether the connection has failed and isn't back yet. The first attempt to connect doesn't count. */
export const isDisconnected = signal(false);

onResync(() => loader.resync());
connectionState.subscribe((state) => {
  if (state !== "connecting") isDisconnected.value = state === "waiting";
  if (state === "online") loader.resume();
});
