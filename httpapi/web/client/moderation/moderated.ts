import { useEffect } from "preact/hooks";
import { on } from "../wire/connection";

/** The open pages that show what moderators have done, with their communities. */
const listeners = new Map<() => void, string>();

/** Call it after an action of the user. Owners of the server get no events from communities that they haven't joined. */
export function reportModerated({ communityId }: { communityId?: string | null }) {
  for (const [listener, community] of listeners) if (!communityId || community === communityId) listener();
}

on("userBanned", reportModerated);
on("userUnbanned", reportModerated);
on("userKicked", reportModerated);
on("userTimedOut", reportModerated);
on("timeoutRemoved", reportModerated);
on("reportsChanged", reportModerated);
// No event names the actions on messages or mutes that the user takes in another window.
addEventListener("focus", () => reportModerated({}));

/** Changes within this time, in ms, cost one request, even during a raid. */
const batchDelay = 200;

/** Loads a list again when a moderator has acted in a community. */
export function useReloadWhenModerated(communityId: string, list: { invalidate(): void }) {
  useEffect(() => {
    let timer: number | undefined;
    const reload = () => {
      timer = undefined;
      list.invalidate();
    };
    const listener = () => {
      timer ??= setTimeout(reload, batchDelay);
    };
    listeners.set(listener, communityId);
    return () => {
      listeners.delete(listener);
      clearTimeout(timer);
    };
  }, [communityId, list]);
}
