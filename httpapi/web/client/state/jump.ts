import { connectionState } from "../wire/connection";
import type { MessageWindow } from "./window";

let connectionChanges = 0;
connectionState.subscribe(() => void connectionChanges++);

/**
 * Loads the newest messages for a user who wants to skip to them, and returns whether the list may do so. The wish
 * doesn't outlast an outage, because it would skip what has arrived in the meantime.
 */
export async function prepareJumpToEnd(messages: MessageWindow): Promise<boolean> {
  if (connectionState.peek() !== "online") return messages.atEnd.peek();
  const before = connectionChanges;
  const isWanted = () => connectionChanges === before;
  await messages.toEnd(isWanted);
  return isWanted();
}
