import type { Start, StartChannel } from "../sdk/types";
import { connectionState, read } from "../wire/connection";
import { readStart } from "./known-lists";
import { loadable, loader } from "./loader";
import type { Loadable, Resource, Subject } from "./resource";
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

type Screen = NonNullable<Start["screen"]>;

function request() {
  const place = route.peek();
  const communityId = (place.at === "community" ? place.communityId : lastCommunity()) ?? "";
  const answer = readStart(communityId);
  return { communityId, answer, screen: answer.then(({ screen }) => screen).catch(() => undefined) };
}

let earlyRequest: ReturnType<typeof request> | undefined;

/** Call it after `connect`. The request then follows hello, without waiting for the session to begin. */
export function requestInitialData() {
  earlyRequest = request();
}

const screenParts: (
  | Pick<Loadable<unknown>, "settled">
  | { at(communityId: string): Pick<Loadable<unknown>, "settled"> }
)[] = [];
/** Set only while the parts begin to load. A part that loads later may have changed since the request. */
let pendingScreen: Promise<Screen | undefined> | undefined;

/** Loads a value with the initial data; for a resource, that of the shown community. Its `load` uses `fromScreen`. */
export function loadWithScreen<T>(part: Loadable<T> | Resource<T>) {
  screenParts.push(part);
}

/** Returns a part of the initial data that was just requested, or else loads it separately. */
export function fromScreen<T>(
  pick: (screen: Screen) => NoInfer<T> | null | undefined,
  load: () => Promise<T>,
): Promise<T> {
  return pendingScreen?.then((screen) => (screen && pick(screen)) ?? load()) ?? load();
}

const initialData = loadable<InitialData>({
  subject: "account",
  load() {
    const { communityId, answer, screen } = earlyRequest ?? request();
    earlyRequest = undefined;
    pendingScreen = screen;
    for (const part of screenParts)
      if ("settled" in part) void part.settled();
      else if (communityId) void part.at(communityId).settled();
    pendingScreen = undefined;
    return answer;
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
