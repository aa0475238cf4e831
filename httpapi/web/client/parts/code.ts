import { Failure, offline } from "../sdk/failure";
import { isInCall } from "../state/call";
import { pendingWork } from "../wire/pending-work";

/** A page that is younger than this has the newest code, in ms. */
const newPageMs = 10_000;

/**
 * Loads code on demand. After an upgrade the server has a newer version without this code. Then the page reloads,
 * which drafts survive. In a call or without a connection, loadCode fails.
 */
export const loadCode = <T>(load: () => Promise<T>) => pendingWork.track(loadOrReload(load));

async function loadOrReload<T>(load: () => Promise<T>): Promise<T> {
  try {
    return await load();
  } catch {
    const answer = await fetch("/", { method: "HEAD" }).catch(() => undefined);
    if (!answer?.ok) throw offline();
  }
  try {
    return await load(); // the server may have come back just now
  } catch {
    if (performance.now() < newPageMs || isInCall.peek())
      throw new Failure("new_version", 0, "The server has a newer version of the client.");
    location.reload();
    return new Promise(() => undefined);
  }
}
