import { Failure, offline } from "../wire/failure";

/** A page that is younger than this has the newest code, in ms. */
const newPageMs = 10_000;
/** The client tries again after this time without a connection, in ms. */
const retryMs = 2000;

/**
 * Loads code that is not part of the first page. After an upgrade the server has a newer version without this code. Then
 * the page reloads, which drafts and calls survive. Without a connection, loadCode fails.
 */
export async function loadCode<T>(load: () => Promise<T>): Promise<T> {
  try {
    return await load();
  } catch {
    const answer = await fetch("/", { method: "HEAD" }).catch(() => undefined);
    if (!answer?.ok) throw offline();
    if (performance.now() < newPageMs)
      throw new Failure("new_version", 0, "The server has a newer version of the client.");
    location.reload();
    return new Promise(() => undefined);
  }
}

/** Loads code like loadCode, but waits for a connection. */
export async function loadCodeLater<T>(load: () => Promise<T>): Promise<T> {
  try {
    return await loadCode(load);
  } catch (reason) {
    if ((reason as Failure).code !== "offline") throw reason;
    await new Promise((again) => setTimeout(again, retryMs));
    return loadCodeLater(load);
  }
}
