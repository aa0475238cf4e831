import { deafened } from "../state/call";
import { watched } from "./watching";

/** Keeps the metadata below the media server's limit of 4,096 bytes. */
const maxWatched = 100;

/**
 * What the user reports to the others in the call. The media server ties it to the identity in the user's token, gives
 * it to those who join later, and drops it when the user leaves.
 */
export const ownMetadata = () =>
  JSON.stringify({ isDeafened: deafened.value, watching: watched.value.slice(0, maxWatched) });

/** The IDs of the users whose streams a participant watches. Other clients can put anything in their metadata. */
export function parseWatching(metadata: string | undefined): string[] {
  try {
    const { watching } = JSON.parse(metadata || "{}");
    return Array.isArray(watching) ? watching.slice(0, maxWatched).filter((id) => typeof id === "string") : [];
  } catch {
    return [];
  }
}
