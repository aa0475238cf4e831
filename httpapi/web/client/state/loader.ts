import { systemClock } from "../wire/clock";
import { connectionState, onResync } from "../wire/connection";
import { Loadable, Loader, Resource, type Source } from "./resource";

/** The loader of the page, which follows its connection. */
export const loader = new Loader(systemClock);

export const loadable = <T>(source: Source<T>) => new Loadable(loader, source);
export const resource = <T>(source: Source<T>) => new Resource(loader, source);

onResync(() => loader.resync());
connectionState.subscribe((state) => {
  if (state === "online") loader.resume();
  if (state === "ended") loader.clear();
});
